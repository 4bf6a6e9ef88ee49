package io.annealdb.query.rows;

import io.annealdb.points.Each;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesKey;
import io.annealdb.query.QueryContext;
import io.annealdb.query.SpilledBlocks;
import io.annealdb.query.StoredRun;
import io.annealdb.query.exec.GroupKey;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.function.Function;

/**
 * Runs of many groups on disk, in chunks that are each sorted by group, merged as they are read. A
 * group that alone finds no room is sorted on disk once more, by time. For one thread.
 */
final class SpilledHeads implements SortedGroups {
    private final HeadForm form;
    private final Function<SeriesKey, GroupKey> groupOf;
    private final long bytesMax;
    private final QueryContext context;
    private final PriorityQueue<Chunk> next;

    // The group that was given last.
    private List<SeriesColumns> runs;
    private ExternalSort large; // null unless it is on disk

    /** A chunk at its next run. */
    private final class Chunk {
        private final SpilledRuns.Reader reader;
        private final int number;
        private SeriesKey series;
        private GroupKey group;

        Chunk(SpilledBlocks runs, int number) {
            this.reader = new SpilledRuns.Reader(runs);
            this.number = number;
        }

        /** Queues it at its next run, if it has one. */
        void advance(PriorityQueue<Chunk> queue) {
            if (reader.advance()) {
                if (!reader.run().series().equals(series)) { // each shard has a run of it
                    series = reader.run().series();
                    group = groupOf.apply(series);
                }
                queue.add(this);
            }
        }
    }

    /**
     * @param chunks in the order in which they were read
     * @param bytesMax what the runs of a group may take in memory
     */
    SpilledHeads(
            List<SpilledBlocks> chunks,
            HeadForm form,
            Function<SeriesKey, GroupKey> groupOf,
            long bytesMax,
            QueryContext context) {
        this.form = form;
        this.groupOf = groupOf;
        this.bytesMax = bytesMax;
        this.context = context;
        this.next = queue(SpilledBlocks.fewer(chunks, this::merge));
    }

    private PriorityQueue<Chunk> queue(List<SpilledBlocks> chunks) {
        Comparator<Chunk> byGroup = Comparator.comparing(chunk -> chunk.group);
        PriorityQueue<Chunk> queue =
                new PriorityQueue<>(
                        (form.groupsAscend() ? byGroup : byGroup.reversed())
                                .thenComparingInt(chunk -> chunk.number));
        for (int number = 0; number < chunks.size(); number++) {
            new Chunk(chunks.get(number), number).advance(queue);
        }
        return queue;
    }

    private SpilledBlocks merge(List<SpilledBlocks> chunks) {
        SpilledRuns.Writer out = new SpilledRuns.Writer(context);
        for (PriorityQueue<Chunk> queue = queue(chunks); !queue.isEmpty(); ) {
            SeriesColumns run = take(queue);
            out.add(run, 0, run.size(), 0);
        }
        return out.end();
    }

    private SeriesColumns take(PriorityQueue<Chunk> queue) {
        Chunk first = queue.remove();
        SeriesColumns run = first.reader.run();
        first.advance(queue);
        return run;
    }

    @Override
    public boolean hasNext() {
        return !next.isEmpty();
    }

    @Override
    public GroupKey next() {
        if (!hasNext()) {
            throw new NoSuchElementException("no more groups");
        }
        GroupKey group = next.element().group;
        runs = new ArrayList<>(1);
        large = null;
        long bytes = 0;
        int spilled = 0;
        while (!next.isEmpty() && next.element().group.equals(group)) {
            SeriesColumns run = take(next);
            runs.add(run);
            bytes += GatheredRuns.heapBytes(run);
            if (bytes > bytesMax) {
                spilled += spill(spilled);
                bytes = 0;
            }
        }
        if (large != null) {
            spill(spilled);
        }
        return group;
    }

    /**
     * Moves the runs at hand to disk, and returns their number.
     *
     * @param before how many of the group are there already
     */
    private int spill(int before) {
        if (large == null) {
            large = new ExternalSort(form.order(), form.rowsMax(), context);
        }
        large.add(form.merge(runs, before));
        int count = runs.size();
        runs.clear();
        return count;
    }

    @Override
    public OrderedRows rows() {
        return large == null ? form.merge(runs, 0) : large.rows();
    }

    @Override
    public Optional<List<StoredRun>> runs(long rowsMax) {
        return large != null || Each.sum(runs, SeriesColumns::size) > rowsMax
                ? Optional.empty()
                : Optional.of(
                        Each.map(runs, run -> Runs.rowByRow(0, run, run.size(), form.columns())));
    }
}
