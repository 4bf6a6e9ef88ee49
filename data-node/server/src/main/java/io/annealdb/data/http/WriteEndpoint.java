package io.annealdb.data.http;

import com.codahale.metrics.Meter;
import com.codahale.metrics.MetricRegistry;
import com.codahale.metrics.Timer;
import com.google.common.collect.Iterators;
import io.annealdb.data.image.ClusterView;
import io.annealdb.data.monitor.SummedTimer;
import io.annealdb.data.write.Consistency;
import io.annealdb.data.write.PointsWriter;
import io.annealdb.data.write.WriteOutcome;
import io.annealdb.meta.client.MetaUnavailableException;
import io.annealdb.points.line.ParsedLines;
import io.annealdb.points.line.Precision;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * {@code /write}, {@code /api/v2/write} and {@code /api/v1/prom/write}: bodies to points, outcomes
 * to InfluxDB's words.
 *
 * <pre>
 *   body ─▶ {@link RequestBody} ─▶ {@link Format} ─▶ PointsWriter ─▶ 204, or what was wrong with which lines
 * </pre>
 */
final class WriteEndpoint implements Endpoint {
    private static final long NS_PER_S = 1_000_000_000;

    /**
     * Where the points go.
     *
     * @param retentionPolicy empty for the default
     */
    record Target(String database, String retentionPolicy, Precision precision) {}

    /** How points are written in a body: LineProtocol is one way. */
    @FunctionalInterface
    interface Format {
        /**
         * @param precision of the times in the body
         * @param now ns, of points without a time
         * @return one piece at least, each read when it is asked for; that throws a {@link Refusal}
         *     if nothing in it can be read
         */
        Iterator<ParsedLines> parse(byte[] body, int length, Precision precision, long now);

        /** For a format that is read in one piece; the body is let go of with that. */
        static Iterator<ParsedLines> whole(Supplier<ParsedLines> parser) {
            return Iterators.transform(
                    Iterators.consumingIterator(new ArrayList<>(List.of(parser)).iterator()),
                    Supplier::get);
        }
    }

    private final Function<Parameters, Target> target;
    private final Format format;
    private final PointsWriter points;
    private final ClusterView cluster;
    private final InstantSource clock;
    private final int bodyBytesMax;
    private final BodyBudget bodies;
    private final RowsBudget parsed;
    private final Meter bytesRead;
    private final Meter linesRefused;
    private final Timer writes;

    WriteEndpoint(
            Function<Parameters, Target> target,
            Format format,
            PointsWriter points,
            ClusterView cluster,
            InstantSource clock,
            int bodyBytesMax,
            BodyBudget bodies,
            RowsBudget parsed,
            MetricRegistry metrics) {
        this.target = target;
        this.format = format;
        this.points = points;
        this.cluster = cluster;
        this.clock = clock;
        this.bodyBytesMax = bodyBytesMax;
        this.bodies = bodies;
        this.parsed = parsed;
        this.bytesRead = metrics.meter("http.write.bytes");
        this.linesRefused = metrics.meter("http.write.lines.refused");
        this.writes = SummedTimer.in(metrics, "http.write");
    }

    /** The parameters of InfluxDB 1.x: {@code db}, {@code rp}, {@code precision}. */
    static Target version1(Parameters query) {
        String precision = query.get("precision");
        try {
            return new Target(query.get("db"), query.get("rp"), Precision.parse(precision));
        } catch (IllegalArgumentException e) {
            throw new Refusal(400, e.getMessage());
        }
    }

    /** Those of 2.x: {@code bucket} is {@code database/policy}, and units have other names. */
    static Target version2(Parameters query) {
        String unit = query.get("precision");
        Precision precision =
                switch (unit) {
                    case "", "ns" -> Precision.NANOSECOND;
                    case "us" -> Precision.MICROSECOND;
                    case "ms" -> Precision.MILLISECOND;
                    case "s" -> Precision.SECOND;
                    default ->
                            throw new Refusal(
                                    400,
                                    "invalid precision \"" + unit + "\" (use ns, us, ms or s)");
                };
        String bucket = query.get("bucket");
        int slash = bucket.indexOf('/');
        if (bucket.isEmpty()) {
            throw new Refusal(
                    404,
                    "bucket name \"\" is missing a slash; not in"
                            + " \"database/retention-policy\" format");
        }
        if (slash == 0) {
            throw new Refusal(
                    404,
                    "bucket name \"" + bucket + "\" is in db/rp form but has an empty database");
        }
        return slash < 0
                ? new Target(bucket, "", precision)
                : new Target(bucket.substring(0, slash), bucket.substring(slash + 1), precision);
    }

