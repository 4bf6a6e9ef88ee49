package io.annealdb.query.partial;

import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import java.util.Arrays;

/**
 * The keys of small buckets, by slot, one bucket after the other in one array. A panel by host has
 * a few values in each of very many buckets, and {@link BucketKeys} would take several objects for
 * each. For one thread.
 *
 * <pre>
 *   whole:   head │ key ...
 *   picked:  head │ place ... │ key ... │ gap
 *   head:    slot (32 bits) │ number of places (8) │ longs up to the next head (12) │ count (12)
 * </pre>
 */
final class PackedBuckets {
    /** Of a bucket that stays whole: more take less room if they repeat and are counted. */
    private static final int WHOLE_KEYS_MAX = 127;

    /** Of any bucket: more are counted faster than selected from. Up to {@link #LENGTH_MASK}. */
    private static final int KEYS_MAX = 512;

    /** A bucket that grows and is not the last moves to the end, if it has no more than these. */
    private static final int MOVED_KEYS_MAX = 32;

    /** And no more than so many times those that come: it has the values of a few series. */
    private static final int MOVES_MAX = 3;

    private static final int LENGTH_BITS = 12;
    private static final int LENGTH_MASK = (1 << LENGTH_BITS) - 1;
    private static final int PLACES_MAX = 255;
    private static final int NO_GAP = Integer.MAX_VALUE;

    private final boolean floats;
    private int[] starts = {}; // by slot: the offset after its head; 0 if it has none
    private long[] longs = {};
    private int size;
    private int firstGap = NO_GAP; // the offset of a head; all before it have no gap
    private int gapLongs;
    private long values;
    private int keysMax = WHOLE_KEYS_MAX;

    /** Of the bucket that was picked from last: most have the places of the one before. */
    private Quantiles lastQuantiles;

    private int lastCount;
    private long[] lastPlaces;
    private long[] found; // beside these

    PackedBuckets(boolean floats) {
        this.floats = floats;
    }

    /** More than the greatest that is in use. */
    int slots() {
        return starts.length;
    }

    long heapBytes() {
        return (long) Integer.BYTES * starts.length + (long) Long.BYTES * longs.length;
    }

    boolean has(int slot) {
        return slot < starts.length && starts[slot] > 0;
    }

    /** How many keys a bucket has had; 0 if it is not here. */
    int count(int slot) {
        return has(slot) ? countOf(head(slot)) : 0;
    }

    /** Of all buckets together. */
    long values() {
        return values;
    }

    /** Whether a bucket here may have so many keys. */
    static boolean mayHave(int keys) {
        return keys <= KEYS_MAX;
    }

    boolean isPicked(int slot) {
        return has(slot) && placesOf(head(slot)) > 0;
    }

    private long head(int slot) {
        return longs[starts[slot] - 1];
    }

    private static long head(int slot, int places, int room, int count) {
        return (long) slot << Integer.SIZE
                | (long) places << 2 * LENGTH_BITS
                | (long) room << LENGTH_BITS
                | count;
    }

    private static int slotOf(long head) {
        return (int) (head >>> Integer.SIZE);
    }

    private static int placesOf(long head) {
        return (int) head >>> 2 * LENGTH_BITS;
    }

    private static int roomOf(long head) {
        return (int) head >>> LENGTH_BITS & LENGTH_MASK;
    }

    private static int countOf(long head) {
        return (int) head & LENGTH_MASK;
    }

    /** The longs after a head that are in use. */
    private static int lengthOf(long head) {
        return placesOf(head) == 0 ? countOf(head) : 2 * placesOf(head);
    }

    /**
     * Takes in the values of some rows, as a column has them; at least one.
     *
     * @return false if they do not fit: then nothing has changed
     */
    boolean add(int slot, long[] bits, int from, int to) {
        int offset = extend(slot, to - from);
        if (offset < 0) {
            return false;
        }
        for (int row = from; row < to; row++) {
            longs[offset++] = Values.ordered(floats, bits[row]);
        }
        return true;
    }

    /** The same of a bucket that others have. */
    boolean addAll(int slot, PackedBuckets others, int other) {
        long theirs = others.head(other);
        int offset;
        if (has(slot)) {
            offset = placesOf(theirs) == 0 ? extend(slot, countOf(theirs)) : -1;
        } else {
            offset = append(slot, placesOf(theirs), countOf(theirs));
        }
        if (offset >= 0) {
            System.arraycopy(others.longs, others.starts[other], longs, offset, lengthOf(theirs));
        }
        return offset >= 0;
    }

    /** Makes room for more keys of a whole bucket: returns their offset, or -1. */
    private int extend(int slot, int more) {
        if (!has(slot)) {
            return more <= keysMax ? append(slot, 0, more) : -1;
        }
        int count = count(slot);
        boolean last = starts[slot] + count == size;
        if (isPicked(slot)
                || more > keysMax - count
                || !last && count > Math.min(MOVED_KEYS_MAX, MOVES_MAX * more)) {
            return -1;
        }
        reserve(1 + count + more); // may move it
        int from = starts[slot];
        if (last) {
            longs[from - 1] = head(slot, 0, count + more, count + more);
            size += more;
            values += more;
        } else {
            remove(slot);
            System.arraycopy(longs, from, longs, begin(slot, 0, count + more), count);
        }
        return starts[slot] + count;
    }

    /** Returns the offset after the new head. */
    private int append(int slot, int places, int count) {
        if (slot >= starts.length) {
            starts = Arrays.copyOf(starts, Math.max(slot + 1, starts.length * 3 / 2));
        }
        reserve(1 + (places == 0 ? count : 2 * places));
        return begin(slot, places, count);
    }

