package io.annealdb.data.query;

import com.codahale.metrics.MetricRegistry;
import io.annealdb.data.image.ClusterView;
import io.annealdb.data.monitor.MonitorTables;
import io.annealdb.data.monitor.Statistic;
import io.annealdb.data.peer.Peer;
import io.annealdb.data.peer.PeerException;
import io.annealdb.data.peer.PeerHealth;
import io.annealdb.data.write.DeleteOutcome;
import io.annealdb.data.write.WriteOutcome;
import io.annealdb.image.ClusterImage;
import io.annealdb.image.DatabaseInfo;
import io.annealdb.meta.client.InMemoryMeta;
import io.annealdb.meta.client.MetaUnavailableException;
import io.annealdb.points.NodeId;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.ShardId;
import io.annealdb.proto.EnsureGroups;
import io.annealdb.proto.InitCluster;
import io.annealdb.proto.MetaCommand;
import io.annealdb.proto.RegisterDataNode;
import io.annealdb.query.QueryLimits;
import io.annealdb.query.ResultSeries;
import io.annealdb.query.ast.Statement;
import io.annealdb.query.exec.Question;
import io.annealdb.query.grammar.InfluxQl;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

/** Three data nodes with copies in memory, meta in memory, and the executor of node 1. */
final class TestCluster implements ClusterView {
    static final Instant NOW = Instant.parse("2026-11-24T08:00:00Z");

    /** A delete that was asked for. */
    record Deleted(String database, SeriesPredicate series, long minTime, long maxTime) {}

    /** Points that were to be stored. */
    record Written(String database, String retentionPolicy, Rows rows) {}

    final InMemoryMeta meta = new InMemoryMeta();
    final Map<NodeId, FakeCopy> copies = new HashMap<>();
    final PeerHealth health = new PeerHealth(new MetricRegistry());

    /** Peers that were asked about several shards at once. */
    final List<NodeId> exchanges = new ArrayList<>();

    /** Whether peers take short calls; what was sent and received that way, in order. */
    boolean takesShortCalls;

    final List<String> shortCalls = new ArrayList<>();

    final List<Deleted> deleted = new ArrayList<>();
    DeleteOutcome deleteOutcome = new DeleteOutcome.Deleted(1);
    final List<Written> written = new ArrayList<>();
    WriteOutcome writeOutcome = new WriteOutcome.Written(List.of(), 0);
    String ownTrouble = "";
    Instant now = NOW;
    List<Statistic> statistics = List.of();

    /** What this node has seen; meta may be further. */
    private ClusterImage image;

    final StatementExecutor executor;

    TestCluster() throws MetaUnavailableException {
        this(new QuerySettings(QueryLimits.NONE, Duration.ofSeconds(30), 2, Duration.ZERO, 0));
    }

    TestCluster(QuerySettings settings) throws MetaUnavailableException {
        change(
                MetaCommand.newBuilder()
                        .setInitCluster(
                                InitCluster.newBuilder()
                                        .setClusterId("c")
                                        .setDefaultReplication(2)));
        for (int node = 1; node <= 3; node++) {
            change(
                    MetaCommand.newBuilder()
                            .setRegisterDataNode(
                                    RegisterDataNode.newBuilder()
                                            .setName("data-" + node)
                                            .setFolderId("folder-" + node)));
            copies.put(new NodeId(node), new FakeCopy(node));
        }
        image = meta.image(true);
        InstantSource clock = () -> now;
        executor =
                new StatementExecutor(
                        this,
                        meta,
                        new NodeId(1),
                        copies.get(new NodeId(1)),
                        shard -> ownTrouble,
                        this::peer,
                        health,
                        OwnerChoice.unwatched(new NodeId(1), health),
                        (database, policy, series, minTime, maxTime) -> {
                            deleted.add(new Deleted(database, series, minTime, maxTime));
                            return deleteOutcome;
                        },
                        (database, policy, rows, level) -> {
                            written.add(new Written(database, policy, rows));
                            return writeOutcome;
                        },
                        settings,
                        new QueryRegistry(new NodeId(1), settings, clock, new MetricRegistry()),
                        new MonitorTables(() -> statistics, () -> statistics),
                        clock,
                        new Random(1),
                        work -> {});
    }

