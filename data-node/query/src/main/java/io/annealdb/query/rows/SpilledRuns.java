package io.annealdb.query.rows;

import com.google.common.collect.Iterators;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.query.QueryContext;
import io.annealdb.query.SpilledBlocks;
import java.util.Arrays;
import java.util.Iterator;

/**
 * Runs of many series as {@link SpilledBlocks}, a record each:
 *
 * <pre>
 *   place │ bytes shared with the key before │ rest of the key │ {@link RunBytes}
 * </pre>
 */
final class SpilledRuns {
    /** Of a run: decoded, it is what a reader holds beside its block. */
    private static final int ROWS_MAX = 64;

    private SpilledRuns() {}

    /** All that were written, without their places; for one thread. */
    static Iterator<SeriesColumns> runs(SpilledBlocks blocks) {
        return new Reader(blocks).runs;
    }

    /** For one thread. */
    static final class Writer {
        private final QueryContext context;
        private final SpilledBlocks.Writer blocks;
        private byte[] previous = {};

        Writer(QueryContext context) {
            this.context = context;
            this.blocks =
                    new SpilledBlocks.Writer(context.room().spill(), SpilledBlocks.BLOCK_BYTES);
        }

        /**
         * Writes the rows {@code [from, to)} of a run.
         *
         * @param place as {@link SeriesCursor} has it
         */
        void add(SeriesColumns run, int from, int to, int place) {
            byte[] key = run.series().bytes();
            for (int start = from; start < to; start += ROWS_MAX) {
                int mismatch = Arrays.mismatch(previous, key);
                int shared = mismatch < 0 ? key.length : mismatch;
                previous = key;
                ByteWriter record = blocks.record();
                if (record.size() == 0) {
                    context.checkCancelled(); // once a block: it may read the clock
                }
                record.writeUnsigned(place);
                record.writeUnsigned(shared);
                record.writeUnsigned(key.length - shared);
                record.writeBytes(key, shared, key.length);
                RunBytes.write(run, start, Math.min(to, start + ROWS_MAX), record);
            }
        }

        SpilledBlocks end() {
            return blocks.end();
        }
    }

    /** Stands before the first run. For one thread. */
    static final class Reader {
        private final Iterator<SeriesColumns> runs;
        private byte[] key = {};
        private SeriesColumns run;
        private int place;

        Reader(SpilledBlocks blocks) {
            this.runs = blocks.records(this::read);
        }

        /** To the next run; false at the end. */
        boolean advance() {
            run = Iterators.getNext(runs, null);
            return run != null;
        }

        private SeriesColumns read(ByteReader in) {
            place = (int) in.readUnsigned();
            return RunBytes.read(readSeries(in), in);
        }

        private SeriesKey readSeries(ByteReader in) {
            int shared = (int) in.readUnsigned();
            int length = shared + (int) in.readUnsigned();
            if (length > key.length) {
                key = Arrays.copyOf(key, length);
            }
            in.readBytes(key, shared, length - shared);
            return SeriesKey.ofCanonical(key, 0, length);
        }

        SeriesColumns run() {
            return run;
        }

        int place() {
            return place;
        }
    }
}
