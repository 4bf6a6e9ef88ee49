package io.annealdb.query.continuous;

import io.annealdb.query.QueryException;
import io.annealdb.query.ast.Expr;
import io.annealdb.query.ast.Operator;
import io.annealdb.query.ast.SelectStatement;
import io.annealdb.query.ast.ServerStatement.CreateContinuousQuery;
import io.annealdb.query.ast.Source;
import io.annealdb.query.grammar.InfluxQl;
import io.annealdb.query.grammar.ParseException;
import io.annealdb.query.plan.CompiledSelect;
import io.annealdb.query.plan.SelectCompiler;
import io.annealdb.query.plan.TimeBuckets;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * A continuous query: when it is due, and what it selects then. All times are ns since 1970.
 *
 * <pre>
 *   GROUP BY time(1m)                        each minute, the minute that is over
 *   … RESAMPLE EVERY 20s                     each 20 s, the minute under way too
 *   … RESAMPLE FOR 5m                        each minute, the last five
 * </pre>
 *
 * The stretch of a run begins where the last run that is done has ended, whatever came between: an
 * interval that was missed is part of the next run.
 */
public final class ContinuousQuery {
    /** What one run should cover at most: a long gap is made up for in steps. */
    public static final int INTERVALS_MAX = 1_000;

    private final CreateContinuousQuery statement;

    private ContinuousQuery(CreateContinuousQuery statement) {
        this.statement = statement;
    }

    /**
     * One run.
     *
     * @param start of the time it selects, included
     * @param end of the time it selects, excluded
     * @param to up to which moment the query has run once it is done
     */
    public record Run(long start, long end, long to) {}

    /**
     * @param text of CREATE CONTINUOUS QUERY
     * @throws QueryException with InfluxDB's text, if it could never run
     */
    public static ContinuousQuery parse(String text) {
        try {
            CreateContinuousQuery statement =
                    (CreateContinuousQuery) InfluxQl.parse(text, Map.of()).get(0);
            if (SelectCompiler.compile(statement.select(), 0).interval() == 0) {
                throw new QueryException("continuous queries must be aggregate queries");
            }
            return new ContinuousQuery(statement);
        } catch (ParseException e) {
            throw new QueryException(e.getMessage(), e);
        }
    }

    /**
     * The run that is due.
     *
     * @param created when it was made: its first run covers what is over then, if anything is
     * @param ranTo up to which moment it has run; 0 if never
     * @param intervalsMax what it covers at most, unless the query itself wants more
     */
    public Optional<Run> due(long created, long ranTo, long now, int intervalsMax) {
        CompiledSelect select = SelectCompiler.compile(statement.select(), now);
        TimeBuckets buckets = select.buckets();
        long interval = buckets.interval();
        long every = statement.resampleEveryNs() > 0 ? statement.resampleEveryNs() : interval;
        TimeBuckets runs = new TimeBuckets(every, buckets.offset() % every, buckets.zone());
        long next = ranTo == 0 ? created : runs.end(ranTo);
        if (next > now) {
            return Optional.empty();
        }
        long span =
                statement.resampleForNs() > 0
                        ? statement.resampleForNs()
                        : Math.max(interval, every);
        long start = buckets.start(next + interval - span - 1);
        if (ranTo != 0) { // where EVERY is no multiple of the interval, one would be left out
            start = Math.min(start, buckets.start(ranTo));
        }
        long end = buckets.start(now + interval - Math.min(interval, every));
        if (end <= start) {
            return Optional.empty();
        }
        long most = Math.max(Math.multiplyExact(interval, (long) intervalsMax), span + interval);
        long cut = buckets.start(start + most);
        return Optional.of(
                cut < end ? new Run(start, cut, cut) : new Run(start, end, runs.start(now)));
    }

    /** Whether it may write what another one reads; all their names are qualified. */
    public boolean feeds(ContinuousQuery other) {
        return isReadBy(other.statement.select());
    }

    private boolean isReadBy(SelectStatement select) {
        return select.sources().stream()
                .anyMatch(source ->
                        source instanceof Source.Subquery inner
                                ? isReadBy(inner.select())
                                : writes((Source.Measurement) source));
    }

    private boolean writes(Source.Measurement read) {
        Source.Measurement into = statement.select().into();
        return Objects.equals(into.database(), read.database())
                && Objects.equals(into.retentionPolicy(), read.retentionPolicy())
                && (into.name().isEmpty()
                        || read.name() == null
                        || into.name().equals(read.name()));
    }

    /** What a run selects; conditions on time that stand in the query give way, as in InfluxDB. */
    public SelectStatement over(Run run) {
        SelectStatement select = statement.select();
        Expr.VarRef time = new Expr.VarRef("time");
        Expr range =
                new Expr.Binary(
                        Operator.AND,
                        new Expr.Binary(Operator.GTE, time, new Expr.TimeLiteral(run.start())),
                        new Expr.Binary(Operator.LT, time, new Expr.TimeLiteral(run.end())));
        Expr rest = SelectCompiler.compile(select, run.to()).condition();
        return new SelectStatement(
                select.fields(),
                select.into(),
                select.sources(),
                rest == null ? range : new Expr.Binary(Operator.AND, new Expr.Paren(rest), range),
                select.dimensions(),
                select.fill(),
                select.ascending(),
                select.ordered(),
                select.limit(),
                select.offset(),
                select.seriesLimit(),
                select.seriesOffset(),
                select.timeZone());
    }
}
