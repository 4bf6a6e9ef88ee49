package io.annealdb.data.local;

import io.annealdb.data.disk.OwnDisk;
import io.annealdb.data.peer.RefusedException;
import io.annealdb.data.peer.ReplicaReply;
import io.annealdb.data.peer.ReplicaStore;
import io.annealdb.data.peer.ShardDelete;
import io.annealdb.data.peer.ShardWrite;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Bounds the writes and deletes of other nodes that wait for this node's disk. Each has a thread
 * and its rows here until it is stored, also after its sender has given up and sent the next. What
 * is refused becomes a hint at its sender. Any thread may use it.
 */
public final class BoundedIntake implements ReplicaStore {
    /** What a call counts beside its rows: its thread, and its part of the connection. */
    static final long CALL_BYTES = 16 << 10;

    private final ReplicaStore own;
    private final OwnDisk disk;
    private final long bytesMax;
    private final AtomicLong bytes = new AtomicLong();

    /**
     * @param bytesMax of heap; one call is taken whatever its size
     */
    public BoundedIntake(ReplicaStore own, OwnDisk disk, long bytesMax) {
        this.own = own;
        this.disk = disk;
        this.bytesMax = bytesMax;
    }

    @Override
    public ReplicaReply write(ShardWrite write) {
        long taken = admit(write.heapBytes());
        try {
            return own.write(write);
        } finally {
            bytes.addAndGet(-taken);
        }
    }

    @Override
    public List<CompletableFuture<ReplicaReply>> write(List<ShardWrite> writes) {
        long taken;
        try {
            taken = admit(writes.stream().mapToLong(ShardWrite::heapBytes).sum());
        } catch (RefusedException e) {
            return Collections.nCopies(writes.size(), CompletableFuture.failedFuture(e));
        }
        try {
            return own.write(writes);
        } finally {
            bytes.addAndGet(-taken);
        }
    }

    @Override
    public ReplicaReply delete(ShardDelete delete) {
        long taken = admit(0);
        try {
            return own.delete(delete);
        } finally {
            bytes.addAndGet(-taken);
        }
    }

    /** Counts a call, and returns as how much. */
    private long admit(long rowBytes) {
        if (disk.stallsRows()) {
            throw new RefusedException(disk.trouble());
        }
        long taken = rowBytes + CALL_BYTES;
        long waiting = bytes.getAndAdd(taken);
        if (waiting > 0 && waiting + taken > bytesMax) {
            bytes.addAndGet(-taken);
            throw new RefusedException(
                    waiting
                            + " bytes of writes from other nodes wait for its disk already: write"
                            + " more slowly, or give it a larger heap");
        }
        return taken;
    }
}
