package io.annealdb.query.plan;

import com.google.common.collect.Iterables;
import io.annealdb.query.QueryException;
import io.annealdb.query.ast.Expr;
import io.annealdb.query.ast.Exprs;
import io.annealdb.query.ast.Fill;
import io.annealdb.query.ast.SelectStatement;
import io.annealdb.query.ast.Source;
import io.annealdb.query.ast.TimeZones;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;

/** Checks a SELECT without looking at data; every error is InfluxDB's. For one statement. */
public final class SelectCompiler {
    private final SelectStatement statement;
    private final long now;
    private final CompiledSelect around; // null for a statement of its own
    private final CompiledSelect outermost; // the same
    private final ZoneId zone;
    private final boolean ofSubqueries;
    private long interval;
    private long offset;

    private SelectCompiler(
            SelectStatement statement, long now, CompiledSelect around, CompiledSelect outermost) {
        this.statement = statement;
        this.now = now;
        this.around = around;
        this.outermost = outermost;
        this.ofSubqueries =
                Iterables.all(statement.sources(), from -> from instanceof Source.Subquery);
        if (statement.timeZone() != null) {
            this.zone = zone(statement.timeZone());
        } else {
            this.zone = around == null ? ZoneOffset.UTC : around.buckets().zone();
        }
    }

    /**
     * @param now ns since 1970
     * @throws QueryException with InfluxDB's text
     */
    public static CompiledSelect compile(SelectStatement statement, long now) {
        return new SelectCompiler(statement, now, null, null).compile();
    }

    /**
     * A subquery: its range is within what the statement around it reads, in the same order, and it
     * takes over the interval where it has none. As in InfluxDB, only the outermost statement
     * bounds how far its transformations look back.
     *
     * @throws QueryException with InfluxDB's text
     */
    public static CompiledSelect compileWithin(
            SelectStatement subquery, long now, CompiledSelect around, CompiledSelect outermost) {
        return new SelectCompiler(subquery, now, around, outermost).compile();
    }

    private CompiledSelect compile() {
        TimeSplit where = TimeSplit.of(statement.condition(), now, zone);
        String timeName = "time";
        List<SelectStatement.Field> fields = new ArrayList<>();
        for (SelectStatement.Field field : statement.fields()) {
            if (field.expression() instanceof Expr.VarRef ref && ref.isTime()) {
                timeName = field.alias() == null ? timeName : field.alias();
            } else {
                Expr expression = Constants.folded(normal(field.expression()));
                fields.add(new SelectStatement.Field(expression, field.alias()));
            }
        }
        List<Expr> dimensions = dimensions();
        long last = where.max() != null ? where.max() : interval > 0 ? now : Times.MAX;
        long first = where.min() != null ? where.min() : Times.MIN;
        boolean inherited = around != null && interval == 0 && around.interval() > 0;
        if (inherited) {
            interval = around.interval();
            offset = around.buckets().offset();
        }
        CallRules rules = new CallRules(interval, inherited, statement.limit());
        fields.forEach(field -> rules.field(field.expression()));
        checkTogether(fields, rules, inherited);
        long lookback =
                around == null ? Math.min(rules.lookback(), rules.reach()) : rules.lookback();
        CompiledSelect select =
                new CompiledSelect(
                        fields,
                        statement.into() != null && around == null,
                        timeName,
                        where.rest() == null ? null : normal(where.rest()),
                        where.min() != null || around != null && around.lowerBound(),
                        first,
                        last,
                        new TimeBuckets(interval, offset, zone),
                        dimensions,
                        fill(rules.anyCall()),
                        ascending(),
                        statement.limit(),
                        statement.offset(),
                        statement.seriesLimit(),
                        statement.seriesOffset(),
                        rules.anyCall(),
                        nanosOf(lookback),
                        nanosOf(rules.reach()),
                        around == null ? Times.MIN : outermost.minTime(outermost.reach()),
                        around == null ? Times.MAX : outermost.maxTime(outermost.reach()));
        return around == null ? select : select.within(around);
    }

    /**
     * Empty buckets are not worth a row where it would hold no value for the statement around this
     * one, or to write. A count of zero goes with them, as in InfluxDB.
     */
    private Fill fill(boolean anyCall) {
        boolean read = around != null || statement.into() != null;
        boolean unseen = read && anyCall && statement.fill() instanceof Fill.Null;
        return unseen ? new Fill.None() : statement.fill();
    }

