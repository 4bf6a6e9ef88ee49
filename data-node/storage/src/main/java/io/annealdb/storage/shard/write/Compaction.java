package io.annealdb.storage.shard.write;

import io.annealdb.storage.HeapShortException;
import io.annealdb.storage.shard.read.ShardDigest;
import io.annealdb.storage.shard.state.ShardFile;
import io.annealdb.storage.shard.state.ShardState;
import io.annealdb.storage.shard.state.Snapshot;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Merges some files of a shard into one, when there are many. Winners are chosen by stamp, so any
 * files may be merged, whatever lies between them; what a delete hides is left out, the delete is
 * kept. One switch of the manifest names the new file in place of the old ones. Runs under the
 * shard's merging lock; the cache is flushed meanwhile as ever.
 */
final class Compaction {
    private final ShardState shard;
    private final ShardDigest digest;

    Compaction(ShardState shard, ShardDigest digest) {
        this.shard = shard;
        this.digest = digest;
    }

    /** One round; false if there is nothing to merge. */
    boolean once() throws IOException {
        List<ShardFile> inputs =
                MergeChoice.chosen(shard.files().files(), shard.services().options());
        if (inputs.isEmpty()) {
            return false;
        }
        for (int count = inputs.size(); ; count--) {
            try {
                merge(inputs.subList(0, count));
                return true;
            } catch (HeapShortException e) {
                if (count == 2) { // else with fewer: small files must not pile up
                    throw e;
                }
            }
        }
    }

    /** Rewrites one file that has many {@link DroppedSeries}; false if there is none. */
    boolean withoutDropped() throws IOException {
        Optional<ShardFile> chosen;
        try (Snapshot all = shard.snapshot().withoutCaches()) {
            chosen =
                    all.files().stream()
                            .filter(file ->
                                    DroppedSeries.needsRewrite(
                                            file, all.kept(), shard.services().index()))
                            .min(Comparator.comparingLong(file -> file.file().bytes()));
        }
        if (chosen.isPresent()) {
            merge(List.of(chosen.get()));
        }
        return chosen.isPresent();
    }

    /** Merges all files, if {@link MergeChoice#alike} says so. */
    void ofAll() throws IOException {
        List<ShardFile> files = shard.files().files();
        if (MergeChoice.alike(files, shard.services().options())) {
            merge(files);
        }
    }

    void merge(List<ShardFile> inputs) throws IOException {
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
        boolean sweeps;
        try {
            sweeps =
                    merged.kept().size() > 0
                            && DroppedSeries.wereLeftOut(merged.ids().getCardinality(), added);
            gone = shard.files().change(added, Set.copyOf(inputs), shard::underLock);
        } catch (IOException | RuntimeException e) {
            shard.files().abandon(added);
            throw e;
        }
        shard.files().retire(gone, shard.services().metrics().failures::inc);
        shard.services().metrics().compactions.inc();
        if (sweeps) {
            shard.services().sweepSoon().run();
        }
    }
}
