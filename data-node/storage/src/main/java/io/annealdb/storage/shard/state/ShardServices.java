package io.annealdb.storage.shard.state;

import io.annealdb.points.time.Scheduler;
import io.annealdb.storage.EngineOptions;
import io.annealdb.storage.HeapShortException;
import io.annealdb.storage.RewritePace;
import io.annealdb.storage.ShardHealth;
import io.annealdb.storage.ShardSpec;
import io.annealdb.storage.WritesRefusedException;
import io.annealdb.storage.cache.CacheSize;
import io.annealdb.storage.disk.Directory;
import io.annealdb.storage.index.SeriesIndex;
import io.annealdb.storage.log.Journal;
import io.annealdb.storage.log.RecordFile;
import io.annealdb.storage.metrics.StorageMetrics;
import java.io.IOException;
import java.util.concurrent.Executor;

/**
 * What a shard needs of its engine.
 *
 * @param sweepSoon has the index look for series that no shard holds
 */
public record ShardServices(
        Directory root,
        EngineOptions options,
        Scheduler scheduler,
        StorageMetrics metrics,
        SeriesIndex index,
        Runnable sweepSoon,
        FieldInterner fields,
        Journal journal,
        RecordFile.SyncObserver syncs,
        Owner owner) {

    /** The engine, as its shards see it. */
    public interface Owner {
        /** Keeps a shard's health, outside of its folder; durable on return. */
        void keepHealth(ShardSpec spec, ShardHealth health, String trouble) throws IOException;

        /**
         * Asked before a shard takes rows, under no lock.
         *
         * @param bytes of them in the log
         * @throws WritesRefusedException if they must not be taken
         */
        void admit(long bytes) throws IOException;

        /**
         * Asked before so many bytes are written that need not be written now.
         *
         * @throws IOException if they would take the room that must stay free
         */
        void checkRoom(long bytes) throws IOException;

        /**
         * Asked before missing files are taken for a loss, and before a flush makes folders.
         *
         * @throws IOException if the whole data folder is gone: it may be put back as it was
         */
        void checkFolder() throws IOException;

        /** Asked again and again by a merge that takes so much heap at its end. */
        void checkHeap(long bytes) throws HeapShortException;

        /** Of a compaction, which asks in between whether it is to be given up. */
        RewritePace compactionPace(RewritePace giveUp);

        /** The same pace, which ends a rewrite once the disk is down to its reserve. */
        RewritePace whileRoomLasts(RewritePace pace);

        /** Has the files of a shard merged when its turn comes, also if it rests by then. */
        void planMerge(ShardState shard, Merge merge);

        /** Runs what writes an index or sums beside a file: one at a time, as each takes heap. */
        Executor sideFiles();

        /** The caches of a shard have grown by so much, or shrunk. */
        void cached(CacheSize more);

        /** Called after a shard took rows, under no lock: the caches may have grown too large. */
        void grown(ShardState shard);
    }
}
