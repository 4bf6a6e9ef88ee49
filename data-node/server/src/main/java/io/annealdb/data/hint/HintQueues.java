package io.annealdb.data.hint;

import com.codahale.metrics.MetricFilter;
import com.codahale.metrics.MetricRegistry;
import io.annealdb.data.hint.HintQueue.DamageListener;
import io.annealdb.data.image.ClusterView;
import io.annealdb.data.peer.HintsWaiting;
import io.annealdb.image.ClusterImage;
import io.annealdb.image.ShardPlace;
import io.annealdb.points.NodeId;
import io.annealdb.storage.StorageLimits;
import io.annealdb.storage.disk.Directory;
import java.io.Closeable;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.LongStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * All hints on a node's disk. It knows nobody who writes or delivers them: it is there before them.
 * Any thread may use it.
 *
 * <pre>
 *   hh/&lt;node&gt;       what that node has missed        hh/&lt;node&gt;/aside        settled since, never delivered
 *   hh/unassigned   points without a shard group     hh/unassigned/dropped  their policy is dropped
 * </pre>
 */
public final class HintQueues implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(HintQueues.class);
    private static final String FOLDER = "hh";
    private static final String UNASSIGNED = FOLDER + "/unassigned";
    private static final long SEGMENT_BYTES = 8L << 20;

    /** Fewer hints than this are not what fills a disk. */
    private static final long FEW_BYTES = 2 * SEGMENT_BYTES;

    /** Is notified when there is something to deliver. */
    interface Listener {
        void appended(NodeId node, HintQueue queue);

        void appendedUnassigned();
    }

    private final Directory directory;
    private final long bytesMax;
    private final StorageLimits limits;
    private final ClusterView cluster;
    private final DebtLedger debts;
    private final InstantSource clock;
    private final Map<NodeId, HintQueue> queues =
            new ConcurrentSkipListMap<>(); // changed under its lock
    private final MetricRegistry metrics;
    private final AsideHints aside;
    private final HintQueue unassigned;
    private final DroppedPoints dropped;
    private volatile Optional<Listener> listener = Optional.empty();

    /**
     * Opens every queue that is on disk.
     *
     * @param debts stand for what cannot be read any more
     */
    public HintQueues(
            Directory directory,
            HintSettings settings,
            StorageLimits limits,
            ClusterView cluster,
            DebtLedger debts,
            InstantSource clock,
            MetricRegistry metrics)
            throws IOException {
        this.directory = directory;
        this.bytesMax = settings.bytesMax();
        this.limits = limits;
        this.cluster = cluster;
        this.debts = debts;
        this.clock = clock;
        this.metrics = metrics;
        aside = new AsideHints(directory, SEGMENT_BYTES, cluster, metrics);
        directory.makeFolder(FOLDER);
        unassigned =
                HintQueue.open(
                        directory, UNASSIGNED, bytesMax, SEGMENT_BYTES, DamageListener.ONLY_COPY);
        dropped =
                new DroppedPoints(
                        directory, UNASSIGNED + "/dropped", SEGMENT_BYTES, settings.batchBytes());
        for (String name : directory.list(FOLDER)) {
            if (name.chars().allMatch(Character::isDigit)) {
                NodeId node = new NodeId(Integer.parseInt(name));
                if (isObsolete(node, queue(node))) {
                    queues.remove(node).close();
                    directory.remove(folder(node));
                }
            }
        }
    }

    /** Whether a queue is of a node that was removed, and holds nothing, nor anything aside. */
    boolean isObsolete(NodeId node, HintQueue queue) {
        return cluster.image().removedNode(node).isPresent()
                && queue.bytes() == 0
                && aside.of(node).bytes() == 0;
    }

    static String folder(NodeId node) {
        return FOLDER + "/" + node;
    }

    /** The queue of a node; begun if there is none. */
    HintQueue queue(NodeId node) throws IOException {
        synchronized (queues) {
            HintQueue known = queues.get(node);
            if (known == null) {
                known =
                        HintQueue.open(
                                directory,
                                folder(node),
                                bytesMax,
                                SEGMENT_BYTES,
                                what -> owedEverywhere(node));
                aside.find(node);
                queues.put(node, known);
            }
            return known;
        }
    }

    /** Of a damaged segment nobody knows what it held: every shard of the node is owed. */
    private void owedEverywhere(NodeId node) throws IOException {
        ClusterImage image = cluster.image();
        debts.note(image.shardsOf(node).stream().map(place -> owed(place, node)).toList());
        LOG.error(
                "Hints for {} are lost. Each of its shards has a debt, which the background repair"
                        + " pays; or run `anneal repair start`.",
                image.nameOf(node));
    }

    private Debt owed(ShardPlace place, NodeId node) {
        return Debt.ofWholeCopy(place, node, Debt.Why.CORRUPT, clock.millis());
    }

    /** As they are now, empty ones too. */
    Map<NodeId, HintQueue> queues() {
        synchronized (queues) {
            return new TreeMap<>(queues);
        }
    }

    HintQueue unassigned() {
        return unassigned;
    }

    /** Points without a shard that cannot be delivered as long as their policy is dropped. */
    DroppedPoints dropped() {
        return dropped;
    }

    AsideHints aside() {
        return aside;
    }

    void onAppend(Listener sender) {
        listener = Optional.of(sender);
    }

    /** As {@link HintQueue#append(List)}. */
    int append(NodeId node, List<Hint> hints) throws IOException {
        HintQueue queue = queue(node);
        try {
            return queue.append(hints);
        } finally {
            listener.ifPresent(sender -> sender.appended(node, queue));
        }
    }

    /** On disk when this returns. */
    void appendUnassigned(Hint hint) throws IOException, HintQueueFullException {
        unassigned.append(hint);
        listener.ifPresent(Listener::appendedUnassigned);
    }

    /**
     * Their bytes, of those that are free beyond the reserve; 0 if they are few. From 1 on they
     * take no new rows: on a full disk this node would refuse all writes, and it may be the last
     * one.
     */
    public double diskRatio() {
        long bytes = unassigned.bytes();
        for (HintQueue queue : queues().values()) {
            bytes += queue.bytes();
        }
        if (bytes <= FEW_BYTES) {
            return 0;
        }
        try {
            Directory.Space space = directory.space();
            long room = space.freeBytes() - limits.reserve(space.totalBytes());
            return (double) bytes / Math.max(bytes, room);
        } catch (IOException e) {
            return 0; // an append says what is wrong with the disk
        }
    }

    /** To be called now and then: what was dropped may be back, and nodes may have been removed. */
    public void follow(ClusterImage image) {
        dropped.follow(image, this::appendUnassigned);
        try {
            aside.forgetRemoved();
        } catch (IOException e) {
            LOG.warn("Hints that were set aside cannot be counted: {}", e.toString());
        }
        queues().forEach((node, queue) -> {
            if (isObsolete(node, queue)) {
                metrics.removeMatching(MetricFilter.startsWith("hh." + node + "."));
            }
        });
    }

    /** What waits here for a node. */
    public HintsWaiting waitingFor(NodeId node) {
        synchronized (queues) {
            HintQueue known = queues.get(node);
            return known == null
                    ? new HintsWaiting(0, 0)
                    : new HintsWaiting(known.bytes(), known.points());
        }
    }

    /** Whether any hint waits for a node. Takes no lock: one may be held while the disk hangs. */
    public boolean hasHintsFor(NodeId node) {
        HintQueue known = queues.get(node);
        return known != null && known.hasHints();
    }

    /**
     * At or below the clock value of every stamp that waits anywhere; 0 if it is not known; empty
     * if nothing waits. Points without a group move into the owners' queues, so those are looked at
     * last; and to those of dropped policies and back, so these are looked at twice.
     */
    public OptionalLong leastHlc() {
        LongStream.Builder least = LongStream.builder();
        dropped.leastHlc().ifPresent(least);
        unassigned.leastHlc().ifPresent(least);
        dropped.leastHlc().ifPresent(least);
        synchronized (queues) {
            queues.values().forEach(queue -> queue.leastHlc().ifPresent(least));
        }
        return least.build()
                .boxed()
                .min(Long::compareUnsigned)
                .map(OptionalLong::of)
                .orElse(OptionalLong.empty());
    }

    @Override
    public void close() throws IOException {
        for (HintQueue queue : queues().values()) {
            queue.close();
        }
        unassigned.close();
        dropped.close();
        aside.close();
    }
}
