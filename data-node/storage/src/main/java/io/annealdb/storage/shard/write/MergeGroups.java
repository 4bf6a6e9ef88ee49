package io.annealdb.storage.shard.write;

import io.annealdb.points.Each;
import io.annealdb.storage.EngineOptions;
import io.annealdb.storage.block.BlockFile;
import io.annealdb.storage.block.MergeHeap;
import io.annealdb.storage.shard.state.ShardFile;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalInt;
import org.roaringbitmap.RoaringBitmap;

/**
 * Which files of a shard a full compaction merges with each other: all, or those of neighbouring
 * times as far as the heap has room for it. A large file stays by itself beside a few late points.
 */
final class MergeGroups {
    /** By their ends: one late point moves the start of a file. */
    static final Comparator<ShardFile> BY_TIME =
            Comparator.comparingLong(file -> file.file().summary().maxTime());

    /** A smaller file is rewritten for however little. */
    private static final long LARGE_BYTES = 8L << 20;

    /** A large file is rewritten once the others have one such part of its bytes, */
    private static final int BYTES_PART = 64;

    /** or of its series: one that overlaps in two files is slower to read and to sum. */
    private static final int SERIES_PART = 16;

    private MergeGroups() {}

    static List<List<ShardFile>> of(List<ShardFile> files, EngineOptions options) {
        List<ShardFile> sorted = new ArrayList<>(files);
        sorted.sort(BY_TIME);
        List<List<ShardFile>> groups = new ArrayList<>();
        for (int from = 0; from < sorted.size(); ) {
            int to = from + 1;
            while (to < sorted.size() && fit(sorted.subList(from, to + 1), options)) {
                to++;
            }
            groups.addAll(sparingLarge(List.copyOf(sorted.subList(from, to))));
            from = to;
        }
        return groups;
    }

    /** Else one late point a day would have years of shards rewritten, and backed up, daily. */
    private static List<List<ShardFile>> sparingLarge(List<ShardFile> group) {
        ShardFile largest = Collections.max(group, Comparator.comparingLong(MergeGroups::bytes));
        List<ShardFile> others = Each.filter(group, file -> file != largest);
        boolean spared =
                !others.isEmpty()
                        && bytes(largest) >= LARGE_BYTES
                        && Each.sum(others, MergeGroups::bytes) < bytes(largest) / BYTES_PART
                        && haveFewSeries(blocks(others), largest.file());
        return spared ? List.of(List.of(largest), others) : List.of(group);
    }

    private static long bytes(ShardFile file) {
        return file.file().bytes();
    }

    /** No file is loaded for that: the overlaps of one that nobody has read have cost nothing. */
    private static boolean haveFewSeries(List<BlockFile> others, BlockFile large) {
        OptionalInt ofLarge = large.knownSeriesCount();
        if (ofLarge.isEmpty()) {
            return true;
        }
        RoaringBitmap known = new RoaringBitmap();
        int atLeast = 0;
        for (BlockFile other : others) {
            if (other.knowsIds()) {
                known.or(other.ids());
            } else {
                atLeast = Math.max(atLeast, other.knownSeriesCount().orElse(Integer.MAX_VALUE));
            }
        }
        return Math.max(atLeast, known.getCardinality())
                <= Math.max(1, ofLarge.getAsInt() / SERIES_PART);
    }

    /** Whether the heap has room for a merge of these, and one file for their footers. */
    static boolean fit(List<ShardFile> files, EngineOptions options) {
        long sectionBytesMax = 2 * options.flushKeyBytesMax();
        List<BlockFile> blocks = blocks(files);
        return heapBytes(files, options) <= options.mergeBytesMax()
                && MergeHeap.keyBytes(blocks) <= sectionBytesMax
                && MergeHeap.indexBytes(blocks, options.rowsPerBlock()) <= sectionBytesMax
                && MergeHeap.statisticsBytes(blocks, options.rowsPerBlock()) <= sectionBytesMax;
    }

    static long heapBytes(List<ShardFile> files, EngineOptions options) {
        return MergeHeap.bytes(blocks(files), options.rowsPerBlock());
    }

    private static List<BlockFile> blocks(List<ShardFile> files) {
        return files.stream().map(ShardFile::file).toList();
    }

    /** Whether a full compaction has nothing to merge. */
    static boolean merged(List<ShardFile> files, EngineOptions options) {
        return of(files, options).size() == files.size();
    }
}
