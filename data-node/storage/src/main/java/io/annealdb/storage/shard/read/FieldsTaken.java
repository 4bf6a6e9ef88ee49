package io.annealdb.storage.shard.read;

import io.annealdb.points.RowSink;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesSummary;
import java.util.Arrays;

/** Notes of which fields a sink has taken a value, series by series. For one thread. */
final class FieldsTaken implements RowSink {
    private final RowSink sink;
    private final boolean[] taken;

    FieldsTaken(RowSink sink, int fields) {
        this.sink = sink;
        this.taken = new boolean[fields];
    }

    /** Begins the next series; returns whether the last had each field that its shard has. */
    boolean endSeries(ScanLanes lanes) {
        boolean all = !lanes.isEmpty();
        for (int field = 0; field < taken.length && all; field++) {
            all = taken[field] || !lanes.has(field);
        }
        Arrays.fill(taken, false);
        return all;
    }

    @Override
    public boolean takes(SeriesSummary summary) {
        if (!sink.takes(summary)) {
            return false;
        }
        for (int field : summary.fields()) {
            taken[field] = true;
        }
        return true;
    }

    @Override
    public boolean mayTake(long minTime, long maxTime) {
        return sink.mayTake(minTime, maxTime);
    }

    @Override
    public void take(SeriesColumns rows) {
        sink.take(rows);
        note(rows);
    }

    @Override
    public Order order() {
        return sink.order();
    }

    @Override
    public Edge edge() {
        return sink.edge();
    }

    @Override
    public boolean hasNearerRows(SeriesKey series, long time) {
        boolean answered = sink.hasNearerRows(series, time);
        if (answered) {
            Arrays.fill(taken, true);
        }
        return answered;
    }

    @Override
    public boolean takesEdge(SeriesColumns row) {
        if (!sink.takesEdge(row)) {
            return false;
        }
        note(row);
        return true;
    }

    private void note(SeriesColumns rows) {
        for (int field = 0; field < taken.length; field++) {
            SeriesColumns.Column column = rows.columns()[field];
            for (int row = 0; column.type() != null && row < rows.size() && !taken[field]; row++) {
                taken[field] = column.has(row);
            }
        }
    }
}
