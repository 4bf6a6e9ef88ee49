package io.annealdb.query.select;

import io.annealdb.points.Each;
import io.annealdb.query.ResultSeries;
import io.annealdb.query.exec.GroupKey;
import io.annealdb.query.rows.MeasurementRead;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.PriorityQueue;

/**
 * The answer to one SELECT whose measurements are read in several runs. A run begins when its first
 * measurement is due, and what it holds goes when it has ended. For one thread.
 */
final class MergedRuns implements SelectResult {
    private static final class Run {
        private final SelectResult result;
        private final int position; // among the runs, as they were added
        private GroupKey name; // of the series that is next; before that, of its first measurement
        private ResultSeries next; // null until it is asked for

        Run(SelectResult result, int position, GroupKey first) {
            this.result = result;
            this.position = position;
            this.name = first;
        }
    }

    private final Comparator<GroupKey> order;
    private final PriorityQueue<Run> left;
    private final Runnable release;

    private MergedRuns(Comparator<GroupKey> order, Runnable release) {
        this.order = order;
        this.left =
                new PriorityQueue<>(
                        Comparator.<Run, GroupKey>comparing(run -> run.name, order)
                                .thenComparingInt(run -> run.position));
        this.release = release;
    }

    /**
     * Merged by the names of measurements.
     *
     * @param release gives back the shards; run once
     */
    static MergedRuns byName(boolean ascending, Runnable release) {
        return new MergedRuns(
                ascending ? Comparator.naturalOrder() : Comparator.reverseOrder(), release);
    }

    /** One run after the other, whatever their names. */
    static MergedRuns inTurn(Runnable release) {
        return new MergedRuns((one, other) -> 0, release);
    }

    /**
     * Before any is read.
     *
     * @param reads at least one, of measurements that no other run has
     */
    void add(List<MeasurementRead> reads, SelectResult run) {
        GroupKey first = Collections.min(Each.map(reads, read -> keyOf(read.measurement())), order);
        left.add(new Run(run, left.size(), first));
    }

    private static GroupKey keyOf(String measurement) {
        return GroupKey.of(measurement, List.of(), List.of());
    }

    @Override
    public void expectReads() {
        left.stream().sorted(left.comparator()).forEach(run -> run.result.expectReads());
    }

    @Override
    public void readAhead() {
        left.element().result.readAhead();
    }

    @Override
    public boolean hasNext() {
        while (!left.isEmpty() && left.element().next == null) {
            Run run = left.element();
            if (run.result.hasNext()) {
                run.next = run.result.next();
                left.remove();
                run.name = keyOf(run.next.name());
                left.add(run);
            } else {
                left.remove().result.close();
            }
        }
        return !left.isEmpty();
    }

    @Override
    public ResultSeries next() {
        if (!hasNext()) {
            throw new NoSuchElementException("no more series");
        }
        Run run = left.element();
        ResultSeries series = run.next;
        run.next = null;
        return series;
    }

    @Override
    public void close() {
        left.forEach(run -> run.result.close());
        release.run();
    }
}
