package io.annealdb.storage.cache;

import com.google.common.collect.Lists;
import io.annealdb.points.Shape;
import io.annealdb.storage.merge.RareFields;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The layouts of a cache's rows, by number. A shape has as its number that of its first layout. One
 * thread at a time adds; any may read those of the rows that it sees.
 */
final class RowLayouts {
    static final long ALL_SHAPES = -1;

    /** With its entry here, without its columns: rows with optional fields each have their own. */
    private static final int SHAPE_BYTES = 100;

    /** With its name, and its entries here and among those of the process. */
    private static final int COLUMN_BYTES = 160;

    /**
     * So much heap of layouts is always granted, and so much more for each column. Beyond that,
     * shapes are combinations of optional fields, of which there is no end.
     */
    private static final int GRANTED_BYTES = 64 << 10;

    private static final int GRANTED_COLUMN_BYTES = 1 << 10;

    private final Map<Shape, RowLayout> widest = new HashMap<>();
    private final Map<Shape.Column, Shape.Column> columns = new HashMap<>();
    private final Map<Shape.Column, RowLayout> singles = new HashMap<>();
    private volatile RowLayout[] byNumber = new RowLayout[2];
    private int count;
    private long heapBytes;

    /** As {@link #of}; null if the shape has none. */
    RowLayout find(Shape shape) {
        return widest.get(shape);
    }

    /** Whether a new shape has to prove that it comes again before it gets a layout. */
    boolean isCrowded() {
        return heapBytes > GRANTED_BYTES + (long) GRANTED_COLUMN_BYTES * columns.size();
    }

    /** The number of the shape that has just this column. */
    int numberOf(Shape.Column column) {
        RowLayout known = singles.get(column);
        if (known == null) {
            known = of(Shape.of(column));
            singles.put(known.shape().column(0), known);
        }
        return known.shapeNumber();
    }

    /** For the next row of a shape. */
    RowLayout of(Shape shape) {
        RowLayout known = widest.get(shape);
        if (known != null) {
            return known;
        }
        int before = columns.size();
        Shape shared = shape.sharing(columns);
        heapBytes += SHAPE_BYTES + (long) Integer.BYTES * shape.size();
        heapBytes += (long) COLUMN_BYTES * (columns.size() - before);
        return add(RowLayout.narrowest(count, shared));
    }

    /** For a row that does not fit into a layout, and those of its shape that follow. */
    RowLayout widen(RowLayout narrow, long[] values) {
        return add(narrow.widened(count, values));
    }

    private RowLayout add(RowLayout layout) {
        RowLayout[] known = count < byNumber.length ? byNumber : Arrays.copyOf(byNumber, 2 * count);
        known[count++] = layout;
        byNumber = known;
        widest.put(layout.shape(), layout);
        heapBytes += layout.heapBytes();
        return layout;
    }

    RowLayout get(int number) {
        return byNumber[number];
    }

    /**
     * The {@link CachedSeries#bitOf} each shape with one of some fields; {@link #ALL_SHAPES} where
     * it does not pay to look for them among so many series.
     */
    long shapeBits(RareFields fields, int series) {
        RowLayout[] known = byNumber;
        List<Shape> shapes =
                Lists.transform(Arrays.asList(known), each -> each == null ? null : each.shape());
        Optional<BitSet> found = fields.shapesAmong(shapes, series);
        return found.isEmpty()
                ? ALL_SHAPES
                : found.get().stream()
                        .mapToLong(number -> CachedSeries.bitOf(known[number].shapeNumber()))
                        .reduce(0, (some, more) -> some | more);
    }

    long heapBytes() {
        return heapBytes;
    }
}
