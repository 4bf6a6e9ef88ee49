package io.annealdb.query.partial;

import com.google.common.collect.AbstractIterator;
import com.google.common.collect.Iterators;
import io.annealdb.query.LoserTree;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;

/** Merges runs that are sorted by value, and gives each value once. For one thread. */
final class DistinctMerge extends AbstractIterator<DistinctValue> {
    private final List<Iterator<DistinctValue>> runs;
    private final boolean ascending;
    private final DistinctValue[] heads;
    private final LoserTree tree;

    /**
     * @param ascending the statement's order of time
     */
    DistinctMerge(List<Iterator<DistinctValue>> runs, boolean ascending) {
        this.runs = runs;
        this.ascending = ascending;
        this.heads = new DistinctValue[runs.size()];
        long[] keys = new long[heads.length];
        Arrays.setAll(keys, this::advance);
        this.tree =
                LoserTree.of(
                        keys, (a, b) -> DistinctValue.BY_VALUE.compare(heads[a], heads[b]) < 0);
    }

    /** Returns the run's next key; all strings have the same, and are ordered as ties. */
    private long advance(int run) {
        DistinctValue head = Iterators.getNext(runs.get(run), null);
        heads[run] = head;
        if (head == null) {
            return LoserTree.END;
        }
        return head.text() == null ? Math.min(head.number(), LoserTree.END - 1) : 0;
    }

    @Override
    protected DistinctValue computeNext() {
        if (tree.winner() < 0) {
            return endOfData();
        }
        DistinctValue next = take();
        while (tree.winner() >= 0
                && DistinctValue.BY_VALUE.compare(heads[tree.winner()], next) == 0) {
            next = next.and(take(), ascending);
        }
        return next;
    }

    private DistinctValue take() {
        int run = tree.winner();
        DistinctValue head = heads[run];
        tree.advance(advance(run));
        return head;
    }
}
