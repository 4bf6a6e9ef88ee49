package io.annealdb.query.exec;

import io.annealdb.points.Each;
import io.annealdb.points.FieldType;
import io.annealdb.query.ast.Expr;
import io.annealdb.query.ast.Operator;
import io.annealdb.query.plan.SeriesFilter;
import java.util.List;
import java.util.Optional;

/**
 * {@code x = 1 OR x = 2 OR ...}, or {@code x != 1 AND x != 2 AND ...}, as a set: InfluxQL has no
 * IN, so programs write these. It holds where its comparisons would, one by one.
 */
final class ValueList implements Clause {
    /**
     * What the comparisons of one list have in common.
     *
     * @param operator EQ or NEQ
     * @param type of the constants
     */
    record Key(Expr.VarRef name, Operator operator, FieldType type) {
        /**
         * @param joint of the chain that the operand is in
         * @return empty if it can be in no list
         */
        static Optional<Key> of(Expr operand, Operator joint) {
            Operator listed = joint == Operator.OR ? Operator.EQ : Operator.NEQ;
            if (!(operand instanceof Expr.Binary comparison) || comparison.operator() != listed) {
                return Optional.empty();
            }
            FieldType type = typeOf(side(comparison, false));
            return type != null && side(comparison, true) instanceof Expr.VarRef name
                    ? Optional.of(new Key(name, listed, type))
                    : Optional.empty();
        }
    }

    private final Key key;

    /** Each is null where the constants cannot be compared as such. */
    private final TextSet texts;

    private final LongSet integers;
    private final LongSet floats;

    /**
     * @param comparisons all with that key
     */
    ValueList(Key key, List<Expr> comparisons) {
        this.key = key;
        List<Expr> constants = Each.map(comparisons, each -> side((Expr.Binary) each, false));
        boolean strings = key.type == FieldType.STRING;
        texts = strings ? new TextSet(Each.map(comparisons, ValueList::textOf)) : null;
        integers =
                key.type == FieldType.INTEGER
                        ? new LongSet(
                                constants.stream()
                                        .mapToLong(c -> ((Expr.IntegerLiteral) c).value()))
                        : null;
        floats =
                strings
                        ? null
                        : new LongSet(
                                constants.stream()
                                        .mapToLong(c -> ColumnComparison.ordered(asFloat(c))));
    }

    /** Of a comparison whose key has the type of strings. */
    static String textOf(Expr comparison) {
        return ((Expr.StringLiteral) side((Expr.Binary) comparison, false)).value();
    }

    /** The side that has the name, or the other one. */
    private static Expr side(Expr.Binary comparison, boolean named) {
        Expr left = SeriesFilter.unwrapped(comparison.left());
        return left instanceof Expr.VarRef == named
                ? left
                : SeriesFilter.unwrapped(comparison.right());
    }

    /** Null for what is no constant of a list. */
    private static FieldType typeOf(Expr constant) {
        if (constant instanceof Expr.NumberLiteral number) {
            return Double.isNaN(number.value()) ? null : FieldType.FLOAT;
        }
        if (constant instanceof Expr.IntegerLiteral) {
            return FieldType.INTEGER;
        }
        return constant instanceof Expr.StringLiteral ? FieldType.STRING : null;
    }

    private static double asFloat(Expr number) {
        return number instanceof Expr.IntegerLiteral integer
                ? integer.value()
                : ((Expr.NumberLiteral) number).value();
    }

    Expr.VarRef name() {
        return key.name;
    }

    boolean isOfStrings() {
        return texts != null;
    }

    /** Whether it holds of the values that are not listed, rather than of those that are. */
    boolean excludes() {
        return key.operator == Operator.NEQ;
    }

    /**
     * Where it does not, it holds of no value.
     *
     * @param type null for a missing value
     */
    boolean comparesWith(FieldType type) {
        return ColumnComparison.areComparable(type, key.operator, key.type);
    }

    boolean holdsOf(byte[] text) {
        return texts.contains(text) != excludes();
    }

    /**
     * @param type of the number
     */
    boolean holdsOf(FieldType type, long bits) {
        return setFor(type).contains(asListed(type, bits)) != excludes();
    }

    /** Whether it has a number between two of a type, both included. */
    boolean hasAnyBetween(FieldType type, long min, long max) {
        return setFor(type).hasAnyBetween(asListed(type, min), asListed(type, max));
    }

    /** Where one side is a float, both are compared as floats. */
    private LongSet setFor(FieldType type) {
        return type == FieldType.FLOAT || integers == null ? floats : integers;
    }

    private long asListed(FieldType type, long bits) {
        if (type == FieldType.FLOAT) {
            return ColumnComparison.ordered(Double.longBitsToDouble(bits));
        }
        return integers == null ? ColumnComparison.ordered(bits) : bits;
    }
}
