package io.annealdb.storage.shard.write;

import io.annealdb.storage.HeapShortException;
import io.annealdb.storage.shard.state.KeptDeletes;
import io.annealdb.storage.shard.state.Merge;
import io.annealdb.storage.shard.state.Rewritten;
import io.annealdb.storage.shard.state.ShardFile;
import io.annealdb.storage.shard.state.ShardState;
import java.io.IOException;
import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has a shard's files merged in the background, one merge at a time: some of them when there are
 * many, all of them when that lets enough settled deletes go. A delete is worth the rewriting of
 * {@link #REWRITE_BYTES_PER_DELETE}; in a shard that is not written to, any is worth it, and a cold
 * one becomes one file in any case, or as few as {@link MergeGroups} says. Files of an import are
 * made one as soon as it pauses.
 */
public final class Upkeep {
    private static final Logger LOG = LoggerFactory.getLogger(Upkeep.class);

    /** So the deletes of a large shard that is written to go by the hundred, not each by itself. */
    static final long REWRITE_BYTES_PER_DELETE = 8L << 20;

    private final ShardState shard;
    private final Rewrites rewrites;
    private boolean running;

    /** The deletes of the last finished search for dropped series; compared by identity. */
    private volatile Reference<KeptDeletes> searched = new WeakReference<>(null);

    /** A shard that could not be merged waits for a change of it, or for {@link #allowRetry}. */
    private boolean refused;

    public Upkeep(ShardState shard, Rewrites rewrites) {
        this.shard = shard;
        this.rewrites = rewrites;
    }

    /** Writes the caches into a file, and looks what is due then. */
    public void flush() throws IOException {
        if (rewrites.flush(false)) {
            look();
        }
    }

    /** A flush, also of no rows: no later opening reads what the logs hold up to here. */
    public void checkpoint() throws IOException {
        if (rewrites.flush(true)) {
            look();
        }
    }

    /** Called after the files or what has settled changed; plans work if there is any. */
    public void look() {
        allowRetry();
        look(false);
    }

    /** A merge that has failed may be planned again. */
    public synchronized void allowRetry() {
        refused = false;
    }

    public synchronized boolean hasFailed() {
        return refused;
    }

    /** Called now and then while the shard is written to. */
    public synchronized void lookForDropped() {
        KeptDeletes deletes = shard.deleteLog().kept();
        if (mayPlan()
                && deletes != searched.get()
                && shard.files().files().stream()
                        .anyMatch(file -> DroppedSeries.mayNeedRewrite(file, deletes))) {
            plan(Merge.DROPPED);
        }
    }

    /** Called now and then while the shard is not written to. */
    public void lookWhileIdle() {
        look(true);
    }

    /**
     * Called now and then while writes pause and all is in files: makes one of them if that is
     * cheap.
     *
     * @return whether that, or other work on the files, waits or is under way
     */
    public synchronized boolean mergeAlike() {
        boolean due =
                mayPlan() && MergeChoice.alike(shard.files().files(), shard.services().options());
        if (due) {
            plan(Merge.ALIKE);
        }
        return due || running;
    }

    /**
     * Called now and then while the shard is cold: makes one file of all, or few.
     *
     * @return whether that, or other work on the files, waits or is under way
     */
    public synchronized boolean mergeCold() {
        boolean due = mayPlan() && !isMerged();
        if (due) {
            plan(Merge.FULL);
        }
        return due || running;
    }

    public synchronized boolean isIdle() {
        return !running;
    }

    private boolean mayPlan() {
        return !running && !refused;
    }

    /** Whether even a cold shard would have nothing merged. */
    public synchronized boolean isMerged() {
        return !worthPurging(true)
                && MergeGroups.merged(shard.files().files(), shard.services().options());
    }

    private synchronized void look(boolean idle) {
        if (!mayPlan()) {
            return;
        }
        if (worthPurging(idle)) {
            plan(Merge.FULL);
        }
        if (hasManyFiles()) {
            plan(Merge.SOME);
        }
    }

    private void plan(Merge merge) {
        shard.services().owner().planMerge(shard, merge);
    }

    private boolean hasManyFiles() {
        return !MergeChoice.chosen(shard.files().files(), shard.services().options()).isEmpty();
    }

    private boolean worthPurging(boolean idle) {
        long settled = shard.deleteLog().kept().settledCount(shard.keeper().state().settled());
        return settled > 0 && (idle || shard.files().bytes() <= settled * REWRITE_BYTES_PER_DELETE);
    }

    /** Runs a merge that was planned, on the caller's thread. */
    public Rewritten run(Merge merge) {
        List<ShardFile> before = shard.files().files();
        synchronized (this) {
            if (refused) { // planned beside the one that failed
                return Rewritten.between(before, before);
            }
            running = true;
        }
        try {
            switch (merge) {
                case SOME -> rewrites.compact();
                case DROPPED -> compactDropped();
                case ALIKE -> rewrites.compactAlike();
                case FULL -> compactFullyOrSome();
            }
        } catch (HeapShortException e) {
            LOG.debug("{} is compacted later: {}", shard, e.getMessage());
        } catch (IOException | RuntimeException e) {
            synchronized (this) {
                refused = true;
            }
            if (!shard.isClosing()) {
                shard.services().metrics().failures.inc();
                LOG.warn("{} could not be compacted; its files stay as they are", shard, e);
            }
        } finally {
            synchronized (this) {
                running = false;
            }
        }
        return Rewritten.between(before, shard.files().files());
    }

    private void compactDropped() throws IOException {
        KeptDeletes deletes = shard.deleteLog().kept();
        rewrites.compactDropped();
        searched = new WeakReference<>(deletes);
    }

    /** Where disk or heap have no room for all files, small ones must not pile up meanwhile. */
    private void compactFullyOrSome() throws IOException {
        try {
            rewrites.compactFully();
        } catch (IOException ofAll) {
            try {
                if (!shard.isClosing()) {
                    rewrites.compact();
                }
            } catch (IOException ofSome) {
                ofAll.addSuppressed(ofSome);
            }
            throw ofAll;
        }
    }
}
