package io.annealdb.storage.merge;

import io.annealdb.points.Delete;
import java.util.Arrays;
import java.util.List;

/**
 * Removes the runs of a series that cannot have the first, or the last, value of any of its lanes.
 * A merge of those that stay may show values that were overwritten, but none at that edge of its
 * lane.
 */
public final class EdgeRuns {
    private final List<Run> runs;
    private final boolean first;

    /** By lane: the least key at or before which it is known to have a value. */
    private final long[] certain;

    /**
     * @param deletes those that match the series
     * @param first whether the first values are wanted
     * @param limit where the range of time ends on that side
     */
    public EdgeRuns(List<Run> runs, int lanes, List<Delete> deletes, boolean first, long limit) {
        this.runs = runs;
        this.first = first;
        this.certain = new long[lanes];
        Arrays.fill(certain, Long.MAX_VALUE);
        for (Run run : runs) {
            if (run.firstKey(first) >= (first ? limit : ~limit) && !run.isTouchedBy(deletes)) {
                long key = run instanceof SparseRun ? run.lastKey(first) : run.firstKey(first);
                for (int place = 0; place < run.feed.size(); place++) {
                    int lane = run.feed.lane(place);
                    certain[lane] = Math.min(certain[lane], key);
                }
            }
        }
    }

    public void keepValues() {
        runs.removeIf(run -> run.firstKey(first) > lastNeeded(run));
    }

    /** Keeps what stands beside those values too. */
    public void keepRows() {
        long last = runs.stream().mapToLong(this::lastNeeded).max().orElse(Long.MAX_VALUE);
        runs.removeIf(run -> run.firstKey(first) > last);
    }

    /** The key after which no lane of a run has its edge. */
    private long lastNeeded(Run run) {
        long last = Long.MIN_VALUE;
        for (int place = 0; place < run.feed.size(); place++) {
            last = Math.max(last, certain[run.feed.lane(place)]);
        }
        return last;
    }
}
