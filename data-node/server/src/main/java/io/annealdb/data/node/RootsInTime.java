package io.annealdb.data.node;

import io.annealdb.image.repair.RootsCodec;
import io.annealdb.points.Each;
import io.annealdb.points.ShardId;
import io.annealdb.points.time.Scheduler;
import io.annealdb.proto.ShardHealthProto;
import io.annealdb.proto.ShardRootProto;
import io.annealdb.repair.owner.OwnerRoot;
import io.annealdb.storage.Engine;
import io.annealdb.storage.Shard;
import io.annealdb.storage.ShardSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * What this node says of its copies to an operator who looks. The sums of a very large one can take
 * longer than somebody waits: such a copy is described without its root, and whoever looks again
 * soon gets what was summed meanwhile. Any thread may ask.
 */
final class RootsInTime {
    private final Scheduler scheduler;
    private final Engine engine;
    private final Function<Shard, OwnerRoot> root;
    private final Duration max;
    private Optional<Summing> last = Optional.empty();

    /**
     * @param max who asks waits no longer
     */
    RootsInTime(Scheduler scheduler, Engine engine, Function<Shard, OwnerRoot> root, Duration max) {
        this.scheduler = scheduler;
        this.engine = engine;
        this.root = root;
        this.max = max;
    }

    /** Of all shards but those that cannot be opened. */
    List<ShardRootProto> all() {
        Summing summing = summing();
        summing.await(max);
        List<ShardRootProto> all = new ArrayList<>();
        for (ShardSpec spec : engine.specs()) {
            ShardId id = spec.id();
            if (engine.isPending(id)) {
                all.add(pending(id));
            } else {
                ShardRootProto summed = summing.done.get(id);
                engine.shard(id)
                        .ifPresent(shard -> all.add(summed == null ? withoutRoot(shard) : summed));
            }
        }
        return all;
    }

    /** One at a time: else each look at a large shard would have it summed once more. */
    private Summing summing() {
        Summing begun = new Summing();
        synchronized (this) {
            if (last.isPresent() && last.get().ended.getCount() > 0) {
                return last.get();
            }
            last = Optional.of(begun);
        }
        scheduler.beside(begun);
        return begun;
    }

    /** Whole, as far as is known: the others are loaded before the node serves. */
    private static ShardRootProto pending(ShardId id) {
        return ShardRootProto.newBuilder()
                .setShardId(id.value())
                .setHealth(ShardHealthProto.WHOLE)
                .build();
    }

    static ShardRootProto withoutRoot(Shard shard) {
        return ShardRootProto.newBuilder()
                .setShardId(shard.spec().id().value())
                .setHealth(ShardHealthProto.valueOf(shard.health().name()))
                .setBytes(shard.bytes())
                .setRows(shard.rowCount())
                .setTrouble(shard.trouble())
                .build();
    }

    private final class Summing implements Runnable {
        private final Map<ShardId, ShardRootProto> done = new ConcurrentHashMap<>();
        private final CountDownLatch ended = new CountDownLatch(1);

        @Override
        public void run() {
            try {
                for (Shard shard : Each.sorted(engine.shards(), Shard::bytes)) {
                    ShardId id = shard.spec().id();
                    done.put(id, RootsCodec.encode(id, root.apply(shard)));
                }
            } finally {
                ended.countDown();
            }
        }

        void await(Duration max) {
            try {
                ended.await(max.toMillis(), TimeUnit.MILLISECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
