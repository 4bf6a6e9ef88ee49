package io.annealdb.storage.shard.state;

import io.annealdb.storage.DamagedException;
import io.annealdb.storage.block.BlockFile;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Told by a shard's block files what is read of them, and what is broken. May be called under the
 * shard's lock: the loss is noted at once, the file is set aside a moment later, and only once that
 * note is on disk. Whoever tells others what the shard holds waits for that.
 */
public final class DamageWatch implements BlockFile.Observer {
    private static final Logger LOG = LoggerFactory.getLogger(DamageWatch.class);

    /** About; it need not be exact. */
    private static final long INDEX_BYTES_PER_SERIES = 12;

    private final ShardServices services;
    private final SettlingKeeper keeper;
    private final ShardCondition condition;
    private final ShardFiles files;
    private final ShardFiles.Published switching;
    private final Set<BlockFile> condemned = new HashSet<>();
    private long blocksRead;

    /**
     * @param switching what changes in memory when a file is set aside
     */
    DamageWatch(
            ShardServices services,
            SettlingKeeper keeper,
            ShardCondition condition,
            ShardFiles files,
            ShardFiles.Published switching) {
        this.services = services;
        this.keeper = keeper;
        this.condition = condition;
        this.files = files;
        this.switching = switching;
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
        condition.damaged(file.path() + " is set aside: " + why);
        synchronized (this) {
            condemned.add(file);
        }
        services.scheduler().execute(this::setAsideSoon);
    }

    @Override
    public void unindexed(BlockFile file) {
        services.owner().sideFiles().execute(() -> writeIndex(file));
    }

    private void writeIndex(BlockFile file) {
        try {
            services.owner().checkRoom(file.seriesCount() * INDEX_BYTES_PER_SERIES);
            file.writeIndex(services.index().numbering());
        } catch (IOException | RuntimeException e) {
            LOG.info(
                    "After the next start who first asks for series of {} waits longer: {}",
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
     * values that nobody can read any more. Not to be called under the shard's lock.
     *
     * @throws DamagedException if the disk does not let us
     */
    public void setAside() {
        for (BlockFile file : condemned()) {
            try {
                keeper.lost();
                for (ShardFile known : files.files()) {
                    if (known.file() == file) {
                        files.setAside(known, switching);
                    }
                }
            } catch (IOException e) {
                throw new DamagedException(file.path() + " cannot be set aside: " + e.getMessage());
            }
            synchronized (this) {
                condemned.remove(file);
            }
        }
    }

    synchronized boolean isIdle() {
        return condemned.isEmpty();
    }

    private synchronized List<BlockFile> condemned() {
        return condemned.isEmpty() ? List.of() : List.copyOf(condemned);
    }
}
