package io.annealdb.cli.simulator;

import io.annealdb.points.ShardId;
import io.annealdb.proto.HeartbeatRequest;
import io.annealdb.proto.HintQueueProto;
import io.annealdb.proto.ShardRootProto;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

/**
 * What must hold all the time, seen from what nodes say each second: no hint queue grows beyond its
 * bound, no clock runs away, and no shard is damaged or missing but those that were taken away.
 */
final class HeartbeatWatch {
    /** The most that a clock is ahead when a story begins. */
    private static final long CLOCK_AHEAD_MAX = 90_000;

    private final SimulatedCluster cluster;
    private final World world;
    private final long hintBytesMax;
    private final Set<String> seen = new HashSet<>();

    HeartbeatWatch(SimulatedCluster cluster, long hintBytesMax) {
        this.cluster = cluster;
        this.world = cluster.world;
        this.hintBytesMax = hintBytesMax;
    }

    void heard(SimulatedNode node, HeartbeatRequest beat) {
        checkClock(node);
        for (HintQueueProto queue : beat.getHintsList()) {
            if (queue.getBytes() > hintBytesMax) {
                throw new BrokenInvariant(
                        "%s holds %d bytes of hints for node %d, more than %d"
                                .formatted(
                                        node, queue.getBytes(), queue.getForNode(), hintBytesMax));
            }
        }
        boolean fromThePast = world.faults.contains(Fault.OLD_BACKUP);
        if (!fromThePast && beat.getHintsList().stream().anyMatch(q -> q.getAsideBytes() > 0)) {
            throw new BrokenInvariant("R1: " + node + " has a hint at or below R: " + beat);
        }
        for (ShardRootProto shard : beat.getTroubledList()) {
            // A shard may be placed on an emptied node before it has said that it is one; one that
            // was filled serves before it has heard that it is whole. A full disk keeps no new
            // image:
            // by the old one a node that starts lacks what was dropped, until it hears of that
            // again.
            ShardId id = new ShardId(shard.getShardId());
            boolean taken =
                    cluster.lostShards.contains(id)
                            || cluster.emptied.contains(node.id())
                            || cluster.image().shard(id).isEmpty()
                            || ownersChanged(id)
                            || shard.getTrouble().contains("not filled yet") && mayBeBehind();
            if (!taken) {
                throw new BrokenInvariant(node + " has a shard in trouble for no reason: " + shard);
            }
        }
        beat.getDebtsList()
                .forEach(debt -> count(Fault.DEBT_NOTED, node, debt.getShardId() + debt.getWhy()));
        if (!beat.getClockTrouble().isEmpty()) {
            count(Fault.CLOCK_NAMED, node, beat.getClockTrouble().substring(0, 10));
        }
    }

    /** Whether an owner may miss what has settled, and is reset for that (R5). */
    private boolean mayBeBehind() {
        return world.faults.contains(Fault.OLD_BACKUP);
    }

    private boolean ownersChanged(ShardId shard) {
        return cluster.image()
                .shard(shard)
                .filter(place -> place.shard().ownerEpoch() > 1)
                .isPresent();
    }

    /**
     * No clock leaps with its wall, whoever sets that: it runs at double speed at most, and each
     * start of a node costs a second (S2).
     */
    private void checkClock(SimulatedNode node) {
        long passed = Duration.ofNanos(world.events.now()).toMillis();
        long starts = cluster.nodes.values().stream().mapToLong(SimulatedNode::starts).sum();
        long most = CLOCK_AHEAD_MAX + 2 * passed + 1_000 * (2 + starts);
        long ahead =
                (node.life().identity.outgoing().getClock() >>> 16)
                        - SimulatedNode.DAWN.toEpochMilli();
        if (ahead > most) {
            throw new BrokenInvariant(
                    "S2: the clock of %s says %d ms, %d ms after the story began"
                            .formatted(node, ahead, passed));
        }
    }

    private void count(Fault fault, SimulatedNode node, String what) {
        if (seen.add(fault + node.toString() + what)) {
            world.struck(fault, node + " " + what);
        }
    }
}
