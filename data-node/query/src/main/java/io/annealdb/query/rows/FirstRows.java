package io.annealdb.query.rows;

import io.annealdb.points.SeriesColumns;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the rows of many series that a LIMIT shows, so that the others need not be held. Immutable.
 */
record FirstRows(RowOrder order, long rowsMax) {
    /** Whether most of so many rows would be left out. */
    boolean leavesMostOf(long rows) {
        return rows / 2 > rowsMax;
    }

    /**
     * How many rows of each run are among the first, from its beginning on.
     *
     * @param runs each in the order of the answer; those of one series in theirs
     * @param ordered whether rows of one time stand in order of the runs: an answer's
     */
    int[] counts(List<SeriesColumns> runs, boolean ordered) {
        Map<SeriesColumns, Integer> shown = new IdentityHashMap<>();
        OrderedRows merged = CursorMerge.of(runs, order, ordered ? 1 : 0);
        for (long row = 0; row < rowsMax && merged.head() != null; row++) {
            shown.merge(merged.head().run(), 1, Integer::sum);
            merged.advance();
        }
        return runs.stream().mapToInt(run -> shown.getOrDefault(run, 0)).toArray();
    }

    /** The runs that have some of the first rows, without their later rows. */
    List<SeriesColumns> of(List<SeriesColumns> runs, boolean ordered) {
        int[] counts = counts(runs, ordered);
        List<SeriesColumns> first = new ArrayList<>();
        for (int i = 0; i < counts.length; i++) {
            if (counts[i] > 0) {
                first.add(Runs.first(runs.get(i), counts[i]));
            }
        }
        return first;
    }
}
