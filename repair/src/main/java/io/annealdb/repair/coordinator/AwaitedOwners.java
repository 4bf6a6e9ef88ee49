package io.annealdb.repair.coordinator;

import io.annealdb.points.NodeId;
import io.annealdb.repair.owner.RootsQuestion;
import io.annealdb.repair.roots.Gathering;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Waits for owners that come or go and do not answer: without them their change comes to nothing,
 * and all that was copied would be copied again. Also waits for owners that are still summing their
 * copy. A job waits for a node once, and not for each of its shards anew. For one thread.
 */
final class AwaitedOwners {
    private static final Logger log = LoggerFactory.getLogger(AwaitedOwners.class);

    private final CoordinatorTimes times;

    /** Calls in a row that a node has answered without its root. */
    private final Map<NodeId, Integer> summingCalls = new HashMap<>();

    /** For nodes that have not answered since. */
    private final Map<NodeId, Duration> waited = new HashMap<>();

    /** Those for which the next pause is. */
    private final Set<NodeId> pending = new HashSet<>();

    AwaitedOwners(CoordinatorTimes times) {
        this.times = times;
    }

    /**
     * Whether one is away and may still come back: then the owners are to be asked again, after a
     * pause.
     *
     * @param begun whether something was sent already, which is worth more patience
     */
    boolean mayComeBack(Gathering gathering, boolean begun) {
        gathering.live().forEach(waited::remove);
        Duration most = begun ? times.awayMax() : times.backOffMax();
        List<NodeId> awaited =
                gathering.absent().stream()
                        .filter(owner -> !gathering.owners().stays(owner))
                        .toList();
        if (awaited.isEmpty()
                || awaited.stream().anyMatch(node -> waitedFor(node).compareTo(most) >= 0)) {
            return false;
        }
        if (pending.addAll(awaited)
                && awaited.stream().anyMatch(node -> waitedFor(node).isZero())) {
            log.warn("owners of a shard change, and nodes {} do not answer: waits", awaited);
        }
        return true;
    }

    /** Whether one is still summing its copy, and is worth being asked again. */
    boolean mayFinishSumming(Gathering gathering) {
        gathering.live().forEach(summingCalls::remove);
        boolean waits = false;
        for (NodeId node : gathering.summing()) {
            int calls = summingCalls.merge(node, 1, Integer::sum);
            if (calls == 1) {
                log.info("waiting for node {} to sum a large copy", node);
            }
            waits |= calls < RootsQuestion.SUMMING_CALLS_MAX;
        }
        return waits;
    }

    /** The job has made a pause, one for all its rings. */
    void paused(Duration pause) {
        pending.forEach(node -> waited.merge(node, pause, Duration::plus));
        pending.clear();
    }

    private Duration waitedFor(NodeId node) {
        return waited.getOrDefault(node, Duration.ZERO);
    }
}
