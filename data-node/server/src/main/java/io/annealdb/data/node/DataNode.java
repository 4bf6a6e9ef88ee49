package io.annealdb.data.node;

import com.codahale.metrics.MetricRegistry;
import com.codahale.metrics.Timer;
import com.google.common.collect.Comparators;
import com.google.protobuf.ByteString;
import com.sun.management.OperatingSystemMXBean;
import io.annealdb.data.disk.DiskMonitor;
import io.annealdb.data.disk.OwnDisk;
import io.annealdb.data.disk.WatchedDirectory;
import io.annealdb.data.gossip.SwimMembership;
import io.annealdb.data.gossip.SwimStart;
import io.annealdb.data.http.HttpServer;
import io.annealdb.data.http.console.ClusterRepairs;
import io.annealdb.data.monitor.ProcessMetrics;
import io.annealdb.data.node.DataNodeConfig.GossipConfig;
import io.annealdb.data.peer.grpc.DataNodeService;
import io.annealdb.data.peer.grpc.GrpcPeers;
import io.annealdb.data.peer.grpc.OperatorCalls;
import io.annealdb.data.peer.grpc.ShardAnswers;
import io.annealdb.data.peer.shortcall.ShortCallServer;
import io.annealdb.data.peer.shortcall.ShortCalls;
import io.annealdb.data.warmup.WarmUp;
import io.annealdb.image.DataNodeInfo;
import io.annealdb.meta.client.MetaClient;
import io.annealdb.meta.client.operator.OperatorGate;
import io.annealdb.meta.client.operator.Operators;
import io.annealdb.points.NodeId;
import io.annealdb.points.owned.OwnerOnly;
import io.annealdb.points.time.ClusterTime;
import io.annealdb.points.time.HybridClock;
import io.annealdb.points.time.Scheduler;
import io.annealdb.points.time.SteadyTime;
import io.annealdb.proto.ShortCallsReply;
import io.annealdb.repair.compare.Sleeper;
import io.annealdb.storage.Engine;
import io.annealdb.storage.EngineOptions;
import io.annealdb.storage.disk.Directory;
import io.annealdb.storage.disk.FileDirectory;
import io.annealdb.storage.engine.LocalEngine;
import io.annealdb.wire.Channels;
import io.annealdb.wire.HostName;
import io.annealdb.wire.Identity;
import io.annealdb.wire.TransportSecurity;
import io.annealdb.wire.WireServer;
import io.annealdb.wire.tls.ClusterTls;
import io.annealdb.wire.tls.SocketTls;
import io.grpc.ServerInterceptors;
import java.io.Closeable;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A running data node: {@link DataNodeParts} on a real disk and a real network. Several may run in
 * one process.
 */