    @Override
    public void serve(Exchange exchange) throws IOException {
        try (Timer.Context timed = writes.time()) {
            Target to = target.apply(exchange.query());
            requireDatabase(cluster, to.database);
            exchange.access().checkWrite(to.database);
            write(exchange, to).refuseIfAny();
            exchange.reply(204, "application/json");
        }
    }

    @Override
    public Optional<CompletableFuture<Void>> tryServe(Exchange exchange, byte[] body) {
        if (body.length > bodyBytesMax) {
            return Optional.empty();
        }
        Timer.Context timed = writes.time();
        Target to = target.apply(exchange.query());
        exchange.access().checkWrite(to.database);
        Consistency level = consistency(exchange.query().get("consistency"));
        Iterator<ParsedLines> pieces = format.parse(body, body.length, to.precision, nowNanos());
        ParsedLines lines = pieces.next();
        if (pieces.hasNext()
                || lines.rows().isEmpty()
                || !lines.errors().isEmpty()
                || !lines.refused().isEmpty()) {
            return Optional.empty();
        }
        return points.tryWrite(to.database, to.retentionPolicy, lines.rows(), level)
                .map(write ->
                        write.thenAccept(outcome -> {
                            timed.stop();
                            bytesRead.mark(body.length);
                            UnstoredLines unstored = new UnstoredLines();
                            check(outcome, unstored);
                            unstored.refuseIfAny();
                        }));
    }

    private long nowNanos() {
        Instant time = clock.instant();
        return time.getEpochSecond() * NS_PER_S + time.getNano();
    }

    /**
     * @throws Refusal if no name is given, or none that meta knows
     */
    static void requireDatabase(ClusterView cluster, String name) {
        if (name.isEmpty()) {
            throw new Refusal(400, "database is required");
        }
        try {
            if (cluster.database(name).isEmpty()) {
                throw new Refusal(404, "database not found: \"" + name + "\"");
            }
        } catch (MetaUnavailableException e) {
            throw new Refusal(503, e.getMessage());
        }
    }

    private UnstoredLines write(Exchange exchange, Target to) throws IOException {
        UnstoredLines unstored = new UnstoredLines();
        RequestBody body = RequestBody.read(exchange, bodyBytesMax, bodies);
        try {
            bytesRead.mark(body.length());

            Iterator<ParsedLines> pieces =
                    format.parse(body.bytes(), body.length(), to.precision, nowNanos());
            while (pieces.hasNext()) {
                try (RowsBudget.Held piece = parsed.parse(body.length(), pieces::next)) {
                    if (!pieces.hasNext()) {
                        body.close(); // its room is for others while the owners are waited for
                    }
                    ParsedLines lines = piece.lines();
                    linesRefused.mark(lines.errors().size());
                    unstored.add(lines);
                    if (!lines.rows().isEmpty()) {
                        Consistency level = consistency(exchange.query().get("consistency"));
                        check(
                                points.write(to.database, to.retentionPolicy, lines.rows(), level),
                                unstored);
                    }
                }
            }
        } finally {
            body.close();
        }
        return unstored;
    }

    private static Consistency consistency(String name) {
        try {
            return Consistency.parse(name);
        } catch (IllegalArgumentException e) {
            throw new Refusal(400, e.getMessage());
        }
    }

    private static void check(WriteOutcome outcome, UnstoredLines unstored) {
        if (outcome instanceof WriteOutcome.Written written) {
            unstored.add(written);
        } else if (outcome instanceof WriteOutcome.DatabaseNotFound missing) {
            throw new Refusal(404, missing.message());
        } else if (outcome instanceof WriteOutcome.PolicyNotFound missing) {
            throw new Refusal(500, missing.message());
        } else if (outcome instanceof WriteOutcome.NotEnoughOwners few) {
            throw new Refusal(503, few.message());
        } else if (outcome instanceof WriteOutcome.Unavailable unavailable) {
            throw new Refusal(503, unavailable.message());
        }
    }
}
