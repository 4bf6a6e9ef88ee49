package io.annealdb.data.http;

import com.codahale.metrics.MetricRegistry;
import com.google.common.primitives.Ints;
import com.sun.management.UnixOperatingSystemMXBean;
import io.annealdb.data.account.Accounts;
import io.annealdb.data.http.console.Console;
import io.annealdb.data.image.ClusterView;
import io.annealdb.data.monitor.Statistic;
import io.annealdb.data.query.Statements;
import io.annealdb.data.write.PointsWriter;
import io.annealdb.points.line.KnownSeries;
import io.annealdb.points.line.LineProtocol;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.eclipse.jetty.http.UriCompliance;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.NetworkConnectionLimit;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.SslConnectionFactory;
import org.eclipse.jetty.server.handler.GracefulHandler;
import org.eclipse.jetty.server.handler.StatisticsHandler;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The InfluxDB 1.x API of a data node. Serves from {@link #start} until {@link #close}, which lets
 * requests in progress end, for a while.
 */
public final class HttpServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(HttpServer.class);
    private static final Set<String> POST = Set.of("POST");

    /** In a heap of 2 GB, half a million series with five tags each. */
    private static final long KNOWN_SERIES_BYTES_MAX =
            Math.min(512L << 20, Runtime.getRuntime().maxMemory() / 16);

    /** Queries come in URLs, long ones too. */
    private static final int HEADER_BYTES_MAX = 1 << 20;

    /** Of headers that are not whole; a header of many short lines takes many times its length. */
    private static final long BEGUN_HEADER_BYTES_MAX =
            Math.max(4L << 20, Runtime.getRuntime().maxMemory() / 64);

    /** Of long headers that connections which are kept alive have had. */
    static final long KEPT_HEADER_BYTES_MAX = Runtime.getRuntime().maxMemory() / 128;

    /** Heap of an idle connection; all of them may take a quarter. */
    private static final int CONNECTION_BYTES = 4 << 10;

    private static final int TLS_CONNECTION_BYTES = 16 << 10;

    /** When there are as many connections as there may be, those that do nothing make room. */
    private static final long FULL_IDLE_MS = 10_000;

    /** Bodies are megabytes: read in Jetty's 8 KB each of them would take hundreds of reads. */
    private static final int READ_BYTES = 64 * 1024;

    /** What an answer that is read slowly may have in memory: rows, text and garbage. */
    private static final long ANSWER_BYTES = 16 << 20;

    /** Room for the error and for the shards that an answer lacks. */
    private static final int REPLY_HEADER_BYTES_MAX = 64 * 1024;

    /**
     * Of connections that wait to be accepted; the kernel may allow fewer. Agents connect at the
     * same moment, and one that finds the queue full tries again after a second or more.
     */
    private static final int ACCEPT_QUEUE = 65_535;

    private static final long STOP_MS = 5_000;

    /** How long a stop waits for connections to close, once requests have had their time. */
    private static final long CLOSE_MS = 1_000;

    /** How long it waits then for a connection on which nothing happens. */
    private static final long SHUTDOWN_IDLE_MS = 50;

    private final Server server;
    private final ServerConnector connector;
    private final QueryLine queries;
    private final StalledBodies stalled;

    private HttpServer(
            Server server, ServerConnector connector, QueryLine queries, BodyBudget bodies) {
        this.server = server;
        this.connector = connector;
        this.queries = queries;
        this.stalled = new StalledBodies(connector, bodies);
    }

    /**
     * Initialises Jetty's classes, a quarter of a node's start, while another thread opens the
     * folder and joins. {@link #start} waits for it: threads that enter a cycle of class
     * initialisers at different classes can deadlock.
     */
    public static synchronized void preload() {
        Server unstarted = new Server();
        new ServerConnector(unstarted, 1, 1, new HttpConnectionFactory(protocol()));
    }

    /**
     * Binds the port and serves.
     *
     * @param statistics what {@code /debug/vars} shows
     * @param health what {@code /health} tells
     * @param console what stands behind its pages
     * @param nodeNumber what tells this node's request ids from others'
     * @throws IOException if the port cannot be had; the message is for the operator
     */
    public static synchronized HttpServer start(
            HttpConfig config,
            ClusterView cluster,
            PointsWriter points,
            Statements statements,
            Accounts accounts,
            MetricRegistry metrics,
            Supplier<List<Statistic>> statistics,
            NodeHealth health,
            Console console,
            InstantSource clock,
            long nodeNumber)
            throws IOException {
        RequestThreads threads = new RequestThreads(config.threadsMax());
        QueryLine queries =
                new QueryLine(config.queriesAtOnceMax(), suspendedMax(config), config.threadsMax());
        BodyBudget bodies = new BodyBudget(config.bodyBytesAtOnceMax());
        Server server = new Server(threads);
        EventLoops loops = new EventLoops(Math.max(1, config.parsesAtOnceMax() / 2));
        server.addBean(loops);
        ServerConnector connector =
                new LoopConnector(server, loops, connectionsMax(config), protocols(config, loops));
        connector.setHost(config.bind().getHostString());
        connector.setPort(config.bind().getPort());
        connector.setIdleTimeout(config.idleTimeout().toMillis());
        connector.setAcceptQueueSize(ACCEPT_QUEUE);
        server.addConnector(connector);
        NetworkConnectionLimit connections =
                new NetworkConnectionLimit(connectionsMax(config), server);
        connections.setEndPointIdleTimeout(Math.min(FULL_IDLE_MS, config.idleTimeout().toMillis()));
        server.addBean(connections);
        Router router =
                router(
                        config,
                        cluster,
                        points,
                        statements,
                        accounts,
                        metrics,
                        statistics,
                        health,
                        console,
                        clock,
                        nodeNumber,
                        queries,
                        bodies,
                        threads);
        server.setHandler(new GracefulHandler(RequestCounts.around(router, metrics)));
        server.setErrorHandler(new MalformedRequests());
        server.setStopTimeout(CLOSE_MS);
        HttpServer started = new HttpServer(server, connector, queries, bodies);
        try {
            server.start();
        } catch (Exception e) {
            started.close();
            throw new IOException(
                    "cannot serve HTTP on "
                            + config.bind().getHostString()
                            + ":"
                            + config.bind().getPort()
                            + ": "
                            + innermost(e).getMessage()
                            + ". Stop what listens there, or set [http] bind-address.",
                    e);
        }
        return started;
    }

    private static int connectionsMax(HttpConfig config) {
        return connectionsMax(
                config.limits(),
                config.certificate().isPresent(),
                Runtime.getRuntime().maxMemory());
    }

    /** Clients must take neither the descriptors that files and peers need, nor the heap. */
    static int connectionsMax(HttpLimits limits, boolean tls, long heapBytes) {
        if (limits.connectionsMax() > 0) {
            return limits.connectionsMax();
        }
        long descriptors =
                ManagementFactory.getOperatingSystemMXBean()
                                instanceof UnixOperatingSystemMXBean system
                        ? system.getMaxFileDescriptorCount()
                        : Long.MAX_VALUE;
        return Ints.saturatedCast(
                Math.min(
                        descriptors / 2,
                        heapBytes / 4 / (tls ? TLS_CONNECTION_BYTES : CONNECTION_BYTES)));
    }

    private static ConnectionFactory[] protocols(HttpConfig config, EventLoops loops)
            throws IOException {
        HttpConnectionFactory http =
                new HeaderGuard(
                        protocol(),
                        config.headerTimeout(),
                        Math.max(1, connectionsMax(config) / 4 * 3),
                        BEGUN_HEADER_BYTES_MAX,
                        loops);
        http.setInputBufferSize(READ_BYTES);
        KeptConnections kept = new KeptConnections(connectionsMax(config), KEPT_HEADER_BYTES_MAX);
        http.getHttpConfiguration().addCustomizer(kept);
        http.addEventListener(kept);
        if (config.certificate().isEmpty()) {
            return new ConnectionFactory[] {http};
        }
        SslContextFactory.Server tls = new SslContextFactory.Server();
        tls.setSslContext(config.certificate().get().read());
        return new ConnectionFactory[] {new SslConnectionFactory(tls, http.getProtocol()), http};
    }

    private static HttpConfiguration protocol() {
        HttpConfiguration protocol = new HttpConfiguration();
        protocol.setSendServerVersion(false);
        protocol.setHeaderCacheSize(0); // 100 KB of heap for each connection that is kept alive
        protocol.setRequestHeaderSize(HEADER_BYTES_MAX);
        protocol.setResponseHeaderSize(REPLY_HEADER_BYTES_MAX);
        protocol.setUriCompliance(UriCompliance.LEGACY);
        return protocol;
    }

    private static Router router(
            HttpConfig config,
            ClusterView cluster,
            PointsWriter points,
            Statements statements,
            Accounts accounts,
            MetricRegistry metrics,
            Supplier<List<Statistic>> statistics,
            NodeHealth health,
            Console console,
            InstantSource clock,
            long nodeNumber,
            QueryLine queries,
            BodyBudget bodies,
            Executor threads) {
        String version = ServerVersion.influx();

        RowsBudget parsed = new RowsBudget(config.parsesAtOnceMax(), config.bodyBytesAtOnceMax());
        KnownSeries series = new KnownSeries(KNOWN_SERIES_BYTES_MAX);
        WriteEndpoint.Format lines =
                (body, length, precision, now) ->
                        LineProtocol.parseInPieces(
                                body, length, precision, now, series, parsed.pieceBytes());
        RowsBody columns = new RowsBody(config.bodyBytesMax(), series);
        WriteEndpoint.Format rows =
                (body, length, precision, now) ->
                        WriteEndpoint.Format.whole(() -> columns.points(body, length, now));
        PrometheusBody prometheus = new PrometheusBody(config.bodyBytesMax());
        WriteEndpoint.Format samples =
                (body, length, precision, now) ->
                        WriteEndpoint.Format.whole(() -> prometheus.points(body, length));
        WriteLine line = new WriteLine(config.limits());
        UnaryOperator<Endpoint> forUsers = each -> new AuthenticatedEndpoint(accounts, each);
        UnaryOperator<Endpoint> forPings =
                accounts.settings().pings() ? forUsers : UnaryOperator.identity();
        UnaryOperator<Endpoint> forDebug =
                accounts.settings().debug()
                        ? each -> forUsers.apply(new AdminEndpoint(each))
                        : UnaryOperator.identity();
        BiFunction<Function<Parameters, WriteEndpoint.Target>, WriteEndpoint.Format, Endpoint>
                write =
                        (target, format) -> {
                            Endpoint endpoint =
                                    new WriteEndpoint(
                                            target,
                                            format,
                                            points,
                                            cluster,
                                            clock,
                                            config.bodyBytesMax(),
                                            bodies,
                                            parsed,
                                            metrics);
                            return new CountedWrites(
                                    forUsers.apply(line.before(endpoint)), metrics);
                        };
        Endpoint ping = forPings.apply(new PingEndpoint(version));
        Router router = new Router(version, new RequestIds(clock, nodeNumber));
        return ConsoleRoutes.add(router, forUsers, console, cluster, clock)
                .read("/ping", ping)
                .read("/status", ping)
                .read(
                        "/health",
                        forPings.apply(new HealthEndpoint(version, health, cluster::metaTrouble)))
                .read("/metrics", forPings.apply(new MetricsEndpoint(metrics, threads)))
                .read("/debug/vars", forDebug.apply(new VarsEndpoint(statistics)))
                .write("/write", write.apply(WriteEndpoint::version1, lines))
                .add("/write/rows", POST, write.apply(WriteEndpoint::version1, rows))
                .write("/api/v2/write", write.apply(WriteEndpoint::version2, lines))
                .add(
                        "/api/v1/prom/write",
                        POST,
                        prometheus.checked(write.apply(WriteEndpoint::version1, samples)))
                .add(
                        "/api/v1/prom/read",
                        POST,
                        forUsers.apply(
                                new RemoteReadEndpoint(
                                        statements,
                                        cluster,
                                        prometheus,
                                        config,
                                        bodies,
                                        queries,
                                        metrics)))
                .add(
                        "/query",
                        Set.of("GET", "POST"),
                        forUsers.apply(
                                new QueryEndpoint(
                                        statements, config, bodies, queries, threads, metrics)))
                .add(
                        "/api/v2/query",
                        Set.of("GET", "POST"),
                        new NotServedEndpoint(
                                "AnnealDB does not speak Flux; ask in InfluxQL at /query"));
    }

    private static Throwable innermost(Throwable failure) {
        return failure.getCause() == null ? failure : innermost(failure.getCause());
    }

    /** As many as the heap has room for, beside the queries that run. */
    private static int suspendedMax(HttpConfig config) {
        long answers = Runtime.getRuntime().maxMemory() / ANSWER_BYTES;
        return (int)
                Math.max(0, Math.min(answers, config.threadsMax()) - config.queriesAtOnceMax());
    }

    /** Frees what clients hold that do not read or send, or have gone; call it once a second. */
    public void checkClients() {
        queries.checkClients();
        stalled.check();
    }

    /** How many requests have come since the start, whatever they ask for. */
    public long requests() {
        return server.getDescendant(StatisticsHandler.class).getRequestTotal();
    }

    /** Where it serves, also when it was told to pick a port. */
    public int port() {
        return connector.getLocalPort();
    }

    @Override
    public void close() {
        try {
            finishRequests();
            connector.setShutdownIdleTimeout(SHUTDOWN_IDLE_MS);
            server.stop();
        } catch (TimeoutException e) {
            // Jetty has stopped all the same. Near their limit, connections may get their long
            // timeout back.
            LOG.info("Connections that were still open after {} ms are closed.", CLOSE_MS);
        } catch (Exception e) {
            throw new IllegalStateException("the HTTP server does not stop: " + e.getMessage(), e);
        }
    }

    /** Before connections get their short timeout, which would cut off a client that pauses. */
    private void finishRequests() throws ExecutionException {
        connector.setShutdownIdleTimeout(STOP_MS);
        connector.shutdown(); // connections end with their next reply
        connector.close();
        try {
            server.getDescendant(GracefulHandler.class)
                    .shutdown()
                    .get(STOP_MS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            LOG.info("Requests that have not ended within {} ms are broken off.", STOP_MS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
