package io.annealdb.storage.merge;

import com.google.common.collect.Iterables;
import io.annealdb.points.FieldType;
import io.annealdb.points.Shape;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.Supplier;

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

    /** So many shapes are looked at in the time that a scan takes to pass over one series. */
    private static final int SHAPES_A_SERIES = 4;

    /** The same by their {@link ShapeFilters}. */
    private static final int FILTERS_A_SERIES = 64;

    /** Filters are for so many shapes, and so few columns. */
    private static final int FILTERED_MIN = 32;

    private static final int FILTERED_COLUMNS_MAX = 32;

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
        return shapes.size() > (long) SHAPES_A_SERIES * series
                ? Optional.empty()
                : shapesAmong(shapes, _ -> true);
    }

    /** The same for the shapes of a file, whose filters are asked for only if that pays. */
    public Optional<BitSet> shapesAmong(
            Shape[] shapes, Supplier<ShapeFilters> filters, int series) {
        List<Shape> all = Arrays.asList(shapes);
        if (shapes.length < FILTERED_MIN || columns.size() > FILTERED_COLUMNS_MAX) {
            return shapesAmong(all, series);
        }
        return shapes.length > (long) FILTERS_A_SERIES * series
                ? Optional.empty()
                : shapesAmong(all, filters.get().mayHaveAny(columns.toArray(Shape.Column[]::new)));
    }

    private Optional<BitSet> shapesAmong(List<Shape> shapes, IntPredicate candidates) {
        BitSet found = new BitSet();
        for (int offset = 0; offset < shapes.size(); offset++) {
            Shape shape = candidates.test(offset) ? shapes.get(offset) : null;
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
