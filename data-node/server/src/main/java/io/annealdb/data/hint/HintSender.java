package io.annealdb.data.hint;

import com.codahale.metrics.MetricRegistry;
import io.annealdb.data.hint.HintDelivery.Pace;
import io.annealdb.data.hint.HintDelivery.State;
import io.annealdb.data.image.ClusterView;
import io.annealdb.data.peer.HintsWaiting;
import io.annealdb.data.peer.PeerHealth;
import io.annealdb.data.peer.Peers;
import io.annealdb.points.NodeId;
import io.annealdb.points.time.Scheduler;
import java.io.Closeable;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * Delivers what waits in {@link HintQueues}: to each node when it is back, and what has no shard
 * group once meta is. Any thread may use it.
 */
public final class HintSender implements HintQueues.Listener, Closeable {
    /** What deliveries stand on. */
    public record Surroundings(
            Peers peers,
            PeerHealth health,
            ClusterView cluster,
            InstantSource clock,
            RandomGenerator random,
            Scheduler scheduler,
            MetricRegistry metrics) {}

    private final HintQueues queues;
    private final Surroundings around;
    private final Pace pace;
    private final DeliverySlots slots;
    private final HintDelivery.Unsent unsent;
    private final Map<NodeId, HintDelivery> deliveries = new TreeMap<>(); // guarded by itself
    private final UnassignedDelivery unassigned;

    /**
     * Begins to deliver.
     *
     * @param store takes what is to be kept for other nodes
     */
    public HintSender(
            HintSettings settings,
            HintQueues queues,
            HintStore store,
            UnassignedResolver resolver,
            Surroundings around) {
        this.queues = queues;
        this.around = around;
        pace =
                new Pace(
                        settings.retry(),
                        settings.retryMax(),
                        settings.ageMax(),
                        settings.bytesPerSecondMax(),
                        settings.batchBytes());
        slots = new DeliverySlots(settings.concurrencyMax(), around.scheduler());
        unsent = new UnsentHints(around.cluster(), store, queues.aside());
        unassigned =
                new UnassignedDelivery(
                        queues.unassigned(),
                        queues.dropped(),
                        resolver,
                        settings.retry(),
                        around.scheduler(),
                        new HintCounters(around.metrics(), "unassigned", queues.unassigned()),
                        settings.batchBytes());
        queues.onAppend(this);
        around.health().onReturn(node -> known(node).ifPresent(HintDelivery::returned));
        queues.queues()
                .forEach((node, queue) -> {
                    HintDelivery delivery = delivery(node, queue);
                    if (queue.bytes() > 0) {
                        delivery.appended();
                    }
                });
        if (queues.unassigned().bytes() > 0) {
            unassigned.appended();
        }
    }

    private Optional<HintDelivery> known(NodeId node) {
        synchronized (deliveries) {
            return Optional.ofNullable(deliveries.get(node));
        }
    }

    private HintDelivery delivery(NodeId node, HintQueue queue) {
        synchronized (deliveries) {
            return deliveries.computeIfAbsent(
                    node,
                    none ->
                            new HintDelivery(
                                    queue,
                                    () -> around.peers().peer(node),
                                    node,
                                    () -> around.cluster().image().nameOf(node),
                                    around.health(),
                                    unsent,
                                    pace,
                                    around.clock(),
                                    around.random(),
                                    around.scheduler(),
                                    new HintCounters(around.metrics(), node.toString(), queue),
                                    slots));
        }
    }

    @Override
    public void appended(NodeId node, HintQueue queue) {
        delivery(node, queue).appended();
    }

    @Override
    public void appendedUnassigned() {
        unassigned.appended();
    }

    /** Every queue, empty ones too, but for those of nodes that were removed. */
    public List<QueueStatus> status() {
        List<QueueStatus> all = new ArrayList<>();
        for (Map.Entry<NodeId, HintQueue> each : queues.queues().entrySet()) {
            NodeId node = each.getKey();
            if (!queues.isObsolete(node, each.getValue())) {
                State state = known(node).map(HintDelivery::state).orElse(State.IDLE);
                all.add(status(Optional.of(node), each.getValue(), state, queues.aside().of(node)));
            }
        }
        if (queues.unassigned().bytes() > 0) {
            all.add(
                    status(
                            Optional.empty(),
                            queues.unassigned(),
                            State.BLOCKED,
                            new HintsWaiting(0, 0)));
        }
        return all;
    }

    /** What waits in all queues. */
    public long bytes() {
        return status().stream().mapToLong(QueueStatus::bytes).sum();
    }

    private static QueueStatus status(
            Optional<NodeId> node, HintQueue queue, State state, HintsWaiting aside) {
        return new QueueStatus(
                node, queue.bytes(), queue.points(), queue.oldestMillis(), state.text(), aside);
    }

    @Override
    public void close() {
        unassigned.close();
        synchronized (deliveries) {
            deliveries.values().forEach(HintDelivery::close);
        }
    }
}
