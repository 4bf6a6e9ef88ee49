package io.annealdb.query.exec;

import com.google.common.collect.Iterators;
import com.google.common.primitives.Longs;
import io.annealdb.points.KeySort;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.query.QueryException;
import io.annealdb.query.Spill;
import io.annealdb.query.SpilledBlocks;
import io.annealdb.query.partial.PickedRow;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/**
 * Groups that memory had no room for, on disk. Each time they are too many they make a run, sorted
 * by key; {@link GroupMerge} reads all runs side by side. For one thread.
 */
final class GroupRuns {
    /** One group may be as large as so many times what is held before groups are written down. */
    static final int LARGEST = 4;

    /** What is read of each run at a time, as part of what the statement may hold. */
    private static final int BLOCK_SHARE = 1024;

    private static final int BLOCK_BYTES_MIN = 4 << 10;
    private static final int BLOCK_BYTES_MAX = 64 << 10;

    private final Aggregation what;
    private final PickedRow beside;
    private final Spill spill;

    /** Each has groups in order of their keys. */
    private List<SpilledBlocks> runs = new ArrayList<>();

    /** What large groups take in all runs: read, they are in memory again. */
    private final Map<GroupKey, Long> large = new HashMap<>();

    GroupRuns(Aggregation what, PickedRow beside, Spill spill) {
        this.what = what;
        this.beside = beside;
        this.spill = spill;
    }

    /**
     * Writes down all groups that have rows.
     *
     * @throws QueryException if memory would have no room for one of them
     */
    void add(HeldGroups groups) {
        for (int group = 0; group < groups.size(); group++) {
            long bytes = groups.states().readBytes(group);
            if (bytes > spill.bytesInMemory() / SpilledBlocks.MERGED_MAX) {
                addLarge(groups.numbers().key(group), bytes);
            }
        }
        SpilledBlocks written = write(Iterators.singletonIterator(groups));
        if (written.size() > 0) {
            runs.add(written);
        }
    }

    private void addLarge(GroupKey group, long bytes) {
        if (large.merge(group, bytes, Long::sum) > LARGEST * spill.bytesInMemory()) {
            throw QueryException.tooCostly(
                    "the time buckets of one group, or the points picked in it, take more than the %d MB that a query may hold of them: ask for less time, longer buckets, or fewer points"
                            .formatted(LARGEST * spill.bytesInMemory() >> 20));
        }
    }

    /**
     * Takes in the runs of other rows.
     *
     * @return false if they are written down elsewhere, and may be gone before these
     */
    boolean addAll(GroupRuns others) {
        others.large.forEach(this::addLarge);
        return spill == others.spill && runs.addAll(others.runs);
    }

    /**
     * All groups, some at a time.
     *
     * @param ascending the order of their keys in which they come
     */
    GroupMerge merged(boolean ascending) {
        runs = SpilledBlocks.fewer(runs, some -> write(merge(some, true)));
        return merge(runs, ascending);
    }

    private GroupMerge merge(List<SpilledBlocks> some, boolean ascending) {
        return new GroupMerge(what, beside, spill, some, ascending);
    }

    /**
     * @param parts each with keys after all of the one before
     */
    private SpilledBlocks write(Iterator<HeldGroups> parts) {
        long blockBytes = spill.bytesInMemory() / BLOCK_SHARE;
        SpilledBlocks.Writer run =
                new SpilledBlocks.Writer(
                        spill,
                        (int) Longs.constrainToRange(blockBytes, BLOCK_BYTES_MIN, BLOCK_BYTES_MAX));
        parts.forEachRemaining(groups -> write(groups, run));
        return run.end();
    }

    private void write(HeldGroups groups, SpilledBlocks.Writer run) {
        GroupKey[] keys = groups.numbers().keys();
        KeySort.sort(keys, GroupKey::bytes);
        for (GroupKey key : keys) {
            int group = groups.numbers().find(key);
            if (groups.states().hasRows(group)) {
                ByteWriter record = run.record();
                record.writeBlock(key.bytes());
                groups.states().save(group, record, spill);
            }
        }
    }
}
