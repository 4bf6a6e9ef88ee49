package io.annealdb.storage.merge;

import com.google.common.collect.Iterables;
import io.annealdb.points.Each;
import io.annealdb.points.Shape;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The lanes of series that are merged one after the other. Mostly all rows have one shape, the same
 * as those of the series before; then nothing is looked up. Series of many shapes each have others,
 * but of the same fields: they share the lanes of all, and with them what readers keep by lane. For
 * one thread.
 */
public final class LaneUnions {
    /** With more, no other series is likely to have just these. */
    private static final int SHAPES_MAX = 8;

    /** Shared lanes are at most so many times the columns of a series: they shorten its pieces. */
    private static final int SHARED_RATIO = 8;

    private static final int KNOWN_MAX = 1_024;

    private final Map<Set<Shape>, Shape.Column[]> known = new HashMap<>();
    private final LaneColumns columns = new LaneColumns();
    private Shape last;
    private Shape.Column[] lanesOfLast;
    private Shape.Column[] shared = {};

    /** For the feeds of its lanes: it has looked up many of them. */
    public LaneColumns columns() {
        return columns;
    }

    /**
     * Those of {@link Lane#union}, perhaps among others; mostly the same array for the same shapes.
     */
    public Shape.Column[] of(Collection<Shape> shapes) {
        if (shapes.size() > SHAPES_MAX) {
            return shared(shapes);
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

    private Shape.Column[] shared(Collection<Shape> shapes) {
        if (shared.length == 0 || shared.length > SHARED_RATIO * Each.sum(shapes, Shape::size)) {
            shared = Lane.union(shapes);
        } else if (!Iterables.all(
                shapes, shape -> columns.of(shared, shape).size() == shape.size())) {
            List<Shape> all = new ArrayList<>(shapes);
            all.add(Shape.of(shared));
            shared = Lane.union(all);
        }
        return shared;
    }
}
