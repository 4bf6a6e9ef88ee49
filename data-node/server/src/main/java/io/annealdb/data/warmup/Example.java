package io.annealdb.data.warmup;

import com.codahale.metrics.MetricRegistry;
import com.google.common.io.Closer;
import com.google.common.net.InetAddresses;
import io.annealdb.data.account.AccountSettings;
import io.annealdb.data.account.Accounts;
import io.annealdb.data.http.HttpConfig;
import io.annealdb.data.http.HttpLimits;
import io.annealdb.data.http.HttpServer;
import io.annealdb.data.http.console.ClusterRepairs;
import io.annealdb.data.http.console.ClusterReports;
import io.annealdb.data.http.console.Console;
import io.annealdb.data.image.ClusterView;
import io.annealdb.data.image.FixedClusterView;
import io.annealdb.data.peer.Peers;
import io.annealdb.data.query.OwnSelects;
import io.annealdb.data.query.Statements;
import io.annealdb.data.report.ClusterReport;
import io.annealdb.data.report.RingReport;
import io.annealdb.image.ClusterImage;
import io.annealdb.image.MetaRecord;
import io.annealdb.image.Owner;
import io.annealdb.image.OwnerState;
import io.annealdb.image.RetentionPolicyInfo;
import io.annealdb.image.ShardGroupInfo;
import io.annealdb.image.ShardInfo;
import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.points.TimeRange;
import io.annealdb.points.digest.GridGeometry;
import io.annealdb.points.digest.HashKey;
import io.annealdb.points.time.Scheduler;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.net.URLConnection;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPInputStream;

/**
 * A database in memory that nobody else sees: some machines' load in a shard for each of four days.
 * It is asked as clients ask a node. For one thread.
 */
final class Example implements WarmUp.Database {
    static final String DATABASE = "example";
    static final int MACHINES = 20;

    /** Apart from one another, s. */
    static final int STEP = 30;

    static final int ROWS = 400;

    private static final String FIRST = "SELECT * FROM load LIMIT 1";
    private static final NodeId SELF = new NodeId(1);
    static final NodeId PEER = new NodeId(2);
    private static final long DAY = 86_400_000_000_000L;

    /** Two for each node: it merges their names. */
    private static final int DAYS = 4;

    /** Queries after which their forms repeat; a prime, so that each statement meets both. */
    private static final int FORMS = 7;

    private final Deque<Closeable> opened = new ArrayDeque<>();
    private final HttpServer server;
    private int asked;

    /**
     * @param hasPeer whether every other shard lies on another node, which is asked over a
     *     connection as in a cluster
     */
    Example(Scheduler scheduler, InstantSource clock, boolean hasPeer) throws IOException {
        try {
            ClusterView cluster = new FixedClusterView(image(hasPeer ? PEER : SELF));
            ExampleCopies own = keep(new ExampleCopies(SELF, cluster, scheduler, clock));
            Peers peers = OwnSelects.NO_PEERS;
            if (hasPeer) {
                ExampleCopies there = keep(new ExampleCopies(PEER, cluster, scheduler, clock));
                peers = keep(new ExampleWay(SELF, there.reads(), scheduler, clock));
            }
            OwnSelects selects = new OwnSelects(cluster, SELF, own.reads(), peers, clock);
            server = serve(cluster, selects, clock);
            opened.push(server::close);
            if (hasPeer) {
                ask(FIRST); // learns the peer's columns, with which others are planned
            }
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    private <T extends Closeable> T keep(T part) {
        opened.push(part);
        return part;
    }

    /** As a node serves, where only this machine comes. */
    private static HttpServer serve(ClusterView cluster, Statements selects, InstantSource clock)
            throws IOException {
        InetSocketAddress anyPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        MetricRegistry unseen = new MetricRegistry();
        return HttpServer.start(
                HttpConfig.defaults(anyPort, 0, HttpLimits.NONE, Optional.empty()),
                cluster,
                (database, policy, rows, level) -> {
                    throw new IllegalStateException("the example takes no points");
                },
                selects,
                new Accounts(AccountSettings.OFF, cluster, clock, new SecureRandom(), 1, unseen),
                unseen,
                List::of,
                Optional::empty,
                new Console(new NoReports(), ClusterRepairs.NONE),
                clock,
                0);
    }

    /** Nobody looks at the example. */
    private static final class NoReports implements ClusterReports {
        @Override
        public ClusterReport cluster() {
            throw new IllegalStateException("the example has no console");
        }

        @Override
        public RingReport ring(ShardId shard) {
            throw new IllegalStateException("the example has no console");
        }
    }

    private static ClusterImage image(NodeId second) {
        String policy = "autogen";
        List<MetaRecord> records =
                new ArrayList<>(
                        List.of(
                                new MetaRecord.DatabaseCreated(1, DATABASE),
                                new MetaRecord.PolicyCreated(
                                        DATABASE,
                                        new RetentionPolicyInfo(policy, 0, DAY, 1, List.of())),
                                new MetaRecord.DefaultPolicySet(DATABASE, policy)));
        for (int day = 0; day < DAYS; day++) {
            TimeRange times = new TimeRange(day * DAY, (day + 1) * DAY);
            NodeId owner = day % 2 == 0 ? SELF : second;
            records.add(
                    new MetaRecord.GroupCreated(DATABASE, policy, group(day + 1, times, owner)));
        }
        return ClusterImage.EMPTY.apply(records);
    }

    private static ShardGroupInfo group(int id, TimeRange range, NodeId owner) {
        GridGeometry grid = new GridGeometry(range, new HashKey(1, 2));
        List<Owner> owners = List.of(new Owner(owner, OwnerState.SERVING));
        return new ShardGroupInfo(
                id, range, List.of(new ShardInfo(new ShardId(id), owners, grid, 0)));
    }

    /** In turn as scripts ask, with times as text, and as Grafana does. */
    @Override
    public String ask(String statement) throws IOException {
        return ask(statement, asked++ % FORMS >= FORMS / 2);
    }

    /**
     * @param asDashboard with times as numbers, and compressed
     */
    String ask(String statement, boolean asDashboard) throws IOException {
        String host = InetAddresses.toUriString(InetAddress.getLoopbackAddress());
        URI query =
                URI.create(
                        "http://"
                                + host
                                + ":"
                                + server.port()
                                + (asDashboard ? "/query?epoch=ms&db=" : "/query?db=")
                                + DATABASE
                                + "&q="
                                + URLEncoder.encode(statement, StandardCharsets.UTF_8));
        URLConnection call = query.toURL().openConnection(Proxy.NO_PROXY);
        call.setRequestProperty("Accept-Encoding", asDashboard ? "gzip" : "identity");
        try (InputStream sent = call.getInputStream();
                InputStream answer = asDashboard ? new GZIPInputStream(sent) : sent) {
            return new String(answer.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Override
    public void close() throws IOException {
        try (Closer all = Closer.create()) {
            opened.descendingIterator().forEachRemaining(all::register); // closes the last first
        }
    }
}
