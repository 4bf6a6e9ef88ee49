package io.annealdb.storage.shard.read;

import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;
import io.annealdb.points.Each;
import io.annealdb.storage.block.BlockCursor;
import io.annealdb.storage.block.BlockFile;
import io.annealdb.storage.block.BlockReader;
import io.annealdb.storage.block.SeriesBlocks;
import io.annealdb.storage.block.SeriesBlocks.Block;
import io.annealdb.storage.cache.CacheRuns;
import io.annealdb.storage.merge.ColumnArrays;
import io.annealdb.storage.shard.state.Snapshot;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/**
 * Finds the times at which several parts of a shard have a row of one series. Late rows mostly fill
 * a gap: their blocks overlap others, by days perhaps, and yet overwrite nothing. Only times are
 * decoded, and only of the blocks that decide. For one thread.
 */
final class TimeCollisions {
    /**
     * A flush waits while cached rows are checked: after so many blocks, an overlap counts as a
     * collision.
     */
    private static final int BLOCKS_MAX = 1 << 17;

    /**
     * Where a block overlaps more others on average, as those of optional fields do, an overlap
     * counts as a collision too: a merge decodes each once, a check of all pairs many times.
     */
    private static final int PAIRS_PER_BLOCK_MAX = 4;

    private final List<BlockReader> readers;
    private SeriesBlocks blocks; // null until it is needed: it loads the indexes of all files
    private final BitSet noFiles = new BitSet(0);

    /** By file, the block that was read last, and its times. */
    private final int[] lastBlock;

    private final long[][] lastTimes;
    private long blocksRead;

    TimeCollisions(Snapshot snapshot) {
        readers =
                Each.map(
                        snapshot.files(),
                        file -> new BlockReader(file.file(), true, ColumnArrays.usedOnce()));
        lastBlock = new int[readers.size()];
        lastTimes = new long[readers.size()][];
    }

    /** Closed ranges that hold all times which two files have of a series. */
    RangeSet<Long> inFiles(int id) {
        if (blocks == null) {
            blocks = new SeriesBlocks(Each.map(readers, BlockReader::file));
        }
        blocks.find(id, List.of(), noFiles);
        return hasManyPairs() ? overlaps() : collisions();
    }

    private boolean hasManyPairs() {
        long left = (long) PAIRS_PER_BLOCK_MAX * blocks.size();
        for (int i = 0; i < blocks.size() && left >= 0; i++) {
            left -= endOfOverlaps(i) - i - 1;
        }
        return left < 0;
    }

    /** After the last block that begins before the given one ends. */
    private int endOfOverlaps(int block) {
        long last = blocks.get(block).maxTime();
        int end = block + 1;
        while (end < blocks.size() && blocks.get(end).minTime() <= last) {
            end++;
        }
        return end;
    }

    /** Where blocks of two files overlap; reads none. */
    private RangeSet<Long> overlaps() {
        RangeSet<Long> found = TreeRangeSet.create();
        Block[] longest = new Block[readers.size()]; // by file, the one so far that ends last
        for (int i = 0; i < blocks.size(); i++) {
            Block block = blocks.get(i);
            for (Block other : longest) {
                if (other != null
                        && other.file() != block.file()
                        && block.minTime() <= other.maxTime()) {
                    found.add(
                            Range.closed(
                                    block.minTime(), Math.min(block.maxTime(), other.maxTime())));
                }
            }
            Block before = longest[block.file()];
            longest[block.file()] =
                    before == null || before.maxTime() < block.maxTime() ? block : before;
        }
        return found;
    }

    private RangeSet<Long> collisions() {
        RangeSet<Long> found = TreeRangeSet.create();
        for (int i = 0; i < blocks.size(); i++) {
            Block one = blocks.get(i);
            for (int j = i + 1, end = endOfOverlaps(i); j < end; j++) {
                Block other = blocks.get(j);
                long from = other.minTime();
                long to = Math.min(one.maxTime(), other.maxTime());
                if (one.file() != other.file() && collide(one, other)) {
                    found.add(Range.closed(from, to));
                }
            }
        }
        return found;
    }

    private boolean collide(Block one, Block other) {
        return one.minTime() == other.minTime()
                || one.maxTime() == other.maxTime()
                || hasAny(other.file(), other.number(), times(one.file(), one.number()));
    }

    /** Whether a file may have a row of a series at the time of one of some cached rows. */
    boolean meet(int id, CacheRuns rows) {
        long[] times = null;
        for (int file = 0; file < readers.size(); file++) {
            BlockFile stored = readers.get(file).file();
            if (!stored.summary().overlaps(rows.minTime(), rows.maxTime())) {
                continue;
            }
            BlockCursor near = stored.blocksOf(id, rows.minTime(), rows.maxTime());
            for (int block = near.first(); block < near.end(); block++) {
                times = times == null ? rows.times() : times;
                if (blocksRead >= BLOCKS_MAX || hasAny(file, block, times)) {
                    return true;
                }
            }
        }
        return false;
    }

    /**
     * @param times ascending
     */
    private boolean hasAny(int file, int block, long[] times) {
        BlockCursor index = readers.get(file).index();
        long last = index.maxTime(block);
        int first = Arrays.binarySearch(times, index.minTime(block));
        if (first >= 0) {
            return true;
        }
        int end = Arrays.binarySearch(times, last);
        if (end >= 0 || end == first) {
            return end >= 0;
        }
        long[] own = times(file, block);
        return own.length < first - end
                ? anyAmong(own, 0, own.length, times)
                : anyAmong(times, ~first, ~end, own);
    }

    /** Whether one of the times {@code [from, to)} is among others, which ascend. */
    private static boolean anyAmong(long[] times, int from, int to, long[] others) {
        for (int i = from; i < to; i++) {
            if (Arrays.binarySearch(others, times[i]) >= 0) {
                return true;
            }
        }
        return false;
    }

    private long[] times(int file, int block) {
        if (lastTimes[file] == null || lastBlock[file] != block) {
            lastTimes[file] = readers.get(file).times(block);
            lastBlock[file] = block;
            blocksRead++;
        }
        return lastTimes[file];
    }
}
