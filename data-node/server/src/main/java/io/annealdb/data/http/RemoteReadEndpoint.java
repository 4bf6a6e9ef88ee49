package io.annealdb.data.http;

import com.codahale.metrics.MetricRegistry;
import com.codahale.metrics.Timer;
import io.annealdb.data.http.answer.DocumentBytes;
import io.annealdb.data.http.prometheus.MessageTooLargeException;
import io.annealdb.data.http.prometheus.RemoteSeries;
import io.annealdb.data.image.ClusterView;
import io.annealdb.data.query.QueryRequest;
import io.annealdb.data.query.ReadMode;
import io.annealdb.data.query.RunningQuery;
import io.annealdb.data.query.Statements;
import io.annealdb.points.ShardId;
import io.annealdb.query.QueryException;
import io.annealdb.query.ast.SelectStatement;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;

/** {@code /api/v1/prom/read}: what Prometheus wrote, or others, as series of samples. */
final class RemoteReadEndpoint implements Endpoint {
    private final Statements executor;
    private final ClusterView cluster;
    private final PrometheusBody prometheus;
    private final HttpConfig config;
    private final BodyBudget bodies;
    private final QueryLine line;
    private final Timer reads;

    RemoteReadEndpoint(
            Statements executor,
            ClusterView cluster,
            PrometheusBody prometheus,
            HttpConfig config,
            BodyBudget bodies,
            QueryLine line,
            MetricRegistry metrics) {
        this.executor = executor;
        this.cluster = cluster;
        this.prometheus = prometheus;
        this.config = config;
        this.bodies = bodies;
        this.line = line;
        this.reads = metrics.timer("http.prometheus.read");
    }

    @Override
    public void serve(Exchange exchange) throws IOException {
        try (Timer.Context timed = reads.time()) {
            String database = exchange.query().get("db");
            WriteEndpoint.requireDatabase(cluster, database);
            List<SelectStatement> statements = statements(exchange);
            exchange.access().checkQuery(List.copyOf(statements), database);
            QueryRequest request =
                    new QueryRequest(
                            database,
                            exchange.query().get("rp"),
                            ReadMode.CLUSTER,
                            false,
                            exchange.access());
            answer(exchange, statements, request);
        }
    }

    private List<SelectStatement> statements(Exchange exchange) throws IOException {
        try (RequestBody body = RequestBody.read(exchange, config.bodyBytesMax(), bodies)) {
            return prometheus.statements(body.bytes(), body.length());
        }
    }

    private void answer(Exchange exchange, List<SelectStatement> statements, QueryRequest request)
            throws IOException {
        BooleanSupplier abandoned = exchange.clientGone();
        try (QueryLine.Turn turn = line.await(statements);
                RunningQuery running =
                        executor.begin(() -> QueryEndpoint.text(statements), request.database())) {
            running.askedBy(exchange.access().user(), exchange.sender());
            exchange.onBroken(running::cancel);
            turn.cancelWhen(abandoned, running::cancel);
            RemoteSeries series =
                    new RemoteSeries(
                            config.documentBytesMax(),
                            new DocumentBytes(() -> running.room().spill()));
            SortedSet<ShardId> incomplete = new TreeSet<>();
            for (SelectStatement statement : statements) {
                series.beginSelection();
                incomplete.addAll(executor.scan(statement, request, running, series));
                running.answered(series.endSelection());
            }
            if (!incomplete.isEmpty()) {
                exchange.setHeader("X-Anneal-Incomplete", StatementRun.named(incomplete));
            }
            exchange.setHeader("Content-Encoding", "snappy");
            OutputStream body =
                    turn.to(
                            exchange.open(200, "application/x-protobuf", -1),
                            () -> exchange.abortIfEnded(running));
            series.packTo(body);
            body.close(); // not after a failure: the body would look whole
        } catch (QueryException e) {
            if (exchange.replied()) {
                throw e;
            }
            throw new Refusal(e.passes() ? 503 : 400, e.getMessage());
        } catch (MessageTooLargeException e) {
            throw new Refusal(
                    400,
                    "more than the "
                            + config.documentBytesMax()
                            + " bytes that an answer may have; select fewer series or less time");
        }
    }
}
