package io.annealdb.data.query;

import io.annealdb.points.FieldType;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.Shape;
import io.annealdb.points.Stamp;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The values of one row of an answer after another, as the fields of a point. A row with the same
 * fields as the one before allocates nothing. For one thread.
 */
final class PointFields {
    private final List<String> names;

    /** The columns by name; of several with one name the last comes first. */
    private final int[] byName;

    private final FieldType[] types; // by column; null where the row has no value
    private final long[] bits;
    private final byte[][] texts;

    /** The types for which the shape was made. */
    private final FieldType[] shapeTypes;

    private final int[] shapeColumns;
    private Shape shape; // null for no field

    /**
     * @param names of the columns; one that is named time can be no field
     */
    PointFields(List<String> names) {
        this.names = names;
        this.byName =
                IntStream.range(0, names.size())
                        .filter(column -> !names.get(column).equals("time"))
                        .boxed()
                        .sorted(Comparator.comparing(names::get).thenComparing(column -> -column))
                        .mapToInt(Integer::intValue)
                        .toArray();
        this.types = new FieldType[names.size()];
        this.bits = new long[names.size()];
        this.texts = new byte[names.size()][];
        this.shapeTypes = new FieldType[names.size()];
        this.shapeColumns = new int[names.size()];
    }

    int columns() {
        return names.size();
    }

    /** Whether it is for these columns. */
    boolean hasNames(List<String> others) {
        return names.equals(others);
    }

    /**
     * @param value a Double, Long, Boolean, String or null
     */
    void set(int column, Object value) {
        if (value instanceof Double number) {
            setBits(column, FieldType.FLOAT, Double.doubleToRawLongBits(number));
        } else if (value instanceof Long number) {
            setBits(column, FieldType.INTEGER, number);
        } else if (value instanceof Boolean truth) {
            setBits(column, FieldType.BOOLEAN, truth ? 1 : 0);
        } else if (value == null) {
            clear(column);
        } else {
            setText(column, ((String) value).getBytes(StandardCharsets.UTF_8));
        }
    }

    /** Of any type but strings; a float that is not finite is no value. */
    void setBits(int column, FieldType type, long value) {
        boolean valid = type != FieldType.FLOAT || Double.isFinite(Double.longBitsToDouble(value));
        types[column] = !valid ? null : type == FieldType.UNSIGNED ? FieldType.INTEGER : type;
        bits[column] = value;
    }

    /**
     * @param utf8 not copied
     */
    void setText(int column, byte[] utf8) {
        types[column] = FieldType.STRING;
        texts[column] = utf8;
    }

    void clear(int column) {
        types[column] = null;
    }

    /**
     * Adds the row as a point, unless it has no value. Each column must have been set or cleared.
     */
    void addTo(Rows.Builder batch, SeriesKey series, long time) {
        if (!Arrays.equals(types, shapeTypes)) {
            reshape();
        }
        if (shape == null) {
            return;
        }
        batch.row(batch.series(series), time, batch.shape(shape), batch.stamp(Stamp.NONE));
        for (int field = 0; field < shape.size(); field++) {
            int column = shapeColumns[field];
            batch.value(
                    types[column] == FieldType.STRING ? batch.text(texts[column]) : bits[column]);
        }
    }

    private void reshape() {
        System.arraycopy(types, 0, shapeTypes, 0, types.length);
        List<Shape.Column> fields = new ArrayList<>();
        String previous = null;
        for (int column : byName) {
            if (types[column] != null && !names.get(column).equals(previous)) {
                previous = names.get(column);
                shapeColumns[fields.size()] = column;
                fields.add(new Shape.Column(previous, types[column]));
            }
        }
        shape = fields.isEmpty() ? null : new Shape(fields);
    }
}
