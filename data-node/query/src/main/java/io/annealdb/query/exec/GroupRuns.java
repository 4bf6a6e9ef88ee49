package io.annealdb.query.exec;

import com.google.common.collect.Iterators;
import com.google.common.primitives.Longs;
import io.annealdb.points.KeySort;
import io.annealdb.points.codec.ByteWriter;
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
    /** A group of so many times what is held before groups are written down stays on disk. */
    private static final int LONG = 2;

    /** What is read of each run at a time, as part of what the statement may hold. */
    private static final int BLOCK_SHARE = 1024;

    private static final int BLOCK_BYTES_MIN = 4 << 10;
    private static final int BLOCK_BYTES_MAX = 64 << 10;

    private final Aggregation what;
    private final PickedRow beside;
    private final Spill spill;
    private final BucketStore store;

    /** Each has groups in order of their keys. */
    private List<SpilledBlocks> runs = new ArrayList<>();

    /**
     * What large groups have taken in all runs, were they read; those written twice count twice.
     */
    private final Map<GroupKey, Long> large = new HashMap<>();

    private boolean anyLong;

    GroupRuns(Aggregation what, PickedRow beside, Spill spill) {
        this.what = what;
        this.beside = beside;
        this.spill = spill;
        this.store = new BucketStore(what, beside, spill);
    }

    /** Writes down all groups that have rows. */
    void add(HeldGroups groups) {
        SpilledBlocks written = write(Iterators.singletonIterator(groups));
        if (written.size() > 0) {
            runs.add(written);
        }
    }

    private void addLarge(GroupKey group, long bytes) {
        anyLong |= isLong(large.merge(group, bytes, Long::sum));
    }

    private boolean isLong(long bytes) {
        return what.times().interval() > 0 && bytes / LONG > spill.bytesInMemory();
    }

    private boolean staysOnDisk(GroupKey group) {
        return anyLong && isLong(large.getOrDefault(group, 0L));
    }

    /** Takes in the runs of other rows, which lie on the same statement's disk. */
    void addAll(GroupRuns others) {
        others.large.forEach(this::addLarge);
        runs.addAll(others.runs);
    }

    /**
     * All groups, some at a time.
     *
     * @param ascending the order of their keys in which they come
     */
    GroupMerge merged(boolean ascending) {
        runs = SpilledBlocks.fewer(runs, store.runsMax(), some -> write(merge(some, true)));
        return merge(runs, ascending);
    }

    private GroupMerge merge(List<SpilledBlocks> some, boolean ascending) {
        return new GroupMerge(what, beside, store, this::staysOnDisk, some, ascending);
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
            if (groups.hasRows(group) || !groups.pieces(group).isEmpty()) {
                ByteWriter record = run.record();
                record.writeBlock(key.bytes());
                for (BucketStore.Piece piece : store.write(groups, group, record)) {
                    addLarge(key, piece.heapBytes());
                }
            }
        }
    }
}
