package io.annealdb.storage.engine;

import io.annealdb.storage.FirstFailure;
import io.annealdb.storage.log.Journal;
import io.annealdb.storage.metrics.StorageMetrics;
import io.annealdb.storage.shard.HeldShard;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices what is removed from the data folder while the node runs. An open file takes writes and
 * fsyncs after its removal, and a closed shard answers comparisons from memory: without a look at
 * the names the loss would show at the next start. For any thread.
 */
final class FolderWatch {
    private static final Logger LOG = LoggerFactory.getLogger(FolderWatch.class);

    /** Each shard has its turn once in so many looks: a minute. */
    static final int LOOKS_PER_ROUND = 15;

    private final FolderIdentity identity;
    private final Journal journal;
    private final HeldShards shards;
    private final ShardOwner owner;
    private final StorageMetrics metrics;
    private int turn;
    private boolean closed;

    FolderWatch(
            FolderIdentity identity,
            Journal journal,
            HeldShards shards,
            ShardOwner owner,
            StorageMetrics metrics) {
        this.identity = identity;
        this.journal = journal;
        this.shards = shards;
        this.owner = owner;
        this.metrics = metrics;
    }

    /** To be called every {@link IdleShards#LOOK_EVERY}. */
    synchronized void look() {
        if (closed) {
            return;
        }
        turn = (turn + 1) % LOOKS_PER_ROUND;
        try {
            if (!owner.isFolderGone()) {
                checkFiles();
            }
        } catch (IOException e) {
            metrics.failures.inc();
            if (turn == 0) {
                LOG.warn("The files of the data folder cannot be checked: {}", e.toString());
            }
        }
    }

    /** Waits for a look that is under way: afterwards the folder may be another process's. */
    synchronized void close() {
        closed = true;
    }

    private void checkFiles() throws IOException {
        FirstFailure failure = new FirstFailure();
        if (turn == 0) {
            failure.of(identity::repair);
        }
        for (HeldShard shard : shards.loaded()) {
            if (shard.spec().id().value() % LOOKS_PER_ROUND == turn) {
                failure.of(shard.scrub()::checkPresence);
            }
        }
        failure.of(this::checkJournal);
        failure.rethrow();
    }

    private void checkJournal() throws IOException {
        if (!journal.continueAfterRemoval()) {
            return;
        }
        LOG.warn(
                "Files of {} were removed. Their rows are in memory too; they are written into"
                        + " block files, and nothing is lost.",
                Journal.FOLDER);
        FirstFailure failure = new FirstFailure();
        shards.all().forEach(shard -> failure.of(shard::flush));
        failure.rethrow();
    }
}
