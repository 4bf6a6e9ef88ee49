package io.annealdb.meta;

import static org.awaitility.Awaitility.await;

import com.codahale.metrics.MetricRegistry;
import io.annealdb.image.repair.RepairConfig;
import io.annealdb.meta.client.MetaClient;
import io.annealdb.proto.CreateDatabase;
import io.annealdb.proto.Envelope;
import io.annealdb.proto.MetaCommand;
import io.annealdb.wire.Channels;
import io.annealdb.wire.FreePorts;
import io.annealdb.wire.Identity;
import io.annealdb.wire.TransportSecurity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Meta nodes over real gRPC and Raft, in one JVM, on free ports. */
final class MetaCluster implements AutoCloseable {
    /** The first nodes of a JVM start cold, on a busy machine perhaps. */
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final Path dir;
    private final List<MetaPeer> peers = new ArrayList<>();
    private final Map<String, List<MetaPeer>> configured = new TreeMap<>();
    private final Set<String> removed = ConcurrentHashMap.newKeySet();
    private final FreePorts ports = new FreePorts(new Random(), Set.of());
    private final Map<String, MetaNode> running = new TreeMap<>();
    private final Map<String, MetricRegistry> metrics = new TreeMap<>();
    private final AtomicLong starts = new AtomicLong();
    private final AtomicLong aheadMillis = new AtomicLong();
    private final ThreadScheduler scheduler = new ThreadScheduler();
    private final List<Channels> channels = new ArrayList<>();

    MetaCluster(Path dir, int nodes) {
        this.dir = dir;
        List<MetaPeer> founders =
                IntStream.rangeClosed(1, nodes).mapToObj(i -> peer("meta-" + i)).toList();
        peers.addAll(founders);
        founders.forEach(peer -> configured.put(peer.name(), founders));
    }

    private MetaPeer peer(String name) {
        return new MetaPeer(name, "127.0.0.1:" + ports.next(), "127.0.0.1:" + ports.next());
    }

    /** Starts another node, whose configuration names itself and one of the others. */
    String startBeside(String name, String known) throws IOException {
        MetaPeer self = peer(name);
        peers.add(self);
        configured.put(name, List.of(find(known), self));
        start(name);
        return self.operatorAddress();
    }

    private MetaPeer find(String name) {
        return peers.stream().filter(p -> p.name().equals(name)).findFirst().orElseThrow();
    }

    /** Whether others have removed a node, and it was told to end. */
    boolean isRemoved(String name) {
        return removed.contains(name);
    }

    MetaCluster startAll() throws IOException {
        for (MetaPeer peer : peers) {
            start(peer.name());
        }
        awaitReady();
        return this;
    }

    MetaNode start(String name) throws IOException {
        metrics.put(name, new MetricRegistry());
        MetaNode node = MetaNode.start(config(name), seams(name));
        running.put(name, node);
        return node;
    }

    MetaNodeConfig config(String name) {
        MetaPeer self = find(name);
        return new MetaNodeConfig(
                name,
                dir.resolve(name),
                self.operatorAddress(),
                self.raftAddress(),
                configured.get(name),
                0,
                RepairConfig.DEFAULT,
                Duration.ofHours(24));
    }

    Seams seams(String name) {
        return new Seams(
                () -> Instant.now().plusMillis(aheadMillis.get()),
                InstantSource.system(),
                new Random(name.hashCode() + 31L * starts.incrementAndGet()),
                scheduler,
                metrics.computeIfAbsent(name, n -> new MetricRegistry()),
                TransportSecurity.plaintext(),
                () -> removed.add(name));
    }

    /** From now on the clocks of all nodes are so far ahead of the real one. */
    void setClockAhead(Duration ahead) {
        aheadMillis.set(ahead.toMillis());
    }

    MetricRegistry metrics(String name) {
        return metrics.get(name);
    }

    void awaitReady() {
        await().atMost(PATIENCE)
                .pollInterval(Duration.ofMillis(20))
                .until(() -> running.values().stream().allMatch(MetaNode::ready));
    }

    /** Who leads, as soon as somebody does. */
    String leader() {
        return await().atMost(PATIENCE)
                .pollInterval(Duration.ofMillis(20))
                .until(this::whoLeads, Optional::isPresent)
                .orElseThrow();
    }

    private Optional<String> whoLeads() {
        return running.entrySet().stream()
                .filter(entry -> entry.getValue().leads())
                .map(Map.Entry::getKey)
                .findFirst();
    }

    void stop(String name) {
        running.remove(name).close();
    }

    /** All at the same time: Ratis takes a second to close a log. */
    void stopAll() {
        List.copyOf(running.values()).parallelStream().forEach(MetaNode::close);
        running.clear();
    }

    /** Replaces a folder beside those of the nodes, or one of theirs while it is stopped. */
    void copyFolder(String from, String to) throws IOException {
        Path target = dir.resolve(to);
        if (Files.exists(target)) {
            Files.move(target, dir.resolve(to + ".aside"));
        }
        try (Stream<Path> all = Files.walk(dir.resolve(from))) {
            for (Path each : all.toList()) {
                Files.copy(each, target.resolve(dir.resolve(from).relativize(each)));
            }
        }
    }

    /** Sets a folder aside while its node is stopped. */
    void loseFolder(String name) throws IOException {
        Files.move(dir.resolve(name), dir.resolve(name + ".lost"));
    }

    /** A client that knows all meta nodes, or the named ones alone. */
    MetaClient client(String... names) {
        return client(new Stranger("", 0), List.of(names));
    }

    /** A client of somebody, who shows it as in HTTP's header. */
    MetaClient clientOf(String authorization) {
        return client(new Stranger(authorization, 0), List.of());
    }

    /** A data node that has yet to join: it tells its clock, and has no number. */
    MetaClient clientOfNewNode() {
        return client(new Stranger("", 1), List.of());
    }

    private MetaClient client(Stranger identity, List<String> wanted) {
        Channels own = new Channels(TransportSecurity.plaintext(), identity, () -> "request");
        channels.add(own);
        return new MetaClient(
                own,
                peers.stream()
                        .filter(peer -> wanted.isEmpty() || wanted.contains(peer.name()))
                        .map(MetaPeer::operatorAddress)
                        .toList());
    }

    static MetaCommand createDatabase(String name) {
        return MetaCommand.newBuilder()
                .setCreateDatabase(CreateDatabase.newBuilder().setName(name))
                .build();
    }

    @Override
    public void close() {
        stopAll();
        channels.forEach(Channels::close);
        scheduler.close();
    }

    /** A command that does not know its cluster. */
    private record Stranger(String authorization, long wall) implements Identity {
        @Override
        public Envelope outgoing() {
            return Envelope.newBuilder()
                    .setProtocolVersion(PROTOCOL_VERSION)
                    .setAuthorization(authorization)
                    .setWall(wall)
                    .build();
        }

        @Override
        public void incoming(Envelope envelope) {
            Identity.refuseForeign(envelope, "");
        }
    }
}
