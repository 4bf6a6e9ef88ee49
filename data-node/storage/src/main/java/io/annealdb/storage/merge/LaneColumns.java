package io.annealdb.storage.merge;

import io.annealdb.points.Shape;
import java.util.IdentityHashMap;
import java.util.Map;

/** Remembers {@link Lane#columnsOf} for as long as the lanes stay the same. For one thread. */
public final class LaneColumns {
    /** By identity: files and caches have equal shapes of their own, whose columns are many. */
    private final Map<Shape, int[]> byShape = new IdentityHashMap<>(2);

    private Shape.Column[] lanes;

    /** Shared, not to be changed. */
    public int[] of(Shape.Column[] wanted, Shape shape) {
        if (lanes != wanted) {
            lanes = wanted;
            byShape.clear();
        }
        int[] known = byShape.get(shape);
        if (known == null) {
            known = Lane.columnsOf(wanted, shape);
            byShape.put(shape, known);
        }
        return known;
    }
}
