package io.annealdb.data.http;

import com.codahale.metrics.Meter;
import com.codahale.metrics.MetricRegistry;
import com.codahale.metrics.Timer;
import com.google.common.collect.Iterables;
import io.annealdb.data.account.Access;
import io.annealdb.data.http.answer.AnswerBuffer;
import io.annealdb.data.http.answer.AnswerFormat;
import io.annealdb.data.http.answer.CsvAnswer;
import io.annealdb.data.http.answer.Epoch;
import io.annealdb.data.http.answer.JsonAnswer;
import io.annealdb.data.http.answer.MsgpackAnswer;
import io.annealdb.data.monitor.SummedTimer;
import io.annealdb.data.query.QueryRequest;
import io.annealdb.data.query.ReadMode;
import io.annealdb.data.query.RunningQuery;
import io.annealdb.data.query.Statements;
import io.annealdb.meta.client.account.AccessRefusedException;
import io.annealdb.query.QueryException;
import io.annealdb.query.Spill;
import io.annealdb.query.ast.Statement;
import io.annealdb.query.grammar.InfluxQl;
import io.annealdb.query.grammar.ParseException;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * {@code /query}: a text of InfluxQL to answers.
 *
 * <pre>
 *   form, URL ─▶ {@link QueryForm} ─▶ InfluxQl ─▶ {@link StatementRun} ─▶ {@link AnswerFormat} ─▶ {@link AnswerBuffer} ─▶ reply
 * </pre>
 */
final class QueryEndpoint implements Endpoint {
    private static final Logger LOG = LoggerFactory.getLogger(QueryEndpoint.class);

    private static final long CHUNK_ROWS = 10_000;

    /**
     * Letters of a text from which on it takes so much memory that one is parsed after the other.
     */
    private static final int LONG_TEXT = 1 << 16;

    /** A text of more characters is parsed once it has its turn. */
    private static final int PARSED_AT_ONCE_MAX = 1 << 13;

    /** Fewer letters than that cannot fill a stack. */
    private static final int SHORT_TEXT = 1 << 12;

    private final Statements executor;
    private final HttpConfig config;
    private final BodyBudget bodies;
    private final QueryLine line;
    private final Semaphore longTexts = new Semaphore(1);
    private final Executor helpers;
    private final Timer queries;
    private final Meter incompleteAnswers;

    /**
     * @param helpers write parts of large answers, and run queries that nobody waits for
     */
    QueryEndpoint(
            Statements executor,
            HttpConfig config,
            BodyBudget bodies,
            QueryLine line,
            Executor helpers,
            MetricRegistry metrics) {
        this.executor = executor;
        this.line = line;
        this.helpers = helpers;
        this.config = config;
        this.bodies = bodies;
        this.queries = SummedTimer.in(metrics, "http.query");
        this.incompleteAnswers = metrics.meter("http.query.incomplete");
    }

    @Override
    public void serve(Exchange exchange) throws IOException {
        try (Timer.Context timed = queries.time()) {
            String accepted = accepted(exchange.header("Accept"));
            Parameters form = QueryForm.read(exchange, config.bodyBytesMax(), bodies);
            boolean pretty = form.get("pretty").equals("true");
            exchange.writeErrorsAs(buffer -> errorFormat(accepted, buffer, pretty));
            int length = form.get("q").length() + form.get("params").length();
            if (length <= PARSED_AT_ONCE_MAX || mustNotWait(form)) {
                answer(exchange, form, accepted, pretty, line::await);
                return;
            }
            try (QueryLine.Turn turn = line.awaitUnparsed(length)) {
                answer(exchange, form, accepted, pretty, statements -> turn);
            }
        }
    }

    /** As far as that shows before the text is parsed. */
    private static boolean mustNotWait(Parameters form) {
        return form.get("async").equals("true")
                || form.get("q").stripLeading().regionMatches(true, 0, "KILL", 0, "KILL".length());
    }

