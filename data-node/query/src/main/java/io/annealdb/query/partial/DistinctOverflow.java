package io.annealdb.query.partial;

import com.google.common.primitives.Doubles;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.query.Spill;
import java.util.Iterator;
import java.util.function.LongConsumer;

/**
 * The values of a slot that are not in the {@link DistinctTable}: a list of those that did not
 * repeat, in memory or on disk, and what the table has spilled. A value may be in all of these.
 * Results are of the table's values in that slot too. For one thread.
 */
abstract sealed class DistinctOverflow permits NumberOverflow, TextOverflow {
    /** Of a list, beside its values. */
    private static final int LIST_BYTES = 200;

    /** A shorter list is not worth a look at whether it repeats. */
    private static final int FIRST_CHECK = 64;

    /** The list has grown by so much at the next look, at least and at most. */
    private static final double GROWTH_MIN = 1.25;

    private static final double GROWTH_MAX = 4;

    /** With so many bits of a bitmap for each value, few distinct ones share a bit. */
    private static final int BITS_A_VALUE = 8;

    private long nextCheck = FIRST_CHECK;

    /**
     * Moves the values in memory to the table if they occur twice on average: then they take less
     * room there.
     */
    final void moveIfRepeating(DistinctTable table, int slot) {
        int count = held();
        if (count < nextCheck) {
            return;
        }
        double repeats = 1 - (double) estimateDistinct() / count;
        // Of values drawn from one set, the share of repeats grows as the list does.
        double growth = 0.5 / repeats;
        if (growth > 1) {
            nextCheck = (long) (count * Doubles.constrainToRange(growth, GROWTH_MIN, GROWTH_MAX));
        } else {
            moveHeldTo(table, slot);
            nextCheck = FIRST_CHECK;
        }
    }

    /** Some hundredths too few. */
    private int estimateDistinct() {
        long[] bitmap = new long[1 + held() / (Long.SIZE / BITS_A_VALUE)];
        forEachHeldHash(hash -> {
            int word = (int) ((hash >>> Integer.SIZE) * bitmap.length >>> Integer.SIZE);
            bitmap[word] |= 1L << hash;
        });
        int distinct = 0;
        for (long word : bitmap) {
            distinct += Long.bitCount(word);
        }
        return distinct;
    }

    /** What the list takes in memory, about. */
    final long heapBytes() {
        return held() == 0 ? 0 : LIST_BYTES + heldBytes();
    }

    final boolean isEmpty() {
        return held() == 0 && spill() == Spill.NONE;
    }

    /** Writes the list to disk, and what the table has in that slot. */
    final void spillTo(Spill spill, DistinctTable table, int slot) {
        write(spill, table, slot);
        nextCheck = FIRST_CHECK;
    }

    /** How many values are listed in memory. */
    abstract int held();

    /** What these take; no less than in a message to another node. */
    protected abstract long heldBytes();

    protected abstract void forEachHeldHash(LongConsumer visitor);

    protected abstract void moveHeldTo(DistinctTable table, int slot);

    /** As {@link #spillTo}. */
    protected abstract void write(Spill spill, DistinctTable table, int slot);

    /** That of the statement, if anything is on disk. */
    abstract Spill spill();

    /** Takes in those of the same call and statement. */
    abstract void addAll(DistinctOverflow others);

    /** How many distinct values there are. */
    abstract long count(DistinctTable table, int slot);

    /** As {@link DistinctValues#byValue}. */
    abstract Iterator<DistinctValue> byValue(DistinctTable table, int slot);

    /** As {@link DistinctValues#modeCandidates}. */
    abstract Iterator<DistinctValue> modeCandidates(DistinctTable table, int slot);

    /** Each value once with the time of its first row, in no particular order. */
    abstract Iterator<DistinctValue> firstRows(DistinctTable table, int slot);

    /** Writes those in memory as {@link DistinctValue}s; nothing may be on disk. */
    abstract void send(ByteWriter out);

    /** What is on disk stays where it is. */
    abstract void save(ByteWriter out);

    abstract void load(ByteReader in, Spill spill);
}
