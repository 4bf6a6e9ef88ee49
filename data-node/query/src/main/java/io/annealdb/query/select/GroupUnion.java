package io.annealdb.query.select;

import com.google.common.collect.AbstractIterator;
import com.google.common.collect.Iterators;
import com.google.common.collect.PeekingIterator;
import io.annealdb.query.exec.GroupKey;
import java.util.Iterator;

/**
 * The groups that have stored values, totals, or both, in the order of the answer. Neither kind is
 * advanced past the group that was given last, since what it has of that group would be gone. For
 * one thread.
 */
final class GroupUnion extends AbstractIterator<GroupKey> {
    private final PeekingIterator<GroupKey> withValues;
    private final PeekingIterator<GroupKey> withTotals;
    private final boolean ascending;
    private boolean hasValues;

    GroupUnion(Iterator<GroupKey> withValues, Iterator<GroupKey> withTotals, boolean ascending) {
        this.withValues = Iterators.peekingIterator(withValues);
        this.withTotals = Iterators.peekingIterator(withTotals);
        this.ascending = ascending;
    }

    @Override
    protected GroupKey computeNext() {
        if (!withValues.hasNext() || !withTotals.hasNext()) {
            hasValues = withValues.hasNext();
            return hasValues
                    ? withValues.next()
                    : withTotals.hasNext() ? withTotals.next() : endOfData();
        }
        int order = withValues.peek().compareTo(withTotals.peek());
        hasValues = ascending ? order <= 0 : order >= 0;
        if (order == 0) {
            withTotals.next();
        }
        return hasValues ? withValues.next() : withTotals.next();
    }

    /** Whether the group that was given last has stored values. */
    boolean hasValues() {
        return hasValues;
    }
}
