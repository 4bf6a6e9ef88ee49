package io.annealdb.query.plan;

import com.google.common.collect.Iterables;
import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesKey;
import io.annealdb.query.ast.DataType;
import io.annealdb.query.ast.Expr;
import io.annealdb.query.ast.Exprs;
import io.annealdb.query.ast.Operator;
import java.util.Map;
import java.util.Optional;

/**
 * Gives a subquery the condition and the LIMIT of the statement around it, as far as that changes
 * no answer. The statement still applies both, so the subquery may keep more rows than it needs.
 */
public final class Pushdown {
    /**
     * Of a condition with its formulas, which are computed once for each place that names them. It
     * also keeps conditions on tags within the depth that nodes can send.
     */
    private static final int TERMS_MAX = 1_000;

    private static final Expr FALSE = new Expr.BooleanLiteral(false);
    private static final SeriesKey UNTAGGED = SeriesKey.of("any", Map.of());

    private final Map<String, FieldType> outerFields;
    private final BoundSelect inner;
    private final Map<String, Expr> formulas;
    private final boolean guarded;

    /** Whether no part of the outer condition was left out. */
    private boolean complete = true;

    /**
     * @param guarded whether the subquery has to keep no other rows than meet the outer condition
     */
    private Pushdown(
            Map<String, FieldType> outerFields,
            BoundSelect inner,
            Map<String, Expr> formulas,
            boolean guarded) {
        this.outerFields = outerFields;
        this.inner = inner;
        this.formulas = formulas;
        this.guarded = guarded;
    }

    /**
     * The subquery with fewer rows.
     *
     * @param outerFields the columns of all sources of the outer statement, each in the first type
     *     that any has
     * @param inner grouped by the tags of the outer statement too
     * @param schema with which that was bound
     */
    public static CompiledSelect of(
            CompiledSelect outer,
            Map<String, FieldType> outerFields,
            BoundSelect inner,
            Schema schema) {
        CompiledSelect select = inner.select();
        if (select.slicesSeries()) {
            return select;
        }
        Expr condition = select.condition();
        boolean takesLimit =
                !outer.aggregates()
                        && inner.aggregates().isEmpty()
                        && outer.rowsNeeded()
                                < (select.limit() == 0 ? Long.MAX_VALUE : select.limit());
        if (outer.condition() != null) {
            // SLIMIT also counts the series of which no row meets the condition.
            Map<String, Expr> formulas =
                    outer.slicesSeries() ? Map.of() : Formulas.of(inner, schema);
            if (!fits(outer.condition(), formulas)) {
                return select;
            }
            Pushdown pushdown = new Pushdown(outerFields, inner, formulas, takesLimit);
            condition = Exprs.and(condition, pushdown.implied(outer.condition()));
            takesLimit &= pushdown.complete;
        }
        return select.narrowed(condition, takesLimit ? outer.rowsNeeded() : select.limit());
    }

    /** Whether a condition is short enough to be given to the shards of a subquery; null is. */
    public static boolean fits(Expr condition, Map<String, Expr> formulas) {
        int terms = 0;
        for (Expr term : Exprs.terms(condition)) {
            terms +=
                    term instanceof Expr.VarRef ref
                            ? Exprs.terms(formulas.getOrDefault(ref.name(), ref)).size()
                            : 1;
            if (terms > TERMS_MAX) {
                return false;
            }
        }
        return true;
    }

    /**
     * A condition that the subquery's sources meet wherever its rows meet an outer one; or null.
     */
    private Expr implied(Expr condition) {
        Expr expr = SeriesFilter.unwrapped(condition);
        if (!(expr instanceof Expr.Binary binary && binary.operator().logical())) {
            Optional<Boolean> constant = constant(expr);
            if (constant.isPresent()) {
                return constant.get() ? null : FALSE;
            }
            Expr pushed = expr instanceof Expr.Binary comparison ? comparison(comparison) : null;
            complete &= pushed != null;
            return pushed != null && guarded ? Exprs.and(pushed, guards(expr)) : pushed;
        }
        Expr left = implied(binary.left());
        Expr right = implied(binary.right());
        if (binary.operator() == Operator.AND) {
            return Exprs.and(left, right);
        }
        if (FALSE.equals(left) || FALSE.equals(right)) {
            return FALSE.equals(left) ? right : left;
        }
        return left == null || right == null ? null : new Expr.Binary(Operator.OR, left, right);
    }

    /** A tag that the subquery does not group by is empty in all its series. */
    private Optional<Boolean> constant(Expr term) {
        SeriesFilter filter = SeriesFilter.of(term, outerFields::containsKey);
        boolean varies =
                Iterables.any(
                        Exprs.references(term),
                        ref -> ref.name().equals("_name") || tag(ref.name()).isPresent());
        return filter.exact() && !varies
                ? Optional.of(filter.series().matches(UNTAGGED))
                : Optional.empty();
    }

    private Expr comparison(Expr.Binary outer) {
        if (Iterables.any(Exprs.references(outer), ref -> formula(ref).isEmpty())) {
            return null;
        }
        Expr left = substituted(outer.left());
        Expr right = substituted(outer.right());
        boolean meansTheSame =
                Formulas.isNumeric(left) && Formulas.isNumeric(right)
                        || left instanceof Expr.VarRef
                                && (right instanceof Expr.StringLiteral
                                        || right instanceof Expr.Regex
                                        || right instanceof Expr.BooleanLiteral);
        return meansTheSame ? new Expr.Binary(outer.operator(), left, right) : null;
    }

    /** That the columns of a comparison have values where their formulas have; or null. */
    private Expr guards(Expr comparison) {
        Expr zero = new Expr.IntegerLiteral(0);
        Expr all = null;
        for (Expr.VarRef ref : Exprs.references(comparison)) {
            Expr formula = column(ref).orElse(null);
            if (Formulas.isTag(formula)) {
                all =
                        Exprs.and(
                                all,
                                new Expr.Binary(Operator.NEQ, formula, new Expr.StringLiteral("")));
            } else if (formula != null && !(formula instanceof Expr.VarRef)) {
                Expr zeroIfFinite = new Expr.Binary(Operator.MUL, formula, zero);
                all = Exprs.and(all, new Expr.Binary(Operator.EQ, zeroIfFinite, zero));
            }
        }
        return all;
    }

    private Expr substituted(Expr operand) {
        return Exprs.rewrite(
                SeriesFilter.unwrapped(operand),
                term -> term instanceof Expr.VarRef ref ? formula(ref).orElseThrow() : term);
    }

    /** A condition reads {@code _name} as the measurement, whatever its cast. */
    private Optional<Expr> formula(Expr.VarRef outer) {
        return (SeriesFilter.isFieldOf(outer, outerFields.keySet())
                        ? column(outer)
                        : tag(outer.name()))
                .filter(formula ->
                        !(formula instanceof Expr.VarRef ref && ref.name().equals("_name")));
    }

    /** Only of one that is read in its own type. */
    private Optional<Expr> column(Expr.VarRef outer) {
        Expr formula = formulas.get(outer.name());
        boolean asItIs =
                formula != null
                        && outer.cast() == null
                        && inner.outputTypes().get(inner.namesAround().indexOf(outer.name()))
                                == outerFields.get(outer.name());
        return asItIs ? Optional.of(formula) : Optional.empty();
    }

    /** The series of a subquery have no other tags than those of its groups. */
    private Optional<Expr> tag(String name) {
        return inner.dimensions().contains(name)
                ? Optional.of(new Expr.VarRef(name, DataType.TAG))
                : Optional.empty();
    }
}
