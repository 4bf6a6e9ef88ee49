package io.annealdb.query.partial;

import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesColumns.Column;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.points.codec.MalformedException;
import java.nio.charset.StandardCharsets;

/** Values of columns as an answer shows them: Long, Double, Boolean, String, or null. */
public final class Values {
    private Values() {}

    public static Object of(Column column, int row) {
        return column.has(row) ? of(column.type(), column.bits()[row], column.texts()) : null;
    }

    /**
     * @param texts of the column the bits are from; null unless it holds strings
     */
    public static Object of(FieldType type, long bits, byte[][] texts) {
        return switch (type) {
            case FLOAT -> Double.longBitsToDouble(bits);
            case INTEGER, UNSIGNED -> bits;
            case BOOLEAN -> bits != 0;
            case STRING -> new String(texts[(int) bits], StandardCharsets.UTF_8);
        };
    }

    /** Of a number or a boolean, in a column of a type. */
    public static long bits(FieldType type, Object value) {
        if (value instanceof Boolean truth) {
            return truth ? 1 : 0;
        }
        Number number = (Number) value;
        return type == FieldType.FLOAT
                ? Double.doubleToRawLongBits(number.doubleValue())
                : number.longValue();
    }

    /** A number that sorts as the bits of a value do; given such a number, the bits. */
    public static long ordered(boolean floats, long bits) {
        return floats ? bits ^ bits >> 63 & Long.MAX_VALUE : bits;
    }

    /** The same where equal values must meet: the negative zero of floats becomes zero. */
    static long orderedByValue(boolean floats, long bits) {
        return floats && bits == Long.MIN_VALUE ? 0 : ordered(floats, bits);
    }

    /** Writes a value, or several in an array, for {@link #read}. */
    static void write(Object value, ByteWriter out) {
        if (value instanceof Object[] several) {
            out.writeByte('a');
            out.writeUnsigned(several.length);
            for (Object each : several) {
                write(each, out);
            }
        } else if (value instanceof String text) {
            out.writeByte('s');
            out.writeText(text);
        } else if (value instanceof Double number) {
            out.writeByte('d');
            out.writeLong(Double.doubleToRawLongBits(number));
        } else if (value instanceof Long number) {
            out.writeByte('l');
            out.writeZigzag(number);
        } else {
            out.writeByte(value == null ? '0' : (Boolean) value ? 't' : 'f');
        }
    }

    static Object read(ByteReader in) {
        int kind = in.readByte();
        return switch (kind) {
            case 'a' -> {
                Object[] several = new Object[in.readCount(in.remaining(), "values")];
                for (int i = 0; i < several.length; i++) {
                    several[i] = read(in);
                }
                yield several;
            }
            case 's' -> in.readText();
            case 'd' -> Double.longBitsToDouble(in.readLong());
            case 'l' -> in.readZigzag();
            case 't' -> true;
            case 'f' -> false;
            case '0' -> null;
            default -> throw new MalformedException("no value begins with " + kind);
        };
    }

    /** What a value takes, about; none for null. */
    public static long heapBytes(Object value) {
        if (value instanceof Object[] several) {
            long bytes = 16;
            for (Object each : several) {
                bytes += 4 + heapBytes(each);
            }
            return bytes;
        }
        return value == null ? 0 : value instanceof String text ? 56 + text.length() : 24;
    }

    /** A fill value in the type of its column: numbers are converted, others get an empty value. */
    public static Object filled(Number value, FieldType type) {
        if (type == null) {
            return value;
        }
        return switch (type) {
            case FLOAT -> value.doubleValue();
            case INTEGER, UNSIGNED -> value.longValue();
            case BOOLEAN -> false;
            case STRING -> "";
        };
    }
}
