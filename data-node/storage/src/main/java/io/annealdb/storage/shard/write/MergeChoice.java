package io.annealdb.storage.shard.write;

import io.annealdb.storage.EngineOptions;
import io.annealdb.storage.block.BlockFile;
import io.annealdb.storage.shard.state.ShardFile;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.roaringbitmap.RoaringBitmap;

/** Which files of a shard are merged while it is written to. */
final class MergeChoice {
    /** Of all files together; rewriting them takes some seconds. */
    private static final long ALL_BYTES_MAX = 256L << 20;

    /** So many of the smallest files are tried with each other. */
    private static final int PAIRED_MAX = 32;

    /** A file of that size is merged with a smaller one however small that is. */
    private static final long SMALL_BYTES = 1 << 20;

    /**
     * A file that takes less than this part of a merge's heap will be merged with its neighbours.
     */
    private static final int LARGE_PART = 8;

    private MergeChoice() {}

    /**
     * Whether files are worth being made one as soon as nothing is written: those beside the
     * largest have half its bytes. So a value that comes in many small imports is rewritten a few
     * times in all, however many these are. Very much is left to {@link #chosen}, as is what the
     * heap has no room for.
     */
    static boolean alike(List<ShardFile> files, EngineOptions options) {
        long sum = 0;
        long largest = 0;
        for (ShardFile file : files) {
            sum += file.file().bytes();
            largest = Math.max(largest, file.file().bytes());
        }
        return files.size() > 1
                && sum <= ALL_BYTES_MAX
                && sum - largest >= largest / 2
                && MergeGroups.fit(files, options);
    }

    /** The files of the next merge; none if there is nothing to do. */
    static List<ShardFile> chosen(List<ShardFile> files, EngineOptions options) {
        List<ShardFile> chosen = bySize(files, options);
        if (!chosen.isEmpty() || files.size() <= PAIRED_MAX) {
            return chosen;
        }
        // The smallest may all lie between large ones, where they have no partner.
        List<ShardFile> newest =
                files.stream().sorted(MergeGroups.BY_TIME.reversed()).limit(PAIRED_MAX).toList();
        return bySize(newest, options);
    }

    /**
     * The smallest, and on from there while a file is not much larger than those before it and the
     * heap has room; none if few files can grow, or no two of about one size fit. Beside many files
     * that cannot grow, each flush would otherwise rewrite the one large file that can.
     */
    private static List<ShardFile> bySize(List<ShardFile> files, EngineOptions options) {
        if (files.size() < options.compactAtFiles()
                || files.stream().filter(file -> canGrow(file, options)).count()
                        < options.compactAtFiles()) {
            return List.of();
        }
        List<ShardFile> sorted = new ArrayList<>(files);
        sorted.sort(Comparator.comparingLong(file -> file.file().bytes()));
        long sum = 0;
        int count = 0;
        for (ShardFile file : sorted) {
            boolean cheap = count == 0 || count == 1 && file.file().bytes() <= SMALL_BYTES;
            if (!cheap && file.file().bytes() > 2 * sum) {
                break;
            }
            sum += file.file().bytes();
            count++;
        }
        while (count > 1 && !goTogether(sorted.subList(0, count), files, options)) {
            count--;
        }
        return count < 2
                ? fitting(sorted.subList(0, Math.min(PAIRED_MAX, sorted.size())), files, options)
                : sorted.subList(0, count);
    }

    /**
     * Where the smallest two do not go together: others of about one size that fit, as those with
     * the same series.
     *
     * @param sorted by size
     */
    private static List<ShardFile> fitting(
            List<ShardFile> sorted, List<ShardFile> all, EngineOptions options) {
        for (int first = 0; first < sorted.size(); first++) {
            List<ShardFile> group = new ArrayList<>(List.of(sorted.get(first)));
            long sum = sorted.get(first).file().bytes();
            for (ShardFile file : sorted.subList(first + 1, sorted.size())) {
                if (file.file().bytes() > 2 * sum) {
                    break;
                }
                group.add(file);
                if (goTogether(group, all, options)) {
                    sum += file.file().bytes();
                } else {
                    group.remove(group.size() - 1);
                }
            }
            if (group.size() > 1) {
                return group;
            }
        }
        return List.of();
    }

    /** The others do not count as many files: beside them each flush would be merged at once. */
    private static boolean canGrow(ShardFile file, EngineOptions options) {
        return MergeGroups.fit(List.of(file, file), options);
    }

    /**
     * @param all files of the shard
     */
    private static boolean goTogether(
            List<ShardFile> group, List<ShardFile> all, EngineOptions options) {
        return MergeGroups.fit(group, options) && !skipsAny(group, all, options);
    }

    /**
     * Whether a large file of the same series lies among some in time, without being one of them.
     * Their joined blocks would overlap it, and for good if the heap has no room to merge it too.
     */
    private static boolean skipsAny(
            List<ShardFile> group, List<ShardFile> all, EngineOptions options) {
        ShardFile first = Collections.min(group, MergeGroups.BY_TIME);
        ShardFile last = Collections.max(group, MergeGroups.BY_TIME);
        return all.stream()
                .anyMatch(
                        file ->
                                MergeGroups.BY_TIME.compare(first, file) < 0
                                        && MergeGroups.BY_TIME.compare(file, last) < 0
                                        && !group.contains(file)
                                        && MergeGroups.heapBytes(List.of(file), options)
                                                > options.mergeBytesMax() / LARGE_PART
                                        && mayShareSeries(first.file(), file.file())
                                        && mayShareSeries(last.file(), file.file()));
    }

    private static boolean mayShareSeries(BlockFile one, BlockFile other) {
        return !one.knowsIds()
                || !other.knowsIds()
                || RoaringBitmap.intersects(one.ids(), other.ids());
    }
}
