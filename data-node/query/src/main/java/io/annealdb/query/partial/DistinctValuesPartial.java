package io.annealdb.query.partial;

import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesSummary;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.query.Spill;

/** What follows from the distinct values of a bucket. */
abstract class DistinctValuesPartial implements PartialAggregate {
    protected final FieldType type;
    protected final DistinctValues values;

    /**
     * @param counted as {@link DistinctValues} has it
     */
    protected DistinctValuesPartial(FieldType type, boolean ascending, boolean counted) {
        this.type = type;
        this.values = new DistinctValues(type, ascending, counted);
    }

    @Override
    public void add(int slot, SeriesColumns run, int column, int from, int to) {
        values.add(slot, run, run.columns()[column], from, to);
    }

    @Override
    public boolean accepts(
            int slot, SeriesSummary run, SeriesSummary.Column column, boolean ownTime) {
        return column.isConstant();
    }

    @Override
    public void add(int slot, SeriesSummary run, SeriesSummary.Column column) {
        values.addEqual(slot, column.min(), run.rows(), run.minTime(), run.maxTime());
    }

    @Override
    public long valueBytes() {
        return values.heapBytes();
    }

    @Override
    public long spillable(int slot) {
        return values.heapBytes(slot);
    }

    @Override
    public void spill(int slot, Spill spill) {
        values.spill(slot, spill);
    }

    @Override
    public void save(int slot, ByteWriter out) {
        values.save(slot, out);
    }

    @Override
    public void load(int slot, ByteReader in, Spill spill) {
        values.load(slot, in, spill);
    }

    @Override
    public void send(int slot, ByteWriter out) {
        values.send(slot, out);
    }

    @Override
    public void receive(int slot, ByteReader in) {
        values.load(slot, in, Spill.NONE);
    }

    @Override
    public void merge(int slot, PartialAggregate other, int otherSlot) {
        values.merge(slot, ((DistinctValuesPartial) other).values, otherSlot);
    }
}
