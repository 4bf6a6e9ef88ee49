package io.annealdb.storage.shard.write;

import io.annealdb.points.Delete;
import io.annealdb.points.Each;
import io.annealdb.points.Stamp;
import io.annealdb.storage.RewritePace;
import io.annealdb.storage.block.BlockFile;
import io.annealdb.storage.shard.read.DeletedSeries;
import io.annealdb.storage.shard.read.ShardDigest;
import io.annealdb.storage.shard.state.DeleteLog;
import io.annealdb.storage.shard.state.KeptDeletes;
import io.annealdb.storage.shard.state.ShardFile;
import io.annealdb.storage.shard.state.ShardState;
import io.annealdb.storage.shard.state.Snapshot;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.roaringbitmap.RoaringBitmap;

/**
 * Merges all files of a shard into one, or into few if the heap has no room for that, and purges
 * what has settled.
 *
 * <pre>
 *   cache ─▶ file; all files ─▶ {@link MergeGroups} ─▶ a file each, what deletes hide left out
 *   flushes wait from here on
 *   deletes that have not settled ─▶ next generation of their log, forced
 *   lock: still settled? nothing hidden has come meanwhile? late deletes go along
 *         manifest: new files and next generation, in one switch
 * </pre>
 *
 * So a settled delete goes only when no file, cache or log holds anything that it hides (rules.md
 * D3). If something it hides came while this ran, or files of another owner are coming in, all
 * deletes stay until the next time. Runs under the shard's merging lock, and holds its maintenance
 * lock for the first and the last steps alone: caches are flushed while files are merged.
 */
final class FullCompaction {
    /**
     * Merged groups are due again if they have shrunk enough to go together, or a delete has come.
     */
    private static final int PASSES_MAX = 3;

    private final ShardState shard;
    private final ShardDigest digest;
    private final ForgottenValues forgotten;
    private final RewritePace pace;

    /**
     * @param pace of the merge
     */
    FullCompaction(
            ShardState shard, ShardDigest digest, ForgottenValues forgotten, RewritePace pace) {
        this.shard = shard;
        this.digest = digest;
        this.forgotten = forgotten;
        this.pace =
                (valuesRead, bytesWritten) -> {
                    shard.checkMergeGoesOn(valuesRead, bytesWritten);
                    pace.after(valuesRead, bytesWritten);
                };
    }

    /** What the switch puts in place of what. */
    private record Outcome(List<ShardFile> before, List<ShardFile> after, KeptDeletes seen) {
        List<ShardFile> merged() {
            return before.stream().filter(file -> !after.contains(file)).toList();
        }

        List<ShardFile> written() {
            return after.stream().filter(file -> !before.contains(file)).toList();
        }

        List<ShardFile> cameSince(List<ShardFile> now) {
            return now.stream().filter(file -> !before.contains(file)).toList();
        }

        /**
         * A file that has come since, under the log that has so many of the deletes of then left:
         * one that was flushed has applied all of these, and some behind them.
         */
        ShardFile renumbered(ShardFile file, int left) {
            int applied = file.entry().deletesApplied();
            return file.withDeletesApplied(
                    applied < seen.size() ? 0 : applied - seen.size() + left);
        }

        /** The files under so many deletes as stand at the front of the log. */
        List<ShardFile> afterWith(int deletesApplied) {
            return after.stream().map(file -> file.withDeletesApplied(deletesApplied)).toList();
        }
    }

    void run() throws IOException {
        shard.maintenance().lock();
        try {
            shard.underLock(shard.types()::beginRenewal);
            new Flush(shard, digest).all(false);
        } finally {
            shard.maintenance().unlock();
        }
        boolean again = forgotten.isEmpty();
        for (int pass = 0; again && pass < PASSES_MAX; pass++) {
            again = mergeAllButLastGroup();
        }
        Outcome outcome = merge();
        shard.maintenance().lock();
        try {
            change(outcome);
        } finally {
            shard.maintenance().unlock();
        }
    }

    /**
     * Each takes the place of its files at once. So the disk needs room for one group, not for the
     * shard, and a stop loses the work of one. Forgotten values must go in one switch: they take
     * along what they have overwritten in other groups.
     *
     * @return whether there was any
     */
    private boolean mergeAllButLastGroup() throws IOException {
        List<List<ShardFile>> due;
        try (Snapshot all = shard.snapshot().withoutCaches()) {
            due =
                    Each.filter(
                            MergeGroups.of(all.files(), shard.services().options()),
                            group -> !isDone(group, all.kept()));
        }
        for (int group = 0; group < due.size() - 1; group++) {
            new Compaction(shard, digest).merge(due.get(group));
        }
        return due.size() > 1;
    }

    private void change(Outcome outcome) throws IOException {
        KeptDeletes left = whatStays(outcome);
        List<ShardFile> gone = outcome.merged();
        boolean rewritten = !gone.isEmpty();
        boolean switched = false;
        try {
            switched = left.size() < outcome.seen().size() && purge(outcome, left);
            if (!switched && rewritten) {
                gone =
                        shard.files()
                                .change(
                                        outcome.written(),
                                        Set.copyOf(gone),
                                        listSwitch -> publish(outcome, listSwitch));
                switched = true;
            }
        } finally {
            if (!switched) {
                shard.files().abandon(outcome.written());
            }
        }
        shard.deleteLog().dropRetired(shard.services().metrics().failures::inc);
        if (rewritten) {
            shard.files().retire(gone, shard.services().metrics().failures::inc);
            shard.services().metrics().compactions.inc();
        }
    }

