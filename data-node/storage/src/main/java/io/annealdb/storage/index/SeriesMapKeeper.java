package io.annealdb.storage.index;

import io.annealdb.points.time.Scheduler;
import io.annealdb.storage.disk.Directory;
import io.annealdb.storage.metrics.StorageMetrics;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Puts a map off the heap behind the table of an index, once writers ask for more of the stored
 * series than the table has room for, and a larger one when it is full. It is filled by what is
 * asked for, and no map outlives the process: an unclean stop may leave it in any state.
 */
public final class SeriesMapKeeper implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(SeriesMapKeeper.class);
    private static final String SUFFIX = ".map";
    private static final int FIRST_ENTRIES = 4_096;

    private final Directory directory;
    private final String folder;
    private final SeriesIndex index;
    private final Scheduler scheduler;
    private final StorageMetrics metrics;

    /** The number of the newest map. */
    private int newest;

    /** Whether a map is on its way. */
    private final AtomicBoolean asked = new AtomicBoolean();

    private boolean closed;

    /** What an earlier start has left is removed. */
    public SeriesMapKeeper(
            Directory directory,
            String folder,
            SeriesIndex index,
            Scheduler scheduler,
            StorageMetrics metrics)
            throws IOException {
        this.directory = directory;
        this.folder = folder;
        this.index = index;
        this.scheduler = scheduler;
        this.metrics = metrics;
        for (String name : directory.list(folder)) {
            if (name.endsWith(SUFFIX) || name.equals("series-map.clean")) {
                directory.remove(folder + "/" + name);
            }
        }
        index.whenMapIsWanted(this::ask);
    }

    /** Under the index's lock, which {@link #open} takes too: so there is no other here. */
    private void ask() {
        if (directory.realPath(folder).isPresent() && asked.compareAndSet(false, true)) {
            scheduler.execute(this::open);
        }
    }

    /** If that fails all numbers are still found, in the series files. */
    private synchronized void open() {
        if (closed) {
            return;
        }
        int number = newest + 1;
        try {
            Path path = directory.realPath(path(number)).orElseThrow();
            SeriesMap map = ChronicleSeriesMap.create(path, entriesFor(index.size()));
            metrics.seriesMapRebuilds.inc();
            SeriesMap before = index.replaceMap(map);
            if (before != null) {
                before.close();
                directory.remove(path(newest));
            }
            newest = number;
            asked.set(false);
        } catch (IOException | RuntimeException e) {
            metrics.failures.inc();
            LOG.warn("{} cannot be made: new series take longer to be noted", path(number), e);
        }
    }

    /**
     * Each map has a file name of its own: the library shares what it holds of a name between all
     * maps that it has open under it.
     */
    private String path(int number) {
        return folder + "/" + String.format("series-%06d", number) + SUFFIX;
    }

    /** Room for twice as many as there are, a power of two. */
    private static long entriesFor(int series) {
        return Math.max(FIRST_ENTRIES, Long.highestOneBit(Math.max(1, series)) * 4);
    }

    @Override
    public synchronized void close() throws IOException {
        closed = true;
        SeriesMap map = index.replaceMap(null);
        if (map != null) {
            map.close();
            directory.remove(path(newest));
        }
    }
}
