package io.annealdb.data.peer.grpc;

import io.annealdb.data.peer.HintsWaiting;
import io.annealdb.data.peer.OwedCopy;
import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.proto.HintsForReply;
import io.annealdb.proto.OwedShards;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** {@link HintsWaiting} on the wire. A node of an earlier release names no debts. */
final class HintsMessages {
    private HintsMessages() {}

    static HintsForReply encode(HintsWaiting waiting) {
        Map<NodeId, OwedShards.Builder> byOwner = new HashMap<>();
        for (OwedCopy copy : waiting.debts()) {
            byOwner.computeIfAbsent(
                            copy.owner(),
                            owner -> OwedShards.newBuilder().setOwnerId(owner.value()))
                    .addShardIds(copy.shard().value());
        }
        HintsForReply.Builder reply =
                HintsForReply.newBuilder().setBytes(waiting.bytes()).setPoints(waiting.points());
        byOwner.values().forEach(reply::addDebts);
        return reply.build();
    }

    static HintsWaiting decode(HintsForReply reply) {
        Set<OwedCopy> debts = new HashSet<>();
        for (OwedShards owed : reply.getDebtsList()) {
            NodeId owner = new NodeId(owed.getOwnerId());
            owed.getShardIdsList().forEach(id -> debts.add(new OwedCopy(new ShardId(id), owner)));
        }
        return new HintsWaiting(reply.getBytes(), reply.getPoints(), debts);
    }
}
