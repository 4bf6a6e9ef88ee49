package io.annealdb.query.rows;

import com.google.common.collect.Lists;
import com.google.common.primitives.ImmutableLongArray;
import io.annealdb.points.Each;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.query.QueryContext;
import io.annealdb.query.Spill;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;

/**
 * Runs of many series on a statement's disk, in the order in which they were written. Immutable.
 *
 * <pre>
 *   block:  run │ run ...
 *   run:    place │ bytes shared with the key before │ rest of the key │ {@link RunBytes}
 * </pre>
 *
 * @param blocks where each begins, and its bytes
 */
record SpilledRuns(Spill spill, ImmutableLongArray blocks) {
    /** Of a run: decoded, it is what a reader holds beside its block. */
    private static final int ROWS_MAX = 64;

    /** So many are read side by side. */
    private static final int MERGED_MAX = 64;

    /** A block ends with the run that fills so many. */
    private static final int BLOCK_BYTES = 16 << 10;

    /**
     * Merges neighbours until all can be read side by side.
     *
     * @param merge writes the runs of several in their order
     */
    static List<SpilledRuns> fewer(
            List<SpilledRuns> all, Function<List<SpilledRuns>, SpilledRuns> merge) {
        List<SpilledRuns> left = all;
        while (left.size() > MERGED_MAX) {
            left = Each.map(Lists.partition(left, MERGED_MAX), merge);
        }
        return left;
    }

    Reader reader() {
        return new Reader(this);
    }

    /** For one thread. */
    static final class Writer {
        private final QueryContext context;
        private final ImmutableLongArray.Builder blocks = ImmutableLongArray.builder();
        private final ByteWriter block = new ByteWriter(BLOCK_BYTES);
        private byte[] previous = {};

        Writer(QueryContext context) {
            this.context = context;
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
                block.writeUnsigned(place);
                block.writeUnsigned(shared);
                block.writeUnsigned(key.length - shared);
                block.writeBytes(key, shared, key.length);
                RunBytes.write(run, start, Math.min(to, start + ROWS_MAX), block);
                if (block.size() >= BLOCK_BYTES) {
                    endBlock();
                }
            }
        }

        private void endBlock() {
            context.checkCancelled();
            blocks.add(context.room().spill().append(block.array(), block.size()));
            blocks.add(block.size());
            block.clear();
        }

        SpilledRuns end() {
            if (block.size() > 0) {
                endBlock();
            }
            return new SpilledRuns(context.room().spill(), blocks.build());
        }
    }

    /** Stands before the first run. For one thread. */
    static final class Reader {
        private final SpilledRuns runs;
        private int nextBlock;
        private ByteReader in = new ByteReader(new byte[0], 0, 0);
        private byte[] key = {};
        private SeriesColumns run;
        private int place;

        private Reader(SpilledRuns runs) {
            this.runs = runs;
        }

        /** To the next run; false at the end. */
        boolean advance() {
            if (in.remaining() == 0) {
                if (nextBlock == runs.blocks.length()) {
                    return false;
                }
                long at = runs.blocks.get(nextBlock++);
                byte[] block = runs.spill.read(at, (int) runs.blocks.get(nextBlock++));
                in = new ByteReader(block, 0, block.length);
            }
            place = (int) in.readUnsigned();
            run = RunBytes.read(readSeries(), in);
            return true;
        }

        private SeriesKey readSeries() {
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
