package io.annealdb.query.partial;

import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesSummary;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.query.Spill;
import io.annealdb.query.plan.CallSpec.Aggregate;
import java.util.Iterator;
import java.util.List;

/**
 * What one call has made of the rows of a group so far, bucket by bucket; buckets are named by
 * slots. States of the same call over disjoint rows merge into the state over all of them, whatever
 * the order: so parts may be computed where the data lies.
 */
public interface PartialAggregate {
    /** A call that picks up to so many points of a bucket has all of them in memory. */
    int HELD_POINTS_MAX = 256;

    /**
     * Takes rows in; rows without a value in the column are passed over.
     *
     * @param column of the call's argument
     * @param from first row, included
     * @param to last row, excluded
     */
    void add(int slot, SeriesColumns run, int column, int from, int to);

    /**
     * Takes in a run whose buckets have few rows each, as those of dashboards do.
     *
     * @param slots by row; they are {@link #reserve}d
     * @param column has a type
     */
    default void addRows(int[] slots, SeriesColumns run, int column) {
        int from = 0;
        for (int row = 1; row <= run.size(); row++) {
            if (row == run.size() || slots[row] != slots[from]) {
                add(slots[from], run, column, from, row);
                from = row;
            }
        }
    }

    /** Makes room for so many slots in all. */
    default void reserve(int slots) {}

    /**
     * Whether {@link #add(int, SeriesSummary, SeriesSummary.Column)} gives what the rows would.
     *
     * @param column of the type that the call reads
     * @param ownTime whether the answer shows the time of a picked point
     */
    default boolean accepts(
            int slot, SeriesSummary run, SeriesSummary.Column column, boolean ownTime) {
        return false;
    }

    /** Adds a run that was accepted. */
    default void add(int slot, SeriesSummary run, SeriesSummary.Column column) {
        throw new IllegalStateException("a summary that was not accepted");
    }

    /** What it takes for values that it keeps, about, beside the numbers of a slot. */
    default long valueBytes() {
        return 0;
    }

    /** False if that is always 0. */
    default boolean mayKeepValues() {
        return true;
    }

    /** What points take that must all be in memory for a result, also after they were written. */
    default long pickedBytes() {
        return 0;
    }

    /** The same of one slot. */
    default long pickedBytes(int slot) {
        return 0;
    }

    /** What the values of a slot take that can be read piece by piece when they are on disk. */
    default long spillable(int slot) {
        return 0;
    }

    /** Writes down these values. */
    default void spill(int slot, Spill spill) {}

    /**
     * Has the slots that list very many values write them to disk, also those that are to come.
     * Lists that grow and are written again and again would survive young collections, and cost the
     * collector more than the query costs.
     */
    default void streamLongLists(Spill spill) {}

    /** Writes a slot for {@link #load}, since memory has no room for all. */
    void save(int slot, ByteWriter out);

    /**
     * Fills a slot that is empty.
     *
     * @param spill has what {@link #spill} wrote
     */
    void load(int slot, ByteReader in, Spill spill);

    /** Writes a slot for another node's {@link #receive}; only of calls that can be sent. */
    default void send(int slot, ByteWriter out) {
        throw new UnsupportedOperationException("this state stays on its node");
    }

    /** Fills a slot that is empty. */
    default void receive(int slot, ByteReader in) {
        throw new UnsupportedOperationException("this state stays on its node");
    }

    /** Takes in what another state of the same call holds in one of its slots. */
    void merge(int slot, PartialAggregate other, int otherSlot);

    /**
     * The results of a bucket: none where no row counted, several only of distinct(), top(),
     * bottom() and sample().
     */
    List<Result> results(int slot);

    /**
     * The same for a call that this state serves: its own, or a percentile where it is a median's.
     */
    default List<Result> results(int slot, Aggregate call) {
        return results(slot);
    }

    /** The same one by one, also where memory has no room for all. */
    default Iterator<Result> each(int slot) {
        return results(slot).iterator();
    }

    /**
     * @param time of the point that was picked; meaningless where a value was computed
     * @param beside values of the other columns wanted at that point; null without any
     */
    record Result(Object value, long time, Object[] beside) {
        static List<Result> of(Object value) {
            return List.of(new Result(value, 0, null));
        }
    }

    /**
     * @param beside reads the other columns of the statement at a picked row
     * @param ascending the statement's order of time
     * @param timeShown whether the answer may show the time of a percentile's point
     */
    static PartialAggregate of(
            Aggregate call, PickedRow beside, boolean ascending, boolean timeShown) {
        FieldType type = call.argument().type();
        boolean floats = type == FieldType.FLOAT;
        return switch (call.function()) {
            case "count" -> new CountPartial();
            case "sum" -> new SumPartial(floats, beside.ofSubquery());
            case "mean" -> new MeanPartial(floats, beside.ofSubquery());
            case "stddev" -> new DeviationPartial(floats, ascending);
            case "spread" -> new SpreadPartial(floats);
            case "min", "max", "first", "last" ->
                    new SelectorPartial(call.function(), type, beside, ascending);
            case "distinct" -> new DistinctPartial(false, type, ascending);
            case Aggregate.COUNT_DISTINCT -> new DistinctPartial(true, type, ascending);
            case "median" -> new QuantilePartial(call);
            case "mode" -> new ModePartial(type, ascending);
            case "percentile" ->
                    timeShown || !beside.columns().isEmpty()
                            ? new PercentilePointPartial(type, call.parameter(), beside, ascending)
                            : new QuantilePartial(call);
            case "top", "bottom" -> new ExtremesPartial(call, beside);
            case "sample" -> new SamplePartial((int) call.parameter(), beside);
            default -> throw new IllegalArgumentException("no such call: " + call);
        };
    }
}
