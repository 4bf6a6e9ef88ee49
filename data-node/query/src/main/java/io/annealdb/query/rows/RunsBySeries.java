package io.annealdb.query.rows;

import io.annealdb.points.Each;
import io.annealdb.points.SeriesColumns;
import io.annealdb.query.HeldBytes;
import io.annealdb.query.QueryContext;
import io.annealdb.query.SpilledBlocks;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;

/**
 * Merges scans of shards, which are each sorted by series and time, into one in that order. They
 * come one after the other, so each is held, and what memory has no room for is merged to disk. For
 * one thread.
 */
final class RunsBySeries {
    /** Held runs take this part of the statement's share; its answer needs room too. */
    private static final int SHARE = 2;

    private static final Comparator<Cursor> ORDER =
            (one, other) -> {
                int bySeries = one.run.series().compareTo(other.run.series());
                return bySeries != 0 ? bySeries : Long.compare(one.start(), other.start());
            };

    /** Sorted runs, at the next of them. */
    private static final class Cursor {
        private final Iterator<SeriesColumns> rest;
        private SeriesColumns run;

        Cursor(Iterator<SeriesColumns> runs) {
            this.rest = runs;
        }

        long start() {
            return run.times()[0];
        }

        /** Queues it at its next run, if it has one. */
        void advance(PriorityQueue<Cursor> queue) {
            if (rest.hasNext()) {
                run = rest.next();
                queue.add(this);
            }
        }
    }

    private final QueryContext context;
    private final List<SpilledBlocks> spilled = new ArrayList<>();
    private final List<List<SeriesColumns>> held = new ArrayList<>();
    private final LongConsumer gathered;
    private final HeldBytes counted;
    private long bytes;
    private long rowCount;

    /**
     * @param gathered notified now and then how many rows have been added
     */
    RunsBySeries(QueryContext context, LongConsumer gathered) {
        this.context = context;
        this.gathered = gathered;
        this.counted = new HeldBytes(context::hold);
    }

    /** Reads a scan in ascending order of time to its end. */
    void add(Iterator<SeriesColumns> scan) {
        while (scan.hasNext()) {
            List<SeriesColumns> runs = new ArrayList<>();
            held.add(runs);
            long bytesMax = context.room().share() / SHARE;
            do {
                SeriesColumns run = scan.next();
                runs.add(run);
                bytes += run.heapBytes();
                rowCount += run.size();
            } while (bytes <= bytesMax && scan.hasNext());
            gathered.accept(rowCount);
            if (bytes > bytesMax) {
                makeRoom();
            }
        }
    }

    private void makeRoom() {
        if (context.room().spill().hasDisk()) {
            spilled.add(write(Each.map(held, List::iterator)));
            held.clear();
            bytes = 0;
        } else {
            counted.are(bytes);
        }
    }

    private SpilledBlocks write(List<Iterator<SeriesColumns>> sorted) {
        SpilledRuns.Writer out = new SpilledRuns.Writer(context);
        merge(sorted, run -> out.add(run, 0, run.size(), 0));
        return out.end();
    }

    /** Gives all rows that were added. */
    void forEach(Consumer<SeriesColumns> each) {
        List<Iterator<SeriesColumns>> all = new ArrayList<>(Each.map(held, List::iterator));
        for (SpilledBlocks chunk :
                SpilledBlocks.fewer(spilled, some -> write(Each.map(some, SpilledRuns::runs)))) {
            all.add(SpilledRuns.runs(chunk));
        }
        merge(all, each);
        counted.release();
    }

    private void merge(List<Iterator<SeriesColumns>> sorted, Consumer<SeriesColumns> each) {
        PriorityQueue<Cursor> queue = new PriorityQueue<>(ORDER);
        sorted.forEach(runs -> new Cursor(runs).advance(queue));
        while (!queue.isEmpty()) {
            context.checkCancelled();
            Cursor first = queue.remove();
            SeriesColumns run = first.run;
            int rows = queue.isEmpty() ? run.size() : rowsUpTo(run, queue.element());
            each.accept(run.first(rows));
            if (rows == run.size()) {
                first.advance(queue);
            } else {
                int[] rest = IntStream.range(rows, run.size()).toArray();
                first.run = run.rows(rest, rest.length);
                queue.add(first);
            }
        }
    }

    /**
     * How many rows of a run are not after the next one of another scan. Not all where a shard
     * group was cut, and a node that did not know it has written to it later.
     */
    private static int rowsUpTo(SeriesColumns run, Cursor next) {
        long[] times = run.times();
        if (times[times.length - 1] <= next.start() || !run.series().equals(next.run.series())) {
            return times.length;
        }
        int found = Arrays.binarySearch(times, next.start());
        return found >= 0 ? found + 1 : -found - 1;
    }
}
