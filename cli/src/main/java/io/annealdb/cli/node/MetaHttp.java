package io.annealdb.cli.node;

import com.codahale.metrics.MetricRegistry;
import com.google.common.util.concurrent.ThreadFactoryBuilder;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.annealdb.cli.connect.HostPort;
import io.annealdb.data.http.HealthText;
import io.annealdb.data.http.PrometheusText;
import io.annealdb.data.http.ServerVersion;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;

/**
 * What a meta node tells programs that watch it: {@code /metrics}, for what the leader knows of
 * repairs stands nowhere else; {@code /ping}, that it lives; {@code /health}, whether there is a
 * leader.
 */
final class MetaHttp implements Closeable {
    private static final int NO_BODY = -1;
    private static final int THREADS = 8;

    /** For a request to arrive, and for its reply to leave; the JDK would wait for ever. */
    private static final String EXCHANGE_SECONDS_MAX = "10";

    private final HttpServer server;

    /** Without them one client that stalls would keep the server from all others. */
    private final ExecutorService threads;

    private MetaHttp(HttpServer server, ExecutorService threads) {
        this.server = server;
        this.threads = threads;
    }

    /**
     * @param address {@code host:port} or {@code :port}
     * @param isLed whether the node knows a leader
     * @throws IOException with a line for the operator, if the port is taken
     */
    static MetaHttp start(String address, MetricRegistry metrics, BooleanSupplier isLed)
            throws IOException {
        PrometheusText text = new PrometheusText(metrics);
        System.getProperties().putIfAbsent("sun.net.httpserver.maxReqTime", EXCHANGE_SECONDS_MAX);
        System.getProperties().putIfAbsent("sun.net.httpserver.maxRspTime", EXCHANGE_SECONDS_MAX);
        HttpServer server;
        try {
            server = HttpServer.create(bind(address), 0);
        } catch (IOException e) {
            throw new IOException(
                    "[meta] http-bind-address "
                            + address
                            + " cannot be listened on: "
                            + e.getMessage()
                            + ". Free the port, or set another one.",
                    e);
        }
        server.createContext(
                "/metrics", exchange -> reply(exchange, 200, text.contentType(), text.now()));
        server.createContext("/ping", MetaHttp::pong);
        String version = ServerVersion.influx();
        server.createContext(
                "/health", exchange -> health(exchange, version, isLed.getAsBoolean()));
        ExecutorService threads =
                Executors.newFixedThreadPool(
                        THREADS,
                        new ThreadFactoryBuilder()
                                .setNameFormat("meta-http-%d")
                                .setDaemon(true)
                                .build());
        server.setExecutor(threads);
        server.start();
        return new MetaHttp(server, threads);
    }

    private static InetSocketAddress bind(String address) {
        if (address.startsWith(":")) {
            return new InetSocketAddress(Integer.parseInt(address.substring(1)));
        }
        HostPort parsed = HostPort.parse(address);
        return new InetSocketAddress(parsed.host(), parsed.port());
    }

    private static void pong(HttpExchange exchange) throws IOException {
        try (exchange) {
            exchange.sendResponseHeaders(204, NO_BODY);
        }
    }

    private static void health(HttpExchange exchange, String version, boolean isLed)
            throws IOException {
        Optional<String> trouble =
                isLed
                        ? Optional.empty()
                        : Optional.of(
                                "no quorum: the meta nodes have no leader. More than half of them"
                                        + " have to live and to reach each other.");
        String text = HealthText.of(version, trouble, "ready for changes of the cluster");
        reply(
                exchange,
                isLed ? 200 : 503,
                "application/json",
                text.getBytes(StandardCharsets.UTF_8));
    }

    private static void reply(HttpExchange exchange, int status, String type, byte[] body)
            throws IOException {
        try (exchange) {
            exchange.getResponseHeaders().set("Content-Type", type);
            if (exchange.getRequestMethod().equals("HEAD")) {
                exchange.sendResponseHeaders(status, NO_BODY);
                return;
            }
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdown();
    }
}
