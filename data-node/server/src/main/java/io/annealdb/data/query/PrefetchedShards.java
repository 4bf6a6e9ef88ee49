package io.annealdb.data.query;

import io.annealdb.data.peer.Peer;
import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.query.exec.Prefetch;
import io.annealdb.query.exec.ShardSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Shards of other nodes that are read one after the other with the same request: one call to each
 * owner answers for all of its shards. When an owner fails as a whole, its unread shards go to
 * their next owners, again with one call to each; the calls to other owners go on. For the thread
 * that runs the statement.
 */
final class PrefetchedShards implements Prefetch {
    private final List<FailoverShardSource> inOrder;
    private final BiFunction<NodeId, List<ShardId>, Optional<Peer.Batch>> send;
    private final Predicate<ShardSource> isElsewhere;
    private final List<Peer.Batch> batches = new ArrayList<>();
    private boolean closed;

    private PrefetchedShards(
            List<FailoverShardSource> inOrder,
            Predicate<ShardSource> isElsewhere,
            BiFunction<NodeId, List<ShardId>, Optional<Peer.Batch>> send) {
        this.inOrder = inOrder;
        this.isElsewhere = isElsewhere;
        this.send = send;
    }

    /**
     * Sends the calls.
     *
     * @param send begins the call to an owner; empty if its shards have to be asked one by one
     */
    static Prefetch start(
            List<FailoverShardSource> inOrder,
            Predicate<ShardSource> isElsewhere,
            BiFunction<NodeId, List<ShardId>, Optional<Peer.Batch>> send) {
        PrefetchedShards shards = new PrefetchedShards(inOrder, isElsewhere, send);
        try {
            shards.sendFor(inOrder);
        } catch (RuntimeException e) {
            shards.close();
            throw e;
        }
        return shards;
    }

    private void sendFor(List<FailoverShardSource> some) {
        Map<NodeId, List<FailoverShardSource>> byOwner =
                some.stream()
                        .filter(isElsewhere)
                        .collect(
                                Collectors.groupingBy(
                                        FailoverShardSource::wholeOwner,
                                        LinkedHashMap::new,
                                        Collectors.toList()));
        byOwner.forEach((owner, shards) -> {
            List<ShardId> ids = shards.stream().map(FailoverShardSource::id).toList();
            Optional<Peer.Batch> batch =
                    FailoverShardSource.callTo(shards).call(() -> send.apply(owner, ids));
            batch.ifPresent(batches::add);
            shards.forEach(shard -> shard.readThrough(this, batch.orElse(null)));
        });
    }

    /**
     * An owner has failed for all its shards.
     *
     * @param first the shard that was being read, and has left that owner already
     */
    void ownerFailed(FailoverShardSource first, NodeId owner, RuntimeException failure) {
        if (closed) {
            return;
        }
        List<FailoverShardSource> moved = new ArrayList<>(List.of(first));
        for (FailoverShardSource later : inOrder.subList(inOrder.indexOf(first), inOrder.size())) {
            if (later.waitsFor(this) && owner.equals(later.owner())) {
                later.leave(failure);
                moved.add(later);
            }
        }
        // A shard without a next owner counts as incomplete only when it is read.
        moved.removeIf(shard -> !shard.hasUntriedOwner());
        sendFor(moved);
    }

    @Override
    public void close() {
        closed = true;
        batches.forEach(Peer.Batch::close);
    }
}
