package io.annealdb.data.http;

import com.google.common.collect.Iterators;
import io.annealdb.data.http.answer.AnswerFormat;
import io.annealdb.data.http.answer.ClientGoneException;
import io.annealdb.data.http.answer.UnwritableValueException;
import io.annealdb.data.query.QueryRequest;
import io.annealdb.data.query.RunningQuery;
import io.annealdb.data.query.StatementAnswer;
import io.annealdb.data.query.Statements;
import io.annealdb.points.ShardId;
import io.annealdb.query.QueryException;
import io.annealdb.query.ResultSeries;
import io.annealdb.query.SeriesBlock;
import io.annealdb.query.ast.DeletingStatement;
import io.annealdb.query.ast.Statement;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.eclipse.jetty.util.NanoTime;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The statements of one request, executed one after the other and written as they answer; an error
 * stops those after it. SELECTs that follow one another are begun together. For one thread.
 *
 * <p>When the reply's headers are about to leave, the statements that still wait are begun as well,
 * up to the next one that changes something: so that the header can name every shard that is not
 * read whole.
 */
final class StatementRun {
    private static final Logger LOG = LoggerFactory.getLogger(StatementRun.class);

    private static final String NOT_EXECUTED = "not executed";

    /** How many shards a header names; clients bound what they read of one. */
    private static final int NAMED_SHARDS_MAX = 1_000;

    private final List<Statement> statements;
    private final Statements executor;
    private final QueryRequest request;
    private final RunningQuery running;
    private final StatementAudit audit;
    private final String requestId;
    private final boolean readOnly;
    private final long chunkRows;
    private long rowsLeft; // of an answer in one piece
    private final List<Begun> begun = new ArrayList<>();
    private Statements.Joint joint = Statements.Joint.NONE;
    private final FlushPace pace = new FlushPace(NanoTime::now);
    private boolean sealed;
    private boolean unavailable;
    private String error = "";

    private AnswerFormat format;
    private boolean inStatement;

    /** A statement that was begun: an answer, or why there is none. */
    private record Begun(StatementAnswer answer, String error) {}

    /**
     * @param readOnly whether a statement that changes something earns a warning: it came by GET
     * @param chunkRows rows of a chunk; 0 for an answer in one piece
     * @param rowsMax of an answer in one piece, which ends there; 0 for any number
     */
    StatementRun(
            List<Statement> statements,
            Statements executor,
            QueryRequest request,
            RunningQuery running,
            StatementAudit audit,
            String requestId,
            boolean readOnly,
            long chunkRows,
            long rowsMax) {
        this.statements = statements;
        this.executor = executor;
        this.request = request;
        this.running = running;
        this.audit = audit;
        this.requestId = requestId;
        this.readOnly = readOnly;
        this.chunkRows = chunkRows;
        this.rowsLeft = chunkRows > 0 || rowsMax == 0 ? Long.MAX_VALUE : rowsMax;
    }

    /**
     * To be called once, when the headers are about to leave.
     *
     * @return the shards that are not read whole, joined by commas; empty if all are. Of very many
     *     the first are named, and the word {@code more} follows
     */
    String incompleteShards() {
        int from = begun.size();
        boolean ended =
                !error.isEmpty() || rowsLeft <= 0 || from > 0 && begun.get(from - 1).error != null;
        for (int id = from; id < statements.size() && !ended; id++) {
            if (statements.get(id).changes()) {
                break;
            }
            ended = begin(id, true).error != null;
        }
        sealed = true;
        TreeSet<ShardId> shards = new TreeSet<>();
        for (Begun one : begun) {
            if (one.answer != null) {
                shards.addAll(one.answer.incomplete().keySet());
                one.answer.seal();
            }
        }
        return shards.isEmpty() ? "" : named(shards);
    }

    /** As a header names them: of very many the first. */
    static String named(SortedSet<ShardId> shards) {
        String named =
                shards.stream()
                        .limit(NAMED_SHARDS_MAX)
                        .map(ShardId::toString)
                        .collect(Collectors.joining(","));
        return shards.size() > NAMED_SHARDS_MAX ? named + ",more" : named;
    }

    /** Whether a statement has failed by a trouble of the cluster that a retry may cure. */
    boolean unavailable() {
        return unavailable;
    }

    /** Why a statement has failed; empty if all went well. */
    String error() {
        return error;
    }

    void writeTo(AnswerFormat to) {
        format = to;
        try {
            if (chunkRows == 0) {
                format.begin();
            }
            boolean failed = false;
            for (int id = 0; id < statements.size() && rowsLeft > 0; id++) {
                if (failed) {
                    fail(id, NOT_EXECUTED);
                } else {
                    failed = !write(id);
                }
            }
            if (chunkRows == 0) {
                format.end();
            }
            format.finish();
        } finally {
            joint.close();
            for (Begun one : begun) {
                if (one.answer != null) {
                    one.answer.close();
                }
            }
        }
    }

