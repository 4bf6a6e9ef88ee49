package io.annealdb.storage.engine;

import io.annealdb.storage.index.SeriesIndex;
import io.annealdb.storage.shard.HeldShard;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import org.roaringbitmap.RoaringBitmap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets series of a database go that none of its shards holds, soon after a shard was dropped or
 * deleted points were purged; files that name them are written anew a while later. For one thread
 * at a time.
 */
final class SeriesSweep {
    private static final Logger LOG = LoggerFactory.getLogger(SeriesSweep.class);

    /** How often to ask whether one is due. */
    static final Duration INTERVAL = Duration.ofMinutes(1);

    /** Queries that still read the files of dropped shards have ended by then. */
    private static final Duration READABLE = Duration.ofMinutes(10);

    private final SeriesIndex index;
    private final InstantSource clock;
    private volatile boolean due;
    private long sweptAt;

    /** Whether files may name series that are gone. */
    private volatile boolean named;

    SeriesSweep(SeriesIndex index, InstantSource clock) {
        this.index = index;
        this.clock = clock;
    }

    /** Series may be gone. */
    void makeDue() {
        due = true;
    }

    boolean isDue() {
        return due || named && isLongAgo();
    }

    private boolean isLongAgo() {
        return Math.abs(clock.millis() - sweptAt) >= READABLE.toMillis();
    }

    /** Called while no shard of the database is being made: those that are opened later count. */
    void begin() {
        due = false;
        index.beginSweep();
    }

    /**
     * @param shards all that there were at the begin
     */
    void end(List<HeldShard> shards) {
        RoaringBitmap held = new RoaringBitmap();
        try {
            for (HeldShard shard : shards) {
                held.or(shard.seriesIds());
            }
        } catch (IOException | RuntimeException e) {
            LOG.info(
                    "Series that are gone stay, since a shard does not say its: {}",
                    e.getMessage());
            due = true;
            return;
        }
        if (named && isLongAgo()) {
            forget();
        }
        int gone = index.endSweep(held);
        if (gone > 0) {
            LOG.info("{} series are gone with their points, {} are left.", gone, index.size());
            named = true;
            sweptAt = clock.millis();
        }
    }

    private void forget() {
        try {
            index.forgetGone();
            named = false;
        } catch (IOException e) {
            LOG.warn("Files go on to name series that are gone: {}", e.getMessage());
        }
    }
}
