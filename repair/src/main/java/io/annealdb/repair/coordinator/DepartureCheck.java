package io.annealdb.repair.coordinator;

import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.repair.compare.ReplicaHealth;
import io.annealdb.repair.job.JobState;
import io.annealdb.repair.owner.HopFailedException;
import io.annealdb.repair.owner.OwnerRoot;
import io.annealdb.repair.owner.OwnerSet;
import io.annealdb.repair.owner.OwnerUnavailableException;
import io.annealdb.repair.roots.Gathering;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Before an owner of a shard goes, a copy that stays is read: equal roots do not tell of rot that
 * nobody has met yet, and the one that goes may have the last sound block. What is found broken is
 * given back by the ring, while all are there. One sound copy is enough; a scrub sees to the
 * others. For one thread.
 */
final class DepartureCheck {
    private static final Logger log = LoggerFactory.getLogger(DepartureCheck.class);

    /** Writes that go first may leave 4 MB/s, and the reading itself comes on top. */
    private static final long BYTES_PER_SECOND_MIN = 2_000_000;

    private final RingTools tools;
    private final ShardId shard;
    private final Set<NodeId> read = new HashSet<>();
    private boolean sound;

    DepartureCheck(RingTools tools, ShardId shard) {
        this.tools = tools;
        this.shard = shard;
    }

    /** The copy that is to be read now; empty if nobody goes, or enough is known. */
    Optional<OwnerRoot> next(Gathering gathering) {
        OwnerSet owners = gathering.owners();
        if (sound || owners.leaving().isEmpty()) {
            return Optional.empty();
        }
        return gathering.roots().values().stream()
                .filter(root -> owners.stays(root.owner()))
                .filter(root ->
                        root.whole() || root.health() == ReplicaHealth.DAMAGED && !root.failed())
                .filter(root -> !read.contains(root.owner()))
                .max(Comparator.comparing(OwnerRoot::whole)); // the first of the best
    }

    void read(OwnerRoot copy) throws OwnerUnavailableException, HopFailedException {
        Duration reading = Duration.ofSeconds(copy.bytes() / BYTES_PER_SECOND_MIN);
        boolean unbroken =
                tools.owners()
                        .verify(
                                copy.owner(),
                                shard,
                                tools.times().hopTimeout().plus(reading),
                                () ->
                                        tools.journal().currentState(tools.jobId())
                                                != JobState.RUNNING);
        read.add(copy.owner());
        sound = unbroken && copy.whole();
        if (!unbroken) {
            log.warn(
                    "shard {}: node {} holds broken blocks; they are healed before an owner goes",
                    shard,
                    copy.owner());
        }
    }
}
