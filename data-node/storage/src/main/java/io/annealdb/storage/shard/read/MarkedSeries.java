package io.annealdb.storage.shard.read;

import java.util.Arrays;
import java.util.BitSet;
import java.util.function.IntPredicate;
import org.roaringbitmap.RoaringBitmap;

/**
 * Finds the series that have a value under a marked stamp. Which stamps are marked may not be known
 * before another node has made the same pass. So the stamps of each series are listed, and marks
 * are asked for when the list is full or the pass is over. For one thread.
 */
final class MarkedSeries {
    /** The list may take so much of the heap, and 16 MiB. */
    private static final int HEAP_SHARE = 64;

    private static final int LISTED_MAX =
            (int) Math.min(1 << 22, Runtime.getRuntime().maxMemory() / HEAP_SHARE / Integer.BYTES);

    private static final int FIRST_LENGTH = 64;

    private final IntPredicate marks;
    private final int listedMax;
    private final RoaringBitmap[] buckets = CellMembers.emptyBuckets();
    private final BitSet markedStamps = new BitSet();
    private int stampsAsked;
    private int valuesMax;

    /** For each series the numbers of its stamps, then ~bucket, its number, its count of values. */
    private int[] list = new int[FIRST_LENGTH];

    private int listed;

    /**
     * @param marks asked once for each stamp, by its number
     */
    MarkedSeries(IntPredicate marks) {
        this(marks, LISTED_MAX);
    }

    MarkedSeries(IntPredicate marks, int listedMax) {
        this.marks = marks;
        this.listedMax = listedMax;
    }

    /** The series at hand has a value under a stamp; stamps are numbered from 0 without gaps. */
    void addStamp(int number) {
        append(number);
    }

    void endSeries(int id, int bucket, int values) {
        append(~bucket);
        append(id);
        append(values);
        // Half, so that the next series does not double the array.
        if (listed >= listedMax / 2) {
            resolve();
        }
    }

    private void append(int number) {
        if (listed == list.length) {
            list = Arrays.copyOf(list, 2 * listed);
        }
        list[listed++] = number;
    }

    /** Asks for the marks of all series that have ended; before the results are read. */
    void resolve() {
        boolean marked = false;
        for (int at = 0; at < listed; at++) {
            if (list[at] >= 0) {
                marked |= isMarked(list[at]);
                continue;
            }
            if (marked) {
                buckets[~list[at]].add(list[at + 1]);
                valuesMax = Math.max(valuesMax, list[at + 2]);
            }
            marked = false;
            at += 2;
        }
        listed = 0;
    }

    private boolean isMarked(int stamp) {
        for (; stampsAsked <= stamp; stampsAsked++) {
            markedStamps.set(stampsAsked, marks.test(stampsAsked));
        }
        return markedStamps.get(stamp);
    }

    /** The numbers of the marked series of a bucket. */
    RoaringBitmap of(int bucket) {
        return buckets[bucket];
    }

    /** The most values that one marked series has. */
    int valuesMax() {
        return valuesMax;
    }
}
