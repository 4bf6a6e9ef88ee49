package io.annealdb.storage.engine;

import io.annealdb.points.ShardId;
import io.annealdb.storage.ShardSpec;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Listed shards that the start has not looked at yet. Each is loaded once: in the background, or by
 * the first thread that needs it. A shard stays pending until its loading has ended, so a caller
 * that looks here first, and then among the loaded ones, misses none. For any thread.
 */
final class PendingShards {
    private final NavigableMap<ShardId, Pending> pending = new ConcurrentSkipListMap<>();
    private final Consumer<ShardList.Entry> loader;

    /** Its monitor is taken after the engine's, and before any of its shard. */
    private final class Pending {
        private final ShardList.Entry entry;
        private volatile boolean begun;

        Pending(ShardList.Entry entry) {
            this.entry = entry;
        }

        synchronized void end(Consumer<ShardList.Entry> how) {
            if (!begun) {
                begun = true;
                try {
                    how.accept(entry);
                } finally {
                    pending.remove(entry.spec().id());
                }
            }
        }
    }

    PendingShards(Consumer<ShardList.Entry> loader) {
        this.loader = loader;
    }

    void add(ShardList.Entry entry) {
        pending.put(entry.spec().id(), new Pending(entry));
    }

    Optional<ShardSpec> spec(ShardId id) {
        return Optional.ofNullable(pending.get(id)).map(shard -> shard.entry.spec());
    }

    List<ShardSpec> specs() {
        return pending.values().stream().map(shard -> shard.entry.spec()).toList();
    }

    int size() {
        return pending.size();
    }

    /** Returns once that shard is not pending. */
    void load(ShardId id) {
        Pending shard = pending.get(id);
        if (shard != null) {
            shard.end(loader);
        }
    }

    /** Returns once none of these is pending. */
    void load(Predicate<ShardSpec> wanted) {
        help(wanted, () -> {});
        for (Pending shard : newestFirst()) {
            if (wanted.test(shard.entry.spec())) {
                shard.end(loader);
            }
        }
    }

    /** Loads those of them that no other thread has begun. */
    void help(Predicate<ShardSpec> wanted, Runnable afterEach) {
        for (Pending shard : newestFirst()) {
            if (!shard.begun && wanted.test(shard.entry.spec())) {
                shard.end(loader);
                afterEach.run();
            }
        }
    }

    /**
     * Waits for those that are being loaded; the others never will be.
     *
     * @param skipped receives each of the latter
     */
    void cancel(Consumer<ShardList.Entry> skipped) {
        // Oldest first: helpers come from the other end, and find nothing left.
        pending.values().forEach(shard -> shard.end(skipped));
    }

    private Collection<Pending> newestFirst() {
        return pending.descendingMap().values();
    }
}
