package io.annealdb.storage.merge;

import com.google.common.collect.Iterables;
import io.annealdb.points.FieldType;
import io.annealdb.points.Shape;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The fields of a scan where they are few of those of their measurement: most of its series may
 * have none of them, and need not be looked at. Immutable.
 */
public final class RareFields {
    /** A measurement has at least so many fields, and so many more for each of the scan. */
    private static final int FIELDS_MIN = 16;

    private static final int FIELDS_SHARE = 4;

    /** Where one shape has so many of a hundred fields, the others are much like it. */
    private static final int WHOLE_PERCENT = 90;

    private final Set<Shape.Column> columns = new HashSet<>();
    private final long wholeFields;

    private RareFields(List<String> fields, Map<String, Set<FieldType>> types) {
        for (String field : fields) {
            types.getOrDefault(field, Set.of())
                    .forEach(type -> columns.add(new Shape.Column(field, type)));
        }
        this.wholeFields = (long) types.size() * WHOLE_PERCENT / 100;
    }

    /**
     * Empty unless they are few.
     *
     * @param types of all fields of the measurement
     */
    public static Optional<RareFields> of(List<String> fields, Map<String, Set<FieldType>> types) {
        return types.size() < FIELDS_MIN + (long) FIELDS_SHARE * fields.size()
                ? Optional.empty()
                : Optional.of(new RareFields(fields, types));
    }

    /**
     * The offsets of the shapes that have one of the fields; empty where it does not pay to leave
     * out the series without these.
     *
     * @param shapes null for one that is not in use
     * @param series how many would be looked at
     */
    public Optional<BitSet> shapesAmong(List<Shape> shapes, int series) {
        if (shapes.size() > series) {
            return Optional.empty();
        }
        BitSet found = new BitSet();
        for (int offset = 0; offset < shapes.size(); offset++) {
            Shape shape = shapes.get(offset);
            if (shape != null && isIn(shape)) {
                if (shape.size() >= wholeFields) {
                    return Optional.empty();
                }
                found.set(offset);
            }
        }
        return Optional.of(found);
    }

    private boolean isIn(Shape shape) {
        return columns.size() < shape.size()
                ? Iterables.any(columns, column -> shape.indexOf(column) >= 0)
                : Iterables.any(shape.columns(), columns::contains);
    }
}
