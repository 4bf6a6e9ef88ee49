package io.annealdb.query.partial;

import io.annealdb.points.Each;
import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesSummary;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.query.Spill;
import io.annealdb.query.plan.CallSpec.Aggregate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * median(), and percentile() where the answer shows nothing of its point but the value. So values
 * are kept without their times and equal ones counted, and the state can be sent.
 */
public final class QuantilePartial implements PartialAggregate {
    /** Of a bucket without keys. */
    private static final int BUCKET_BYTES = 128;

    /** Of fewer keys, ranges would leave out too few. */
    private static final int NARROWED_KEYS_MIN = 1_024;

    /** Fewer keys take about as much room as those that would be picked. */
    private static final int PICKED_KEYS_MIN = 16;

    private static final long[] NONE = {};

    private final Aggregate own;
    private final boolean floats;

    /** By slot; numbers as {@link Values#ordered} has them. */
    private final List<BucketKeys> buckets = new ArrayList<>();

    /** Has keys that the buckets get before they are read; null if there are none. */
    private KeyTails tails;

    private long bytes;
    private boolean thinned;
    private boolean samplesAll;
    private long seedOfAll;
    private long[] scratch = NONE;

    QuantilePartial(Aggregate call) {
        this.own = call;
        this.floats = call.argument().type() == FieldType.FLOAT;
    }

    private BucketKeys at(int slot) {
        while (buckets.size() <= slot) {
            buckets.add(new BucketKeys(floats));
            bytes += BUCKET_BYTES;
            if (samplesAll) {
                sample(buckets.size() - 1, seedOfAll);
            }
        }
        return buckets.get(slot);
    }

    /** With all that has come for it. */
    private BucketKeys complete(int slot) {
        moveTails();
        return at(slot);
    }

    private void moveTails() {
        if (tails == null) {
            return;
        }
        KeyTails moved = tails;
        tails = null;
        for (int slot = 0; slot < moved.slots(); slot++) {
            int from = slot;
            change(slot, keys -> moved.moveTo(from, keys));
        }
    }

    private void change(int slot, Consumer<BucketKeys> how) {
        BucketKeys keys = at(slot);
        bytes -= keys.heapBytes();
        how.accept(keys);
        bytes += keys.heapBytes();
        thinned |= !keys.isWhole();
    }

    @Override
    public void add(int slot, SeriesColumns run, int columnIndex, int from, int to) {
        SeriesColumns.Column column = run.columns()[columnIndex];
        if (column.type() != null && column.present() == null) {
            add(slot, column.bits(), from, to);
        } else {
            for (int row = from; row < to; row++) {
                if (column.has(row)) {
                    add(slot, column.bits(), row, row + 1);
                }
            }
        }
    }

    private void add(int slot, long[] bits, int from, int to) {
        if (tails != null) {
            tails.add(slot, bits, from, to);
            return;
        }
        BucketKeys keys = at(slot);
        if (keys.isNarrowed() && scratch.length <= to - from) {
            scratch = new long[bits.length + 1];
        }
        bytes += keys.add(bits, from, to, scratch);
    }

    @Override
    public void addRows(int[] slots, SeriesColumns run, int columnIndex) {
        SeriesColumns.Column column = run.columns()[columnIndex];
        if (tails != null && column.present() == null) {
            tails.add(slots, column.bits(), run.size());
        } else {
            PartialAggregate.super.addRows(slots, run, columnIndex);
        }
    }

    /**
     * Of the values that come to a bucket, keeps only the greatest. Once one bucket does, each has
     * to before its rows come.
     *
     * @param share of its values that are kept
     * @param expected how many values it will have, about
     */
    public void keepTail(int slot, double share, long expected) {
        tails = tails == null ? new KeyTails(floats) : tails;
        tails.begin(slot, share, expected);
    }

    @Override
    public boolean accepts(
            int slot, SeriesSummary run, SeriesSummary.Column column, boolean ownTime) {
        boolean zeros = floats && run.rows() > 1 && Double.longBitsToDouble(column.min()) == 0;
        return column.isConstant() && !zeros; // their signs may differ
    }

    @Override
    public void add(int slot, SeriesSummary run, SeriesSummary.Column column) {
        BucketKeys keys = at(slot);
        bytes -= keys.heapBytes();
        keys.addEqual(column.min(), run.rows());
        bytes += keys.heapBytes();
    }

    @Override
    public long valueBytes() {
        return bytes + (tails == null ? 0 : tails.heapBytes());
    }

    @Override
    public long spillable(int slot) {
        moveTails();
        return slot < buckets.size() ? buckets.get(slot).spillable() : 0;
    }

    @Override
    public void spill(int slot, Spill spill) {
        change(slot, keys -> keys.spillTo(spill));
    }

    @Override
    public void streamLongLists(Spill spill) {
        for (int slot = 0; slot < buckets.size(); slot++) {
            change(slot, keys -> keys.bag().streamTo(spill));
        }
    }

    /** How many all buckets have had. */
    public long values() {
        return Each.sum(buckets, BucketKeys::count);
    }

    public long valuesIn(LongLists lists) {
        return Each.sum(buckets, keys -> lists.contain(keys) ? keys.count() : 0);
    }

    /** These keep only a sample, and have no results from here on. */
    public void sample(LongLists lists, long seed) {
        for (int slot = 0; slot < buckets.size(); slot++) {
            if (lists.contain(buckets.get(slot))) {
                sample(slot, seed);
            }
        }
    }

