package io.annealdb.storage.merge;

import java.util.Arrays;

/** Open runs by the key of their next row, which must not change while they are here. */
final class RunHeap {
    private static final int FIRST_RUNS = 16;

    // A binary heap; the keys stand beside the runs, which lie all over the memory.
    private Run[] runs = {};
    private long[] keys = {};
    private int size;

    int size() {
        return size;
    }

    boolean isEmpty() {
        return size == 0;
    }

    /** {@link Long#MAX_VALUE} if it is empty. */
    long leastKey() {
        return size == 0 ? Long.MAX_VALUE : keys[0];
    }

    void add(Run run) {
        if (size == keys.length) {
            runs = Arrays.copyOf(runs, Math.max(FIRST_RUNS, 2 * size));
            keys = Arrays.copyOf(keys, runs.length);
        }
        long key = run.keys[run.at];
        int at = size++;
        while (at > 0 && keys[(at - 1) / 2] > key) {
            at = move((at - 1) / 2, at);
        }
        runs[at] = run;
        keys[at] = key;
    }

    /** Takes out a run of the least key; not of an empty heap. */
    Run poll() {
        Run least = runs[0];
        int last = --size;
        int at = 0;
        for (int child = 1; child < size; child = 2 * at + 1) {
            child += child + 1 < size && keys[child + 1] < keys[child] ? 1 : 0;
            if (keys[child] >= keys[last]) {
                break;
            }
            at = move(child, at);
        }
        move(last, at);
        runs[last] = null;
        return least;
    }

    void clear() {
        Arrays.fill(runs, 0, size, null);
        size = 0;
    }

    /** Returns the place that is free then. */
    private int move(int from, int to) {
        runs[to] = runs[from];
        keys[to] = keys[from];
        return from;
    }
}
