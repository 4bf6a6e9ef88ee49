package io.annealdb.query.plan;

import io.annealdb.points.FieldRange;
import io.annealdb.points.FieldType;
import io.annealdb.query.ast.Expr;
import io.annealdb.query.ast.Operator;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** What a condition says of the numbers in fields, so that blocks can be left out unread. */
public final class FieldRanges {
    private static final double WHOLE_MAX = 1L << 53;

    private final Map<String, FieldType> fields;
    private final List<FieldRange> found = new ArrayList<>();

    private FieldRanges(Map<String, FieldType> fields) {
        this.fields = fields;
    }

    /**
     * @param condition without time; null reads as true
     * @param fields each with the type in which it is compared
     * @return ranges that every row keeps to that meets the condition
     */
    public static List<FieldRange> of(Expr condition, Map<String, FieldType> fields) {
        FieldRanges ranges = new FieldRanges(fields);
        ranges.look(condition);
        return ranges.found;
    }

    private void look(Expr expr) {
        if (expr instanceof Expr.Paren paren) {
            look(paren.inner());
        } else if (expr instanceof Expr.Binary binary) {
            if (binary.operator() == Operator.AND) {
                look(binary.left());
                look(binary.right());
            } else if (binary.operator().comparison()) {
                Expr left = SeriesFilter.unwrapped(binary.left());
                Expr right = SeriesFilter.unwrapped(binary.right());
                compare(left, binary.operator(), right);
                compare(right, binary.operator().mirrored(), left);
            }
        }
    }

    private void compare(Expr field, Operator operator, Expr literal) {
        boolean number =
                literal instanceof Expr.IntegerLiteral || literal instanceof Expr.NumberLiteral;
        if (!number || !(field instanceof Expr.VarRef ref) || !isNumber(ref)) {
            return;
        }
        double than = ((Number) RowExpr.constant(literal)).doubleValue();
        switch (operator) {
            case EQ -> add(ref, than, than);
            case GT -> add(ref, exact(than) ? Math.nextUp(than) : than, Double.POSITIVE_INFINITY);
            case GTE -> add(ref, than, Double.POSITIVE_INFINITY);
            case LT -> add(ref, Double.NEGATIVE_INFINITY, exact(than) ? Math.nextDown(than) : than);
            case LTE -> add(ref, Double.NEGATIVE_INFINITY, than);
            default -> {}
        }
    }

    private void add(Expr.VarRef field, double least, double greatest) {
        found.add(new FieldRange(field.name(), least, greatest));
    }

    /** Whether whole numbers beside it are told from it: where they are not, it must be read. */
    private static boolean exact(double number) {
        return Math.abs(number) < WHOLE_MAX;
    }

    private boolean isNumber(Expr.VarRef ref) {
        FieldType type = fields.get(ref.name());
        return type != null
                && type.numeric()
                && (BoundSelect.leavesTypeOpen(ref) || ref.cast() == InfluxTypes.of(type));
    }
}