    private int begin(int slot, int places, int count) {
        int room = places == 0 ? count : 2 * places;
        longs[size] = head(slot, places, room, count);
        starts[slot] = size + 1;
        size += 1 + room;
        values += count;
        return starts[slot];
    }

    private void reserve(int more) {
        if (size + more <= longs.length) {
            return;
        }
        if (firstGap != NO_GAP && 2L * gapLongs >= size - firstGap) {
            closeGaps();
        }
        if (size + more > longs.length) {
            longs = Arrays.copyOf(longs, size + Math.max(more, size / 2));
        }
    }

    private void closeGaps() {
        int to = firstGap;
        for (int from = firstGap; from < size; ) {
            long head = longs[from];
            int slot = slotOf(head);
            if (starts[slot] == from + 1) {
                longs[to++] = head(slot, placesOf(head), lengthOf(head), countOf(head));
                System.arraycopy(longs, from + 1, longs, to, lengthOf(head));
                starts[slot] = to;
                to += lengthOf(head);
            }
            from += 1 + roomOf(head);
        }
        size = to;
        firstGap = NO_GAP;
        gapLongs = 0;
    }

    /** Of a bucket that is here. */
    void remove(int slot) {
        noteGap(slot, 1 + lengthOf(head(slot)));
        values -= count(slot);
        starts[slot] = 0;
    }

    private void noteGap(int slot, int length) {
        firstGap = Math.min(firstGap, starts[slot] - 1);
        gapLongs += length;
    }

    /** Takes larger buckets from here on, since they will be picked from. */
    void expectPicks() {
        keysMax = KEYS_MAX;
    }

    /** Keeps only the keys of some quantiles of a bucket that is here, if that takes less room. */
    void pick(int slot, Quantiles quantiles) {
        long head = head(slot);
        int count = countOf(head);
        if (quantiles != lastQuantiles || count != lastCount) {
            lastQuantiles = quantiles;
            lastCount = count;
            lastPlaces = quantiles.places(count);
            found = new long[lastPlaces.length];
        }
        long[] places = lastPlaces;
        if (placesOf(head) == 0 && canPick(places.length, count)) {
            keysAt(slot, places, found);
            longs[starts[slot] - 1] = head(slot, places.length, roomOf(head), count);
            setPicked(starts[slot], places, found);
            noteGap(slot, count - 2 * places.length);
        }
    }

    private static boolean canPick(int places, long count) {
        return 0 < places && places <= PLACES_MAX && 2 * places <= count && count <= KEYS_MAX;
    }

    private void setPicked(int offset, long[] places, long[] keys) {
        for (int at = 0; at < places.length; at++) {
            longs[offset + at] = places[at];
            longs[offset + places.length + at] = keys[at];
        }
    }

    /**
     * Gives the keys at some places among all of a bucket that is here.
     *
     * @param places ascending, no two the same
     * @return false if one was not picked
     */
    boolean keysAt(int slot, long[] places, long[] into) {
        int from = starts[slot];
        int picked = placesOf(head(slot));
        if (picked == 0) {
            Selection.selectAll(longs, from, from + count(slot), places);
            for (int at = 0; at < places.length; at++) {
                into[at] = longs[from + (int) places[at]];
            }
            return true;
        }
        int next = 0;
        for (int at = from; at < from + picked && next < places.length; at++) {
            if (longs[at] == places[next]) {
                into[next++] = longs[at + picked];
            }
        }
        return next == places.length;
    }

    /** A copy of a bucket that is here. */
    BucketKeys unpacked(int slot) {
        int from = starts[slot];
        int places = placesOf(head(slot));
        if (places == 0) {
            return BucketKeys.ofKeys(floats, longs, from, from + count(slot));
        }
        return BucketKeys.of(
                floats,
                new PickedKeys(
                        count(slot),
                        Arrays.copyOfRange(longs, from, from + places),
                        Arrays.copyOfRange(longs, from + places, from + 2 * places)));
    }

    /**
     * Fills a slot that is not here with a copy of a bucket; false unless that is picked or very
     * small: others are mostly merged next, and would be unpacked for it.
     */
    boolean pack(int slot, BucketKeys keys) {
        long count = keys.count();
        PickedKeys picked = keys.picked().orElse(null);
        if (picked != null && canPick(picked.places().length, count)) {
            int offset = append(slot, picked.places().length, (int) count);
            setPicked(offset, picked.places(), picked.keys());
            return true;
        }
        if (count == 0 || count > MOVED_KEYS_MAX || !keys.lists(1) || keys.bytesOnDisk() > 0) {
            return false;
        }
        int offset = append(slot, 0, (int) count);
        keys.bag().copyListed(longs, offset);
        return true;
    }

    /** Writes a bucket that is here for {@link #load}; only for the statement's own disk. */
    void save(int slot, ByteWriter out) {
        long head = head(slot);
        out.writeUnsigned(countOf(head));
        out.writeUnsigned(placesOf(head));
        int from = starts[slot];
        for (int at = from; at < from + placesOf(head); at++) {
            out.writeUnsigned(longs[at]);
        }
        for (int at = from + placesOf(head); at < from + lengthOf(head); at++) {
            out.writeLong(longs[at]);
        }
    }

    /** Fills a slot that is not here. */
    void load(int slot, ByteReader in) {
        int count = in.readCount(KEYS_MAX, "values");
        int places = in.readCount(Math.min(PLACES_MAX, count / 2), "picked values");
        int offset = append(slot, places, count);
        for (int at = 0; at < places; at++) {
            longs[offset++] = in.readUnsigned();
        }
        in.readLongs(longs, offset, places == 0 ? count : places);
    }
}
