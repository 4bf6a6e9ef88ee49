package io.annealdb.storage.shard.state;

import com.google.common.util.concurrent.Uninterruptibles;
import io.annealdb.storage.DamagedException;
import io.annealdb.storage.block.BlockFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Lock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notified by a shard's block files of reads and of damage. May be called under the shard's lock:
 * the loss is noted at once, the file is set aside a moment later, and only once that note is on
 * disk. Whoever tells others what the shard holds waits for that.
 */
public final class DamageWatch implements BlockFile.Observer {
    private static final Logger LOG = LoggerFactory.getLogger(DamageWatch.class);

    /** About; it need not be exact. */
    private static final long INDEX_BYTES_PER_SERIES = 12;

    /** A merge gives way within moments; the salvage of a large file by another thread does not. */
    private static final Duration MERGE_WAIT_MAX = Duration.ofSeconds(10);

    /** Saves what is good of a damaged file. */
    public interface Salvager {
        /**
         * Called under the shard's merging lock.
         *
         * @return a file that the manifest does not name yet; none if nothing can be saved
         * @throws IOException if it is to be tried again
         */
        List<ShardFile> salvage(ShardFile damaged) throws IOException;
    }

    private final ShardServices services;
    private final SettlingKeeper keeper;
    private final ShardCondition condition;
    private final ShardFiles files;
    private final ShardFiles.Published switching;
    private final Set<BlockFile> condemned = new HashSet<>();
    private final Lock merging;
    private final AtomicInteger waiting = new AtomicInteger(); // for that lock
    private volatile Salvager salvager =
            damaged -> {
                throw new IOException("its shard is being opened");
            };
    private long blocksRead;

    /**
     * @param switching what changes in memory when a file is set aside
     */
    DamageWatch(
            ShardServices services,
            SettlingKeeper keeper,
            ShardCondition condition,
            ShardFiles files,
            Lock merging,
            ShardFiles.Published switching) {
        this.merging = merging;
        this.services = services;
        this.keeper = keeper;
        this.condition = condition;
        this.files = files;
        this.switching = switching;
    }

    /** No file is set aside before this is called. */
    public void salvageWith(Salvager given) {
        salvager = given;
    }

    /** Whether a merge that runs is to give way. */
    boolean waitsForMerge() {
        return waiting.get() > 0;
    }

    public synchronized long blocksRead() {
        return blocksRead;
    }

    @Override
    public void blockRead() {
        services.metrics().blocksRead.inc();
        synchronized (this) {
            blocksRead++;
        }
    }

    @Override
    public void damaged(BlockFile file, String why) {
        try {
            keeper.lost();
        } catch (IOException e) {
            LOG.error("The loss of {} could not be noted on disk", file.path(), e);
        }
        synchronized (this) { // whoever has counted this loss gets a root without the file
            condition.damaged(file.path() + " is set aside: " + why);
            condemned.add(file);
        }
        services.scheduler().execute(this::setAsideSoon);
    }

    @Override
    public void unindexed(BlockFile file) {
        services.owner().sideFiles().execute(() -> writeIndex(file, false));
    }

    @Override
    public boolean allowsSideFile(long bytes) {
        try {
            services.owner().checkRoom(bytes);
            return !files.isClosed();
        } catch (IOException noRoom) {
            return false;
        }
    }

    /** As {@link BlockFile#writeIndex}, on the executor of side files; a failure is logged. */
    public void writeIndex(BlockFile file, boolean provisionally) {
        try {
            services.owner().checkRoom(file.seriesCount() * INDEX_BYTES_PER_SERIES);
            file.writeIndex(services.index().numbering(), provisionally);
        } catch (IOException | RuntimeException e) {
            file.giveUpIndex();
            LOG.info(
                    "{} gets no index, so its first read after a start takes longer: {}",
                    file.path(),
                    e.getMessage());
        }
    }

    private void setAsideSoon() {
        try {
            setAside();
        } catch (DamagedException e) {
            services.metrics().failures.inc();
            LOG.error("Tried again when somebody asks for the shard's content: {}", e.getMessage());
        }
    }

    /**
     * Sets aside what was found broken, if that is still to be done: else its sums would count for
     * values that nobody can read any more. What is good of it stays. Not to be called under the
     * shard's lock.
     *
     * @throws DamagedException if the disk does not let us
     */
    public void setAside() {
        if (isIdle()) {
            return;
        }
        lockMerging();
        try {
            condemned().forEach(this::setAside);
        } finally {
            merging.unlock();
        }
    }

    private void lockMerging() {
        waiting.incrementAndGet();
        try {
            if (!Uninterruptibles.tryLockUninterruptibly(merging, MERGE_WAIT_MAX)) {
                throw new DamagedException(
                        files.folder() + " has a damaged file, and its files are being rewritten");
            }
        } finally {
            waiting.decrementAndGet();
        }
    }

    private void setAside(BlockFile file) {
        try {
            keeper.lost();
            for (ShardFile known : files.files()) {
                if (known.file() == file) {
                    files.setAside(known, salvager.salvage(known), switching);
                }
            }
        } catch (IOException | UncheckedIOException e) {
            throw new DamagedException(file.path() + " cannot be set aside: " + e.getMessage());
        }
        synchronized (this) {
            condemned.remove(file);
        }
    }

    /** Whether the file was found damaged, and is about to be set aside. */
    public synchronized boolean isCondemned(BlockFile file) {
        return condemned.contains(file);
    }

    synchronized boolean isIdle() {
        return condemned.isEmpty();
    }

    private synchronized List<BlockFile> condemned() {
        return condemned.isEmpty() ? List.of() : List.copyOf(condemned);
    }
}
