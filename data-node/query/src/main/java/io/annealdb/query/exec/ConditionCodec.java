package io.annealdb.query.exec;

import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.points.codec.MalformedException;
import io.annealdb.query.ast.DataType;
import io.annealdb.query.ast.Expr;
import io.annealdb.query.ast.Operator;
import java.util.ArrayList;
import java.util.List;

/** A condition on rows as bytes: a letter for each kind of expression, then its parts. */
final class ConditionCodec {
    /** A deeper condition is evaluated where the statement runs. */
    private static final int DEPTH_MAX = 256;

    private ConditionCodec() {}

    static boolean canEncode(Expr expr) {
        return canEncode(expr, DEPTH_MAX);
    }

    private static boolean canEncode(Expr expr, int depthLeft) {
        if (depthLeft == 0) {
            return false;
        }
        if (expr instanceof Expr.Paren paren) {
            return canEncode(paren.inner(), depthLeft - 1);
        }
        if (expr instanceof Expr.Binary binary) {
            return canEncode(binary.left(), depthLeft - 1)
                    && canEncode(binary.right(), depthLeft - 1);
        }
        if (expr instanceof Expr.Call call) {
            return call.arguments().stream().allMatch(each -> canEncode(each, depthLeft - 1));
        }
        return !(expr instanceof Expr.Distinct
                || expr instanceof Expr.Wildcard
                || expr instanceof Expr.NameList);
    }

    /**
     * @param expr of which {@link #canEncode} is true
     */
    static void encode(Expr expr, ByteWriter out) {
        if (expr instanceof Expr.Paren paren) {
            out.writeByte('(');
            encode(paren.inner(), out);
        } else if (expr instanceof Expr.Binary binary) {
            text('o', binary.operator().name(), out);
            encode(binary.left(), out);
            encode(binary.right(), out);
        } else if (expr instanceof Expr.Call call) {
            text('c', call.name(), out);
            out.writeUnsigned(call.arguments().size());
            call.arguments().forEach(argument -> encode(argument, out));
        } else if (expr instanceof Expr.VarRef ref) {
            text('v', ref.name(), out);
            out.writeText(ref.cast() == null ? "" : ref.cast().name());
        } else {
            encodeLiteral(expr, out);
        }
    }

    private static void encodeLiteral(Expr expr, ByteWriter out) {
        if (expr instanceof Expr.Regex regex) {
            text('r', regex.pattern(), out);
        } else if (expr instanceof Expr.StringLiteral string) {
            text('s', string.value(), out);
        } else if (expr instanceof Expr.NumberLiteral number) {
            bits('f', Double.doubleToRawLongBits(number.value()), out);
        } else if (expr instanceof Expr.IntegerLiteral integer) {
            bits('i', integer.value(), out);
        } else if (expr instanceof Expr.UnsignedLiteral unsigned) {
            bits('u', unsigned.bits(), out);
        } else if (expr instanceof Expr.BooleanLiteral truth) {
            bits('b', truth.value() ? 1 : 0, out);
        } else if (expr instanceof Expr.DurationLiteral duration) {
            bits('d', duration.ns(), out);
        } else {
            bits('t', ((Expr.TimeLiteral) expr).ns(), out);
        }
    }

    private static void text(char kind, String text, ByteWriter out) {
        out.writeByte(kind);
        out.writeText(text);
    }

    private static void bits(char kind, long bits, ByteWriter out) {
        out.writeByte(kind);
        out.writeLong(bits);
    }

    /**
     * @throws MalformedException if the bytes are no condition
     * @throws IllegalArgumentException if it has an operator, a type or a pattern that is unknown
     */
    static Expr decode(ByteReader in) {
        return decode(in, DEPTH_MAX);
    }

    private static Expr decode(ByteReader in, int depthLeft) {
        if (depthLeft == 0) {
            throw new MalformedException("a condition nested deeper than " + DEPTH_MAX);
        }
        int kind = in.readByte();
        return switch (kind) {
            case '(' -> new Expr.Paren(decode(in, depthLeft - 1));
            case 'o' ->
                    new Expr.Binary(
                            Operator.valueOf(in.readText()),
                            decode(in, depthLeft - 1),
                            decode(in, depthLeft - 1));
            case 'c' -> new Expr.Call(in.readText(), arguments(in, depthLeft - 1));
            case 'v' -> new Expr.VarRef(in.readText(), cast(in.readText()));
            case 'r' -> new Expr.Regex(in.readText());
            case 's' -> new Expr.StringLiteral(in.readText());
            case 'f' -> new Expr.NumberLiteral(Double.longBitsToDouble(in.readLong()));
            case 'i' -> new Expr.IntegerLiteral(in.readLong());
            case 'u' -> new Expr.UnsignedLiteral(in.readLong());
            case 'b' -> new Expr.BooleanLiteral(in.readLong() != 0);
            case 'd' -> new Expr.DurationLiteral(in.readLong());
            case 't' -> new Expr.TimeLiteral(in.readLong());
            default -> throw new MalformedException("no expression begins with " + kind);
        };
    }

    private static List<Expr> arguments(ByteReader in, int depthLeft) {
        List<Expr> arguments = new ArrayList<>();
        for (int left = in.readCount(in.remaining(), "arguments"); left > 0; left--) {
            arguments.add(decode(in, depthLeft));
        }
        return arguments;
    }

    private static DataType cast(String name) {
        return name.isEmpty() ? null : DataType.valueOf(name);
    }
}
