package io.annealdb.storage.shard.write;

import io.annealdb.storage.RewritePace;
import io.annealdb.storage.shard.read.ShardDigest;
import io.annealdb.storage.shard.state.ShardState;
import java.io.IOException;

/** Writes a shard's caches into files, and merges files, each under the lock that orders it. */
public final class Rewrites {
    private final ShardState shard;
    private final ShardDigest digest;

    public Rewrites(ShardState shard, ShardDigest digest) {
        this.shard = shard;
        this.digest = digest;
    }

    /** Writes the caches into a file; false if the shard is closed. */
    boolean flush(boolean evenIfEmpty) throws IOException {
        shard.maintenance().lock();
        try {
            if (shard.isClosed()) {
                return false;
            }
            new Flush(shard, digest).all(evenIfEmpty);
            return true;
        } finally {
            shard.maintenance().unlock();
        }
    }

    /** Merges some of the files, if there are many; until few are left. */
    public void compact() throws IOException {
        shard.merging().lock();
        try {
            Compaction compaction = new Compaction(shard, digest);
            while (!shard.isClosed() && compaction.once()) {
                // each round leaves fewer files
            }
        } finally {
            shard.merging().unlock();
        }
    }

    /** Rewrites the files that have many dropped series, and merges what is flushed in between. */
    void compactDropped() throws IOException {
        shard.merging().lock();
        try {
            Compaction compaction = new Compaction(shard, digest);
            do {
                compact();
            } while (!shard.isClosed() && compaction.withoutDropped());
        } finally {
            shard.merging().unlock();
        }
    }

    /** Makes the files one if that is cheap, for the sake of reads. */
    void compactAlike() throws IOException {
        shard.merging().lock();
        try {
            new Compaction(shard, digest).ofAll();
        } finally {
            shard.merging().unlock();
        }
    }

    /** Makes one file of all, or few, and purges what has settled. */
    public void compactFully() throws IOException {
        compactFully(ForgottenValues.NONE, shard.compactionPace());
    }

    public void compactFully(ForgottenValues without, RewritePace pace) throws IOException {
        shard.merging().lock();
        try {
            if (!shard.isClosed()) {
                new FullCompaction(shard, digest, without, pace).run();
            }
        } finally {
            shard.merging().unlock();
        }
    }
}