    private void answer(
            Exchange exchange,
            Parameters form,
            String accepted,
            boolean pretty,
            Function<List<Statement>, QueryLine.Turn> turnOf)
            throws IOException {
        List<Statement> statements = parse(form);
        StatementAudit audit = StatementAudit.of(exchange);
        try {
            exchange.access().checkQuery(statements, form.get("db"));
        } catch (AccessRefusedException e) {
            audit.refused(statements, e);
            throw e;
        }
        QueryRequest request = request(form, exchange.access());
        Supplier<String> shown = shown(statements, form);
        if (form.get("async").equals("true")) {
            refuseIfStale(statements, exchange);
            String sender = exchange.sender();
            helpers.execute(
                    () -> runUnread(statements, shown, request, exchange.id(), sender, audit));
            exchange.reply(204, "application/json");
            return;
        }
        // A SELECT INTO goes on when a proxy's patience has ended.
        BooleanSupplier abandoned =
                Iterables.any(statements, Statement::changes) ? () -> false : exchange.clientGone();
        try (QueryLine.Turn turn = turnOf.apply(statements);
                RunningQuery running = begin(statements, shown, request)) {
            refuseIfStale(statements, exchange);
            running.askedBy(exchange.access().user(), exchange.sender());
            exchange.onBroken(running::cancel);
            turn.cancelWhen(abandoned, running::cancel);
            StatementRun run =
                    new StatementRun(
                            statements,
                            executor,
                            request,
                            running,
                            audit,
                            exchange.id(),
                            exchange.method().equals("GET"),
                            chunkRows(form),
                            config.limits().rowsMax());
            AnswerBuffer buffer = buffer(exchange, contentType(accepted), run, turn, running);
            Epoch epoch = Epoch.parse(form.get("epoch"));
            run.writeTo(format(accepted, buffer, epoch, pretty, () -> running.room().spill()));
        } catch (QueryException tooMany) {
            AnswerBuffer buffer =
                    new AnswerBuffer(
                            config.heldBytesMax(),
                            bytes -> exchange.open(200, contentType(accepted), bytes));
            AnswerFormat format = errorFormat(accepted, buffer, pretty);
            format.begin();
            format.beginStatement(0);
            format.failStatement(tooMany.getMessage());
            format.end();
            format.finish();
        }
    }

    /**
     * Its client has probably made the change through another node, perhaps hours ago: a second
     * DELETE or DROP would take what was written since.
     */
    private void refuseIfStale(List<Statement> statements, Exchange exchange) throws IOException {
        if (Iterables.any(statements, Statement::changes)
                && line.followsPause()
                && exchange.clientGone().getAsBoolean()) {
            LOG.warn(
                    "A change from {} is not made: this node was frozen, and the client has gone.",
                    exchange.sender());
            throw new Refusal(
                    503, "this node was frozen, and the connection is closed; send it again");
        }
    }

    private RunningQuery begin(
            List<Statement> statements, Supplier<String> shown, QueryRequest request) {
        return QueryLine.areAboutQueries(statements)
                ? executor.beginAboutQueries(shown, request.database())
                : executor.begin(shown, request.database());
    }

    private List<Statement> parse(Parameters form) throws IOException {
        String text = form.get("q").strip();
        if (text.isEmpty()) {
            throw new Refusal(400, "missing required parameter \"q\"");
        }
        boolean isLong = text.length() > LONG_TEXT;
        if (isLong) {
            longTexts.acquireUninterruptibly();
        }
        try {
            return InfluxQl.parse(text, BindParameters.parse(form.get("params")));
        } catch (ParseException e) {
            throw new Refusal(400, e.getMessage());
        } catch (StackOverflowError e) {
            throw new Refusal(400, "error parsing query: nested too deeply");
        } finally {
            if (isLong) {
                longTexts.release();
            }
        }
    }

    /** A long text is made now: it may nest too deeply for the stacks of those who look. */
    private static Supplier<String> shown(List<Statement> statements, Parameters form) {
        if (form.get("q").length() < SHORT_TEXT) {
            return () -> text(statements);
        }
        String text = text(statements);
        return () -> text;
    }

    /** What others see of statements: no password is in it. */
    static String text(List<? extends Statement> statements) {
        return statements.stream().map(Statement::toString).collect(Collectors.joining("; "));
    }

