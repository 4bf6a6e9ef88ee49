package io.annealdb.storage.shard.read;

import io.annealdb.points.digest.GridGeometry;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Objects;
import java.util.function.IntPredicate;
import org.roaringbitmap.RoaringBitmap;

/**
 * Finds the series that have a value under a marked stamp, by cell. Which stamps are marked may not
 * be known before another node has made the same pass. So the stamps of each series are listed, and
 * marks are asked for when the list is full or the pass is over. For one thread.
 */
final class MarkedSeries {
    /** The list may take so much of the heap, and 16 MiB. */
    private static final int HEAP_SHARE = 64;

    private static final int LISTED_MAX =
            (int) Math.min(1 << 22, Runtime.getRuntime().maxMemory() / HEAP_SHARE / Integer.BYTES);

    private static final int FIRST_LENGTH = 64;

    private final IntPredicate marks;
    private final int listedMax;

    /** Null where no series is marked. */
    private final RoaringBitmap[] cells =
            new RoaringBitmap[GridGeometry.WINDOWS * GridGeometry.BUCKETS];

    private final BitSet markedStamps = new BitSet();
    private int stampsAsked;
    private int valuesMax;

    /**
     * For each series the numbers of its stamps, each with a window, then ~bucket, its number, its
     * count of values.
     */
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

    /**
     * The series at hand has a value in a window under a stamp; stamps are numbered from 0 without
     * gaps.
     */
    void addStamp(int number, int window) {
        append(number * GridGeometry.WINDOWS + window);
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
        long windows = 0; // a bit for each in which the series at hand is marked
        for (int at = 0; at < listed; at++) {
            if (list[at] < 0) {
                mark(list[at + 1], ~list[at], windows, list[at + 2]);
                windows = 0;
                at += 2;
            } else if (isMarked(list[at] / GridGeometry.WINDOWS)) {
                windows |= 1L << list[at] % GridGeometry.WINDOWS;
            }
        }
        listed = 0;
    }

    private void mark(int id, int bucket, long windows, int values) {
        for (long left = windows; left != 0; left &= left - 1) {
            int cell = CellReader.cell(Long.numberOfTrailingZeros(left), bucket);
            if (cells[cell] == null) {
                cells[cell] = new RoaringBitmap();
            }
            cells[cell].add(id);
            valuesMax = Math.max(valuesMax, values);
        }
    }

    private boolean isMarked(int stamp) {
        for (; stampsAsked <= stamp; stampsAsked++) {
            markedStamps.set(stampsAsked, marks.test(stampsAsked));
        }
        return markedStamps.get(stamp);
    }

    /** The numbers of the marked series of a cell. */
    RoaringBitmap of(int window, int bucket) {
        return Objects.requireNonNullElseGet(
                cells[CellReader.cell(window, bucket)], RoaringBitmap::new);
    }

    /** The most values that one marked series has. */
    int valuesMax() {
        return valuesMax;
    }
}
