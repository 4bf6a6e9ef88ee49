package io.annealdb.query.select;

import io.annealdb.points.Each;
import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesColumns;
import io.annealdb.query.StoredColumns;
import io.annealdb.query.exec.GroupKey;
import io.annealdb.query.exec.GroupRows;
import io.annealdb.query.plan.BoundSelect;
import io.annealdb.query.plan.RowExpr;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/**
 * The rows that a statement of {@link PlainTotals} writes INTO. Those of a group have only the
 * columns in which it has a result: a null is no field of a point, and a call on {@code *} may have
 * thousands. For one thread.
 */
final class WrittenTotals {
    /** The rows of one group. */
    static final class Rows extends RunRows {
        private final List<String> header;

        private Rows(SeriesColumns run, Columns columns) {
            super(run, columns.stored);
            this.header = columns.header;
        }

        /** The names of its columns, the time first. */
        List<String> header() {
            return header;
        }
    }

    /**
     * @param calls those with a result, ascending
     * @param shown the call of each column
     */
    private record Columns(int[] calls, int[] shown, List<String> header, StoredColumns stored) {}

    private final BoundSelect bound;
    private final List<String> header;
    private final int[] callOfOutput;
    private final List<List<Integer>> outputsOfCall = new ArrayList<>();
    private final long[] buckets;
    private Columns last; // of the previous group; null before the first

    WrittenTotals(BoundSelect bound) {
        this.bound = bound;
        this.header = bound.header();
        this.callOfOutput = Each.toInts(bound.outputs(), each -> ((RowExpr.Place) each).at());
        this.buckets = PlainTotals.shownBuckets(bound);
        bound.calls().forEach(call -> outputsOfCall.add(new ArrayList<>(1)));
        for (int output = 0; output < callOfOutput.length; output++) {
            outputsOfCall.get(callOfOutput[output]).add(output);
        }
    }

    /** Empty if they are too many for one run. */
    Optional<Iterator<Object[]>> rows(GroupKey group, GroupRows results) {
        if (results.isEmpty()) {
            return Optional.of(Collections.emptyIterator());
        }
        int[] calls = results.calls();
        if (last == null || !Arrays.equals(calls, last.calls)) {
            last = columns(calls);
        }
        return results.fitOneRun(last.shown.length, buckets)
                ? Optional.of(new Rows(results.byColumn(group.series(), last.shown, buckets), last))
                : Optional.empty();
    }

    private Columns columns(int[] calls) {
        List<Integer> outputs = new ArrayList<>();
        for (int call : calls) {
            outputs.addAll(outputsOfCall.get(call));
        }
        Collections.sort(outputs);
        List<String> names = new ArrayList<>(header.subList(0, 1));
        int[] shown = new int[outputs.size()];
        int[] offsets = new int[shown.length];
        FieldType[] types = new FieldType[shown.length];
        for (int column = 0; column < shown.length; column++) {
            names.add(header.get(1 + outputs.get(column)));
            shown[column] = callOfOutput[outputs.get(column)];
            offsets[column] = column;
            types[column] = bound.calls().get(shown[column]).resultType();
        }
        StoredColumns stored = new StoredColumns(new String[shown.length], null, offsets, types);
        return new Columns(calls, shown, List.copyOf(names), stored);
    }
}
