package io.annealdb.data.http;

import com.codahale.metrics.MetricRegistry;
import io.annealdb.data.account.AccountSettings;
import io.annealdb.data.account.Accounts;
import io.annealdb.data.http.console.ClusterRepairs;
import io.annealdb.data.http.console.ClusterReports;
import io.annealdb.data.http.console.Console;
import io.annealdb.data.http.console.Operator;
import io.annealdb.data.http.console.WantedRepair;
import io.annealdb.data.image.ClusterView;
import io.annealdb.data.monitor.Statistic;
import io.annealdb.data.query.QueryRequest;
import io.annealdb.data.query.RunningQuery;
import io.annealdb.data.query.StatementAnswer;
import io.annealdb.data.query.Statements;
import io.annealdb.data.report.ClusterReport;
import io.annealdb.data.report.ClusterSnapshot;
import io.annealdb.data.report.RepairPreview;
import io.annealdb.data.report.RingReport;
import io.annealdb.data.tls.ServerCertificate;
import io.annealdb.data.write.Consistency;
import io.annealdb.data.write.PointsWriter;
import io.annealdb.data.write.WriteOutcome;
import io.annealdb.image.ClusterImage;
import io.annealdb.image.DatabaseInfo;
import io.annealdb.meta.client.InMemoryMeta;
import io.annealdb.meta.client.MetaUnavailableException;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.ShardId;
import io.annealdb.query.QueryException;
import io.annealdb.query.QueryMemory;
import io.annealdb.query.ResultSeries;
import io.annealdb.query.RunSink;
import io.annealdb.query.ast.SelectStatement;
import io.annealdb.query.ast.Statement;
import io.annealdb.repair.job.JobState;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** The real HTTP server on a free port, with hand-written collaborators behind it. */
final class ServedApi
        implements AutoCloseable,
                ClusterView,
                ClusterReports,
                ClusterRepairs,
                PointsWriter,
                Statements {
    static final Instant NOW = Instant.parse("2026-11-24T08:00:00.000000007Z");
    static final int BODY_BYTES_MAX = 100_000;
    static final int HELD_BYTES_MAX = 4_096;
    private static final Statistic STATISTIC =
            new Statistic(
                    "runtime", new TreeMap<>(Map.of("of", "a")), new TreeMap<>(Map.of("Sys", 7L)));
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    /** What the points writer was given. */
    static final int THREADS = 16;

    record Written(String database, String retentionPolicy, Rows rows, Consistency level) {}

    final List<Written> written = new CopyOnWriteArrayList<>();
    final List<String> executed = new CopyOnWriteArrayList<>();
    final List<QueryRequest> requests = new CopyOnWriteArrayList<>();
    final Map<String, Supplier<Iterator<ResultSeries>>> answers = new LinkedHashMap<>();
    final Map<String, List<SeriesColumns>> scans = new LinkedHashMap<>();
    final Map<String, SortedMap<ShardId, String>> incomplete = new LinkedHashMap<>();
    final MetricRegistry metrics = new MetricRegistry();

    final InMemoryMeta meta = new InMemoryMeta();

    /** By the clock that accounts see. */
    volatile Instant now = NOW;

    volatile ClusterImage image = ClusterImage.EMPTY;
    volatile WriteOutcome outcome = new WriteOutcome.Written(List.of(), 0);
    volatile boolean tooManyQueries;
    volatile Optional<String> trouble = Optional.empty();
    volatile String warning = "";
    volatile int open;
    volatile int cancelled;
    volatile boolean killed;

    private final HttpClient client = HttpClient.newHttpClient();
    final Accounts accounts;
    private final HttpServer server;

    ServedApi() throws IOException {
        this(AccountSettings.OFF);
    }

    ServedApi(HttpLimits limits) throws IOException {
        this(limits, AccountSettings.OFF, Optional.empty(), PATIENCE, PATIENCE);
    }

    ServedApi(AccountSettings settings) throws IOException {
        this(settings, Optional.empty());
    }

    ServedApi(Duration idleTimeout) throws IOException {
        this(HttpLimits.NONE, AccountSettings.OFF, Optional.empty(), idleTimeout, PATIENCE);
    }

    ServedApi(HttpLimits limits, Duration headerTimeout) throws IOException {
        this(limits, AccountSettings.OFF, Optional.empty(), PATIENCE, headerTimeout);
    }

    ServedApi(AccountSettings settings, Optional<ServerCertificate> certificate)
            throws IOException {
        this(HttpLimits.NONE, settings, certificate, PATIENCE, PATIENCE);
    }

    private ServedApi(
            HttpLimits limits,
            AccountSettings settings,
            Optional<ServerCertificate> certificate,
            Duration idleTimeout,
            Duration headerTimeout)
            throws IOException {
        HttpConfig config =
                new HttpConfig(
                        new InetSocketAddress("127.0.0.1", 0),
                        BODY_BYTES_MAX,
                        4L * BODY_BYTES_MAX,
                        2,
                        HELD_BYTES_MAX,
                        1 << 20,
                        THREADS / 4,
                        THREADS,
                        idleTimeout,
                        headerTimeout,
                        limits,
                        certificate);
        InstantSource clock = InstantSource.fixed(NOW);
        accounts = new Accounts(settings, this, () -> now, new Random(1), 1, metrics);
        server =
                HttpServer.start(
                        config,
                        this,
                        this,
                        this,
                        accounts,
                        metrics,
                        () -> List.of(STATISTIC),
                        new NodeHealth() {
                            @Override
                            public Optional<String> trouble() {
                                return trouble;
                            }

                            @Override
                            public String warning() {
                                return warning;
                            }
                        },
                        new Console(this, this),
                        clock,
                        1);
    }

    @Override
    public ClusterReport cluster() {
        return ClusterReport.of(
                new ClusterSnapshot(image, Optional.empty(), Map.of(), Map.of(), Set.of()),
                "data-1",
                NOW);
    }

    @Override
    public RingReport ring(ShardId shard) {
        return RingReport.NONE;
    }

    /** What operators have asked for, as whom. */
    final List<String> repairs = new CopyOnWriteArrayList<>();

    @Override
    public RepairPreview preview(Operator by, ShardId shard) {
        repairs.add(by.authorization() + (by.known() ? "" : "?") + " previews " + shard);
        return new RepairPreview(
                shard.value(), "", null, "data-1", List.of(), "", List.of(), 0, 0, 0, 0);
    }

    @Override
    public String start(Operator by, WantedRepair wanted) {
        repairs.add(by.authorization() + (by.known() ? "" : "?") + " starts " + wanted);
        return "r-1";
    }

    @Override
    public JobState change(Operator by, String job, JobState wanted) {
        repairs.add(
                by.authorization() + (by.known() ? "" : "?") + " changes " + job + " to " + wanted);
        return wanted;
    }

    void checkBlockedQueries() {
        server.checkClients();
    }

    int port() {
        return server.port();
    }

    /** Begins anew for the next test. */
    void forget() {
        written.clear();
        executed.clear();
        requests.clear();
        answers.clear();
        scans.clear();
        incomplete.clear();
        outcome = new WriteOutcome.Written(List.of(), 0);
        tooManyQueries = false;
        trouble = Optional.empty();
        now = now.plusSeconds(1);
    }

    // What clients do.

    HttpRequest.Builder request(String pathAndQuery) {
        return HttpRequest.newBuilder(
                URI.create("http://127.0.0.1:" + server.port() + pathAndQuery));
    }

    HttpResponse<String> send(HttpRequest.Builder request) {
        try {
            return client.send(
                    request.timeout(Duration.ofSeconds(20)).build(),
                    HttpResponse.BodyHandlers.ofString());
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    HttpResponse<byte[]> sendForBytes(HttpRequest.Builder request) {
        try {
            return client.send(
                    request.timeout(Duration.ofSeconds(20)).build(),
                    HttpResponse.BodyHandlers.ofByteArray());
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    HttpResponse<String> get(String pathAndQuery) {
        return send(request(pathAndQuery));
    }

    HttpResponse<String> post(String pathAndQuery, String body) {
        return send(request(pathAndQuery).POST(HttpRequest.BodyPublishers.ofString(body)));
    }

    HttpResponse<String> query(String... namesAndValues) {
        return get("/query?" + form(namesAndValues));
    }

    static String form(String... namesAndValues) {
        StringBuilder form = new StringBuilder();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            form.append(i == 0 ? "" : "&")
                    .append(namesAndValues[i])
                    .append('=')
                    .append(URLEncoder.encode(namesAndValues[i + 1], StandardCharsets.UTF_8));
        }
        return form.toString();
    }

    // What the server finds behind it.

    /** A statement answers a series of rows {@code time, v}. */
    void answers(String statement, int rows) {
        answers.put(statement, () -> List.of(series("m", rows)).iterator());
    }

    static ResultSeries series(String name, int rows) {
        return new ResultSeries(
                name, Map.of(), List.of("time", "v"), true, countedRows(rows, () -> {}));
    }

    static Iterator<Object[]> countedRows(int rows, Runnable atEnd) {
        return new Iterator<>() {
            private long next;

            @Override
            public boolean hasNext() {
                if (next == rows) {
                    atEnd.run();
                }
                return next < rows;
            }

            @Override
            public Object[] next() {
                return new Object[] {next * 1_000_000_000, (double) next++};
            }
        };
    }

    void lacks(String statement, long shard, String why) {
        incomplete.computeIfAbsent(statement, s -> new TreeMap<>()).put(new ShardId(shard), why);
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
    public Optional<DatabaseInfo> database(String name) {
        return name.equals("db")
                ? Optional.of(new DatabaseInfo(1, "db", "autogen", List.of()))
                : Optional.empty();
    }

    @Override
    public WriteOutcome write(
            String database, String retentionPolicy, Rows rows, Consistency level) {
        written.add(new Written(database, retentionPolicy, rows, level));
        if (retentionPolicy.equals("slow")) {
            slowPolicy.join();
        }
        return outcome;
    }

    /** What writes that do not block wait for; null if none is taken. */
    volatile CompletableFuture<Void> owners;

    /** What blocking writes to the policy "slow" wait for. */
    final CompletableFuture<Void> slowPolicy = new CompletableFuture<>();

    final List<Rows> nonBlocking = new CopyOnWriteArrayList<>();

    @Override
    public Optional<CompletableFuture<WriteOutcome>> tryWrite(
            String database, String retentionPolicy, Rows rows, Consistency level) {
        if (owners == null || database(database).isEmpty()) {
            return Optional.empty();
        }
        nonBlocking.add(rows);
        return Optional.of(owners.thenApply(none -> outcome));
    }

    @Override
    public RunningQuery begin(Supplier<String> text, String database) {
        if (tooManyQueries) {
            throw new QueryException("max-concurrent-queries limit exceeded(1, 1)");
        }
        return new RunningQuery() {
            @Override
            public void cancel() {
                cancelled++;
            }

            @Override
            public boolean isEnded() {
                return killed;
            }

            @Override
            public <T> T call(Supplier<T> peers) {
                return peers.get();
            }

            @Override
            public QueryMemory.Room room() {
                return QueryMemory.ofHeap().enter();
            }

            @Override
            public BooleanSupplier cancelled() {
                return () -> false;
            }

            @Override
            public void close() {}
        };
    }

    @Override
    public synchronized StatementAnswer execute(
            Statement statement, QueryRequest request, RunningQuery running) {
        String text = statement.toString();
        executed.add(text);
        requests.add(request);
        Supplier<Iterator<ResultSeries>> answer = answers.get(text);
        if (answer == null) {
            answer = new ArrayList<ResultSeries>()::iterator;
        }
        Iterator<ResultSeries> series = answer.get();
        open++;
        return new StatementAnswer() {
            private boolean closed;

            @Override
            public SortedMap<ShardId, String> incomplete() {
                return incomplete.getOrDefault(text, new TreeMap<>());
            }

            @Override
            public void seal() {}

            @Override
            public boolean hasNext() {
                return series.hasNext();
            }

            @Override
            public ResultSeries next() {
                return series.next();
            }

            @Override
            public void close() {
                open -= closed ? 0 : 1;
                closed = true;
            }
        };
    }

    @Override
    public synchronized Set<ShardId> scan(
            SelectStatement select, QueryRequest request, RunningQuery running, RunSink runs) {
        String text = select.toString();
        executed.add(text);
        scans.getOrDefault(text, List.of()).forEach(runs::add);
        return incomplete.getOrDefault(text, new TreeMap<>()).keySet();
    }

    @Override
    public void close() {
        server.close();
    }
}
