package io.annealdb.query.partial;

import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesSummary;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.query.Spill;
import io.annealdb.query.plan.CallSpec.Aggregate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * median(), and percentile() where the answer shows nothing of its point but the value. So values
 * are kept without their times and equal ones counted, and the state can be sent.
 */
public final class QuantilePartial implements PartialAggregate {
    /** Of a bag without keys. */
    private static final int BAG_BYTES = 88;

    private final Aggregate own;
    private final boolean floats;

    /** By slot; numbers as {@link Values#ordered} has them. */
    private final List<KeyBag> bags = new ArrayList<>();

    private long bytes;

    QuantilePartial(Aggregate call) {
        this.own = call;
        this.floats = call.argument().type() == FieldType.FLOAT;
    }

    private KeyBag at(int slot) {
        while (bags.size() <= slot) {
            bags.add(new KeyBag(floats));
            bytes += BAG_BYTES;
        }
        return bags.get(slot);
    }

    @Override
    public void add(int slot, SeriesColumns run, int columnIndex, int from, int to) {
        KeyBag bag = at(slot);
        SeriesColumns.Column column = run.columns()[columnIndex];
        bytes -= bag.heapBytes();
        if (column.type() != null && column.present() == null) {
            bag.add(column.bits(), from, to);
        } else {
            for (int row = from; row < to; row++) {
                if (column.has(row)) {
                    bag.add(column.bits(), row, row + 1);
                }
            }
        }
        bytes += bag.heapBytes();
    }

    @Override
    public boolean accepts(
            int slot, SeriesSummary run, SeriesSummary.Column column, boolean ownTime) {
        boolean zeros = floats && run.rows() > 1 && Double.longBitsToDouble(column.min()) == 0;
        return column.isConstant() && !zeros; // their signs may differ
    }

    @Override
    public void add(int slot, SeriesSummary run, SeriesSummary.Column column) {
        KeyBag bag = at(slot);
        bytes -= bag.heapBytes();
        bag.addEqual(column.min(), run.rows());
        bytes += bag.heapBytes();
    }

    @Override
    public long valueBytes() {
        return bytes;
    }

    @Override
    public long spillable(int slot) {
        return slot < bags.size() ? bags.get(slot).heapBytes() : 0;
    }

    @Override
    public void spill(int slot, Spill spill) {
        bytes -= spillable(slot);
        at(slot).spillTo(spill);
    }

    @Override
    public void streamLongLists(Spill spill) {
        for (KeyBag bag : bags) {
            bytes -= bag.heapBytes();
            bag.streamTo(spill);
            bytes += bag.heapBytes();
        }
    }

    @Override
    public void save(int slot, ByteWriter out) {
        at(slot).save(out);
    }

    @Override
    public void load(int slot, ByteReader in, Spill spill) {
        KeyBag loaded = KeyBag.load(floats, in, spill);
        KeyBag empty = at(slot);
        bytes += loaded.heapBytes() - empty.heapBytes();
        bags.set(slot, loaded);
    }

    @Override
    public void send(int slot, ByteWriter out) {
        save(slot, out);
    }

    @Override
    public void receive(int slot, ByteReader in) {
        load(slot, in, Spill.NONE);
    }

    @Override
    public void merge(int slot, PartialAggregate other, int otherSlot) {
        List<KeyBag> others = ((QuantilePartial) other).bags;
        if (otherSlot < others.size()) {
            KeyBag bag = at(slot);
            bytes -= bag.heapBytes();
            bag.addAll(others.get(otherSlot));
            bytes += bag.heapBytes();
        }
    }

    @Override
    public List<Result> results(int slot) {
        return results(slot, own);
    }

    @Override
    public List<Result> results(int slot, Aggregate call) {
        if (slot >= bags.size() || bags.get(slot).count() == 0) {
            return List.of();
        }
        KeyBag bag = bags.get(slot);
        if (call.function().equals("median")) {
            return Result.of(median(bag));
        }
        long place = placeOf(call.parameter(), bag.count());
        if (place < 0) {
            return List.of();
        }
        long bits = Values.ordered(floats, bag.keyAt(place));
        return Result.of(Values.of(floats ? FieldType.FLOAT : FieldType.INTEGER, bits, null));
    }

    /** Of a percentile; empty where it has no result. */
    public Optional<ValueRank> valueRank(int slot) {
        KeyBag bag = at(slot);
        long place = placeOf(own.parameter(), bag.count());
        if (place < 0) {
            return Optional.empty();
        }
        long key = bag.keyAt(place);
        return Optional.of(new ValueRank(Values.ordered(floats, key), place - bag.countBelow(key)));
    }

    /** Which of so many values in order is a percentile, from 0; negative if none is. */
    static long placeOf(double rank, long count) {
        long place = (long) Math.floor(count * rank / 100 + 0.5) - 1;
        return place < count ? place : -1;
    }

    private double median(KeyBag bag) {
        long middle = bag.count() / 2;
        if (bag.count() % 2 == 1) {
            return number(bag.keyAt(middle));
        }
        long[] keys = bag.keysUpTo(middle);
        double below = number(keys[0]);
        long apart = keys[1] - keys[0]; // of integers exact, unless it overflows
        return below + (floats || apart < 0 ? number(keys[1]) - below : (double) apart) / 2;
    }

    private double number(long key) {
        return floats ? Double.longBitsToDouble(Values.ordered(true, key)) : key;
    }
}
