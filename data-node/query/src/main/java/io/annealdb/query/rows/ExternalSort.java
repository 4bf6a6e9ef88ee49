package io.annealdb.query.rows;

import com.google.common.collect.Lists;
import io.annealdb.query.QueryContext;
import java.util.ArrayList;
import java.util.List;

/**
 * Orders rows that memory has no room for: they come in sorted chunks, each goes to disk, and all
 * are merged as they are read. Rows that are equal in the order stand in that of their chunks. For
 * one thread.
 */
final class ExternalSort {
    /** So many chunks are read side by side; more are merged into fewer first. */
    static final int CHUNKS_MAX = 64;

    private final RowOrder order;
    private final long rowsMax;
    private final QueryContext context;
    private List<SpilledRows> chunks = new ArrayList<>();

    /**
     * @param rowsMax how many rows will be looked at
     */
    ExternalSort(RowOrder order, long rowsMax, QueryContext context) {
        this.order = order;
        this.rowsMax = rowsMax;
        this.context = context;
    }

    void add(OrderedRows chunk) {
        chunks.add(SpilledRows.of(chunk, rowsMax, context));
    }

    /** All that were added. */
    OrderedRows rows() {
        while (chunks.size() > CHUNKS_MAX) {
            List<SpilledRows> all = chunks;
            chunks = new ArrayList<>();
            Lists.partition(all, CHUNKS_MAX).forEach(some -> add(new Merge(some)));
        }
        return new Merge(chunks);
    }

    private final class Merge implements OrderedRows {
        private final OrderedRows[] readers;
        private final LoserTree next;
        private SeriesCursor head;

        Merge(List<SpilledRows> some) {
            readers = new OrderedRows[some.size()];
            long[] first = new long[readers.length];
            for (int chunk = 0; chunk < readers.length; chunk++) {
                readers[chunk] = some.get(chunk).read(context.room().spill(), chunk);
                first[chunk] = key(chunk);
            }
            next = LoserTree.of(first, this::isBefore);
            findHead();
        }

        private long key(int chunk) {
            SeriesCursor at = readers[chunk].head();
            return at == null ? LoserTree.END : order.key(at.time());
        }

        private boolean isBefore(int chunk, int other) {
            int comparison = order.compareAtOneTime(readers[chunk].head(), readers[other].head());
            return comparison == 0 ? chunk < other : comparison < 0;
        }

        private void findHead() {
            head = next.winner() < 0 ? null : readers[next.winner()].head();
        }

        @Override
        public SeriesCursor head() {
            return head;
        }

        @Override
        public void advance() {
            int chunk = next.winner();
            readers[chunk].advance();
            next.advance(key(chunk));
            findHead();
        }
    }
}
