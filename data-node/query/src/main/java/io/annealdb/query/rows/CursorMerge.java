package io.annealdb.query.rows;

import io.annealdb.points.SeriesColumns;
import io.annealdb.query.LoserTree;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/** The rows of some series, each in order of time, merged in a {@link RowOrder}. For one thread. */
final class CursorMerge implements OrderedRows {
    private final List<SeriesCursor> series;
    private final RowOrder order;
    private final LoserTree next;
    private SeriesCursor head;

    /** Whether the row before was of another series. */
    private boolean takesTurns;

    /**
     * @param series each at its first row; the list is sorted and kept
     */
    CursorMerge(List<SeriesCursor> series, RowOrder order) {
        this.series = series;
        this.order = order;
        if (series.size() > 1) {
            order.sort(series);
        }
        // Numbers stand for keys: these are long, and much alike.
        long[] first = new long[series.size()];
        for (int number = 0; number < first.length; number++) {
            series.get(number).number(number);
            first[number] = order.key(series.get(number).time());
        }
        next = LoserTree.of(first, order.ties(series));
        findHead();
    }

    /**
     * Of rows that are read already, each run for itself.
     *
     * @param firstPlace that of the first run, where rows of one time stand in order of the runs,
     *     as those of an answer do; else 0
     */
    static CursorMerge of(List<SeriesColumns> runs, RowOrder order, int firstPlace) {
        List<SeriesCursor> series = new ArrayList<>(runs.size());
        for (SeriesColumns run : runs) {
            add(List.of(run).iterator(), firstPlace == 0 ? 0 : firstPlace + series.size(), series);
        }
        return new CursorMerge(series, order);
    }

    /** Adds a cursor at the first row of some runs, if they have one. */
    static void add(Iterator<SeriesColumns> runs, int place, List<SeriesCursor> series) {
        SeriesCursor cursor = new SeriesCursor(runs, place);
        if (cursor.advance()) {
            series.add(cursor);
        }
    }

    private void findHead() {
        int winner = next.winner();
        head = winner < 0 ? null : series.get(winner);
    }

    @Override
    public SeriesCursor head() {
        return head;
    }

    @Override
    public int consecutive(int rowsMax) {
        if (takesTurns) {
            return 1;
        }
        long bound = next.secondKey();
        long[] times = head.run().times();
        int end = head.row() + Math.min(rowsMax, times.length - head.row());
        int row = bound == LoserTree.END ? end : head.row() + 1;
        while (row < end && order.key(times[row]) < bound) {
            row++;
        }
        return row - head.row();
    }

    @Override
    public void advance() {
        SeriesCursor before = head;
        next.advance(head.advance() ? order.key(head.time()) : LoserTree.END);
        findHead();
        takesTurns = head != before;
    }
}