    /** Makes the shards of a moment; their owners. */
    List<NodeId> group(String database, long time) throws MetaUnavailableException {
        List<NodeId> owners = groupThroughAnotherNode(database, time);
        image = meta.image(true);
        return owners;
    }

    /** The same, and this node has not seen it yet. */
    List<NodeId> groupThroughAnotherNode(String database, long time)
            throws MetaUnavailableException {
        change(
                MetaCommand.newBuilder()
                        .setEnsureGroups(
                                EnsureGroups.newBuilder()
                                        .setDatabase(database)
                                        .addTimes(time)
                                        .addAllLiving(List.of(1, 2, 3))));
        return meta.image(true)
                .policy(database, "")
                .orElseThrow()
                .groupAt(time)
                .orElseThrow()
                .shards()
                .get(0)
                .ownerNodes();
    }

    /** As through another node: this one has not heard of it. */
    void change(MetaCommand.Builder command) throws MetaUnavailableException {
        meta.execute(command.setNow(NOW.toEpochMilli()).build());
    }

    /** Only reads are called here. */
    private Peer peer(NodeId node) {
        return (Peer)
                Proxy.newProxyInstance(
                        Peer.class.getClassLoader(),
                        new Class<?>[] {Peer.class},
                        (proxy, method, arguments) -> {
                            if (method.getName().equals("node")) {
                                return node;
                            }
                            if (takesShortCalls
                                    && method.getName().equals("send")
                                    && arguments[1] instanceof Question<?> question) {
                                return Optional.of(
                                        sent((Peer) proxy, (List<?>) arguments[0], question));
                            }
                            if (method.isDefault()) {
                                if (method.getName().equals("ask")
                                        && arguments[0] instanceof List) {
                                    exchanges.add(node);
                                }
                                return InvocationHandler.invokeDefault(proxy, method, arguments);
                            }
                            try {
                                return method.invoke(copies.get(node), arguments);
                            } catch (java.lang.reflect.InvocationTargetException e) {
                                throw e.getCause() instanceof PeerException away
                                        ? away
                                        : new PeerException(
                                                node,
                                                PeerException.Kind.REFUSED,
                                                e.getCause().getMessage());
                            }
                        });
    }

    private <A> Peer.Sent<A> sent(Peer peer, List<?> shards, Question<A> question) {
        shortCalls.add("sent to " + peer.node());
        return new Peer.Sent<>() {
            @Override
            public void receive(Peer.Answers<A> answers) {
                shortCalls.add("received from " + peer.node());
                peer.ask(shards.stream().map(ShardId.class::cast).toList(), question, answers);
            }

            @Override
            public void close() {}
        };
    }

    /** The rows of all series of all statements, as text; the warnings behind them. */
    List<String> run(String text, QueryRequest request) {
        List<String> rows = new ArrayList<>();
        try (RunningQuery running = executor.begin(() -> text, request.database())) {
            for (Statement statement : InfluxQl.parse(text, Map.of())) {
                rows.addAll(rows(executor.execute(statement, request, running)));
            }
        }
        return rows;
    }

    /** Reads an answer, and closes it. */
    static List<String> rows(StatementAnswer answer) {
        List<String> rows = new ArrayList<>();
        try (answer) {
            while (answer.hasNext()) {
                ResultSeries series = answer.next();
                series.rows().forEachRemaining(row -> rows.add(Arrays.toString(row)));
            }
            rows.addAll(answer.warnings());
        }
        return rows;
    }

    List<String> run(String text) {
        return run(text, new QueryRequest("db", "", ReadMode.CLUSTER, false));
    }

    List<String> runHere(String text) {
        return run(text, new QueryRequest("db", "", ReadMode.LOCAL, false));
    }

    @Override
    public ClusterImage image() {
        return image;
    }

    @Override
    public ClusterImage linearizable() throws MetaUnavailableException {
        image = meta.image(true);
        return image;
    }

    @Override
    public Optional<DatabaseInfo> database(String name) throws MetaUnavailableException {
        Optional<DatabaseInfo> known = image.database(name);
        return known.isPresent() ? known : linearizable().database(name);
    }

    ShardId onlyShard() {
        return image.shards().iterator().next().shard().id();
    }
}