    private StatementAnswer answer(int id, boolean readLater) {
        Optional<StatementAnswer> next = joint.next(readLater);
        // What is read later is not to hold answers until then.
        if (next.isEmpty() && !readLater && id + 1 < statements.size()) {
            joint =
                    executor.beginTogether(
                            statements.subList(id, statements.size()), request, running);
            next = joint.next(false);
        }
        if (next.isPresent()) {
            return next.get();
        }
        return readLater
                ? executor.prepare(statements.get(id), request, running)
                : executor.execute(statements.get(id), request, running);
    }

    private Begun begin(int id, boolean readLater) {
        Begun one;
        try {
            one = new Begun(answer(id, readLater), null);
        } catch (QueryException e) {
            unavailable |= e.passes();
            one = new Begun(null, e.getMessage());
        } catch (RuntimeException | StackOverflowError e) {
            one = new Begun(null, fault(id, e));
        }
        if (one.error == null) {
            audit.done(statements.get(id));
        } else {
            audit.failed(statements.get(id), one.error);
        }
        begun.add(one);
        return one;
    }

    private String fault(int id, Throwable failure) {
        if (failure instanceof StackOverflowError) {
            return "nested too deeply: write it with fewer brackets or subqueries";
        }
        LOG.error(
                "request {} failed by a fault of ours at: {}",
                requestId,
                statements.get(id),
                failure);
        return "internal error; the log of this node tells more about request " + requestId;
    }

    /** False if it ended with an error, which is written. */
    private boolean write(int id) {
        Begun one = id < begun.size() ? begun.get(id) : begin(id, false);
        if (one.error != null) {
            fail(id, one.error);
            return false;
        }
        try (StatementAnswer answer = one.answer) {
            series(id, answer);
            return true;
        } catch (QueryException | UnwritableValueException e) {
            fail(id, e.getMessage());
        } catch (ClientGoneException e) {
            throw e;
        } catch (RuntimeException | StackOverflowError e) {
            fail(id, fault(id, e));
        }
        return false;
    }

    private void series(int id, StatementAnswer answer) {
        boolean whole = chunkRows == 0 && rowsLeft == Long.MAX_VALUE;
        Optional<Consumer<Iterator<SeriesBlock>>> writer =
                whole ? format.blockWriter() : Optional.empty();
        Optional<Iterator<SeriesBlock>> blocks = writer.flatMap(any -> answer.blocks());
        boolean more = blocks.isPresent() ? blocks.get().hasNext() : answer.hasNext();
        if (sealed) {
            answer.seal();
        }
        open(id);
        if (blocks.isPresent()) {
            writer.get().accept(counted(blocks.get()));
            more = answer.hasNext();
        }
        Chunking chunking = chunkRows > 0 ? Chunking.of(statements.get(id)) : Chunking.NONE;
        int count = 0;
        while (more) {
            ResultSeries series = answer.next();
            count++;
            boolean sameGoesOn;
            do {
                if (!inStatement) {
                    open(id);
                }
                sameGoesOn = rows(series, chunking == Chunking.ROWS);
                more = sameGoesOn || rowsLeft > 0 && answer.hasNext();
                if (chunking != Chunking.NONE && more) {
                    format.endStatement(List.of(), chunking == Chunking.ROWS);
                    closeDocument(pace.shouldFlush());
                }
            } while (sameGoesOn);
        }
        List<String> warnings = new ArrayList<>(answer.warnings());
        if (readOnly && earnsWarning(statements.get(id))) {
            warnings.add(
                    "deprecated use of '"
                            + statements.get(id)
                            + "' in a read only context, please use a POST request instead");
        }
        // As in InfluxDB, an answer cut short in its first series says so there alone.
        boolean cut = chunkRows == 0 && rowsLeft <= 0 && count > 1;
        format.endStatement(warnings, cut && answer.hasNext());
        closeDocument(true);
    }

    private Iterator<SeriesBlock> counted(Iterator<SeriesBlock> blocks) {
        return Iterators.transform(
                blocks,
                block -> {
                    running.answered(block.size() == 0 ? 0 : block.ends()[block.size() - 1]);
                    return block;
                });
    }

    /** InfluxDB lets a DELETE by GET pass. */
    private static boolean earnsWarning(Statement statement) {
        return statement.changes() && !(statement instanceof DeletingStatement.Delete);
    }

    /** Writes a series, or a chunk of it; true if a chunk with more rows is to follow. */
    private boolean rows(ResultSeries series, boolean inChunks) {
        format.beginSeries(
                series.name(), series.tags(), series.columns(), series.timed(), series.zone());
        long rowsMax = inChunks ? chunkRows : rowsLeft;
        long written = format.rows(series.rows(), rowsMax);
        boolean more = series.rows().hasNext();
        format.endSeries(more);
        running.answered(written);
        if (chunkRows == 0) {
            rowsLeft -= written;
        }
        return inChunks && more;
    }

    private void open(int id) {
        if (chunkRows > 0) {
            format.begin();
        }
        format.beginStatement(id);
        inStatement = true;
    }

    private void fail(int id, String why) {
        error = error.isEmpty() ? why : error;
        if (!inStatement) {
            open(id);
        }
        format.failStatement(why);
        closeDocument(true);
    }

    private void closeDocument(boolean flush) {
        inStatement = false;
        if (chunkRows > 0) {
            format.end();
            if (flush) {
                format.flush();
            }
        }
    }
}
