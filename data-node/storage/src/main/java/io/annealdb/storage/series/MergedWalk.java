package io.annealdb.storage.series;

import io.annealdb.points.SeriesKey;
import java.util.Arrays;
import java.util.List;

/** Goes through several walks as through one. */
public final class MergedWalk implements KeyWalk {
    /** The one whose key comes first is the first, and none is before the one it hangs on. */
    private final KeyWalk[] heap;

    private int open;
    private boolean begun;

    /**
     * @param walks no two with the same series
     */
    public MergedWalk(List<KeyWalk> walks) {
        this.heap = walks.toArray(KeyWalk[]::new);
    }

    @Override
    public boolean next() {
        if (!begun) {
            begin();
        } else if (open > 0) {
            if (!heap[0].next()) {
                heap[0] = heap[--open];
            }
            sink(0);
        }
        return open > 0;
    }

    private void begin() {
        begun = true;
        for (KeyWalk walk : heap.clone()) {
            if (walk.next()) {
                heap[open++] = walk;
            }
        }
        for (int i = open / 2 - 1; i >= 0; i--) {
            sink(i);
        }
    }

    private void sink(int from) {
        KeyWalk walk = heap[from];
        int at = from;
        for (int child = 2 * at + 1; child < open; child = 2 * at + 1) {
            if (child + 1 < open && isBefore(heap[child + 1], heap[child])) {
                child++;
            }
            if (!isBefore(heap[child], walk)) {
                break;
            }
            heap[at] = heap[child];
            at = child;
        }
        heap[at] = walk;
    }

    private static boolean isBefore(KeyWalk one, KeyWalk other) {
        return Arrays.compareUnsigned(one.key(), 0, one.length(), other.key(), 0, other.length())
                < 0;
    }

    @Override
    public byte[] key() {
        return heap[0].key();
    }

    @Override
    public int length() {
        return heap[0].length();
    }

    @Override
    public int number() {
        return heap[0].number();
    }

    @Override
    public SeriesKey series() {
        return heap[0].series();
    }
}
