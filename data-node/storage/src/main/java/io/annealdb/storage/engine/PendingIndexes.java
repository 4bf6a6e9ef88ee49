package io.annealdb.storage.engine;

import io.annealdb.storage.block.PendingIndex;
import io.annealdb.storage.index.SeriesIndex;
import io.annealdb.storage.shard.HeldShard;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives block files their side file with the numbers of their series. A number is durable only once
 * its series is in a series file, which may be weeks after the flush, when the shard is closed.
 * Where the files of a database wait with many series, they get a provisional one meanwhile.
 */
final class PendingIndexes {
    private static final Logger LOG = LoggerFactory.getLogger(PendingIndexes.class);
    private static final Duration RETRY_DELAY = Duration.ofMinutes(5);

    private final Collection<HeldShard> shards;
    private final long waitingSeriesMax;
    private final Executor sideFiles;
    private final InstantSource clock;
    private final Map<HeldShard, Cooldown> unopenable = new ConcurrentHashMap<>();
    private final AtomicBoolean planned = new AtomicBoolean();
    private volatile boolean stopped;

    /**
     * @param shards those that are loaded, as they come and go
     * @param waitingSeriesMax in all files of a database together
     * @param sideFiles runs one task at a time
     */
    PendingIndexes(
            Collection<HeldShard> shards,
            long waitingSeriesMax,
            Executor sideFiles,
            InstantSource clock) {
        this.waitingSeriesMax = waitingSeriesMax;
        this.shards = shards;
        this.sideFiles = sideFiles;
        this.clock = clock;
    }

    /** To be called now and then, by one thread. */
    void look() {
        if (planned.get()) {
            return;
        }
        unopenable.values().removeIf(Cooldown::isOver);
        Map<HeldShard, PendingIndex> pending = new LinkedHashMap<>();
        Map<SeriesIndex, Long> waiting = new HashMap<>();
        for (HeldShard shard : shards) {
            PendingIndex index = shard.pendingIndex();
            if (!index.equals(PendingIndex.NONE) && !unopenable.containsKey(shard)) {
                pending.put(shard, index);
                waiting.merge(shard.index(), index.series(), Long::sum);
            }
        }
        List<Runnable> due = new ArrayList<>();
        pending.forEach((shard, index) -> {
            boolean provisionally = waiting.get(shard.index()) > waitingSeriesMax;
            if (index.isDue(shard.index().storedEnd(), provisionally)) {
                due.add(() -> write(shard, provisionally));
            }
        });
        if (!due.isEmpty()) {
            planned.set(true);
            sideFiles.execute(() -> work(due));
        }
    }

    private void work(List<Runnable> due) {
        try {
            due.forEach(Runnable::run);
        } finally {
            planned.set(false);
        }
    }

    private void write(HeldShard shard, boolean provisionally) {
        try {
            if (!stopped) {
                shard.writeIndexes(provisionally);
            }
        } catch (IOException | RuntimeException e) {
            unopenable.put(shard, new Cooldown(clock, RETRY_DELAY).begin());
            LOG.info("The files of {} are indexed later: {}", shard, e.getMessage());
        }
    }

    /** Opens no further shard. */
    void stop() {
        stopped = true;
    }
}
