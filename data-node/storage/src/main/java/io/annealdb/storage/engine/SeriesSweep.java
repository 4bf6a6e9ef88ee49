package io.annealdb.storage.engine;

import io.annealdb.storage.index.SeriesIndex;
import io.annealdb.storage.shard.HeldShard;
import java.io.IOException;
import java.io.UncheckedIOException;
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
    private long waitingSince;

    /** Series that have gone since then: their turn comes after the next wait. */
    private final RoaringBitmap goneLater = new RoaringBitmap();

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
        return Math.abs(clock.millis() - waitingSince) >= READABLE.toMillis();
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
        RoaringBitmap gone = index.endSweep(held);
        if (gone.isEmpty()) {
            return;
        }
        LOG.info(
                "{} series are gone with their points, {} are left.",
                gone.getCardinality(),
                index.size());
        if (named) {
            goneLater.or(gone);
        } else {
            waitingSince = clock.millis();
            named = true;
        }
    }

    private void forget() {
        try {
            named = !index.forgetGone(goneLater) || !goneLater.isEmpty();
        } catch (IOException | UncheckedIOException e) {
            LOG.warn("Files go on to name series that are gone: {}", e.getMessage());
        }
        goneLater.clear();
        waitingSince = clock.millis();
    }
}
