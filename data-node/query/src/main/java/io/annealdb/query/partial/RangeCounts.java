package io.annealdb.query.partial;

import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.points.codec.MalformedException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * How often each whole number of a range has come: a byte for each, and a hash table for the
 * carries of the few that come 256 times or more. For one thread.
 *
 * <pre>
 *   least number │ width │ a byte for each number │ carries │ (offset of a number │ its carry) ...
 * </pre>
 */
final class RangeCounts {
    /** Numbers are nearer to 0 than this: exact as doubles, and differences do not overflow. */
    static final long LIMIT = 1L << 53;

    /** Eight counters at once. */
    private static final VarHandle WORDS =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private static final long HIGH_BITS = 0x8080_8080_8080_8080L;

    private static final long[] NONE = {};

    private long least;
    private byte[] low;
    private KeyCounts carries; // by number; null without any

    RangeCounts(long least, long greatest) {
        this.least = least;
        this.low = new byte[(int) (greatest - least + 1)];
    }

    long least() {
        return least;
    }

    long greatest() {
        return least + low.length - 1;
    }

    int width() {
        return low.length;
    }

    boolean covers(long number) {
        return number >= least && number < least + low.length;
    }

    long heapBytes() {
        return low.length + (carries == null ? 0 : carries.heapBytes());
    }

    /** Widens the range so that it covers another. */
    void cover(long from, long to) {
        if (from < least || to > greatest()) {
            long newLeast = Math.min(from, least);
            byte[] wider = new byte[(int) (Math.max(to, greatest()) - newLeast + 1)];
            System.arraycopy(low, 0, wider, (int) (least - newLeast), low.length);
            low = wider;
            least = newLeast;
        }
    }

    /** Counts a number that it covers. */
    void increment(long number) {
        if (++low[(int) (number - least)] == 0) {
            carry(number, 1);
        }
    }

    /** The same so many times. */
    void add(long number, long count) {
        int offset = (int) (number - least);
        long sum = Byte.toUnsignedInt(low[offset]) + count;
        low[offset] = (byte) sum;
        if (sum >>> Byte.SIZE != 0) {
            carry(number, sum >>> Byte.SIZE);
        }
    }

    private void carry(long number, long count) {
        carries = carries == null ? new KeyCounts() : carries;
        carries.add(number, count, Long.MAX_VALUE);
    }

    /** Each number with a carry and after it that, in no order. */
    private long[] carried() {
        return carries == null ? NONE : carries.pairs();
    }

    /** Adds the counts of others to those of their numbers times a factor, which it covers. */
    void addAll(RangeCounts others, long factor) {
        long first = others.leastCounted();
        long last = others.greatestCounted();
        long next = factor == 1 ? addWords(others, first, last) : first;
        for (long number = next; number <= last; number++) {
            add(number * factor, Byte.toUnsignedInt(others.low[(int) (number - others.least)]));
        }
        if (others.carries != null) {
            long[] carried = others.carried();
            carries = carries == null ? new KeyCounts() : carries;
            carries.reserve(carried.length / 2);
            for (int at = 0; at < carried.length; at += 2) {
                carry(carried[at] * factor, carried[at + 1]);
            }
        }
    }

    /** Adds the bytes of others, but for the last few; returns the first number of these. */
    private long addWords(RangeCounts others, long first, long last) {
        int own = (int) (first - least);
        int theirs = (int) (first - others.least);
        int length = (int) (last - first + 1) & -Long.BYTES;
        for (int at = 0; at < length; at += Long.BYTES) {
            long word = (long) WORDS.get(low, own + at);
            long added = (long) WORDS.get(others.low, theirs + at);
            if (((word | added) & HIGH_BITS) == 0) { // no byte overflows
                WORDS.set(low, own + at, word + added);
            } else {
                for (int each = at; each < at + Long.BYTES; each++) {
                    add(first + each, Byte.toUnsignedInt(others.low[theirs + each]));
                }
            }
        }
        return first + length;
    }

    /** The least number that has come; one has. */
    long leastCounted() {
        int offset = 0;
        while (count(offset) == 0) {
            offset++;
        }
        return least + offset;
    }

