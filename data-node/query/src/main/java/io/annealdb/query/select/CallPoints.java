package io.annealdb.query.select;

import com.google.common.collect.Iterables;
import com.google.common.collect.Iterators;
import com.google.common.collect.Lists;
import com.google.common.collect.PeekingIterator;
import io.annealdb.points.FieldType;
import io.annealdb.query.exec.CallRun;
import io.annealdb.query.partial.PartialAggregate;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;

/**
 * The results of one aggregate in a group, in the order of the answer, before filling.
 *
 * @param runs some may be empty
 * @param first time of the first result; 0 if there are none
 * @param last time of the last one
 */
record CallPoints(Iterator<CallRun> runs, long first, long last) {
    static final CallPoints NONE = new CallPoints(Collections.emptyIterator(), 0, 0);

    static CallPoints of(PartialAggregate.Result point, FieldType type) {
        CallRun run = new CallRun(type, 1);
        run.add(point.time(), point.value(), point.beside());
        return of(run);
    }

    private static CallPoints of(CallRun run) {
        return run.size() == 0 ? NONE : between(Iterators.singletonIterator(run), run, run);
    }

    /**
     * @param parts one after the other; each may be computed anew when it is asked for
     */
    static CallPoints ofParts(List<CallRun> parts) {
        if (parts.size() == 1) {
            return of(parts.get(0));
        }
        CallRun last = Iterables.find(Lists.reverse(parts), part -> part.size() > 0, null);
        if (last == null) {
            return NONE;
        }
        PeekingIterator<CallRun> runs =
                Iterators.peekingIterator(
                        Iterators.filter(parts.iterator(), part -> part.size() > 0));
        return between(runs, runs.peek(), last);
    }

    private static CallPoints between(Iterator<CallRun> runs, CallRun first, CallRun last) {
        return new CallPoints(runs, first.times()[0], last.times()[last.size() - 1]);
    }
}