    private static QueryRequest request(Parameters form, Access access) {
        String replica = form.get("replica");
        if (!replica.isEmpty() && !replica.equals("local")) {
            throw new Refusal(400, "invalid replica \"" + replica + "\" (use local)");
        }
        String require = form.get("require");
        if (!require.isEmpty() && !require.equals("complete")) {
            throw new Refusal(400, "invalid require \"" + require + "\" (use complete)");
        }
        return new QueryRequest(
                form.get("db"),
                form.get("rp"),
                replica.isEmpty() ? ReadMode.CLUSTER : ReadMode.LOCAL,
                !require.isEmpty(),
                access);
    }

    /** 0 for an answer in one piece. */
    private static long chunkRows(Parameters form) {
        if (!form.get("chunked").equals("true")) {
            return 0;
        }
        try {
            long rows = Long.parseLong(form.get("chunk_size"));
            return rows > 0 ? rows : CHUNK_ROWS;
        } catch (NumberFormatException e) {
            return CHUNK_ROWS;
        }
    }

    private AnswerBuffer buffer(
            Exchange exchange,
            String contentType,
            StatementRun run,
            QueryLine.Turn turn,
            RunningQuery running) {
        return new AnswerBuffer(
                config.heldBytesMax(),
                bytes -> {
                    String incomplete = run.incompleteShards();
                    if (!incomplete.isEmpty()) {
                        incompleteAnswers.mark();
                        exchange.setHeader("X-Anneal-Incomplete", incomplete);
                    }
                    return turn.to(
                            exchange.open(run.unavailable() ? 503 : 200, contentType, bytes),
                            () -> exchange.abortIfEnded(running));
                });
    }

    /** For a client that has its reply already; what goes wrong is told to the log alone. */
    private void runUnread(
            List<Statement> statements,
            Supplier<String> shown,
            QueryRequest request,
            String id,
            String sender,
            StatementAudit audit) {
        String error;
        try (QueryLine.Turn turn = line.await(statements);
                RunningQuery running = begin(statements, shown, request)) {
            running.askedBy(request.access().user(), sender);
            StatementRun run =
                    new StatementRun(
                            statements, executor, request, running, audit, id, false, 0, 0);
            AnswerBuffer nowhere =
                    new AnswerBuffer(
                            config.heldBytesMax(),
                            bytes -> {
                                run.incompleteShards();
                                return OutputStream.nullOutputStream();
                            });
            run.writeTo(new JsonAnswer(nowhere, Epoch.RFC3339, false, helpers));
            error = run.error();
        } catch (QueryException | Refusal tooMany) {
            error = tooMany.getMessage();
        }
        if (!error.isEmpty()) {
            LOG.warn(
                    "Query {}, for whose end nobody waits, has failed: {}: {}",
                    id,
                    shown.get(),
                    error);
        }
    }

    /** The first of the kinds in an Accept header that can be written; JSON if there is none. */
    static String accepted(String header) {
        for (String kind : header.split(",")) {
            switch (kind.split(";", 2)[0].strip()) {
                case "application/csv", "text/csv" -> {
                    return "csv";
                }
                case "application/x-msgpack" -> {
                    return "msgpack";
                }
                case "application/json" -> {
                    return "json";
                }
                default -> {}
            }
        }
        return "json";
    }

    private AnswerFormat errorFormat(String kind, AnswerBuffer buffer, boolean pretty) {
        return format(kind, buffer, Epoch.RFC3339, pretty, () -> Spill.NONE);
    }

    private AnswerFormat format(
            String kind, AnswerBuffer buffer, Epoch epoch, boolean pretty, Supplier<Spill> spill) {
        return switch (kind) {
            case "csv" -> new CsvAnswer(buffer, epoch);
            case "msgpack" -> new MsgpackAnswer(buffer, epoch, config.documentBytesMax(), spill);
            default -> new JsonAnswer(buffer, epoch, pretty, helpers);
        };
    }

    private static String contentType(String kind) {
        return switch (kind) {
            case "csv" -> "text/csv";
            case "msgpack" -> "application/x-msgpack";
            default -> "application/json";
        };
    }
}
