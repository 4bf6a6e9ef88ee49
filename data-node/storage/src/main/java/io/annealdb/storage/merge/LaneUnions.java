package io.annealdb.storage.merge;

import io.annealdb.points.Shape;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * The lanes of series that are merged one after the other. Mostly all rows have one shape, the same
 * as those of the series before; then nothing is looked up. For one thread.
 */
public final class LaneUnions {
    /** No other series is likely to have just these. */
    private static final int SHAPES_MAX = 64;

    private static final int KNOWN_MAX = 1_024;

    private final Map<Set<Shape>, Shape.Column[]> known = new HashMap<>();
    private Shape last;
    private Shape.Column[] lanesOfLast;

    /** As {@link Lane#union}; mostly the same array for the same shapes. */
    public Shape.Column[] of(Collection<Shape> shapes) {
        if (shapes.size() > SHAPES_MAX) {
            return Lane.union(shapes);
        }
        if (known.size() > KNOWN_MAX) {
            known.clear();
        }
        if (shapes.size() != 1) {
            return known.computeIfAbsent(new HashSet<>(shapes), Lane::union);
        }
        Shape only = shapes.iterator().next();
        if (only != last) {
            lanesOfLast = known.computeIfAbsent(Set.of(only), Lane::union);
            last = only;
        }
        return lanesOfLast;
    }
}
