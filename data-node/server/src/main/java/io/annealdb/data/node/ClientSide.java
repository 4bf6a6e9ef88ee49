package io.annealdb.data.node;

import com.codahale.metrics.Counter;
import com.codahale.metrics.MetricRegistry;
import io.annealdb.data.account.Accounts;
import io.annealdb.data.continuous.ContinuousQueries;
import io.annealdb.data.http.HttpConfig;
import io.annealdb.data.http.HttpServer;
import io.annealdb.data.http.NodeHealth;
import io.annealdb.data.http.ServerVersion;
import io.annealdb.data.http.console.ClusterRepairs;
import io.annealdb.data.http.console.Console;
import io.annealdb.data.http.console.LiveCluster;
import io.annealdb.data.monitor.MetricsStore;
import io.annealdb.data.monitor.MonitorTables;
import io.annealdb.data.monitor.NodeDiagnostics;
import io.annealdb.data.monitor.NodeStatistics;
import io.annealdb.data.peer.ReadWatchdog;
import io.annealdb.data.query.StatementExecutor;
import io.annealdb.data.subscriber.SubscribedWriter;
import io.annealdb.meta.client.MetaService;
import io.annealdb.points.Stamp;
import io.annealdb.points.time.ClusterTime;
import io.annealdb.points.time.DistinctInstants;
import io.annealdb.points.time.Scheduler;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * What clients see of a node: the HTTP API, and all that only it needs. Statements, accounts,
 * subscriptions and continuous queries are wired here.
 */
final class ClientSide {
    private static final Duration LOOK_FOR_OVERDUE = Duration.ofSeconds(1);
    private static final Duration OUTDATED_SCANS_INTERVAL = Duration.ofSeconds(1);
    private static final Duration SLOW_CLIENTS_INTERVAL = Duration.ofSeconds(1);

    private ClientSide() {}

    /**
     * Serves clients of a node whose parts have started.
     *
     * @param http where to listen
     * @param repairs that its console starts
     * @param trouble why the node does not do its work; empty if it does
     * @param opened closes what is started here
     */
    static HttpServer serve(
            NodeSurroundings around,
            DataNodeParts parts,
            InetSocketAddress http,
            ClusterRepairs repairs,
            Supplier<Optional<String>> trouble,
            OpenedParts opened)
            throws IOException {
        DataNodeConfig config = around.config();
        ClusterTime clock = around.clock();
        Scheduler scheduler = around.scheduler();
        MetaService meta = around.meta();
        MetricRegistry metrics = around.metrics();
        SecureRandom secrets = new SecureRandom();
        SubscribedWriter points =
                opened.keep(
                        new SubscribedWriter(
                                parts.points(), parts.images(), config.subscriber(), metrics));
        parts.images().onChange(points::follow);
        NodeStatistics statistics =
                new NodeStatistics(
                        metrics, parts.engine(), http.getHostString() + ":" + http.getPort());
        NodeDiagnostics diagnostics =
                new NodeDiagnostics(ServerVersion.influx(), config.node().name(), clock);
        MetricsStore store =
                opened.keep(
                        new MetricsStore(
                                config.monitor(),
                                config.node().name(),
                                statistics::now,
                                parts.images(),
                                meta,
                                parts.points(),
                                scheduler,
                                clock));
        store.start();
        StatementExecutor statements =
                new StatementExecutor(
                        parts.images(),
                        meta,
                        parts.self(),
                        parts.ownCopies(),
                        parts::trouble,
                        parts.peers(),
                        parts.health(),
                        parts.ownerChoice(),
                        parts.deletes(),
                        points,
                        config.querySettings(),
                        parts.queries(),
                        new MonitorTables(statistics::now, diagnostics::now),
                        clock,
                        secrets,
                        scheduler::execute);
        Accounts accounts =
                new Accounts(
                        config.http().accounts(),
                        parts.images(),
                        clock::confirmed,
                        secrets,
                        Math.max(1, Runtime.getRuntime().availableProcessors() / 2),
                        metrics);
        ContinuousQueries continuous =
                opened.keep(
                        new ContinuousQueries(
                                config.continuous(),
                                parts.self(),
                                parts.images(),
                                meta,
                                parts.health(),
                                () -> parts.superseded().isPresent(),
                                statements,
                                scheduler,
                                clock::confirmed,
                                () -> Instant.ofEpochMilli(Stamp.millisOf(around.hybrid().now())),
                                around.steady(),
                                metrics));
        continuous.start();
        Scheduler.Task overdue = scheduler.every(LOOK_FOR_OVERDUE, parts.queries()::endOverdue);
        opened.keep(overdue::cancel);
        opened.keep(scheduler.every(ReadWatchdog.TICK, parts.watchdog::tick)::cancel);
        Counter renewed = metrics.counter("query.renewed");
        Scheduler.Task outdated =
                scheduler.every(
                        OUTDATED_SCANS_INTERVAL,
                        () -> renewed.inc(parts.ownCopies().boundOutdatedScans()));
        opened.keep(outdated::cancel);
        HeapWatch heap = new HeapWatch(() -> makeRoom(parts, renewed));
        opened.keep(heap::close);
        HttpConfig served =
                HttpConfig.defaults(
                        http,
                        config.http().bodyBytesMax(),
                        config.http().limits(),
                        config.http().certificate());
        HttpServer api =
                HttpServer.start(
                        served,
                        parts.images(),
                        points,
                        statements,
                        accounts,
                        metrics,
                        statistics::now,
                        health(
                                trouble,
                                parts,
                                new CatchUp(
                                        parts.engine()::isNewestPending,
                                        parts::hintHolders,
                                        around.steady()::millis)),
                        new Console(
                                new LiveCluster(
                                        parts.self(),
                                        parts.images(),
                                        parts.calls()::status,
                                        parts.peers(),
                                        meta,
                                        scheduler::execute,
                                        clock),
                                repairs),
                        new DistinctInstants(clock),
                        parts.self().value());
        opened.keep(api::close);
        Scheduler.Task slowClients = scheduler.every(SLOW_CLIENTS_INTERVAL, api::checkClients);
        opened.keep(slowClients::cancel);
        return api;
    }

    /** Does the least harmful thing that frees heap; the next collection says whether that did. */
    private static void makeRoom(DataNodeParts parts, Counter renewed) {
        int scans = parts.ownCopies().releaseOutdatedScans();
        renewed.inc(scans);
        if (scans == 0 && !parts.queries().endLargest(HeapWatch::isFullWithoutGarbage)) {
            parts.engine().heapIsNearlyFull(HeapWatch::liveShare);
        }
    }

    private static NodeHealth health(
            Supplier<Optional<String>> trouble, DataNodeParts parts, CatchUp catchUp) {
        return new NodeHealth() {
            @Override
            public Optional<String> catchingUp() {
                return catchUp.pending();
            }

            @Override
            public Optional<String> trouble() {
                return trouble.get();
            }

            @Override
            public String warning() {
                return parts.warning();
            }
        };
    }
}
