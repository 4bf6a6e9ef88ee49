package io.annealdb.query.select;

import com.google.common.collect.AbstractIterator;
import com.google.common.collect.Iterators;
import com.google.common.collect.PeekingIterator;
import io.annealdb.query.exec.GroupKey;
import java.util.Iterator;

/**
 * The groups of two sources, each once, in the order of the answer. Neither source is advanced past
 * the group that was given last, since what it has of that group would be gone. For one thread.
 */
final class GroupUnion extends AbstractIterator<GroupKey> {
    private final PeekingIterator<GroupKey> first;
    private final PeekingIterator<GroupKey> second;
    private final boolean ascending;
    private boolean inFirst;

    GroupUnion(Iterator<GroupKey> first, Iterator<GroupKey> second, boolean ascending) {
        this.first = Iterators.peekingIterator(first);
        this.second = Iterators.peekingIterator(second);
        this.ascending = ascending;
    }

    @Override
    protected GroupKey computeNext() {
        if (!first.hasNext() || !second.hasNext()) {
            inFirst = first.hasNext();
            return inFirst ? first.next() : second.hasNext() ? second.next() : endOfData();
        }
        int order = first.peek().compareTo(second.peek());
        inFirst = ascending ? order <= 0 : order >= 0;
        if (order == 0) {
            second.next();
        }
        return inFirst ? first.next() : second.next();
    }

    /** Whether the group that was given last is of the first source. */
    boolean isInFirst() {
        return inFirst;
    }
}
