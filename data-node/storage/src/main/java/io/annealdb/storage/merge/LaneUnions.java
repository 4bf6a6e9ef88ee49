package io.annealdb.storage.merge;

import io.annealdb.points.Shape;
import java.util.BitSet;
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

    /**
     * More lanes are shared only with a series that has half of them: they shorten its pieces, and
     * a file's blocks are cut by what a piece shows.
     */
    private static final int SHARED_LANES_MAX = 512;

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
        if (!sharedLanesServe(shapes)) {
            Shape.Column[] own = Lane.union(shapes);
            boolean grows = shared.length > 0 && mayShare(shared.length, own.length);
            Shape.Column[] both =
                    grows ? Lane.union(List.of(Shape.of(own), Shape.of(shared))) : own;
            shared = mayShare(both.length, own.length) ? both : own;
        }
        return shared;
    }

    private boolean sharedLanesServe(Collection<Shape> shapes) {
        BitSet own = new BitSet();
        for (Shape shape : shapes) {
            Feed feed = columns.of(shared, shape);
            if (feed.size() < shape.size()) {
                return false;
            }
            for (int place = 0; place < feed.size(); place++) {
                own.set(feed.lane(place));
            }
        }
        return mayShare(shared.length, own.cardinality());
    }

    private static boolean mayShare(int lanes, int own) {
        return lanes <= Math.max(SHARED_LANES_MAX, 2L * own);
    }
}
