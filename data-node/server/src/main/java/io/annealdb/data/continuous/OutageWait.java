package io.annealdb.data.continuous;

import io.annealdb.data.image.ClusterView;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds runs back until the points of a meta outage are in their shards. Those that had no shard
 * group wait at data nodes or in their agents' buffers, and no answer says that it misses them. For
 * one thread.
 */
final class OutageWait {
    private static final Logger LOG = LoggerFactory.getLogger(OutageWait.class);
    private static final Duration LONG_OUTAGE = Duration.ofMinutes(1);

    /** For agents to send again what was refused. */
    private static final Duration RESENDING = Duration.ofMinutes(1);

    /** Points that cannot be delivered must not stop all rollups. */
    private static final Duration DELIVERY_MAX = Duration.ofMinutes(30);

    private final ClusterView cluster;
    private Instant awaySince; // null while meta answers
    private Instant unassignedSince; // null while no such points wait
    private Instant notBefore = Instant.MIN;
    private boolean held;

    OutageWait(ClusterView cluster) {
        this.cluster = cluster;
    }

    /** To be asked every few seconds. */
    boolean holdsBack(Instant now) {
        awaySince = since(cluster.metaIsAway(), awaySince, now);
        if (awaySince == null) { // else nothing is known of other nodes
            unassignedSince = since(cluster.hasUnassignedPoints(), unassignedSince, now);
        } else if (now.isAfter(awaySince.plus(LONG_OUTAGE))) {
            notBefore = now.plus(RESENDING);
        }
        boolean holds =
                now.isBefore(notBefore)
                        || unassignedSince != null
                                && now.isBefore(unassignedSince.plus(DELIVERY_MAX));
        if (holds && !held && !cluster.image().continuousQueries().isEmpty()) {
            LOG.info(
                    "Continuous queries wait until meta answers, and the points that had no shard"
                            + " group are delivered (anneal hints).");
        }
        held = holds;
        return holds;
    }

    private static Instant since(boolean holds, Instant before, Instant now) {
        return holds ? Objects.requireNonNullElse(before, now) : null;
    }
}