    private boolean ascending() {
        if (around == null) {
            return statement.ascending();
        }
        if (statement.ordered() && statement.ascending() != around.ascending()) {
            throw new QueryException(
                    "subqueries must be ordered in the same direction as the query itself");
        }
        return around.ascending();
    }

    /** Saturates. */
    private long nanosOf(long buckets) {
        return buckets == 0 || interval <= Long.MAX_VALUE / buckets
                ? buckets * interval
                : Long.MAX_VALUE;
    }

    /** UTC by that and other names is one zone, cheap to reckon in. */
    private static ZoneId zone(String name) {
        ZoneId named = TimeZones.named(name);
        return named.normalized().equals(ZoneOffset.UTC) ? ZoneOffset.UTC : named;
    }

    /**
     * {@code DISTINCT x} is the call {@code distinct(x)}, alone and within count(). The columns of
     * a subquery are what they are: a cast can only change the kind of their numbers.
     */
    private Expr normal(Expr expr) {
        return Exprs.rewrite(expr, this::normalTerm);
    }

    private Expr normalTerm(Expr expr) {
        if (expr instanceof Expr.VarRef ref && ref.cast() != null && !ref.cast().numeric()) {
            return ofSubqueries ? new Expr.VarRef(ref.name()) : ref;
        }
        if (expr instanceof Expr.Distinct distinct) {
            return new Expr.Call("distinct", List.of(new Expr.VarRef(distinct.field())));
        }
        return expr;
    }

    private List<Expr> dimensions() {
        List<Expr> tags = new ArrayList<>();
        for (Expr written : statement.dimensions()) {
            Expr dimension = SeriesFilter.unwrapped(written);
            if (dimension instanceof Expr.Call call) {
                timeDimension(call);
            } else if (dimension instanceof Expr.VarRef ref) {
                if (ref.name().equalsIgnoreCase("time")) {
                    throw new QueryException(
                            "time() is a function and expects at least one argument");
                }
                tags.add(ref);
            } else if (dimension instanceof Expr.Wildcard || dimension instanceof Expr.Regex) {
                tags.add(dimension);
            } else {
                throw new QueryException("only time and tag dimensions allowed");
            }
        }
        return tags;
    }

    private void timeDimension(Expr.Call call) {
        if (!call.name().equals("time")) {
            throw new QueryException("only time() calls allowed in dimensions");
        }
        int count = call.arguments().size();
        if (count < 1 || count > 2) {
            throw new QueryException("time dimension expected 1 or 2 arguments");
        }
        Expr width = TimeValue.reduce(call.arguments().get(0), now, zone);
        if (!(width instanceof Expr.DurationLiteral span)) {
            throw new QueryException("time dimension must have duration argument");
        }
        if (interval != 0) {
            throw new QueryException("multiple time dimensions not allowed");
        }
        // InfluxDB answers an interval of nothing as if none were written.
        interval = Math.max(0, span.ns());
        if (count == 2 && interval > 0) {
            offset = offset(TimeValue.reduce(call.arguments().get(1), now, zone)) % interval;
        }
    }

    private long offset(Expr expr) {
        if (expr instanceof Expr.DurationLiteral span) {
            return span.ns();
        }
        if (expr instanceof Expr.TimeLiteral time) {
            return time.ns();
        }
        if (expr instanceof Expr.StringLiteral text && TimeValue.isTime(text.value())) {
            return TimeValue.parse(text.value(), zone);
        }
        if (expr instanceof Expr.Call) {
            throw new QueryException("time dimension offset function must be now()");
        }
        throw new QueryException("time dimension offset must be duration or now()");
    }

    private void checkTogether(
            List<SelectStatement.Field> fields, CallRules rules, boolean inherited) {
        if (fields.isEmpty()) {
            throw new QueryException("at least 1 non-time field must be queried");
        }
        if (!rules.anyCall()) {
            if (statement.fill() instanceof Fill.None) {
                throw new QueryException("fill(none) must be used with a function");
            }
            if (statement.fill() instanceof Fill.Linear) {
                throw new QueryException("fill(linear) must be used with a function");
            }
            if (interval > 0 && !inherited) {
                throw new QueryException("GROUP BY requires at least one aggregate function");
            }
        }
        rules.checkTogether();
    }
}
