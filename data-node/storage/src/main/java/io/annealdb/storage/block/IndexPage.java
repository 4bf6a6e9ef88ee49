package io.annealdb.storage.block;

import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import java.io.IOException;

/** Up to {@link Stretch#LENGTH} rows of an {@link IndexTable}. Immutable. */
record IndexPage(int rows, Stretch[] columns) {
    /** Of a stretch's objects. */
    private static final int COLUMN_BYTES = 64;

    @FunctionalInterface
    interface Sink {
        void add(IndexPage page) throws IOException;
    }

    /** Cuts rows into pages. For one thread. */
    static final class Builder {
        private final long[][] columns;
        private final Sink sink;
        private int left;
        private int row;
        private int column;

        /**
         * @param rows exactly so many will come
         */
        Builder(int rows, int columnCount, Sink sink) {
            this.columns = new long[columnCount][Math.min(rows, Stretch.LENGTH)];
            this.sink = sink;
            this.left = rows;
        }

        /** Sets the next column of the current row. */
        Builder add(long value) {
            columns[column++][row] = value;
            return this;
        }

        void endRow() throws IOException {
            column = 0;
            row++;
            if (--left == 0 || row == Stretch.LENGTH) {
                Stretch[] packed = new Stretch[columns.length];
                for (int i = 0; i < packed.length; i++) {
                    packed[i] = Stretch.of(columns[i], row);
                }
                sink.add(new IndexPage(row, packed));
                row = 0;
            }
        }
    }

    byte[] encode() {
        ByteWriter out = new ByteWriter(heapBytes());
        out.writeUnsigned(rows);
        out.writeByte(columns.length);
        for (Stretch column : columns) {
            column.write(out);
        }
        return out.toBytes();
    }

    static IndexPage decode(byte[] bytes) {
        ByteReader in = new ByteReader(bytes, 0, bytes.length);
        int rows = in.readCount(Stretch.LENGTH, "rows of a page");
        Stretch[] columns = new Stretch[in.readByte()];
        for (int i = 0; i < columns.length; i++) {
            columns[i] = Stretch.read(in, rows);
        }
        in.end();
        return new IndexPage(rows, columns);
    }

    int heapBytes() {
        int bytes = 0;
        for (Stretch column : columns) {
            bytes += COLUMN_BYTES + Long.BYTES * column.words().length;
        }
        return bytes;
    }
}
