package io.annealdb.storage.shard.write;

import io.annealdb.storage.EngineOptions;
import io.annealdb.storage.block.BlockFile;
import io.annealdb.storage.block.MergeHeap;
import io.annealdb.storage.shard.state.ShardFile;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Which files of a shard a full compaction merges with each other: all, or those of neighbouring
 * times as far as the heap has room for it.
 */
final class MergeGroups {
    private MergeGroups() {}

    static List<List<ShardFile>> of(List<ShardFile> files, EngineOptions options) {
        List<ShardFile> sorted = new ArrayList<>(files);
        sorted.sort(Comparator.comparingLong(file -> file.file().summary().minTime()));
        List<List<ShardFile>> groups = new ArrayList<>();
        for (int from = 0; from < sorted.size(); ) {
            int to = from + 1;
            while (to < sorted.size() && fit(sorted.subList(from, to + 1), options)) {
                to++;
            }
            groups.add(List.copyOf(sorted.subList(from, to)));
            from = to;
        }
        return groups;
    }

    /**
     * Whether the heap has room for a merge of these, and one file for their keys and statistics.
     */
    static boolean fit(List<ShardFile> files, EngineOptions options) {
        long sectionBytesMax = 2 * options.flushKeyBytesMax();
        List<BlockFile> blocks = blocks(files);
        return heapBytes(files, options) <= options.mergeBytesMax()
                && MergeHeap.keyBytes(blocks) <= sectionBytesMax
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
