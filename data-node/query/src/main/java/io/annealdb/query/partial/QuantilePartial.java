package io.annealdb.query.partial;

import com.google.common.base.Preconditions;
import io.annealdb.points.Each;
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
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * median(), and percentile() where the answer shows nothing of its point but the value. So values
 * are kept without their times and equal ones counted, and the state can be sent.
 */
public final class QuantilePartial extends ValuePartial {
    /** Of a bucket without keys. */
    private static final int BUCKET_BYTES = 128;

    /** Of fewer keys, ranges would leave out too few. */
    private static final int NARROWED_KEYS_MIN = 1_024;

    /** Fewer keys take about as much room as those that would be picked. */
    private static final int PICKED_KEYS_MIN = 16;

    /** What a saved bucket begins with. */
    private static final int PACKED = 0;

    private static final int UNPACKED = 1;

    private static final long[] NONE = {};

    private final Aggregate own;
    private final boolean floats;

    /** The small buckets; numbers as {@link Values#ordered} has them. */
    private final PackedBuckets packed;

    /** The others, by slot; null for a bucket that is packed or has had nothing. */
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
        this.packed = new PackedBuckets(floats);
    }

    /** Null unless a bucket has its own object. */
    private BucketKeys unpacked(int slot) {
        return slot < buckets.size() ? buckets.get(slot) : null;
    }

    /** Whether what comes for a bucket is offered to {@link #packed}. */
    private boolean packs(int slot) {
        return !samplesAll && unpacked(slot) == null;
    }

    /** A bucket's own object, from here on. */
    private BucketKeys at(int slot) {
        BucketKeys keys = unpacked(slot);
        if (keys == null) {
            keys = view(slot);
            set(slot, keys);
            if (samplesAll) {
                sample(slot, seedOfAll);
            }
        }
        return keys;
    }

    private void set(int slot, BucketKeys keys) {
        while (buckets.size() <= slot) {
            buckets.add(null);
            bytes += Integer.BYTES;
        }
        if (packed.has(slot)) {
            packed.remove(slot);
        }
        BucketKeys before = buckets.set(slot, keys);
        bytes += keys.heapBytes() + (before == null ? BUCKET_BYTES : -before.heapBytes());
    }

    /** A bucket that is only read: it may be a copy. */
    private BucketKeys view(int slot) {
        BucketKeys keys = unpacked(slot);
        if (keys != null) {
            return keys;
        }
        return packed.has(slot) ? packed.unpacked(slot) : new BucketKeys(floats);
    }

    /** The same with all that has come for it. */
    private BucketKeys complete(int slot) {
        moveTails();
        return view(slot);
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
        BucketKeys keys = unpacked(slot);
        if (keys == null) {
            if (from == to || !samplesAll && packed.add(slot, bits, from, to)) {
                return;
            }
            keys = at(slot);
        }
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
            super.addRows(slots, run, columnIndex);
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
        return bytes + packed.heapBytes() + (tails == null ? 0 : tails.heapBytes());
    }

    @Override
    public long spillable(int slot) {
        moveTails();
        return unpacked(slot) == null ? 0 : unpacked(slot).spillable();
    }

    @Override
    public void spill(int slot, Spill spill) {
        change(slot, keys -> keys.spillTo(spill));
    }

    @Override
    public void streamLongLists(Spill spill) {
        for (int slot = 0; slot < buckets.size(); slot++) {
            if (buckets.get(slot) != null) {
                change(slot, keys -> keys.bag().streamTo(spill));
            }
        }
    }

    private int slots() {
        return Math.max(buckets.size(), packed.slots());
    }

    private long count(int slot) {
        return unpacked(slot) == null ? packed.count(slot) : unpacked(slot).count();
    }

    /** How many all buckets have had. */
    public long values() {
        return packed.values() + Each.sum(buckets, keys -> keys == null ? 0 : keys.count());
    }

    public long valuesIn(LongLists lists) {
        return slotsIn(lists).mapToLong(this::count).sum();
    }

    private IntStream slotsIn(LongLists lists) {
        return IntStream.range(0, PackedBuckets.mayHave(lists.keysMin()) ? slots() : buckets.size())
                .filter(slot -> count(slot) >= lists.keysMin() && lists.contain(view(slot)));
    }

    /** These keep only a sample, and have no results from here on. */
    public void sample(LongLists lists, long seed) {
        slotsIn(lists).forEach(slot -> sample(slot, seed));
    }

    /** The same of all buckets, also of those that are to come. */
    public void sampleAll(long seed) {
        for (int slot = 0; !samplesAll && slot < slots(); slot++) {
            if (packed.has(slot) || unpacked(slot) != null) {
                sample(slot, seed);
            }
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
        packed.expectPicks();
        if (count(slot) < Math.max(PICKED_KEYS_MIN, 2 * quantiles.size())) {
            return;
        }
        if (packed.has(slot)) {
            packed.pick(slot, quantiles);
            thinned |= packed.isPicked(slot);
        } else if (at(slot).isWhole()) {
            change(slot, keys -> keys.pick(quantiles));
        }
    }

    @Override
    public boolean isThinned() {
        moveTails();
        return thinned;
    }

    /** Where its quantiles are expected in a second pass; empty if it needs no ranges there. */
    public Optional<KeyRanges> rangesOf(int slot, Quantiles quantiles) {
        moveTails();
        return unpacked(slot) == null
                ? Optional.empty()
                : unpacked(slot).ranges(quantiles, NARROWED_KEYS_MIN);
    }

    /** Of the values that come to a bucket, keeps only those within ranges. */
    public void narrow(int slot, KeyRanges ranges) {
        change(slot, keys -> keys.narrow(ranges));
    }

    /** Whether the results of some calls can be asked for. */
    public boolean isExact(int slot, QuantileCalls calls) {
        moveTails();
        boolean whole = unpacked(slot) == null ? !packed.isPicked(slot) : unpacked(slot).isWhole();
        return whole || find(slot, calls);
    }

    @Override
    public void save(int slot, ByteWriter out) {
        moveTails();
        out.writeByte(packed.has(slot) ? PACKED : UNPACKED);
        if (packed.has(slot)) {
            packed.save(slot, out);
        } else {
            view(slot).save(out);
        }
    }

    @Override
    public void load(int slot, ByteReader in, Spill spill) {
        if (in.readByte() == PACKED) {
            packed.load(slot, in);
            thinned |= packed.isPicked(slot);
        } else {
            fill(slot, BucketKeys.load(floats, in, spill));
        }
    }

    private void fill(int slot, BucketKeys keys) {
        thinned |= !keys.isWhole();
        if (!packs(slot) || packed.has(slot) || !packed.pack(slot, keys)) {
            set(slot, keys);
        }
    }

    @Override
    public void send(int slot, ByteWriter out) {
        complete(slot).send(out, false);
    }

    /** The same in fewer bytes, for a node that reads the form of {@link DecimalCounts}. */
    public void sendWithCounters(int slot, ByteWriter out) {
        complete(slot).send(out, true);
    }

    @Override
    public long bytesOnDisk(int slot) {
        moveTails();
        return unpacked(slot) == null ? 0 : unpacked(slot).bytesOnDisk();
    }

    @Override
    public void lose(int slot) {
        change(slot, keys -> keys.lose(0));
    }

    @Override
    public void receive(int slot, ByteReader in) {
        fill(slot, BucketKeys.load(floats, in, Spill.NONE));
    }

    @Override
    public void merge(int slot, PartialAggregate other, int otherSlot) {
        QuantilePartial theirs = (QuantilePartial) other;
        if (tails == null || theirs.tails == null) {
            theirs.moveTails();
        } else if (otherSlot < theirs.tails.slots()) {
            tails.addAll(slot, theirs.tails, otherSlot);
        }
        boolean small = theirs.packed.has(otherSlot);
        if (small && packs(slot) && packed.addAll(slot, theirs.packed, otherSlot)) {
            thinned |= packed.isPicked(slot);
        } else if (small || theirs.unpacked(otherSlot) != null) {
            change(slot, keys -> keys.addAll(theirs.view(otherSlot)));
        }
    }

    @Override
    public List<Result> results(int slot) {
        return results(slot, own);
    }

    @Override
    public List<Result> results(int slot, Aggregate call) {
        QuantileCalls one = new QuantileCalls(List.of(call));
        compute(slot, one);
        return one.hasResult(0)
                ? Result.of(Values.of(call.resultType(), one.bits(0), null))
                : List.of();
    }

    /** Gives some calls their results in a bucket that {@link #isExact}, by one search. */
    public void compute(int slot, QuantileCalls calls) {
        moveTails();
        Preconditions.checkState(find(slot, calls), "a quantile that was not kept");
    }

    private boolean find(int slot, QuantileCalls calls) {
        long[] places = calls.placesAmong(count(slot));
        if (places.length == 0) {
            return true;
        }
        if (packed.has(slot)) {
            return packed.keysAt(slot, places, calls.keys());
        }
        Optional<long[]> keys = unpacked(slot).keysAt(places);
        keys.ifPresent(found -> System.arraycopy(found, 0, calls.keys(), 0, found.length));
        return keys.isPresent();
    }

    /** Of a percentile; empty where it has no result. */
    public Optional<ValueRank> valueRank(int slot) {
        BucketKeys keys = view(slot);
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
}
