package io.annealdb.data.local;

import io.annealdb.data.disk.OwnDisk;
import io.annealdb.data.peer.PeerHealth;
import io.annealdb.data.peer.RefusedException;
import io.annealdb.image.Owner;
import io.annealdb.image.OwnerState;
import io.annealdb.image.ShardInfo;
import io.annealdb.points.NodeId;
import io.annealdb.storage.Shard;
import java.time.Duration;

/**
 * Sends a read on to another owner instead of letting it wait for a disk that hangs: a thread that
 * has begun to wait for one cannot be taken back. Where no other owner lives the read waits. Any
 * thread may use it.
 */
public final class StallCheck implements LocalReads.Check {
    private static final Duration LOOK_AGAIN = Duration.ofMillis(100);

    private final NodeId self;
    private final OwnDisk disk;
    private final PeerHealth health;

    public StallCheck(NodeId self, OwnDisk disk, PeerHealth health) {
        this.self = self;
        this.disk = disk;
        this.health = health;
    }

    @Override
    public void beforeRead(Shard copy, ShardInfo shard) {
        if (!hasOtherOwner(shard)) {
            return;
        }
        boolean stalled = disk.isStalled();
        while (!stalled && !copy.awaitReadable(LOOK_AGAIN)) {
            stalled = disk.hangs();
        }
        if (stalled) {
            throw new RefusedException("the disk of node " + self + " does not answer");
        }
    }

    private boolean hasOtherOwner(ShardInfo shard) {
        for (Owner owner : shard.owners()) {
            if (!owner.node().equals(self)
                    && owner.state() != OwnerState.FILLING
                    && health.live(owner.node())) {
                return true;
            }
        }
        return false;
    }
}
