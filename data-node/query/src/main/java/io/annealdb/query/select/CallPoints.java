package io.annealdb.query.select;

import com.google.common.collect.Iterables;
import com.google.common.collect.Iterators;
import com.google.common.collect.Lists;
import com.google.common.collect.PeekingIterator;
import io.annealdb.query.exec.CallPoint;
import java.util.Iterator;
import java.util.List;

/**
 * The results of one aggregate in a group, in the order of the answer, before filling.
 *
 * @param first time of the first of them; 0 if there are none
 * @param last time of the last one
 */
record CallPoints(PeekingIterator<CallPoint> points, long first, long last) {
    static CallPoints of(List<CallPoint> points) {
        boolean any = !points.isEmpty();
        return of(
                points.iterator(),
                any ? points.get(0).time() : 0,
                any ? points.get(points.size() - 1).time() : 0);
    }

    /**
     * @param parts one after the other; each may be computed anew when it is asked for
     */
    static CallPoints ofParts(List<List<CallPoint>> parts) {
        if (parts.size() == 1) {
            return of(parts.get(0));
        }
        List<CallPoint> last =
                Iterables.find(Lists.reverse(parts), part -> !part.isEmpty(), List.of());
        if (last.isEmpty()) {
            return of(last);
        }
        PeekingIterator<CallPoint> points =
                Iterators.peekingIterator(Iterables.concat(parts).iterator());
        return new CallPoints(points, points.peek().time(), last.get(last.size() - 1).time());
    }

    static CallPoints of(Iterator<CallPoint> points, long first, long last) {
        return new CallPoints(Iterators.peekingIterator(points), first, last);
    }
}
