package io.annealdb.meta.repair;

import io.annealdb.points.NodeId;
import java.time.InstantSource;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Spares a job the wait for nodes that send no heartbeats, or whose disk is unresponsive: one that
 * hangs would cost it a whole deadline for each shard. Such a node is still asked now and then,
 * briefly, since its heartbeats alone may be lost. For any thread.
 */
final class DeadNodes {
    static final long CALL_MILLIS_MAX = 3_000;
    static final long ASKED_EVERY_MILLIS = 30_000;

    private final Predicate<NodeId> isDead;
    private final InstantSource clock;
    private final Map<NodeId, Long> failedMillis = new ConcurrentHashMap<>();

    DeadNodes(Predicate<NodeId> isDead, InstantSource clock) {
        this.isDead = isDead;
        this.clock = clock;
    }

    /**
     * How long a call to a node may take.
     *
     * @return empty if it is not to be made
     */
    OptionalLong deadline(NodeId node, long usualMillis) {
        if (!isDead.test(node)) {
            failedMillis.remove(node);
            return OptionalLong.of(usualMillis);
        }
        Long failed = failedMillis.get(node);
        return failed != null && Math.abs(clock.millis() - failed) < ASKED_EVERY_MILLIS
                ? OptionalLong.empty()
                : OptionalLong.of(CALL_MILLIS_MAX);
    }

    /** A call to it had no answer. */
    void failed(NodeId node) {
        failedMillis.put(node, clock.millis());
    }
}
