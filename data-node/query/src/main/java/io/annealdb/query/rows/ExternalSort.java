package io.annealdb.query.rows;

import com.google.common.collect.Iterators;
import io.annealdb.points.SeriesColumns;
import io.annealdb.query.LoserTree;
import io.annealdb.query.QueryContext;
import io.annealdb.query.SpilledBlocks;
import java.util.ArrayList;
import java.util.List;

/**
 * Orders rows that memory has no room for: they come in sorted chunks, each goes to disk, and all
 * are merged as they are read. Rows that are equal in the order stand in that of their chunks. For
 * one thread.
 */
final class ExternalSort {
    private final RowOrder order;
    private final long rowsMax;
    private final QueryContext context;
    private List<SpilledBlocks> chunks = new ArrayList<>();

    /**
     * @param rowsMax how many rows will be looked at
     */
    ExternalSort(RowOrder order, long rowsMax, QueryContext context) {
        this.order = order;
        this.rowsMax = rowsMax;
        this.context = context;
    }

    void add(OrderedRows chunk) {
        chunks.add(write(chunk));
    }

    /** Rows of one run that follow one another stay together. */
    private SpilledBlocks write(OrderedRows rows) {
        SpilledRuns.Writer out = new SpilledRuns.Writer(context);
        for (long left = rowsMax; left > 0 && rows.head() != null; ) {
            SeriesColumns run = rows.head().run();
            int place = rows.head().place();
            int from = rows.head().row();
            int to = from;
            do {
                rows.advance();
                to++;
            } while (--left > 0 && isAt(rows.head(), run, to));
            out.add(run, from, to, place);
        }
        return out.end();
    }

    private static boolean isAt(SeriesCursor head, SeriesColumns run, int row) {
        return head != null && head.run() == run && head.row() == row;
    }

    /** All that were added, from the first on each time. */
    OrderedRows rows() {
        chunks = SpilledBlocks.fewer(chunks, some -> write(new Merge(some)));
        return new Merge(chunks);
    }

    private final class Merge implements OrderedRows {
        private final List<SpilledRuns.Reader> readers;
        private final SeriesCursor[] heads;
        private final LoserTree next;

        Merge(List<SpilledBlocks> some) {
            readers = some.stream().map(SpilledRuns.Reader::new).toList();
            heads = new SeriesCursor[readers.size()];
            long[] first = new long[heads.length];
            for (int chunk = 0; chunk < heads.length; chunk++) {
                first[chunk] = nextKey(chunk);
            }
            next = LoserTree.of(first, this::isBefore);
        }

        /** To the next row of a chunk; returns its key. */
        private long nextKey(int chunk) {
            if (heads[chunk] == null || !heads[chunk].advance()) {
                SpilledRuns.Reader reader = readers.get(chunk);
                if (!reader.advance()) {
                    return LoserTree.END;
                }
                heads[chunk] =
                        new SeriesCursor(Iterators.singletonIterator(reader.run()), reader.place());
                heads[chunk].number(chunk);
                heads[chunk].advance();
            }
            return order.key(heads[chunk].time());
        }

        @Override
        public void advance() {
            next.advance(nextKey(next.winner()));
        }

        private boolean isBefore(int chunk, int other) {
            int comparison = order.compareAtOneTime(heads[chunk], heads[other]);
            return comparison == 0 ? chunk < other : comparison < 0;
        }

        @Override
        public SeriesCursor head() {
            int winner = next.winner();
            return winner < 0 ? null : heads[winner];
        }
    }
}
