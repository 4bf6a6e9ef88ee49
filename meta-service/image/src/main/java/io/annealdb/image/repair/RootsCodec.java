package io.annealdb.image.repair;

import com.google.protobuf.ByteString;
import io.annealdb.points.Each;
import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.points.codec.MalformedException;
import io.annealdb.points.digest.CellSet;
import io.annealdb.points.digest.SettledCells;
import io.annealdb.points.digest.ShardRoot;
import io.annealdb.proto.RootsReply;
import io.annealdb.proto.RootsRequest;
import io.annealdb.proto.ShardHealthProto;
import io.annealdb.proto.ShardRootProto;
import io.annealdb.repair.compare.ReplicaHealth;
import io.annealdb.repair.owner.OwnerRoot;
import io.annealdb.repair.owner.OwnerRoots;
import io.annealdb.repair.owner.RootsQuestion;
import io.annealdb.repair.owner.Settling;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The question for roots of shards, and what an owner answers, as messages. */
public final class RootsCodec {
    private RootsCodec() {}

    /** What is not asked for takes no byte. */
    public static RootsRequest encode(RootsQuestion question) {
        RootsRequest.Builder out =
                RootsRequest.newBuilder()
                        .setAt(question.at())
                        .setRepairId(question.repairId())
                        .setWithSettledCells(question.withSettledCells());
        boolean leavesOut =
                question.shards().stream().anyMatch(asked -> !asked.leaveOut().isEmpty());
        for (RootsQuestion.Asked asked : question.shards()) {
            out.addShardIds(asked.shard().value());
            if (question.fenced()) {
                out.addOwnerEpochs(asked.ownerEpoch());
            }
            if (leavesOut) {
                out.addLeaveOut(ByteString.copyFrom(asked.leaveOut().encode()));
            }
        }
        return out.build();
    }

    /**
     * @throws MalformedException if a set of cells cannot be read
     */
    public static RootsQuestion decode(RootsRequest request) {
        List<RootsQuestion.Asked> shards = new ArrayList<>();
        for (int i = 0; i < request.getShardIdsCount(); i++) {
            shards.add(
                    new RootsQuestion.Asked(
                            new ShardId(request.getShardIds(i)),
                            i < request.getOwnerEpochsCount() ? request.getOwnerEpochs(i) : 0,
                            i < request.getLeaveOutCount()
                                    ? cells(request.getLeaveOut(i))
                                    : CellSet.NONE));
        }
        return new RootsQuestion(
                shards, request.getAt(), request.getRepairId(), request.getWithSettledCells());
    }

    public static ShardRootProto encode(ShardId shard, OwnerRoot root) {
        Settling settling = root.settling();
        ShardRootProto.Builder out =
                ShardRootProto.newBuilder()
                        .setShardId(shard.value())
                        .setHealth(ShardHealthProto.valueOf(root.health().name()))
                        .setRoot(ByteString.copyFrom(root.root().encode()))
                        .setBytes(root.bytes())
                        .setRows(root.rows())
                        .setTrouble(root.trouble())
                        .setLoss(root.loss())
                        .setSettled(settling.highest())
                        .setSettledHash(settling.hash())
                        .setChangedSince(settling.changedSince());
        if (!settling.open().isEmpty()) {
            out.setOpenCells(ByteString.copyFrom(settling.open().encode()));
        }
        settling.rootAt().ifPresent(at -> out.setRootAt(ByteString.copyFrom(at.encode())));
        settling.cells()
                .ifPresent(cells -> out.setSettledCells(ByteString.copyFrom(cells.encode())));
        return out.build();
    }

    /**
     * @throws MalformedException if a part of it cannot be read
     */
    public static OwnerRoots decode(NodeId owner, RootsRequest request, RootsReply reply) {
        RootsRequest withoutFence =
                request.toBuilder().clearAt().clearRepairId().clearOwnerEpochs().build();
        Map<ShardId, OwnerRoot> roots = decode(owner, reply);
        Set<ShardId> summing = new HashSet<>(Each.map(request.getShardIdsList(), ShardId::new));
        summing.removeAll(roots.keySet());
        return new OwnerRoots(
                roots, summing, withoutFence.getSerializedSize() + reply.getSerializedSize());
    }

    /**
     * @throws MalformedException if a part of it cannot be read
     */
    public static Map<ShardId, OwnerRoot> decode(NodeId owner, RootsReply reply) {
        Map<ShardId, OwnerRoot> roots = new HashMap<>();
        for (ShardRootProto root : reply.getRootsList()) {
            roots.put(new ShardId(root.getShardId()), decode(owner, root));
        }
        return roots;
    }

    private static OwnerRoot decode(NodeId owner, ShardRootProto root) {
        return new OwnerRoot(
                owner,
                health(root.getHealth()),
                root.getLoss(),
                decode(root.getRoot()).orElse(ShardRoot.EMPTY),
                root.getBytes(),
                root.getRows(),
                root.getTrouble(),
                settling(root));
    }

    /** What only a newer node says is not guessed at: a copy taken for empty would be filled. */
    private static ReplicaHealth health(ShardHealthProto health) {
        if (health == ShardHealthProto.UNRECOGNIZED) {
            throw new MalformedException("a health of a shard that this version does not know");
        }
        return ReplicaHealth.valueOf(health.name());
    }

    private static Settling settling(ShardRootProto root) {
        byte[] cells = root.getSettledCells().toByteArray();
        return new Settling(
                cells(root.getOpenCells()),
                root.getSettled(),
                root.getSettledHash(),
                cells.length == 0
                        ? Optional.empty()
                        : Optional.of(SettledCells.decode(cells, 0, cells.length)),
                root.getChangedSince(),
                decode(root.getRootAt()));
    }

    private static Optional<ShardRoot> decode(ByteString root) {
        return root.isEmpty()
                ? Optional.empty()
                : Optional.of(ShardRoot.decode(root.toByteArray(), 0, root.size()));
    }

    private static CellSet cells(ByteString bytes) {
        return bytes.isEmpty()
                ? CellSet.NONE
                : CellSet.decode(bytes.toByteArray(), 0, bytes.size());
    }
}
