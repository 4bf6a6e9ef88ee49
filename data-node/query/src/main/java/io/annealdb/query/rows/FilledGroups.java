package io.annealdb.query.rows;

import io.annealdb.query.exec.GroupKey;
import java.util.HashMap;
import java.util.Map;

/**
 * The groups whose LIMIT is reached, while shard groups are read in the answer's order of time:
 * later ones have no row that is shown of them. For one thread.
 */
final class FilledGroups {
    /** An entry of the map and its value; the key is held anyway. */
    private static final int GROUP_BYTES = 64;

    private static final class Progress {
        private long rows;

        /** The shard group with which the limit was reached. */
        private int filledIn = Integer.MAX_VALUE;
    }

    private final long rowsMax;
    private final int shardGroups;
    private final Map<GroupKey, Progress> groups = new HashMap<>();
    private int current;

    FilledGroups(long rowsMax, int shardGroups) {
        this.rowsMax = rowsMax;
        this.shardGroups = shardGroups;
    }

    /** The rows of the next shard group follow. */
    void nextShardGroup() {
        current++;
    }

    /** Whether the shard groups before this one had all rows that are shown of a group. */
    boolean isFilled(GroupKey group) {
        Progress known = current == 0 ? null : groups.get(group);
        return known != null && known.filledIn < current;
    }

    /** Counts rows of this shard group. */
    void add(GroupKey group, int rows) {
        if (current < shardGroups - 1) {
            Progress progress = groups.computeIfAbsent(group, first -> new Progress());
            progress.rows += rows;
            if (progress.rows >= rowsMax) {
                progress.filledIn = current;
            }
        }
    }

    /** Frees its memory; rows that are not shown may be taken from here on. */
    void clear() {
        groups.clear();
    }

    long heapBytes() {
        return (long) GROUP_BYTES * groups.size();
    }
}
