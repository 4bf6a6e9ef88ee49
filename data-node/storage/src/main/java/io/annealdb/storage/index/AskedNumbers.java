package io.annealdb.storage.index;

import com.dynatrace.hash4j.hashing.HashValue128;
import com.dynatrace.hash4j.hashing.Hasher128;
import com.dynatrace.hash4j.hashing.Hashing;
import java.security.SecureRandom;
import org.roaringbitmap.RoaringBitmap;

/**
 * Numbers of series in files that were asked for, in 20 to 40 bytes each however long their keys
 * are. It holds 95 bits of a hash in place of a key; the hash has a secret, so nobody can make two
 * keys of one hash. For one thread at a time.
 *
 * <p>It consists of open tables that grow each by itself, so no array is large. A full one takes no
 * more: writers ask for their series in turn, and would never find one in a table that replaces old
 * entries.
 */
final class AskedNumbers {
    private static final int SLOT_BYTES = 2 * Long.BYTES;
    private static final int PART_BYTES = 1 << 17;
    private static final int FIRST_SLOTS = 8;
    private static final double LOAD_MAX = 0.8;
    private static final long NUMBER_MASK = 0xFFFF_FFFFL;

    private final int partCount;
    private final int slotsMax; // of a part

    /** Slots are pairs: 64 bits of the hash; 31 more of it, a set bit and the number. Or null. */
    private long[][] parts;

    private int[] sizes;
    private Hasher128 hasher;
    private int size;
    private int dead; // slots whose number is forgotten
    private long heapBytes;

    AskedNumbers(long bytesMax) {
        partCount = (int) (bytesMax / PART_BYTES) + 1;
        slotsMax = (int) (bytesMax / partCount / SLOT_BYTES);
    }

    /** The number of a key, -1 if the table does not hold it. */
    int get(byte[] key) {
        if (size == 0) {
            return -1;
        }
        HashValue128 hash = hasher.hashBytesTo128Bits(key);
        long[] part = parts[partOf(hash)];
        if (part == null) {
            return -1;
        }
        long found = part[slot(part, hash.getMostSignificantBits(), tail(hash)) + 1];
        return found == 0 ? -1 : (int) found;
    }

    /** Holds the number of a key; false if there is no room for it. */
    boolean put(byte[] key, int number) {
        if (parts == null) {
            hasher = Hashing.xxh3_128(new SecureRandom().nextLong());
            parts = new long[partCount][];
            sizes = new int[partCount];
        }
        HashValue128 hash = hasher.hashBytesTo128Bits(key);
        int which = partOf(hash);
        if (!makeRoom(which)) {
            return false;
        }
        long[] part = parts[which];
        int at = slot(part, hash.getMostSignificantBits(), tail(hash));
        if (part[at + 1] == 0) {
            sizes[which]++;
            size++;
        } else if ((int) part[at + 1] == -1) {
            dead--;
        }
        part[at] = hash.getMostSignificantBits();
        part[at + 1] = tail(hash) | number;
        return true;
    }

    private int partOf(HashValue128 hash) {
        return below(partCount, hash.getLeastSignificantBits());
    }

    private static long tail(HashValue128 hash) {
        return hash.getLeastSignificantBits() & ~NUMBER_MASK | 1L << Integer.SIZE;
    }

    /** Spreads the low half of some bits evenly over {@code [0, count)}. */
    private static int below(int count, long bits) {
        return (int) ((bits & NUMBER_MASK) * count >>> Integer.SIZE);
    }

    /** Offset of the slot that has a hash, or of the free one where it would stand. */
    private static int slot(long[] part, long head, long tail) {
        int at = 2 * below(part.length / 2, head);
        while (part[at + 1] != 0 && (part[at] != head || (part[at + 1] & ~NUMBER_MASK) != tail)) {
            at = at + 2 == part.length ? 0 : at + 2;
        }
        return at;
    }

    private boolean makeRoom(int which) {
        long[] part = parts[which] == null ? new long[0] : parts[which];
        int slots = part.length / 2;
        if (sizes[which] + 1 <= slots * LOAD_MAX) {
            return true;
        }
        int more = Math.min(slotsMax, Math.max(FIRST_SLOTS, 2 * slots));
        if (sizes[which] + 1 > more * LOAD_MAX) {
            return false;
        }
        long[] larger = new long[2 * more];
        for (int from = 0; from < part.length; from += 2) {
            if (part[from + 1] != 0) {
                int to = slot(larger, part[from], part[from + 1] & ~NUMBER_MASK);
                larger[to] = part[from];
                larger[to + 1] = part[from + 1];
            }
        }
        parts[which] = larger;
        heapBytes += (long) SLOT_BYTES * (more - slots);
        return true;
    }

    /** How many it holds at most, about. */
    long capacity() {
        return (long) (LOAD_MAX * slotsMax) * partCount;
    }

    int size() {
        return size;
    }

    /** Forgets numbers; their slots stay taken. */
    void remove(RoaringBitmap gone) {
        for (int which = 0; parts != null && which < partCount; which++) {
            long[] part = parts[which];
            for (int at = 1; part != null && at < part.length; at += 2) {
                if (part[at] != 0 && gone.contains((int) part[at])) {
                    part[at] |= NUMBER_MASK;
                    dead++;
                }
            }
        }
    }

    /** Whether most slots are of forgotten numbers. */
    boolean isMostlyDead() {
        return 2L * dead > size;
    }

    /** Forgets all, and gives back its heap. */
    void clear() {
        parts = null;
        sizes = null;
        size = 0;
        dead = 0;
        heapBytes = 0;
    }

    long heapBytes() {
        return heapBytes;
    }
}
