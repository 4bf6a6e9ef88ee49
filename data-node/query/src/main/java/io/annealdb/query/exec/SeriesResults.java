package io.annealdb.query.exec;

import io.annealdb.points.FieldType;
import io.annealdb.points.RowSink;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesColumns.Column;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesSummary;
import io.annealdb.query.Holding;
import io.annealdb.query.partial.PickedRow;
import io.annealdb.query.plan.CallSpec;
import io.annealdb.query.plan.ReadTimes;
import io.annealdb.query.transform.Transformation;
import io.annealdb.query.transform.Transformations;
import java.util.Arrays;
import java.util.function.Consumer;

/**
 * Computes {@link SeriesCalls}, and hands on the results of each series before the next begins: so
 * any number of series takes the memory of a few. For one thread.
 *
 * <pre>
 *   rows of a series ─▶ buckets of its aggregates, if any ─▶ rates, if any ─▶ a column a call
 * </pre>
 */
final class SeriesResults implements RowSink {

    /** Series share their states up to so many buckets: new ones cost more than a short series. */
    private static final int SHARED_BUCKETS_MAX = 1 << 10;

    private final SeriesCalls what;
    private final Aggregation aggregation; // null where rates are of stored values
    private final boolean takesSummaries;
    private final ColumnReader reader;
    private final RunCutter cutter;
    private final Holding holding;
    private final Transformations.Grouping grouping;
    private final Consumer<SeriesColumns> results;
    private final Transformation[] rates; // by call; null for an aggregate alone

    private SeriesKey series; // null before the first, and at the end
    private GroupStates states; // null without aggregates
    private int group; // of the series in these
    private long storedRows;

    /**
     * @param results takes runs with a column for each call; rows may have no value at all
     */
    SeriesResults(SeriesCalls what, Holding holding, Consumer<SeriesColumns> results) {
        this.what = what;
        this.aggregation = what.aggregation().orElse(null);
        this.takesSummaries =
                aggregation != null && !aggregation.filtersRows() && aggregation.takesSummaries();
        this.reader = what.reader();
        this.cutter = new RunCutter(what.times(), true);
        this.holding = holding;
        ReadTimes times = what.times();
        this.grouping =
                new Transformations.Grouping(
                        times.interval(), true, times::bucket, times::bucketEnd, holding);
        this.results = results;
        this.rates = new Transformation[what.calls().size()];
    }

    @Override
    public Order order() {
        return aggregation == null ? Order.ROWS : aggregation.order();
    }

    @Override
    public Edge edge() {
        return takesSummaries ? aggregation.edge() : Edge.NONE;
    }

    @Override
    public boolean mayTake(long minTime, long maxTime) {
        return takesSummaries && cutter.bucket(minTime) == cutter.bucket(maxTime);
    }

    @Override
    public boolean takes(SeriesSummary run) {
        if (!mayTake(run.minTime(), run.maxTime())) {
            return false;
        }
        enter(run.series());
        boolean taken = states.takes(group, cutter.bucket(run.minTime()), run, reader);
        storedRows += taken ? run.rows() : 0;
        return taken;
    }

    @Override
    public boolean takesEdge(SeriesColumns row) {
        boolean decides = aggregation.hasValueForEachCall(reader.read(row), 0);
        if (decides) {
            take(row);
        }
        return decides;
    }

    @Override
    public void take(SeriesColumns run) {
        holding.accept(0);
        enter(run.series());
        SeriesColumns rows = what.filter().counted(reader.read(run), false);
        storedRows += rows.size();
        if (aggregation == null) {
            give(rows);
        } else {
            states.add(group, rows, cutter);
        }
    }

    private void enter(SeriesKey next) {
        if (next.equals(series)) {
            return;
        }
        end();
        series = next;
        Arrays.setAll(rates, this::newRate);
        group++;
        if (aggregation != null && (states == null || states.bucketCount() > SHARED_BUCKETS_MAX)) {
            states = new GroupStates(aggregation, PickedRow.NONE);
            states.reserveMore(2 * SHARED_BUCKETS_MAX);
            group = 0;
        }
    }

    /** How many have met the condition. */
    long storedRows() {
        return storedRows;
    }

    /** Hands on what is left. */
    void end() {
        if (series != null && aggregation != null) {
            give(states.results().rows(group).byColumn(series));
        }
        series = null;
    }

    private Transformation newRate(int call) {
        if (!(what.calls().get(call) instanceof CallSpec.Transformation rate)) {
            return null;
        }
        return Transformations.of(
                rate.function(),
                rate.parameters(),
                SeriesCalls.inputType(rate) == FieldType.INTEGER,
                grouping);
    }

    private void give(SeriesColumns inputs) {
        if (inputs.size() == 0) {
            return;
        }
        Column[] columns = Arrays.copyOf(inputs.columns(), rates.length);
        for (int call = 0; call < rates.length; call++) {
            if (rates[call] != null) {
                FieldType type = what.calls().get(call).resultType();
                columns[call] =
                        new Rates(inputs.size())
                                .of(rates[call], inputs.times(), columns[call], type);
            }
        }
        results.accept(new SeriesColumns(series, inputs.times(), columns));
    }

    /** The rates of one run, each in the row of the value that leads to it. */
    private static final class Rates implements Transformation.Output {
        private final long[] bits;
        private final boolean[] present;
        private int row;

        Rates(int rows) {
            this.bits = new long[rows];
            this.present = new boolean[rows];
        }

        Column of(Transformation rate, long[] times, Column values, FieldType type) {
            for (row = 0; row < bits.length; row++) {
                if (values.has(row)) {
                    rate.add(times[row], values.bits()[row], this);
                }
            }
            return new Column(type, bits, present, null);
        }

        @Override
        public void give(long time, long result) {
            bits[row] = result;
            present[row] = true;
        }
    }
}
