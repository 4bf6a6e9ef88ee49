package io.annealdb.data.node;

import io.annealdb.data.gossip.Membership;
import io.annealdb.data.hint.Debt;
import io.annealdb.data.image.ClusterView;
import io.annealdb.data.image.ImageCache;
import io.annealdb.data.local.HeldShards;
import io.annealdb.data.local.LocalReads;
import io.annealdb.data.local.OwnedShards;
import io.annealdb.data.local.StallCheck;
import io.annealdb.data.node.Registration.Joined;
import io.annealdb.data.peer.NodeCalls;
import io.annealdb.data.peer.PeerHealth;
import io.annealdb.data.peer.PeerWatch;
import io.annealdb.data.peer.Peers;
import io.annealdb.data.peer.ReadWatchdog;
import io.annealdb.data.query.OwnerChoice;
import io.annealdb.data.query.QueryRegistry;
import io.annealdb.data.repair.Adoption;
import io.annealdb.data.repair.ForegroundGuard;
import io.annealdb.data.repair.RepairCalls;
import io.annealdb.data.write.ClusterDeleteWriter;
import io.annealdb.data.write.ClusterPointsWriter;
import io.annealdb.image.ClusterImage;
import io.annealdb.image.ShardPlace;
import io.annealdb.points.Each;
import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.proto.HeartbeatRequest;
import io.annealdb.query.SpillFolder;
import io.annealdb.storage.Engine;
import io.annealdb.storage.scrub.Scrubber;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A data node without its ports: everything that decides, wired by constructors, outermost last.
 * {@link DataNode} puts gRPC and HTTP around it, the simulator its own network.
 *
 * <pre>
 *   Registration ─▶ ImageCache ─▶ OwnedShards ─┬─▶ {@link WriteParts} ─┬─▶ LocalNode, which peers call
 *                                              └─▶ LocalReads, RepairCalls, Gossip ┘
 * </pre>
 */
