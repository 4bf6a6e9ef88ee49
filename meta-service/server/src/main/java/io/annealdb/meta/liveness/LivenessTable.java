package io.annealdb.meta.liveness;

import io.annealdb.image.ClosedStamps;
import io.annealdb.image.ClusterImage;
import io.annealdb.image.DataNodeInfo;
import io.annealdb.points.NodeId;
import io.annealdb.proto.HeartbeatRequest;
import io.annealdb.proto.HintQueueProto;
import io.annealdb.proto.LostHintsProto;
import io.annealdb.proto.NodeLivenessProto;
import io.annealdb.proto.NodeQueuesProto;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Who lives, by the heartbeats that this meta node has heard; never in the log. A node that was not
 * heard since this meta node started is given the time from there.
 */
public final class LivenessTable {
    /** Silence after which a node is suspect. */
    public static final Duration SUSPECT_AFTER = Duration.ofSeconds(3);

    /** Silence after which it is dead. */
    public static final Duration DEAD_AFTER = Duration.ofSeconds(10);

    /**
     * @param frozenMillis of this process, until then
     */
    private record Heard(long atMillis, long frozenMillis, HeartbeatRequest request) {}

    private final InstantSource clock;
    private final LongSupplier frozenMillis;
    private final long startMillis;
    private final ClosedStamps closed = new ClosedStamps();
    private final Map<Integer, Heard> byNode = new HashMap<>(); // under this object's lock

    /** Of a process that is never frozen. */
    public LivenessTable(InstantSource clock) {
        this(clock, () -> 0);
    }

    /**
     * @param frozenMillis for how long this process was frozen so far: that is nobody's silence
     */
    public LivenessTable(InstantSource clock, LongSupplier frozenMillis) {
        this.frozenMillis = frozenMillis;
        this.clock = clock;
        this.startMillis = clock.millis();
    }

    /**
     * A late message of an earlier life of the node does not count, but what it promised does. A
     * life that began without a leader has a negative number, and counts once the other is silent.
     */
    public synchronized void heard(HeartbeatRequest request) {
        closed.heard(new NodeId(request.getNodeId()), request.getClosed());
        Heard before = byNode.get(request.getNodeId());
        if (before == null
                || request.getIncarnation() >= before.request().getIncarnation()
                || request.getIncarnation() < 0
                        && clock.millis() - before.atMillis() >= SUSPECT_AFTER.toMillis()) {
            byNode.put(
                    request.getNodeId(),
                    new Heard(clock.millis(), frozenMillis.getAsLong(), request));
        }
    }

    /** How far each node's writes are closed. */
    public ClosedStamps closed() {
        return closed;
    }

    public Liveness stateOf(NodeId node) {
        long silent = silence(node);
        if (silent < SUSPECT_AFTER.toMillis()) {
            return Liveness.ALIVE;
        }
        return silent < DEAD_AFTER.toMillis() ? Liveness.SUSPECT : Liveness.DEAD;
    }

    private synchronized long silence(NodeId node) {
        Heard heard = byNode.get(node.value());
        long passed = clock.millis() - lastHeard(node);
        return passed - (frozenMillis.getAsLong() - (heard == null ? 0 : heard.frozenMillis()));
    }

    /** Of this table's clock; when this meta node started, if the node was not heard since. */
    public synchronized long lastHeard(NodeId node) {
        Heard heard = byNode.get(node.value());
        return heard == null ? startMillis : heard.atMillis();
    }

    /** Whether its last heartbeat was of an unregistered incarnation. */
    public boolean runsUnregistered(NodeId node) {
        return lastRequest(node).getIncarnation() < 0;
    }

    /** Whether work that needs a node would wait in vain: it is dead, or its disk unresponsive. */
    public boolean isAbsent(NodeId node) {
        return stateOf(node) == Liveness.DEAD || lastRequest(node).getDiskUnresponsive();
    }

    /** The nodes of an image that are not absent. */
    public List<NodeId> living(ClusterImage image) {
        return image.dataNodes().stream()
                .map(DataNodeInfo::id)
                .filter(node -> !isAbsent(node))
                .toList();
    }

    /** The ids of living nodes that say that they refuse writes. */
    public List<Integer> full(ClusterImage image) {
        return living(image).stream()
                .filter(node -> lastRequest(node).getRefusesWrites())
                .map(NodeId::value)
                .toList();
    }

    /**
     * The first choice for new shards.
     *
     * @param living ids, as whoever needs the shards sees it; if none, as this table does
     * @return those that store writes by their own word; all, if none does
     */
    public List<Integer> forNewShards(ClusterImage image, List<Integer> living) {
        List<Integer> known =
                living.isEmpty() ? living(image).stream().map(NodeId::value).toList() : living;
        List<Integer> storing =
                known.stream()
                        .filter(id -> !lastRequest(new NodeId(id)).getRefusesWrites())
                        .toList();
        return storing.isEmpty() ? known : storing;
    }

    /**
     * What the wall clocks of the living show; a node of a release that does not say it is left
     * out.
     */
    public List<Long> wallClocks(ClusterImage image) {
        return living(image).stream()
                .map(this::lastRequest)
                .filter(HeartbeatRequest::hasWallClock)
                .map(HeartbeatRequest::getWallClock)
                .toList();
    }

    /** Nodes of an older release, or without a heartbeat since this meta node started. */
    public List<NodeId> unableToReadCutGroups(ClusterImage image) {
        return image.dataNodes().stream()
                .map(DataNodeInfo::id)
                .filter(node -> !lastRequest(node).getReadsCutGroups())
                .toList();
    }

    /** For heartbeats and status. */
    public List<NodeLivenessProto> nodes(ClusterImage image) {
        return image.dataNodes().stream().map(node -> describe(node.id())).toList();
    }

    private NodeLivenessProto describe(NodeId node) {
        HeartbeatRequest last = lastRequest(node);
        return NodeLivenessProto.newBuilder()
                .setNodeId(node.value())
                .setState(stateOf(node).text())
                .setRefusesWrites(lastRequest(node).getRefusesWrites())
                .setHintBytes(
                        last.getHintsList().stream().mapToLong(HintQueueProto::getBytes).sum())
                .addAllHinted(hintsAt(node).stream().map(LostHintsProto::getForNode).toList())
                .setDebts(last.getDebtsCount())
                .setClockTrouble(last.getClockTrouble())
                .build();
    }

    /** Queues, debts and troubled shards as last heard, whether the node lives or not. */
    public List<NodeQueuesProto> queues(ClusterImage image) {
        return image.dataNodes().stream()
                .map(DataNodeInfo::id)
                .map(node -> {
                    HeartbeatRequest last = lastRequest(node);
                    return NodeQueuesProto.newBuilder()
                            .setNodeId(node.value())
                            .addAllHints(last.getHintsList())
                            .addAllDebts(last.getDebtsList())
                            .addAllTroubled(last.getTroubledList())
                            .addAllSuspected(last.getSuspectedList())
                            .build();
                })
                .toList();
    }

    /** What a node was last heard to keep for others. */
    public List<LostHintsProto> hintsAt(NodeId node) {
        return lastRequest(node).getHintsList().stream()
                .filter(queue -> queue.getBytes() > 0)
                .map(queue ->
                        LostHintsProto.newBuilder()
                                .setForNode(queue.getForNode())
                                .setBytes(queue.getBytes())
                                .setPoints(queue.getPoints())
                                .build())
                .toList();
    }

    private synchronized HeartbeatRequest lastRequest(NodeId node) {
        Heard heard = byNode.get(node.value());
        return heard == null ? HeartbeatRequest.getDefaultInstance() : heard.request();
    }
}
