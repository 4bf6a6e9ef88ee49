package io.annealdb.storage.shard.write;

import io.annealdb.storage.EngineOptions;
import io.annealdb.storage.HeapShortException;
import io.annealdb.storage.shard.read.ShardDigest;
import io.annealdb.storage.shard.state.ShardFile;
import io.annealdb.storage.shard.state.ShardState;
import io.annealdb.storage.shard.state.Snapshot;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/**
 * Merges some files of a shard into one, when there are many. Winners are chosen by stamp, so any
 * files may be merged, whatever lies between them; what a delete hides is left out, the delete is
 * kept. One switch of the manifest names the new file in place of the old ones. Runs under the
 * shard's merging lock; the cache is flushed meanwhile as ever.
 */
final class Compaction {
    /** Of all files together; rewriting them takes some seconds. */
    private static final long ALL_BYTES_MAX = 256L << 20;

    /** So many of the smallest files are tried with each other. */
    private static final int PAIRED_MAX = 32;

    /** A file of that size is merged with a smaller one however small that is. */
    private static final long SMALL_BYTES = 1 << 20;

    private final ShardState shard;
    private final ShardDigest digest;

    Compaction(ShardState shard, ShardDigest digest) {
        this.shard = shard;
        this.digest = digest;
    }

    /** One round; false if there is nothing to merge. */
    boolean once() throws IOException {
        List<ShardFile> inputs = chosen(shard.files().files(), shard.services().options());
        if (inputs.isEmpty()) {
            return false;
        }
        for (int count = inputs.size(); ; count--) {
            try {
                merge(inputs.subList(0, count));
                return true;
            } catch (HeapShortException e) {
                if (count == 2) { // else without the largest: small files must not pile up
                    throw e;
                }
            }
        }
    }

    /** Merges all files, if {@link #alike} says so. */
    void ofAll() throws IOException {
        List<ShardFile> files = shard.files().files();
        if (alike(files, shard.services().options())) {
            merge(files);
        }
    }

    /**
     * Whether files are worth being made one as soon as nothing is written: those beside the
     * largest have half its bytes. So a value that comes in many small imports is rewritten a few
     * times in all, however many these are. Very much is left to {@link #once}, as is what the heap
     * has no room for.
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

    /**
     * The smallest, and on from there while a file is not much larger than those before it and the
     * heap has room; none if there are few files, or no two of about one size fit. Beside many
     * files that cannot grow, each flush would otherwise rewrite the one large file that can.
     */
    static List<ShardFile> chosen(List<ShardFile> files, EngineOptions options) {
        if (files.size() < options.compactAtFiles()) {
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
        while (count > 1 && !MergeGroups.fit(sorted.subList(0, count), options)) {
            count--;
        }
        return count < 2
                ? fitting(sorted.subList(0, Math.min(PAIRED_MAX, sorted.size())), options)
                : sorted.subList(0, count);
    }

    /**
     * Where the smallest two do not go together: others of about one size that fit, as those with
     * the same series.
     *
     * @param sorted by size
     */
    private static List<ShardFile> fitting(List<ShardFile> sorted, EngineOptions options) {
        for (int first = 0; first < sorted.size(); first++) {
            List<ShardFile> group = new ArrayList<>(List.of(sorted.get(first)));
            long sum = sorted.get(first).file().bytes();
            for (ShardFile file : sorted.subList(first + 1, sorted.size())) {
                if (file.file().bytes() > 2 * sum) {
                    break;
                }
                group.add(file);
                if (MergeGroups.fit(group, options)) {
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

    private void merge(List<ShardFile> inputs) throws IOException {
        shard.services()
                .owner()
                .checkRoom(inputs.stream().mapToLong(file -> file.file().bytes()).sum());
        List<ShardFile> added;
        Snapshot merged;
        try (Snapshot all = shard.snapshot().withoutCaches();
                FileOutput output = new FileOutput(shard)) {
            merged = Snapshot.ofFiles(inputs, all.kept());
            new FileMerge(
                            shard.services(),
                            merged,
                            ForgottenValues.NONE,
                            shard.compactionPace(),
                            output.writer())
                    .write();
            added = output.finish(all.kept().size());
        }
        digest.leaving(merged);
        List<ShardFile> gone;
        try {
            gone = shard.files().change(added, Set.copyOf(inputs), shard::underLock);
        } catch (IOException | RuntimeException e) {
            shard.files().abandon(added);
            throw e;
        }
        shard.files().retire(gone, shard.services().metrics().failures::inc);
        shard.services().metrics().compactions.inc();
    }
}
