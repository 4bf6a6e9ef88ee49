package io.annealdb.data.local;

import com.google.common.collect.Iterators;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.parallel.WorkAhead;
import io.annealdb.storage.ShardView;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The rows of a scan in its order, while helpers read what comes next: some series at a time, of
 * these no more than a few MB, and of all scans of a node what there is room for. For one thread.
 */
final class ScanAhead implements Iterator<SeriesColumns>, AutoCloseable {
    /** What is read of a part before it is asked for. */
    private static final long PART_BYTES_MAX = 4 << 20;

    /** Room is taken for so much at once: all threads share its counter. */
    private static final long STEP_BYTES = 8 << 10;

    /**
     * The same in runs, of a search through all series for a few rows: each run may stand for
     * 65,536 rows, and is the reader's chance to end the scan or to say that it goes on.
     */
    private static final int SEARCH_RUNS_MAX = 128;

    /** The heap for what all scans have read and nobody has taken. Any thread may use it. */
    static final class Room {
        private final long bytesMax;
        private final AtomicLong taken = new AtomicLong();

        Room(long bytesMax) {
            this.bytesMax = bytesMax;
        }

        boolean isLeft() {
            return taken.get() < bytesMax;
        }

        /**
         * @param bytes negative to give them back
         */
        void take(long bytes) {
            taken.addAndGet(bytes);
        }
    }

    /** Runs that were read already, their heap, and the runs that were not. */
    private record Begun(
            Iterator<SeriesColumns> read, long bytes, Iterator<SeriesColumns> unread) {}

    private final Room room;
    private final int runsMax;
    private final AtomicLong held = new AtomicLong(); // of the room, by this scan
    private final WorkAhead<Begun> parts;
    private Begun part;

    /**
     * @param parts a single one is not read ahead: who wants few rows of few series stops early
     * @param search whether a filter picks the first rows of all series, in a few large parts
     * @param threads how many may read at once, the caller's among them
     */
    ScanAhead(
            List<ShardView.Part> parts, boolean search, int threads, Executor helpers, Room room) {
        this.room = room;
        this.runsMax = search ? SEARCH_RUNS_MAX : Integer.MAX_VALUE;
        boolean alone = parts.size() == 1;
        Iterator<Callable<Begun>> work =
                alone
                        ? Collections.emptyIterator()
                        : Iterators.transform(parts.iterator(), each -> () -> begin(each));
        this.parts = new WorkAhead<>(work, threads + 1, helpers);
        // Not begun here: a ranked part does most of its work before its first row.
        Iterator<SeriesColumns> unread =
                alone
                        ? Iterators.concat(
                                Iterators.transform(parts.iterator(), ShardView.Part::rows))
                        : Collections.emptyIterator();
        this.part = new Begun(Collections.emptyIterator(), 0, unread);
    }

    private Begun begin(ShardView.Part part) {
        Iterator<SeriesColumns> runs = part.rows();
        List<SeriesColumns> read = new ArrayList<>();
        long bytes = 0;
        while (bytes < PART_BYTES_MAX && read.size() < runsMax && room.isLeft() && runs.hasNext()) {
            long step = 0;
            do {
                SeriesColumns run = runs.next();
                read.add(run);
                step += run.heapBytes();
            } while (step < STEP_BYTES && read.size() < runsMax && runs.hasNext());
            hold(step);
            bytes += step;
        }
        return new Begun(read.iterator(), bytes, runs);
    }

    private void hold(long bytes) {
        held.addAndGet(bytes);
        room.take(bytes);
    }

    @Override
    public boolean hasNext() {
        while (!part.read.hasNext() && !part.unread.hasNext()) {
            if (!parts.hasNext()) {
                return false;
            }
            part = parts.next();
        }
        return true;
    }

    @Override
    public SeriesColumns next() {
        if (!hasNext()) {
            throw new NoSuchElementException("the scan is at its end");
        }
        if (!part.read.hasNext()) {
            return part.unread.next();
        }
        SeriesColumns run = part.read.next();
        if (!part.read.hasNext()) {
            hold(-part.bytes);
            part = new Begun(Collections.emptyIterator(), 0, part.unread);
        }
        return run;
    }

    /** Waits for helpers: what they read may go afterwards. */
    @Override
    public void close() {
        parts.close();
        hold(-held.get());
    }
}