public final class DataNode implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(DataNode.class);
    private static final Duration FINISH_WRITES_MAX = Duration.ofSeconds(12);
    private static final Duration KEEP_CONNECTED = Duration.ofSeconds(5);

    private static final int SHORT_CALL_KEY_BYTES = 32;

    private final OpenedParts opened = new OpenedParts();
    private final MetricRegistry metrics = new MetricRegistry();
    private DataNodeParts parts;
    private InetSocketAddress http;
    private InetSocketAddress rpc;

    private DataNode() {}

    /**
     * Starts a node; on return it serves, while it may still replay logs. Waits for meta if the
     * node is new to its cluster.
     *
     * @param repairs that its console starts
     * @throws StartException if it cannot start: the message is one line for the operator
     * @throws InterruptedException if interrupted while it waited for meta
     */
    public static DataNode start(DataNodeConfig config, ClusterRepairs repairs)
            throws InterruptedException {
        return start(config, repairs, UnaryOperator.identity());
    }

    /**
     * @param faults stands between the node and its folder, in tests
     */
    static DataNode start(
            DataNodeConfig config, ClusterRepairs repairs, UnaryOperator<Directory> faults)
            throws InterruptedException {
        DataNode node = new DataNode();
        try {
            node.open(named(config), repairs, faults);
            return node;
        } catch (StartException | InterruptedException e) {
            node.closeQuietly();
            throw e;
        } catch (IOException | RuntimeException e) {
            node.closeQuietly();
            throw new StartException(e.getMessage() == null ? e.toString() : e.getMessage(), e);
        }
    }

    /** Whether the node of this data folder has joined a cluster: it starts without meta too. */
    public static boolean hasJoined(Path folder) {
        return Files.exists(folder.resolve(NodeRecord.FILE));
    }

    private static DataNodeConfig named(DataNodeConfig config) {
        DataNodeConfig.Node node = config.node();
        return node.name().isEmpty() ? config.with(node.withName(HostName.own())) : config;
    }

    private void open(DataNodeConfig given, ClusterRepairs repairs, UnaryOperator<Directory> faults)
            throws IOException, InterruptedException {
        ProcessMetrics.register(metrics);
        InstantSource steady = new SteadyTime(InstantSource.system().instant(), System::nanoTime);
        OwnDisk disk = new OwnDisk(steady);
        Directory directory = new WatchedDirectory(faults.apply(folder(given.data().dir())), disk);
        String folder = given.data().dir().toString();
        Registration.checkFolder(directory, folder, given.node().name());
        DataNodeConfig config = Listening.of(given);
        NodeGauges.registerDisk(metrics, config.data().dir());

        ClusterTime clock =
                new ClusterTime(InstantSource.system(), steady, config.cluster().clockAheadMax());
        ThreadScheduler scheduler =
                opened.keep(
                        new ThreadScheduler(
                                config.node().name(), () -> Runtime.getRuntime().halt(1)));
        scheduler.execute(HttpServer::preload);
        DiskMonitor diskMonitor = new DiskMonitor(disk, steady, metrics);
        opened.keep(scheduler.every(DiskMonitor.INTERVAL, diskMonitor::check)::cancel);
        Engine engine =
                LocalEngine.open(
                        engineOptions(config.data()), directory, steady, scheduler, metrics);
        Closeable engineUntilParts = opened.keep(engine);
        if (hasCoresToSpare()) {
            engine.loadNewest();
        }
        HybridClock hybrid =
                new HybridClock(
                        clock,
                        steady,
                        new KeptClockBound(directory),
                        config.cluster().clockAheadMax(),
                        scheduler);
        NodeIdentity identity = new NodeIdentity(hybrid, clock);
        TransportSecurity security = TransportSecurity.of(config.tls()).watched(scheduler, clock);
        Optional<SocketTls> sockets =
                security.tls().map(tls -> new SocketTls(tls, "short questions"));
        Channels channels =
                opened.keep(new Channels(security, identity, () -> UUID.randomUUID().toString()));
        MetaClient meta = new MetaClient(channels, config.metaServers());

        rpc = Addresses.withPort(config.node().rpcBind());
        http = Addresses.withPort(config.http().bind());
        GossipConfig gossip = config.gossip();
        InetSocketAddress swim = Addresses.withPort(gossip.bind());
        String rpcAddress = Addresses.advertised(config.node().rpcAdvertise(), rpc);
        String swimHost = Addresses.host(rpcAddress);
        NodeSurroundings around =
                new NodeSurroundings(
                        config,
                        directory,
                        disk,
                        engine,
                        clock,
                        steady,
                        RandomGenerator.of("L64X128MixRandom"),
                        scheduler,
                        Sleeper.THREAD,
                        metrics,
                        hybrid,
                        identity,
                        meta,
                        rpcAddress,
                        Addresses.advertised(config.node().httpAdvertise(), http),
                        gossip.enabled() ? Addresses.joined(swimHost, swim.getPort()) : "");
        parts =
                DataNodeParts.open(
                        around,
                        folder,
                        (self, cluster) ->
                                opened.keep(
                                        new GrpcPeers(
                                                self,
                                                channels,
                                                cluster::image,
                                                scheduler,
                                                config.cluster().writeTimeout(),
                                                callee ->
                                                        new ShortCalls(
                                                                callee,
                                                                sockets,
                                                                identity,
                                                                scheduler::execute,
                                                                steady))));
        opened.handOn(engineUntilParts);
        opened.keep(parts);
        opened.keep(() -> finishWrites(config.cluster().writeTimeout()));
        meta.learn(parts.images().image());
        parts.images().onChange(meta::learn);
        parts.start();
        GrpcPeers peers = (GrpcPeers) parts.peers();
        opened.keep(
                scheduler.every(
                                KEEP_CONNECTED,
                                () -> peers.keepConnected(parts.health(), scheduler))
                        ::cancel);
        SecureRandom secrets = new SecureRandom();
        ShardAnswers answers =
                new ShardAnswers(
                        parts.calls(),
                        () -> parts.calls().copies(),
                        () -> secrets.nextLong(1, Long.MAX_VALUE));
        OperatorGate gate =
                new OperatorGate(
                        new Operators(
                                parts::image,
                                config.http().accounts().sharedSecret(),
                                clock::confirmed,
                                secrets),
                        OperatorGate.CatchUp.NEVER,
                        new OperatorCalls(parts::image)::needed,
                        true);
        DataNodeService service =
                new DataNodeService(
                        parts.calls(),
                        parts.self(),
                        scheduler,
                        answers,
                        takeShortCalls(
                                config.node().shortCallPort(),
                                sockets,
                                identity,
                                answers,
                                scheduler));
        opened.keep(
                WireServer.start(
                        rpc,
                        security,
                        identity,
                        scheduler,
                        List.of(() -> ServerInterceptors.intercept(service, gate))));
        Optional<SwimStart> swimStart =
                gossip.enabled()
                        ? Optional.of(prepareSwim(swimHost, swim, security.tls()))
                        : Optional.empty();
        HttpServer api =
                ClientSide.serve(
                        around, parts, http, repairs, () -> trouble(disk, scheduler), opened);
        Listening.log(config.node().name() + " (" + parts.self() + ")", config, http, rpc);
        if (!hasCoresToSpare()) {
            engine.loadNewest();
        }
        Executor afterReplay = afterReplay(engine, scheduler);
        swimStart.ifPresent(prepared -> {
            parts.images().onChange(image -> prepared.startIfSeeded(afterReplay));
            prepared.startIfSeeded(afterReplay);
        });
        if (config.cluster().warmsUp()) {
            warmUp(() -> api.requests() + answers.calls(), steady, scheduler);
        }
        if (config.http().accounts().enabled() && !parts.image().operatorLogin()) {
            LOG.warn(
                    "HTTP wants users, but whoever reaches the ports for operators may do"
                            + " everything, and make himself an admin. Have operators log in:"
                            + " anneal operators --require-login true.");
        }
    }

    /**
     * Whether other work can run beside a start without delaying it: a start and the JVM's
     * compilers keep two cores busy.
     */
    public static boolean hasCoresToSpare() {
        return Runtime.getRuntime().availableProcessors() > 2;
    }

    /** For work that is less urgent than the replay of the newest shards' logs. */
    private static Executor afterReplay(Engine engine, Scheduler scheduler) {
        return work ->
                scheduler.execute(() -> {
                    engine.awaitNewest();
                    work.run();
                });
    }

    /**
     * An acknowledged write may still be on its way to a slow owner. At its timeout it becomes a
     * hint, for which the queues must be open.
     */
    private void finishWrites(Duration writeTimeout) {
        Duration patience = Comparators.min(writeTimeout.plusSeconds(1), FINISH_WRITES_MAX);
        try {
            parts.writes.underWay.whenOver().get(patience.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException | ExecutionException e) {
            LOG.warn("The node stops with writes under way: a repair finds what owners miss.");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** A node does its work without them. */
    private ShortCallsReply takeShortCalls(
            int port,
            Optional<SocketTls> tls,
            Identity identity,
            ShardAnswers answers,
            Scheduler scheduler) {
        byte[] key = new byte[SHORT_CALL_KEY_BYTES];
        new SecureRandom().nextBytes(key);
        try {
            ShortCallServer server =
                    opened.keep(
                            ShortCallServer.start(
                                    rpc.getAddress(),
                                    port,
                                    key,
                                    tls,
                                    identity,
                                    answers::answer,
                                    scheduler));
            return ShortCallsReply.newBuilder()
                    .setPort(server.port())
                    .setKey(ByteString.copyFrom(key))
                    .setTls(tls.isPresent())
                    .setSignsOfLife(true)
                    .setTakesWrites(true)
                    .setTakesGroupedWrites(true)
                    .build();
        } catch (IOException | IllegalArgumentException e) {
            LOG.warn(
                    "Port {} for short questions of other nodes cannot be used ({}). Set [node]"
                            + " short-call-port; until then short queries take longer.",
                    port,
                    e.getMessage());
            return ShortCallsReply.getDefaultInstance();
        }
    }

    private SwimStart prepareSwim(String host, InetSocketAddress bind, Optional<ClusterTls> tls) {
        Supplier<SwimMembership.Settings> settings =
                () ->
                        new SwimMembership.Settings(
                                parts.image().clusterId(),
                                parts.self(),
                                host,
                                bind,
                                swimSeeds(),
                                tls);
        return parts.follow(listener -> opened.keep(SwimStart.prepare(settings, listener)));
    }

    private List<String> swimSeeds() {
        return parts.image().dataNodes().stream()
                .filter(node -> !node.id().equals(parts.self()))
                .map(DataNodeInfo::gossipAddress)
                .filter(address -> !address.isEmpty())
                .toList();
    }

    /**
     * @param asked how often clients and peers have asked
     */
    private void warmUp(LongSupplier asked, InstantSource clock, Scheduler scheduler) {
        // Each write of a client or of a peer is forced to disk.
        Timer writes = metrics.timer("storage.wal.syncs");
        OperatingSystemMXBean process =
                (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
        opened.keep(
                        new WarmUp(
                                scheduler,
                                clock,
                                () -> asked.getAsLong() + writes.getCount(),
                                process::getProcessCpuTime,
                                () -> parts.image().dataNodes().size() > 1))
                .start();
    }

    /** Why the node does not do its work; asks the disk nothing if that does not answer. */
    private Optional<String> trouble(OwnDisk disk, ThreadScheduler scheduler) {
        return Optional.of(disk.trouble())
                .filter(trouble -> !trouble.isEmpty())
                .or(parts::superseded)
                .or(parts.engine()::writeRefusal)
                .or(scheduler::trouble);
    }

    private static EngineOptions engineOptions(DataNodeConfig.Data data) {
        EngineOptions usual = EngineOptions.defaults();
        return new EngineOptions(
                data.cacheBytesMax(),
                usual.logSegmentBytes(),
                usual.rowsPerBlock(),
                usual.seriesTableBytesMax(),
                usual.seriesOnHeapMax(),
                usual.compactAtFiles(),
                usual.mergeBytesMax(),
                usual.flushKeyBytesMax(),
                data.logDelay(),
                usual.flushAfterIdle(),
                data.coldAfter(),
                usual.journalBytesMax(),
                usual.openShardsMax(),
                data.limits());
    }

    private static Directory folder(Path path) {
        try {
            OwnerOnly.makeFolder(path);
        } catch (IOException e) {
            throw new StartException(
                    "data folder " + path + " cannot be made: " + e + ". Set [data] dir.", e);
        }
        if (!Files.isWritable(path)) {
            throw new StartException(
                    "data folder "
                            + path
                            + " cannot be written. Give it to the user that runs the node, or set"
                            + " [data] dir.");
        }
        try {
            OwnerOnly.correctContent(path, 1);
        } catch (IOException e) {
            LOG.warn(
                    "Others may read files in {}, which hold data and hashes of passwords: {}. Give"
                            + " them to the user that runs the node.",
                    path,
                    e.toString());
        }
        return new FileDirectory(path);
    }

    public NodeId id() {
        return parts.self();
    }

    /** Where the HTTP API is bound. */
    public InetSocketAddress httpAddress() {
        return http;
    }

    /** Where peers and meta call. */
    public InetSocketAddress rpcAddress() {
        return rpc;
    }

    public MetricRegistry metrics() {
        return metrics;
    }

    /** The node behind the ports, for whoever runs in the same process. */
    public DataNodeParts parts() {
        return parts;
    }

    /** Stops serving, then writes what is in memory to disk. */
    @Override
    public void close() throws IOException {
        opened.close();
    }

    private void closeQuietly() {
        try {
            close();
        } catch (IOException e) {
            LOG.debug("what had been opened does not close", e);
        }
    }
}
