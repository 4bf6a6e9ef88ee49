package io.annealdb.query.rows;

import com.google.common.collect.Iterators;
import com.google.common.primitives.ImmutableLongArray;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.query.QueryContext;
import io.annealdb.query.Spill;
import java.util.Arrays;

/**
 * Rows of many series on a statement's disk, in the order in which they were given. Immutable.
 *
 * <pre>
 *   block:  piece │ piece ...
 *   piece:  place │ bytes shared with the key before │ rest of the key │ {@link RunBytes}
 * </pre>
 *
 * @param blocks where each begins, and its bytes
 */
record SpilledRows(ImmutableLongArray blocks) {
    /** A block ends with the piece that fills so many; a reader holds one. */
    private static final int BLOCK_BYTES = 16 << 10;

    /** Of a piece: decoded, it is as much as a reader holds beside its block. */
    private static final int PIECE_ROWS_MAX = 64;

    /**
     * @param rowsMax those after so many are left out
     */
    static SpilledRows of(OrderedRows rows, long rowsMax, QueryContext context) {
        Spill spill = context.room().spill();
        ImmutableLongArray.Builder blocks = ImmutableLongArray.builder();
        ByteWriter block = new ByteWriter(BLOCK_BYTES);
        for (long left = rowsMax; left > 0 && rows.head() != null; block.clear()) {
            context.checkCancelled();
            byte[] previous = {};
            while (left > 0 && rows.head() != null && block.size() < BLOCK_BYTES) {
                previous = writeSeries(rows.head(), previous, block);
                left -= writeRows(rows, block);
            }
            blocks.add(spill.append(block.array(), block.size())).add(block.size());
        }
        return new SpilledRows(blocks.build());
    }

    private static byte[] writeSeries(SeriesCursor head, byte[] previous, ByteWriter out) {
        byte[] key = head.run().series().bytes();
        int mismatch = Arrays.mismatch(previous, key);
        int shared = mismatch < 0 ? key.length : mismatch;
        out.writeUnsigned(head.place());
        out.writeUnsigned(shared);
        out.writeUnsigned(key.length - shared);
        out.writeBytes(key, shared, key.length);
        return key;
    }

    /** Those that come next and are of one run; returns their number. */
    private static int writeRows(OrderedRows rows, ByteWriter out) {
        SeriesColumns run = rows.head().run();
        int from = rows.head().row();
        int to = from;
        do {
            rows.advance();
            to++;
        } while (to - from < PIECE_ROWS_MAX && isAt(rows.head(), run, to));
        RunBytes.write(run, from, to, out);
        return to - from;
    }

    private static boolean isAt(SeriesCursor head, SeriesColumns run, int row) {
        return head != null && head.run() == run && head.row() == row;
    }

    /**
     * @param number that the cursors are to have
     */
    OrderedRows read(Spill spill, int number) {
        Reader reader = new Reader(blocks, spill, number);
        reader.nextPiece();
        return reader;
    }

    private static final class Reader implements OrderedRows {
        private final ImmutableLongArray blocks;
        private final Spill spill;
        private final int number;
        private int nextBlock;
        private ByteReader in = new ByteReader(new byte[0], 0, 0);
        private byte[] key = {};
        private SeriesCursor head;

        Reader(ImmutableLongArray blocks, Spill spill, int number) {
            this.blocks = blocks;
            this.spill = spill;
            this.number = number;
        }

        @Override
        public SeriesCursor head() {
            return head;
        }

        @Override
        public void advance() {
            if (!head.advance()) {
                nextPiece();
            }
        }

        private void nextPiece() {
            if (in.remaining() == 0) {
                if (nextBlock == blocks.length()) {
                    head = null;
                    return;
                }
                byte[] block = spill.read(blocks.get(nextBlock), (int) blocks.get(nextBlock + 1));
                in = new ByteReader(block, 0, block.length);
                nextBlock += 2;
            }
            int place = (int) in.readUnsigned();
            SeriesColumns run = RunBytes.read(readSeries(), in);
            head = new SeriesCursor(Iterators.singletonIterator(run), place);
            head.number(number);
            head.advance();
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
    }
}
