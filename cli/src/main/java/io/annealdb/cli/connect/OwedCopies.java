package io.annealdb.cli.connect;

import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.proto.PendingWritesReply;
import java.util.Collection;
import java.util.Set;
import java.util.stream.Collectors;

/** The copies that miss acknowledged writes or deletes until a repair has paid their debts. */
public final class OwedCopies {
    private record Copy(long shard, int node) {}

    private final Set<Copy> copies;

    private OwedCopies(Set<Copy> copies) {
        this.copies = copies;
    }

    /** Nodes that do not answer, or are of an earlier release, name none. */
    public static OwedCopies of(Collection<PendingWritesReply> replies) {
        return new OwedCopies(
                replies.stream()
                        .flatMap(reply -> reply.getDebtsList().stream())
                        .map(debt -> new Copy(debt.getShardId(), debt.getForNode()))
                        .collect(Collectors.toSet()));
    }

    public boolean contains(ShardId shard, NodeId node) {
        return copies.contains(new Copy(shard.value(), node.value()));
    }

    /** Of a shard that no other owner could give. */
    public static String warning(ShardId shard, String node) {
        return ("shard %s is from %s, which misses some writes, and no other owner gives it; run"
                        + " this again after `anneal repair start --shard %s`")
                .formatted(shard, node, shard);
    }
}
