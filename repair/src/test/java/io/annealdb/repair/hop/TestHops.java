package io.annealdb.repair.hop;

import io.annealdb.points.NodeId;
import io.annealdb.repair.compare.HopMonitor;
import io.annealdb.repair.compare.ShardReplica;
import io.annealdb.repair.compare.Successor;
import io.annealdb.repair.compare.Throttle;
import io.annealdb.repair.ring.Hop;
import java.time.Instant;
import java.time.InstantSource;

/** Hops from node 1 to node 2 that nothing slows or watches. */
final class TestHops {
    private TestHops() {}

    static HopSource source(ShardReplica from, Successor to) {
        return source(from, to, SliceExchange.Thresholds.DEFAULT);
    }

    static HopSource source(ShardReplica from, Successor to, SliceExchange.Thresholds slicing) {
        return new HopSource(
                new Hop(new NodeId(1), new NodeId(2)),
                from,
                to,
                Throttle.NONE,
                InstantSource.fixed(Instant.EPOCH),
                HopMonitor.SILENT,
                slicing,
                PayloadMeter.POINTS_MAX);
    }
}