    private Outcome merge() throws IOException {
        try (Snapshot all = shard.snapshot().withoutCaches()) {
            List<ShardFile> after = new ArrayList<>();
            List<List<ShardFile>> due = new ArrayList<>();
            for (List<ShardFile> group : MergeGroups.of(all.files(), shard.services().options())) {
                if (isDone(group, all.kept())) {
                    after.addAll(group);
                } else {
                    due.add(group);
                }
            }
            after.addAll(write(due, all.kept()));
            return new Outcome(all.files(), after, all.kept());
        }
    }

    private boolean isDone(List<ShardFile> group, KeptDeletes deletes) {
        return group.size() == 1
                && !forgotten.mayBeIn(group.get(0).file())
                && !mayHaveHidden(group.get(0), deletes);
    }

    /** A delete goes to all shards of its time, and most of them have nothing that it hides. */
    private boolean mayHaveHidden(ShardFile file, KeptDeletes deletes) {
        BlockFile blocks = file.file();
        for (KeptDeletes.Kept kept :
                deletes.kept().subList(file.entry().deletesApplied(), deletes.size())) {
            Delete delete = kept.delete();
            if (blocks.summary().isReachedBy(delete)) {
                RoaringBitmap series =
                        DeletedSeries.in(List.of(blocks), delete, shard.services().index());
                if (series.stream()
                        .anyMatch(id ->
                                blocks.blocksIn(id, delete.minTime(), delete.maxTime()) > 0)) {
                    return true;
                }
            }
        }
        return false;
    }

    private List<ShardFile> write(List<List<ShardFile>> groups, KeptDeletes deletes)
            throws IOException {
        if (groups.isEmpty()) {
            return List.of();
        }
        shard.services()
                .owner()
                .checkRoom(
                        groups.stream()
                                .flatMap(List::stream)
                                .mapToLong(file -> file.file().bytes())
                                .sum());
        List<ShardFile> written = new ArrayList<>();
        boolean done = false;
        try {
            for (List<ShardFile> group : groups) {
                try (FileOutput output = new FileOutput(shard)) {
                    Snapshot inputs = Snapshot.ofFiles(group, deletes);
                    new FileMerge(shard.services(), inputs, forgotten, pace, output.writer())
                            .write();
                    written.addAll(output.finish(deletes.size()));
                }
            }
            done = true;
            return written;
        } finally {
            if (!done) {
                shard.files().abandon(written);
            }
        }
    }

    private KeptDeletes whatStays(Outcome outcome) {
        shard.lock().lock();
        try {
            return outcome.seen().without(delete -> mayGo(delete, outcome));
        } finally {
            shard.lock().unlock();
        }
    }

    /** Whether a delete that has been applied to the files of the merge may be forgotten now. */
    private boolean mayGo(KeptDeletes.Kept delete, Outcome outcome) {
        Stamp stamp = delete.delete().stamp();
        return !shard.takesFiles()
                && delete.hasSettled(shard.keeper().state().settled())
                && !shard.active().holdsBelow(stamp)
                && (shard.flushing() == null || !shard.flushing().holdsBelow(stamp))
                && outcome.cameSince(shard.files().files()).stream()
                        .noneMatch(file -> file.file().summary().minStamp().compareTo(stamp) < 0);
    }

    /** Purges if that is still right under the lock; false if not. */
    private boolean purge(Outcome outcome, KeptDeletes left) throws IOException {
        DeleteLog.Successor next = shard.deleteLog().successor(left, outcome.seen().size());
        boolean[] done = new boolean[1];
        shard.files()
                .exclusively(
                        shard.lock(),
                        () -> {
                            try {
                                done[0] = switchUnderLock(outcome, left, next);
                            } finally {
                                if (!done[0]) { // before a delete that waits gets the lock
                                    shard.deleteLog()
                                            .abandon(
                                                    next, shard.files().mayName(next.generation()));
                                }
                            }
                        });
        return done[0];
    }

    private boolean switchUnderLock(Outcome outcome, KeptDeletes left, DeleteLog.Successor written)
            throws IOException {
        Set<KeptDeletes.Kept> staying = new HashSet<>(left.kept());
        boolean stillRight =
                shard.files().files().containsAll(outcome.before())
                        && outcome.seen().kept().stream()
                                .allMatch(delete ->
                                        staying.contains(delete) || mayGo(delete, outcome));
        if (!stillRight) {
            return false;
        }
        DeleteLog.Successor next = shard.deleteLog().catchUp(written);
        shard.files()
                .change(
                        outcome.afterWith(left.size()),
                        Set.copyOf(outcome.before()),
                        next.generation(),
                        file -> outcome.renumbered(file, left.size()),
                        listSwitch -> {
                            publish(outcome, listSwitch);
                            shard.deleteLog().succeed(next);
                        });
        return true;
    }

    private void publish(Outcome outcome, Runnable listSwitch) {
        shard.changeContent(() -> {
            listSwitch.run();
            shard.types().renew(outcome.after());
        });
    }
}
