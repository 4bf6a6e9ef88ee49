package io.annealdb.storage.merge;

import io.annealdb.points.Shape;
import java.util.Arrays;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;

/**
 * Finds the {@link Feed} of shapes, and remembers it while the lanes stay the same. For one thread.
 */
public final class LaneColumns {
    private static final int KNOWN_MAX = 4_096;

    /** So many more: each file may have a shape for each field. */
    private static final int KNOWN_PER_LANE = 2;

    /**
     * With more lanes for each column of a shape, its columns are looked up instead of the lanes.
     */
    private static final int SPARSE_SHARE = 8;

    /** By identity: files and caches have equal shapes of their own, whose columns are many. */
    private final Map<Shape, Feed> byShape = new IdentityHashMap<>(2);

    private Shape.Column[] lanes;
    private Map<Shape.Column, Integer> laneOf; // null until it is needed

    public Feed of(Shape.Column[] wanted, Shape shape) {
        if (lanes != wanted) {
            lanes = wanted;
            laneOf = null;
            byShape.clear();
        }
        Feed known = byShape.get(shape);
        if (known == null) {
            if (byShape.size() >= KNOWN_MAX + (long) KNOWN_PER_LANE * lanes.length) {
                byShape.clear();
            }
            known = isSparse(shape) ? byColumns(shape) : byLanes(shape);
            byShape.put(shape, known);
        }
        return known;
    }

    /** Never where a column is wanted twice. */
    private boolean isSparse(Shape shape) {
        return lanes.length / SPARSE_SHARE > shape.size() && laneOf().size() == lanes.length;
    }

    private Map<Shape.Column, Integer> laneOf() {
        if (laneOf == null) {
            laneOf = new HashMap<>();
            for (int lane = 0; lane < lanes.length; lane++) {
                laneOf.put(lanes[lane], lane);
            }
        }
        return laneOf;
    }

    private Feed byColumns(Shape shape) {
        long[] pairs = new long[shape.size()]; // the lane above, the column below
        int count = 0;
        for (int column = 0; column < pairs.length; column++) {
            Integer lane = laneOf.get(shape.column(column));
            if (lane != null) {
                pairs[count++] = (long) lane << Integer.SIZE | column;
            }
        }
        Arrays.sort(pairs, 0, count);
        int[] fed = new int[count];
        int[] columns = new int[count];
        for (int place = 0; place < count; place++) {
            fed[place] = (int) (pairs[place] >>> Integer.SIZE);
            columns[place] = (int) pairs[place];
        }
        return new Feed(lanes.length, fed, columns);
    }

    private Feed byLanes(Shape shape) {
        int[] fed = new int[lanes.length];
        int[] columns = new int[lanes.length];
        int count = 0;
        int next = 0;
        for (int lane = 0; lane < lanes.length; lane++) {
            // Both are mostly in one order: then the first look finds it.
            boolean there = next < shape.size() && shape.column(next).equals(lanes[lane]);
            int found = there ? next : shape.indexOf(lanes[lane]);
            if (found >= 0) {
                fed[count] = lane;
                columns[count++] = found;
                next = found + 1;
            }
        }
        return new Feed(lanes.length, Arrays.copyOf(fed, count), Arrays.copyOf(columns, count));
    }
}
