package io.annealdb.query.partial;

import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.points.codec.MalformedException;
import java.util.Arrays;
import java.util.Optional;

/** Drops the keys of a bucket that are outside of some ranges, and counts them. For one thread. */
final class DroppedKeys {
    private static final int OBJECT_BYTES = 96;

    private final KeyRanges ranges;

    /**
     * By range: of the dropped keys, those less than it; of a tail, also those equal to its floor.
     */
    private final long[] below;

    private long count;

    DroppedKeys(KeyRanges ranges) {
        this.ranges = ranges;
        this.below = new long[ranges.size()];
    }

    /** So many keys of which none is above a floor. */
    static DroppedKeys upTo(long floor, long count) {
        DroppedKeys dropped = new DroppedKeys(KeyRanges.from(floor));
        dropped.below[0] = count;
        dropped.count = count;
        return dropped;
    }

    /** Whether none is above the least key of the only range. */
    boolean areUpToAFloor() {
        return below.length == 1 && ranges.greatest(0) == Long.MAX_VALUE && below[0] == count;
    }

    KeyRanges ranges() {
        return ranges;
    }

    long count() {
        return count;
    }

    /**
     * How many are less than a key.
     *
     * @param key within a range
     */
    long countBelow(long key) {
        int range = 0;
        while (!ranges.contains(range, key)) {
            range++;
        }
        return below[range];
    }

    /**
     * The keys at some places among these and those that were kept; empty if one may be of these.
     * For each range, a place would be at one offset among the kept keys: the right one has a key
     * of that range.
     *
     * @param places ascending, no two the same
     */
    Optional<long[]> keysAt(long[] places, KeyBag kept) {
        long[] offsets = offsets(places, kept.count());
        long[] candidates = kept.keysAt(offsets);
        long[] keys = new long[places.length];
        for (int at = 0, range = 0; at < places.length; ) {
            if (range == below.length) {
                return Optional.empty();
            }
            int tried = Arrays.binarySearch(offsets, places[at] - below[range]);
            if (tried >= 0 && ranges.contains(range, candidates[tried])) {
                keys[at++] = candidates[tried];
            } else {
                range++;
            }
        }
        return Optional.of(keys);
    }

    private long[] offsets(long[] places, long kept) {
        long[] offsets = new long[places.length * below.length];
        int length = 0;
        for (long place : places) {
            for (long less : below) {
                if (less <= place && place - less < kept) {
                    offsets[length++] = place - less;
                }
            }
        }
        return Quantiles.sortedAndDistinct(offsets, length);
    }

    long heapBytes() {
        return OBJECT_BYTES + (long) Long.BYTES * below.length;
    }

    /**
     * Takes in the values of some rows, as a column has them.
     *
     * @param kept gets those within the ranges; has room for one more than all
     * @return how many these are
     */
    int sift(boolean floats, long[] bits, int from, int to, long[] kept) {
        int size = 0;
        for (int range = 0; range < below.length; range++) {
            long least = ranges.least(range);
            long greatest = ranges.greatest(range);
            int less = -size; // those of earlier ranges are not dropped
            for (int row = from; row < to; row++) {
                long key = Values.ordered(floats, bits[row]);
                int isLess = Selection.oneIfLess(key, least);
                less += isLess;
                kept[size] = bits[row];
                size += 1 - isLess - Selection.oneIfLess(greatest, key);
            }
            below[range] += less;
        }
        count += to - from - size;
        return size;
    }

    /**
     * These and others; these may be changed for it.
     *
     * @throws MalformedException if they are of other ranges
     */
    DroppedKeys and(DroppedKeys others) {
        if (areUpToAFloor() && others.areUpToAFloor()) {
            return upTo(Math.max(ranges.least(0), others.ranges.least(0)), count + others.count);
        }
        if (!ranges.equals(others.ranges)) {
            throw new MalformedException("values that were dropped outside of other ranges");
        }
        count += others.count;
        for (int range = 0; range < below.length; range++) {
            below[range] += others.below[range];
        }
        return this;
    }

    void save(ByteWriter out) {
        ranges.write(out);
        out.writeUnsigned(count);
        for (long less : below) {
            out.writeUnsigned(less);
        }
    }

    /**
     * @throws MalformedException if the counts do not add up
     */
    static DroppedKeys load(ByteReader in) {
        DroppedKeys dropped = new DroppedKeys(KeyRanges.read(in));
        dropped.count = in.readUnsigned();
        long previous = 0;
        for (int range = 0; range < dropped.below.length; range++) {
            long less = in.readUnsigned();
            if (less < previous || less > dropped.count) {
                throw new MalformedException(less + " of " + dropped.count + " dropped values");
            }
            dropped.below[range] = less;
            previous = less;
        }
        return dropped;
    }
}
