package io.annealdb.query.exec;

import io.annealdb.points.SeriesColumns;
import io.annealdb.query.Holding;
import io.annealdb.query.plan.ReadTimes;
import java.util.ArrayList;
import java.util.List;

/**
 * Cuts a run whose buckets would take many times the heap that it takes itself, as those of a
 * thousand calls by the minute do. Memory is counted, and written down, after each step.
 */
final class RunSteps {
    /** Buckets times calls of a step; more of states with a fixed size, if memory has room. */
    private static final int CELLS_MAX = 16_384;

    private RunSteps() {}

    /** Cut between buckets, so that no sum of floats is written down in two parts for it. */
    static List<SeriesColumns> of(SeriesColumns run, Aggregation what, Holding holding) {
        ReadTimes times = what.times();
        if (times.interval() == 0 || (long) run.size() * what.calls().size() <= CELLS_MAX) {
            return List.of(run);
        }
        double span = Math.abs((double) run.times()[run.size() - 1] - run.times()[0]);
        double buckets = Math.min(run.size(), span / times.interval() + 1);
        if (buckets * what.calls().size() <= CELLS_MAX) {
            return List.of(run);
        }
        int cells = Math.max(1, GroupStates.cellsOfBucket(run, what.calls().size()));
        long bucketsMax = Math.max(1, cellsMax(what, holding) / cells);
        return buckets <= bucketsMax ? List.of(run) : cut(run, times, bucketsMax);
    }

    private static long cellsMax(Aggregation what, Holding holding) {
        long fitting = holding.spill().bytesInMemory() / GroupStates.SLOT_BYTES;
        return what.portable() ? Math.max(CELLS_MAX, fitting) : CELLS_MAX;
    }

    private static List<SeriesColumns> cut(SeriesColumns run, ReadTimes times, long bucketsMax) {
        List<SeriesColumns> steps = new ArrayList<>();
        int from = 0;
        long buckets = 1;
        long bucket = times.bucket(run.times()[0]);
        for (int row = 1; row < run.size(); row++) {
            long next = times.bucket(run.times()[row]);
            if (next != bucket && ++buckets > bucketsMax) {
                steps.add(run.between(from, row));
                from = row;
                buckets = 1;
            }
            bucket = next;
        }
        steps.add(from == 0 ? run : run.between(from, run.size()));
        return steps;
    }
}