    /** The same of all buckets, also of those that are to come. */
    public void sampleAll(long seed) {
        for (int slot = 0; !samplesAll && slot < buckets.size(); slot++) {
            sample(slot, seed);
        }
        samplesAll = true;
        seedOfAll = seed;
    }

    private void sample(int slot, long seed) {
        if (at(slot).isWhole()) {
            change(slot, keys -> keys.sample((seed << Integer.SIZE) + slot));
        }
    }

    /** A bucket to which no more values are expected keeps only its results. */
    public void pick(int slot, Quantiles quantiles) {
        if (at(slot).isWhole()
                && at(slot).count() >= Math.max(PICKED_KEYS_MIN, 2 * quantiles.size())) {
            change(slot, keys -> keys.pick(quantiles));
        }
    }

    /** Whether some bucket does not have all its values. */
    public boolean isThinned() {
        moveTails();
        return thinned;
    }

    /** Where its quantiles are expected in a second pass; empty if it needs no ranges there. */
    public Optional<KeyRanges> rangesOf(int slot, Quantiles quantiles) {
        return complete(slot).ranges(quantiles, NARROWED_KEYS_MIN);
    }

    /** Of the values that come to a bucket, keeps only those within ranges. */
    public void narrow(int slot, KeyRanges ranges) {
        change(slot, keys -> keys.narrow(ranges));
    }

    /** Whether the results of some calls can be asked for. */
    public boolean isExact(int slot, List<Aggregate> calls) {
        BucketKeys keys = complete(slot);
        if (keys.isWhole()) {
            return true;
        }
        long[] places = Quantiles.placesOfResults(calls, keys.count());
        return places.length == 0 || keys.keysAt(places).isPresent();
    }

    @Override
    public void save(int slot, ByteWriter out) {
        complete(slot).save(out);
    }

    @Override
    public void load(int slot, ByteReader in, Spill spill) {
        BucketKeys loaded = BucketKeys.load(floats, in, spill);
        BucketKeys empty = at(slot);
        bytes += loaded.heapBytes() - empty.heapBytes();
        thinned |= !loaded.isWhole();
        buckets.set(slot, loaded);
    }

    @Override
    public void send(int slot, ByteWriter out) {
        complete(slot).send(out);
    }

    /** What {@link #send} has to read. */
    public long bytesOnDisk(int slot) {
        return complete(slot).bytesOnDisk();
    }

    /** Leaves a bucket that has values to the next pass. */
    public void lose(int slot) {
        change(slot, keys -> keys.lose(0));
    }

    @Override
    public void receive(int slot, ByteReader in) {
        load(slot, in, Spill.NONE);
    }

    @Override
    public void merge(int slot, PartialAggregate other, int otherSlot) {
        QuantilePartial theirs = (QuantilePartial) other;
        if (tails == null || theirs.tails == null) {
            theirs.moveTails();
        } else if (otherSlot < theirs.tails.slots()) {
            tails.addAll(slot, theirs.tails, otherSlot);
        }
        List<BucketKeys> others = theirs.buckets;
        if (otherSlot < others.size()) {
            change(slot, keys -> keys.addAll(others.get(otherSlot)));
        }
    }

    @Override
    public List<Result> results(int slot) {
        return results(slot, own);
    }

    @Override
    public List<Result> results(int slot, Aggregate call) {
        Object value = values(slot, List.of(call))[0];
        return value == null ? List.of() : Result.of(value);
    }

    /** The results of several calls, of one search; null for a call that has none. */
    public Object[] values(int slot, List<Aggregate> calls) {
        moveTails();
        long count = slot < buckets.size() ? buckets.get(slot).count() : 0;
        long[] places = Quantiles.placesOfResults(calls, count);
        long[] keys = places.length == 0 ? NONE : buckets.get(slot).keysAt(places).orElseThrow();
        Object[] values = new Object[calls.size()];
        for (int call = 0; call < values.length; call++) {
            int at = Arrays.binarySearch(places, Quantiles.place(calls.get(call), count));
            if (at < 0) {
                continue;
            }
            if (Quantiles.isMedian(calls.get(call))) {
                values[call] = count % 2 == 0 ? between(keys[at - 1], keys[at]) : number(keys[at]);
            } else {
                FieldType type = floats ? FieldType.FLOAT : FieldType.INTEGER;
                values[call] = Values.of(type, Values.ordered(floats, keys[at]), null);
            }
        }
        return values;
    }

    /** Of a percentile; empty where it has no result. */
    public Optional<ValueRank> valueRank(int slot) {
        BucketKeys keys = at(slot);
        long place = placeOf(own.parameter(), keys.count());
        if (place < 0) {
            return Optional.empty();
        }
        long key = keys.keysAt(new long[] {place}).orElseThrow()[0];
        return Optional.of(
                new ValueRank(Values.ordered(floats, key), place - keys.countBelow(key)));
    }

    /** Which of so many values in order is a percentile, from 0; negative if none is. */
    static long placeOf(double rank, long count) {
        long place = Quantiles.place(rank, count);
        return place < count ? place : -1;
    }

    /** The median of an even number of values. */
    private double between(long lower, long upper) {
        double below = number(lower);
        long apart = upper - lower; // of integers exact, unless it overflows
        return below + (floats || apart < 0 ? number(upper) - below : (double) apart) / 2;
    }

    private double number(long key) {
        return floats ? Double.longBitsToDouble(Values.ordered(true, key)) : key;
    }
}
