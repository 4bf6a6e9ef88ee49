package io.annealdb.data.http.answer;

import io.annealdb.points.parallel.WorkAhead;
import io.annealdb.query.RowBlock;
import io.annealdb.query.SeriesBlock;
import io.annealdb.query.StoredRows;
import java.time.ZoneId;
import java.util.Iterator;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * Stored rows to JSON, block by block: one thread merges the rows of series, and helpers write some
 * blocks while it writes others.
 */
final class StoredText {
    /** Rows that become text at once: some hundred KB. */
    private static final int BLOCK_ROWS = 1_024;

    /** Blocks under way: enough for each core of a small machine, few enough to be a MB or two. */
    private static final int BLOCKS_MAX = 4;

    private final Epoch epoch;
    private final Executor helpers;
    private final JsonRows[] writers = new JsonRows[BLOCKS_MAX]; // made when needed

    StoredText(Epoch epoch, Executor helpers) {
        this.epoch = epoch;
        this.helpers = helpers;
    }

    /**
     * @param zone in which times are shown
     * @param out is given rows joined by commas, good until it returns
     * @return how many rows there were
     */
    long write(StoredRows rows, long rowsMax, ZoneId zone, Consumer<TextBuffer> out) {
        Blocks blocks = new Blocks(rows, rowsMax);
        write(new Texts<>(blocks, writer -> writer.begin(zone), JsonRows::write), out);
        return blocks.taken;
    }

    /**
     * @param out is given whole series joined by commas, good until it returns
     */
    void write(Iterator<SeriesBlock> series, Consumer<TextBuffer> out) {
        write(new Texts<>(series, JsonRows::beginSeries, JsonRows::write), out);
    }

    private void write(Texts<?> blocks, Consumer<TextBuffer> out) {
        if (blocks.hasNext()) {
            out.accept(blocks.nextText());
        }
        if (blocks.hasNext()) { // not so in the thousands of short series that many answers have
            try (WorkAhead<TextBuffer> texts = new WorkAhead<>(blocks, BLOCKS_MAX, helpers)) {
                texts.forEachRemaining(out);
            }
        }
    }

    private static final class Blocks implements Iterator<RowBlock> {
        private final StoredRows rows;
        private final long rowsMax;
        private long taken;

        Blocks(StoredRows rows, long rowsMax) {
            this.rows = rows;
            this.rowsMax = rowsMax;
        }

        @Override
        public boolean hasNext() {
            return taken < rowsMax && rows.hasNext();
        }

        @Override
        public RowBlock next() {
            RowBlock block = rows.nextBlock((int) Math.min(rowsMax - taken, BLOCK_ROWS));
            taken += block.size();
            return block;
        }
    }

    /** Each block is the work of the writer whose text left longest ago. */
    private final class Texts<B> implements Iterator<Callable<TextBuffer>> {
        private final Iterator<B> blocks;
        private final Consumer<JsonRows> begin;
        private final BiFunction<JsonRows, B, TextBuffer> write;
        private int count;

        /**
         * @param begin done with each writer before its first block
         */
        Texts(
                Iterator<B> blocks,
                Consumer<JsonRows> begin,
                BiFunction<JsonRows, B, TextBuffer> write) {
            this.blocks = blocks;
            this.begin = begin;
            this.write = write;
        }

        @Override
        public boolean hasNext() {
            return blocks.hasNext();
        }

        @Override
        public Callable<TextBuffer> next() {
            JsonRows writer = nextWriter();
            B block = blocks.next();
            return () -> write.apply(writer, block);
        }

        TextBuffer nextText() {
            return write.apply(nextWriter(), blocks.next());
        }

        private JsonRows nextWriter() {
            int block = count++;
            int number = block % BLOCKS_MAX;
            if (writers[number] == null) {
                writers[number] = new JsonRows(epoch);
            }
            if (block < BLOCKS_MAX) {
                begin.accept(writers[number]);
            }
            return writers[number];
        }
    }
}