    long greatestCounted() {
        int offset = low.length - 1;
        while (count(offset) == 0) {
            offset--;
        }
        return least + offset;
    }

    private long count(int offset) {
        long carry = carries == null ? 0 : carries.count(least + offset);
        return Byte.toUnsignedInt(low[offset]) + (carry << Byte.SIZE);
    }

    /**
     * Copies those that have come, in their order.
     *
     * @param rank of the first that is wanted, from 0
     * @param wanted no more than there are from that on
     */
    void copy(long rank, long[] into, int wanted) {
        long[] carried = carried();
        int[] offsets = new int[carried.length / 2 + 1];
        Arrays.setAll(
                offsets, at -> 2 * at < carried.length ? (int) (carried[2 * at] - least) : width());
        Arrays.sort(offsets);
        long passed = -rank;
        for (int offset = 0, nextCarry = 0, copied = 0; copied < wanted; offset++) {
            if (offset == offsets[nextCarry]) {
                passed += count(offset);
                nextCarry++;
            } else {
                passed += Byte.toUnsignedInt(low[offset]);
            }
            while (copied < passed && copied < wanted) {
                into[copied++] = least + offset;
            }
        }
    }

    /** How many {@link #pairs} has. */
    int pairCount() {
        int different = carries == null ? 0 : carries.size();
        for (byte count : low) {
            different += oneUnlessZero(Byte.toUnsignedInt(count));
        }
        return different;
    }

    private static int oneUnlessZero(int count) {
        return -count >>> Integer.SIZE - 1;
    }

    /** Each number that has come and after it a count; one with a carry may stand twice. */
    long[] pairs() {
        long[] pairs = Arrays.copyOf(carried(), 2 * pairCount());
        int next = 0;
        for (; carries != null && next < 2 * carries.size(); next += 2) {
            pairs[next + 1] <<= Byte.SIZE;
        }
        for (int offset = 0; next < pairs.length; offset++) {
            int count = Byte.toUnsignedInt(low[offset]);
            pairs[next] = least + offset;
            pairs[next + 1] = count;
            next += 2 * oneUnlessZero(count); // a branch would be mispredicted
        }
        return pairs;
    }

    /** How many have come; it looks at all counters. */
    long sum() {
        long sum = 0;
        for (byte count : low) {
            sum += Byte.toUnsignedInt(count);
        }
        long[] carried = carried();
        for (int at = 1; at < carried.length; at += 2) {
            sum += carried[at] << Byte.SIZE;
        }
        return sum;
    }

    void save(ByteWriter out) {
        long first = leastCounted();
        int from = (int) (first - least);
        int to = (int) (greatestCounted() - least) + 1;
        out.writeZigzag(first);
        out.writeUnsigned(to - from);
        out.writeBytes(low, from, to);
        long[] carried = carried();
        out.writeUnsigned(carried.length / 2);
        for (int at = 0; at < carried.length; at += 2) {
            out.writeUnsigned(carried[at] - first);
            out.writeUnsigned(carried[at + 1]);
        }
    }

    /**
     * @throws MalformedException if a number or a carry is out of range
     */
    static RangeCounts load(ByteReader in) {
        long least = in.readZigzag();
        int width = in.readCount(in.remaining(), "counters");
        if (least <= -LIMIT || least > LIMIT - width) {
            throw new MalformedException(width + " counters of the numbers from " + least + " on");
        }
        RangeCounts counts = new RangeCounts(least, least + width - 1);
        in.readBytes(counts.low, 0, width);
        int carried = in.readCount(width, "carries");
        if (carried > 0) {
            counts.carries = new KeyCounts();
            counts.carries.reserve(carried);
        }
        for (int left = carried; left > 0; left--) {
            int offset = in.readCount(width - 1L, "counters before a carry");
            long carry = in.readUnsigned();
            if (carry <= 0 || carry > LIMIT / carried) {
                throw new MalformedException("a counter with a carry of " + carry);
            }
            counts.carry(least + offset, carry);
        }
        return counts;
    }
}
