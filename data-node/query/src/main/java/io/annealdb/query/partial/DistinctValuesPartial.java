package io.annealdb.query.partial;

import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesSummary;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.query.Spill;
import java.util.Optional;

/**
 * What follows from the distinct values of a bucket. Once results are {@link #pick}ed, the rows of
 * each series go to a small table of their own, which stays in the processor's cache.
 */
public abstract class DistinctValuesPartial extends ValuePartial {
    protected final FieldType type;
    private final DistinctValues values;
    private final PickedResults picked;

    /**
     * Of the rows since the last pick; null unless there was one, and only rows have come since.
     */
    private DistinctValues ofSeries;

    private int seriesFrom; // the slot that is its first
    private int seriesSlots;

    /**
     * @param counted as {@link DistinctValues} has it
     * @param givesStrings whether the results are strings
     */
    protected DistinctValuesPartial(
            FieldType type, boolean ascending, boolean counted, boolean givesStrings) {
        this.type = type;
        this.values = new DistinctValues(type, ascending, counted);
        this.picked = new PickedResults(givesStrings);
    }

    /** The only result of a bucket that has values. */
    abstract DistinctValue resultOf(DistinctValues all, int slot);

    /** Empty for a bucket without values. */
    final Optional<DistinctValue> result(int slot) {
        if (values().any(slot)) {
            return Optional.of(resultOf(values, slot));
        }
        return picked.has(slot) ? Optional.of(picked.get(slot)) : Optional.empty();
    }

    /** With all rows that have come. */
    final DistinctValues values() {
        for (int at = 0; at < seriesSlots; at++) {
            if (ofSeries.any(at)) {
                merge(seriesFrom + at, ofSeries, at);
            }
        }
        ofSeries = null;
        seriesSlots = 0;
        return values;
    }

    /**
     * A series has ended to whose buckets no more is expected: these keep only their results. The
     * first call has no effect but on the series after it.
     */
    public void pick() {
        for (int at = 0; at < seriesSlots; at++) {
            if (ofSeries.any(at) && values.any(seriesFrom + at)) {
                merge(seriesFrom + at, ofSeries, at);
            } else if (ofSeries.any(at)) {
                DistinctValue result = resultOf(ofSeries, at);
                picked.add(seriesFrom + at, result.number(), result.text());
            }
        }
        if (ofSeries == null || seriesSlots > 0) {
            ofSeries = values.forOneSeries(ofSeries == null ? 0 : ofSeries.entries());
        }
        seriesSlots = 0;
    }

    /** Whether a bucket takes values; one that is picked loses its result instead. */
    private boolean takes(int slot) {
        if (picked.has(slot)) {
            picked.lose(slot);
            return false;
        }
        return true;
    }

    @Override
    public void add(int slot, SeriesColumns run, int column, int from, int to) {
        seriesFrom = seriesSlots == 0 ? slot : seriesFrom;
        if (ofSeries != null && slot >= seriesFrom) {
            seriesSlots = Math.max(seriesSlots, slot - seriesFrom + 1);
            ofSeries.add(slot - seriesFrom, run, run.columns()[column], from, to);
        } else if (takes(slot)) {
            values.add(slot, run, run.columns()[column], from, to);
        }
    }

    @Override
    public boolean accepts(
            int slot, SeriesSummary run, SeriesSummary.Column column, boolean ownTime) {
        return column.isConstant();
    }

    @Override
    public void add(int slot, SeriesSummary run, SeriesSummary.Column column) {
        if (takes(slot)) {
            values.addEqual(slot, column.min(), run.rows(), run.minTime(), run.maxTime());
        }
    }

    @Override
    public long valueBytes() {
        return values.heapBytes()
                + picked.heapBytes()
                + (ofSeries == null ? 0 : ofSeries.heapBytes());
    }

    @Override
    public long pickedBytes(int slot) {
        return picked.textBytes(slot);
    }

    @Override
    public long spillable(int slot) {
        return values().heapBytes(slot);
    }

    @Override
    public void spill(int slot, Spill spill) {
        values().spill(slot, spill);
    }

    @Override
    public boolean isThinned() {
        return !picked.isEmpty();
    }

    /** Whether some bucket has lost its result: then no result may be asked for. */
    public boolean hasLostResults() {
        values();
        return picked.isAnyLost();
    }

    @Override
    public long bytesOnDisk(int slot) {
        return values().isOnDisk(slot) ? Integer.MAX_VALUE : 0;
    }

    @Override
    public void lose(int slot) {
        picked.lose(slot);
    }

    @Override
    public void save(int slot, ByteWriter out) {
        if (!writeIfPicked(slot, out)) {
            values.save(slot, out);
        }
    }

    @Override
    public void send(int slot, ByteWriter out) {
        if (!writeIfPicked(slot, out)) {
            values.send(slot, out);
        }
    }

    private boolean writeIfPicked(int slot, ByteWriter out) {
        values();
        if (picked.has(slot)) {
            picked.write(slot, out);
        }
        return picked.has(slot);
    }

    @Override
    public void load(int slot, ByteReader in, Spill spill) {
        if (!picked.read(slot, in)) {
            values.load(slot, in, spill);
        }
    }

    @Override
    public void receive(int slot, ByteReader in) {
        load(slot, in, Spill.NONE);
    }

    @Override
    public void merge(int slot, PartialAggregate other, int otherSlot) {
        DistinctValuesPartial theirs = (DistinctValuesPartial) other;
        if (theirs.values().any(otherSlot)) {
            merge(slot, theirs.values, otherSlot);
        }
        if (theirs.picked.has(otherSlot) && values().any(slot)) {
            picked.lose(slot);
        } else if (theirs.picked.has(otherSlot)) {
            picked.add(slot, theirs.picked, otherSlot);
        }
    }

    private void merge(int slot, DistinctValues others, int otherSlot) {
        if (takes(slot)) {
            values.merge(slot, others, otherSlot);
        }
    }
}
