package io.annealdb.data.http.console;

import io.annealdb.data.image.ClusterView;
import io.annealdb.data.peer.Peers;
import io.annealdb.data.report.ClusterReport;
import io.annealdb.data.report.ClusterSnapshot;
import io.annealdb.data.report.RingReport;
import io.annealdb.image.ClusterImage;
import io.annealdb.image.DataNodeInfo;
import io.annealdb.meta.client.MetaService;
import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.proto.NodeStatusReply;
import io.annealdb.proto.PeerReply;
import io.annealdb.proto.StatusReply;
import io.annealdb.repair.job.RepairJob;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks meta and each data node once how they are. Who does not answer in time is missing in the
 * report, never waited for. Whoever comes while it asks gets the same answer.
 */
public final class LiveCluster implements ClusterReports {
    private static final Logger LOG = LoggerFactory.getLogger(LiveCluster.class);

    /** A node waits five seconds for the roots of its shards before it answers without some. */
    private static final Duration ANSWER_MAX = Duration.ofSeconds(6);

    private final NodeId self;
    private final ClusterView cluster;
    private final Supplier<NodeStatusReply> own;
    private final Peers peers;
    private final MetaService meta;
    private final Executor threads;
    private final InstantSource clock;
    private final AtomicReference<CompletableFuture<ClusterReport>> asking =
            new AtomicReference<>();

    /**
     * @param own what this node says of itself
     */
    public LiveCluster(
            NodeId self,
            ClusterView cluster,
            Supplier<NodeStatusReply> own,
            Peers peers,
            MetaService meta,
            Executor threads,
            InstantSource clock) {
        this.self = self;
        this.cluster = cluster;
        this.own = own;
        this.peers = peers;
        this.meta = meta;
        this.threads = threads;
        this.clock = clock;
    }

    @Override
    public ClusterReport cluster() {
        CompletableFuture<ClusterReport> mine = new CompletableFuture<>();
        CompletableFuture<ClusterReport> others = asking.compareAndExchange(null, mine);
        if (others != null) {
            return others.join();
        }
        try {
            mine.complete(ask());
        } catch (RuntimeException | Error e) {
            mine.completeExceptionally(e);
        } finally {
            asking.set(null);
        }
        return mine.join();
    }

    @Override
    public RingReport ring(ShardId shard) {
        ClusterImage image = cluster.image();
        return RingReport.newestJob(image, shard)
                .map(job -> RingReport.of(progressOf(job), shard, image))
                .orElse(RingReport.NONE);
    }

    /** The leader knows how far a job has come; the image only what it has written down. */
    private RepairJob progressOf(RepairJob job) {
        return job.state().ended()
                ? job
                : asked("meta", () -> meta.repair(job.id()))
                        .join()
                        .flatMap(found -> found)
                        .orElse(job);
    }

    private ClusterReport ask() {
        ClusterImage image = cluster.image();
        CompletableFuture<Optional<StatusReply>> ofMeta = asked("meta", meta::status);
        CompletableFuture<Optional<Map<String, PeerReply>>> ofMetaNodes =
                asked("the meta nodes", () -> meta.metaNodes(image.metaNodes()));
        Map<NodeId, CompletableFuture<Optional<NodeStatusReply>>> ofNodes = new TreeMap<>();
        for (DataNodeInfo node : image.dataNodes()) {
            NodeId id = node.id();
            ofNodes.put(
                    id,
                    asked(
                            node.name(),
                            () -> id.equals(self) ? own.get() : peers.peer(id).status(ANSWER_MAX)));
        }
        Map<NodeId, NodeStatusReply> said = new TreeMap<>();
        ofNodes.forEach((node, answer) -> answer.join().ifPresent(it -> said.put(node, it)));
        ClusterSnapshot seen =
                new ClusterSnapshot(
                        image, ofMeta.join(), ofMetaNodes.join().orElse(Map.of()), said, Set.of());
        return ClusterReport.of(seen, seen.nameOf(self), clock.instant());
    }

    private <A> CompletableFuture<Optional<A>> asked(String whom, Callable<A> question) {
        CompletableFuture<Optional<A>> answer = new CompletableFuture<>();
        threads.execute(() -> {
            try {
                answer.complete(Optional.of(question.call()));
            } catch (Exception e) {
                LOG.debug("the console goes on without {}", whom, e);
                answer.complete(Optional.empty());
            }
        });
        return answer.completeOnTimeout(
                Optional.empty(), ANSWER_MAX.toMillis(), TimeUnit.MILLISECONDS);
    }
}
