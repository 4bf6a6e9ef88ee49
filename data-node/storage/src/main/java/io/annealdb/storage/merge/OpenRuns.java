package io.annealdb.storage.merge;

import java.util.ArrayList;
import java.util.List;

/**
 * The runs of a merge that are loaded and have rows left. Where most have a value in each row, all
 * are {@linkplain #active() active} and each is looked at. Where few do, they wait in a heap, and
 * only those of the row that is merged are active.
 */
final class OpenRuns {
    /**
     * With so many open runs for each value of a row, a heap finds the next row faster than a look
     * at each.
     */
    private static final int HEAP_RUNS_PER_VALUE = 16;

    /** Fewer open runs are never worth a heap. */
    private static final int HEAP_RUNS_MIN = 32;

    private final List<Run> active = new ArrayList<>();
    private final RunHeap waiting = new RunHeap();
    private boolean byHeap;

    /** How many runs were active at the last {@link #takeChange}; 0 after one was added. */
    private int lastActive;

    /** Always the same list. Who takes the last row of a run removes it. */
    List<Run> active() {
        return active;
    }

    boolean isEmpty() {
        return active.isEmpty() && waiting.isEmpty();
    }

    /** Between two rows either all wait or none. */
    boolean areWaiting() {
        return !waiting.isEmpty();
    }

    void clear() {
        active.clear();
        waiting.clear();
        byHeap = false;
    }

    void add(Run run) {
        if (byHeap) {
            waiting.add(run);
        } else {
            activate(run);
        }
    }

    private void activate(Run run) {
        active.add(run);
        lastActive = 0;
    }

    /** Whether the active runs are others than at the last call. */
    boolean takeChange() {
        boolean changed = lastActive != active.size();
        lastActive = active.size();
        return changed;
    }

    /** {@link Long#MAX_VALUE} if there is no run. */
    long leastKey() {
        long key = waiting.leastKey();
        for (int i = 0; i < active.size(); i++) {
            Run run = active.get(i);
            key = Math.min(key, run.keys[run.at]);
        }
        return key;
    }

    /**
     * The same without a look at each.
     *
     * @param before the least key before the last {@link #add}
     */
    long leastKeyAfterAdd(long before) {
        if (active.isEmpty()) {
            return waiting.leastKey();
        }
        Run newest = active.getLast();
        return Math.min(before, newest.keys[newest.at]);
    }

    /**
     * Makes the waiting runs that have a row at the least key active, until {@link #shelve}.
     *
     * @return the least key of the others; {@link Long#MAX_VALUE} without any
     */
    long activateLeast() {
        long key = waiting.leastKey();
        while (!waiting.isEmpty() && waiting.leastKey() == key) {
            activate(waiting.poll());
        }
        return waiting.leastKey();
    }

    /** Lets the active runs wait. */
    void shelve() {
        for (int i = 0; i < active.size(); i++) {
            waiting.add(active.get(i));
        }
        active.clear();
    }

    /** Chooses between list and heap: the next piece is likely to be as sparse as the last. */
    void arrangeAfter(MergedRows piece) {
        int open = active.size() + waiting.size();
        byHeap =
                open >= HEAP_RUNS_MIN
                        && (long) open * piece.size > (long) HEAP_RUNS_PER_VALUE * piece.values();
        if (byHeap) {
            shelve();
        }
        while (!byHeap && !waiting.isEmpty()) {
            activate(waiting.poll());
        }
    }
}
