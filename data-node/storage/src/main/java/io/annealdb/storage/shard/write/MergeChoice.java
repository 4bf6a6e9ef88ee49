package io.annealdb.storage.shard.write;

import io.annealdb.storage.EngineOptions;
import io.annealdb.storage.block.BlockFile;
import io.annealdb.storage.shard.state.ShardFile;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.LongSummaryStatistics;
import org.roaringbitmap.RoaringBitmap;

/** Which files of a shard are merged while it is written to. */
final class MergeChoice {
    /** Of all files together; rewriting them takes some seconds. */
    private static final long ALL_BYTES_MAX = 256L << 20;

    /** So many of the smallest files are tried with each other. */
    private static final int PAIRED_MAX = 32;

    /** A file of that size is merged with a smaller one however small that is. */
    private static final long SMALL_BYTES = 1 << 20;

    /** Files that take more than this part of a merge's heap may never be merged again. */
    private static final int LARGE_PART = 8;

    private MergeChoice() {}

    /**
     * Whether files are worth being made one as soon as nothing is written: those beside the
     * largest have half its bytes. So a value that comes in many small imports is rewritten a few
     * times in all, however many these are. Very much is left to {@link #chosen}, as is what the
     * heap has no room for.
     */
    static boolean alike(List<ShardFile> files, EngineOptions options) {
        return areBalanced(files)
                && bytes(files).getSum() <= ALL_BYTES_MAX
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
        List<ShardFile> similar = sorted.subList(0, count);
        List<ShardFile> chosen =
                count > 1 && goTogether(similar, files, options)
                        ? similar
                        : neighbours(similar, files, options);
        return chosen.isEmpty()
                ? fitting(sorted.subList(0, Math.min(PAIRED_MAX, sorted.size())), files, options)
                : chosen;
    }

    /** Of files that do not all go together, the newest that follow one another in time. */
    private static List<ShardFile> neighbours(
            List<ShardFile> some, List<ShardFile> all, EngineOptions options) {
        List<ShardFile> byTime = some.stream().sorted(MergeGroups.BY_TIME.reversed()).toList();
        for (int from = 0; from + 1 < byTime.size(); from++) {
            int to = from + 1;
            while (to < byTime.size() && goTogether(byTime.subList(from, to + 1), all, options)) {
                to++;
            }
            if (areBalanced(byTime.subList(from, to))) {
                return byTime.subList(from, to);
            }
        }
        return List.of();
    }

    /** Whether there are files beside the largest, with half its bytes. */
    private static boolean areBalanced(List<ShardFile> files) {
        LongSummaryStatistics bytes = bytes(files);
        return files.size() > 1 && bytes.getSum() - bytes.getMax() >= bytes.getMax() / 2;
    }

    private static LongSummaryStatistics bytes(List<ShardFile> files) {
        return files.stream().mapToLong(file -> file.file().bytes()).summaryStatistics();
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
     * Whether a file of the same series lies among some in time, without being one of them. Their
     * joined blocks would overlap it, and for good if either side is too large for a later merge.
     */
    private static boolean skipsAny(
            List<ShardFile> group, List<ShardFile> all, EngineOptions options) {
        long negligibleBytes = bytes(group).getMin() / 2;
        for (ShardFile file : all) {
            if (!group.contains(file)
                    && file.file().bytes() >= negligibleBytes
                    && group.stream().anyMatch(member -> continues(member, file))
                    && group.stream().anyMatch(member -> continues(file, member))
                    && (areLarge(List.of(file), options) || areLarge(group, options))) {
                return true;
            }
        }
        return false;
    }

    private static boolean areLarge(List<ShardFile> files, EngineOptions options) {
        return MergeGroups.heapBytes(files, options) > options.mergeBytesMax() / LARGE_PART;
    }

    private static boolean continues(ShardFile earlier, ShardFile later) {
        return MergeGroups.BY_TIME.compare(earlier, later) < 0
                && mayShareSeries(earlier.file(), later.file());
    }

    private static boolean mayShareSeries(BlockFile one, BlockFile other) {
        return !one.knowsIds()
                || !other.knowsIds()
                || RoaringBitmap.intersects(one.ids(), other.ids());
    }
}
