package io.annealdb.query.partial;

import com.google.common.collect.AbstractIterator;
import com.google.common.collect.Iterators;
import io.annealdb.query.LoserTree;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;

/** Merges runs that are sorted by value, and gives each value once. For one thread. */
final class MetMerge extends AbstractIterator<MetValue> {
    private final List<Iterator<MetValue>> runs;
    private final boolean ascending;
    private final MetValue[] heads;
    private final LoserTree tree;

    /**
     * @param ascending the statement's order of time
     */
    MetMerge(List<Iterator<MetValue>> runs, boolean ascending) {
        this.runs = runs;
        this.ascending = ascending;
        this.heads = new MetValue[runs.size()];
        long[] keys = new long[heads.length];
        Arrays.setAll(keys, this::advance);
        this.tree = LoserTree.of(keys, (a, b) -> MetValue.BY_VALUE.compare(heads[a], heads[b]) < 0);
    }

    /** Returns the run's next key; all strings have the same, and are ordered as ties. */
    private long advance(int run) {
        MetValue head = Iterators.getNext(runs.get(run), null);
        heads[run] = head;
        if (head == null) {
            return LoserTree.END;
        }
        return head.text() == null ? Math.min(head.number(), LoserTree.END - 1) : 0;
    }

    @Override
    protected MetValue computeNext() {
        if (tree.winner() < 0) {
            return endOfData();
        }
        MetValue next = take();
        while (tree.winner() >= 0 && MetValue.BY_VALUE.compare(heads[tree.winner()], next) == 0) {
            next = next.and(take(), ascending);
        }
        return next;
    }

    private MetValue take() {
        int run = tree.winner();
        MetValue head = heads[run];
        tree.advance(advance(run));
        return head;
    }
}