public final class DataNodeParts implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(DataNodeParts.class);

    private final NodeSurroundings around;
    private final Joined joined;
    private final ImageCache images;
    private final CoordinatorClock coordinator;
    private final Peers peers;
    private final PeerHealth health;
    private final PeerWatch watch;
    final ReadWatchdog watchdog;
    private final OwnedShards shards;
    final WriteParts writes;
    private final RepairCalls repair;
    private final LocalReads reads;
    private final QueryRegistry queries;
    private final Gossip gossip;
    private final LocalNode calls;
    private final NodeUpkeep upkeep;
    private final WallClock wall;
    private final Heartbeats heartbeats;
    private final Scrubber scrubber;
    private final LateJoin lateJoin;
    private final Reunion reunion;

    /** Who asks for a node's status waits no longer for the sums of its shards. */
    private static final Duration STATUS_MAX = Duration.ofSeconds(5);

    /** How a node reaches the others, once it knows who it is. */
    public interface PeersFactory extends BiFunction<NodeId, ClusterView, Peers> {}

    private DataNodeParts(
            NodeSurroundings around, ImageCache images, Joining.Member member, PeersFactory network)
            throws IOException {
        this.joined = member.joined();
        DataNodeConfig config = around.config();
        NodeId self = joined.node();
        this.around = around;
        this.images = images;
        coordinator =
                new CoordinatorClock(around.hybrid(), self, joined.incarnation(), around.steady());
        peers = network.apply(self, images);
        health = new PeerHealth(around.metrics());
        watch =
                new PeerWatch(
                        self,
                        images::image,
                        images::hintTargets,
                        images::livingByMeta,
                        peers,
                        health,
                        around.scheduler(),
                        around.steady());
        watchdog =
                new ReadWatchdog(
                        node -> peers.peer(node).bytesReceived(),
                        health,
                        watch::look,
                        around.metrics());
        shards = new OwnedShards(around.engine(), self, around.rpcAddress());
        Adoption adoption = new Adoption(self, around.engine());
        writes =
                new WriteParts(
                        around, self, images, coordinator, peers, health, watch, shards, adoption);
        if (member.outdated()) {
            oweOwnCopies(self);
        }
        repair =
                new RepairCalls(
                        self,
                        images,
                        shards,
                        around.engine(),
                        adoption,
                        peers,
                        writes.debts,
                        around.steady(),
                        around.sleeper(),
                        around.scheduler()::execute,
                        ForegroundGuard.ofWrites(
                                writes.counters.latency(),
                                config.repair().foregroundP99Budget(),
                                around.steady()),
                        watch::filled,
                        around.metrics());
        reads =
                new LocalReads(
                        self,
                        images,
                        shards,
                        this::hintHoldersFor,
                        adoption::missed,
                        new StallCheck(self, around.disk(), health),
                        around.scheduler(),
                        Runtime.getRuntime().availableProcessors());
        queries =
                new QueryRegistry(
                        self,
                        config.querySettings(),
                        around.steady(),
                        around.metrics(),
                        new SpillFolder(
                                config.data().dir().resolve("queries"),
                                config.data().limits().freeBytesMin()));
        gossip =
                new Gossip(
                        self,
                        images,
                        peers,
                        health,
                        watch,
                        new OwnNews(
                                self,
                                coordinator::now,
                                around.engine(),
                                around.metrics().meter("write.points"),
                                writes.hints::bytes),
                        around.scheduler(),
                        around.random(),
                        around.metrics());
        wall = new WallClock(around.clock(), config.cluster().clockAheadMax());
        NodeReport report =
                new NodeReport(
                        self,
                        config,
                        coordinator,
                        wall,
                        around.disk(),
                        writes,
                        around.engine(),
                        shard -> OwnedShards.isFilledAt(self, images.image(), shard),
                        new RootsInTime(
                                around.scheduler(), around.engine(), repair::root, STATUS_MAX),
                        watch,
                        gossip);
        NodeGauges.register(
                around.metrics(),
                wall,
                coordinator,
                writes,
                config.hintedHandoff().bytesMax(),
                around.engine(),
                () -> sinceBackup(images.image(), around.clock().wallMillis()));
        calls =
                new LocalNode(
                        writes, reads, repair, images, gossip, queries, report, around.disk());
        KeptDeletePurge keptDeletes = new KeptDeletePurge(around.engine(), images::image);
        upkeep =
                new NodeUpkeep(
                        around,
                        images,
                        shards,
                        new HeldShards(self, shards, around.meta(), around.clock()),
                        adoption,
                        keptDeletes,
                        repair,
                        writes.queues,
                        writes.debts);
        heartbeats =
                new Heartbeats(
                        around.meta(),
                        around.scheduler(),
                        () -> heartbeat(report),
                        answer -> {
                            images.afterHeartbeat(answer);
                            answer.ifPresent(reply -> {
                                images.heardFromMeta(reply.getImageVersion());
                                keptDeletes.received(reply);
                                around.hybrid().resumeAbove(reply.getPromised());
                            });
                        });
        scrubber =
                new Scrubber(
                        config.scrub(),
                        around.engine(),
                        around.directory(),
                        around.scheduler(),
                        around.steady(),
                        around.metrics());
        lateJoin =
                new LateJoin(
                        member.registration(),
                        joined,
                        coordinator,
                        around.scheduler(),
                        () -> upkeep.followShards(images.image()));
        reunion =
                new Reunion(
                        self,
                        images,
                        calls,
                        peers,
                        health,
                        around.scheduler(),
                        around.steady(),
                        lateJoin::isPending,
                        around.metrics());
    }

    /**
     * Hints for these copies were delivered long ago; a copy without a second owner stays as it is.
     */
    private void oweOwnCopies(NodeId self) {
        long now = around.clock().confirmed().toEpochMilli();
        for (ShardPlace place : images.image().shardsOf(self)) {
            if (place.shard().owners().size() > 1) {
                writes.debts.noteSoon(Debt.ofWholeCopy(place, self, Debt.Why.NOT_HINTED, now));
            }
        }
        writes.debts.keepRefused();
    }

    private static Duration sinceBackup(ClusterImage image, long nowMillis) {
        return image.lastBackup() == 0
                ? Duration.ofSeconds(-1)
                : Duration.ofMillis(Math.max(0, nowMillis - image.lastBackup()));
    }

    /** SWIM runs beside this node from now on: it says who lives. */
    public <M extends Membership> M follow(Function<Membership.Listener, M> swim) {
        M membership = swim.apply(gossip);
        gossip.follow(membership);
        return membership;
    }

    /**
     * Joins the cluster and builds the node; nothing runs yet. Waits for meta, unless the node has
     * joined before and can go on with its last image; then not even for its leader.
     *
     * @param folder how the operator knows the data folder
     * @throws StartException if the folder or meta refuses
     */
    public static DataNodeParts open(NodeSurroundings around, String folder, PeersFactory network)
            throws IOException, InterruptedException {
        ImageCache images =
                ImageCache.open(
                        around.directory(), around.meta(), around.scheduler(), around.clock());
        Joining.Member member = Joining.join(around, folder, images);
        return new DataNodeParts(around, images, member, network);
    }

    /** Without a sender once another process has this node's place: it would speak for that one. */
    private HeartbeatRequest heartbeat(NodeReport report) {
        return shards.superseded().isPresent()
                ? HeartbeatRequest.getDefaultInstance()
                : report.heartbeat(images.image(), around.clock().wallMillis());
    }

    /** Begins to follow the image, to deliver hints, to beat. */
    public void start() {
        around.identity().joined(new NodeMembership(joined, coordinator, images, watch));
        upkeep.followImages();
        images.follow();
        watch.start();
        if (around.config().gossip().enabled()) {
            gossip.start();
        }
        heartbeats.start();
        scrubber.start();
        upkeep.start();
        if (lateJoin.isPending()) {
            LOG.warn("Meta is away: this node goes on with image {}.", images.image().version());
            lateJoin.start();
            reunion.start();
        }
    }

    public NodeId self() {
        return joined.node();
    }

    /** What the network calls. */
    public NodeCalls calls() {
        return calls;
    }

    /** This node's copies, for the queries that run here. */
    LocalReads ownCopies() {
        return reads;
    }

    public ClusterPointsWriter points() {
        return writes.points;
    }

    public ClusterDeleteWriter deletes() {
        return writes.deletes;
    }

    /** This node's shards. */
    Engine engine() {
        return around.engine();
    }

    /** The queries that run here. */
    public QueryRegistry queries() {
        return queries;
    }

    public ImageCache images() {
        return images;
    }

    public ClusterImage image() {
        return images.image();
    }

    public Peers peers() {
        return peers;
    }

    /** The live nodes that may hold hints for this node, by name; itself too. */
    List<String> hintHolders() {
        List<NodeId> holders = writes.queues.hasHintsFor(self()) ? List.of(self()) : watch.behind();
        return Each.map(holders, image()::nameOf);
    }

    /**
     * Nodes that may hold hints for a copy. This node is one of them only if the shard has other
     * owners: a sole owner's write waits for the replay instead of becoming a hint.
     */
    private List<NodeId> hintHoldersFor(ShardId shard) {
        boolean own =
                writes.queues.hasHintsFor(self())
                        && image().shard(shard)
                                .filter(place -> place.shard().owners().size() > 1)
                                .isPresent();
        return own ? List.of(self()) : watch.behind(shard);
    }

    /** Which owner of a shard a query through this node reads. */
    public OwnerChoice ownerChoice() {
        return new OwnerChoice(
                self(),
                health,
                watchdog,
                around.disk()::hangs,
                around.engine()::isPending,
                (shard, owner) -> writes.debts.isOwed(shard, owner) || watch.isOwed(shard, owner));
    }

    /** As {@link OwnedShards#superseded}. */
    public Optional<String> superseded() {
        return shards.superseded();
    }

    public PeerHealth health() {
        return health;
    }

    /** What is wrong while the node does its work: with its clock, or with meta; "" if nothing. */
    String warning() {
        return Stream.of(wall.trouble(), heartbeats.trouble())
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining(". "));
    }

    /** Why this node's copy of a shard is not whole; empty if it is. */
    public String trouble(ShardId shard) {
        return reads.trouble(shard);
    }

    /** Stops what runs, writes caches out, closes the engine. */
    @Override
    public void close() throws IOException {
        lateJoin.close();
        reunion.close();
        scrubber.close();
        heartbeats.close();
        upkeep.close();
        gossip.close();
        watch.close();
        images.close();
        repair.close();
        try {
            writes.close();
        } finally {
            around.engine().close();
        }
    }
}
