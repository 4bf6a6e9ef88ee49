package io.annealdb.storage.block;

import io.annealdb.points.SeriesSummary;
import io.annealdb.points.Shape;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.points.codec.MalformedException;

/**
 * The statistics of a run of blocks as they are stored, and where those of each block begin: they
 * are decoded block by block, as they are asked for.
 */
final class BlockStatistics {

    private final int firstBlock;
    private final int endBlock;
    private final byte[] bytes;
    private final PackedList starts;

    /** Of the blocks {@code [firstBlock, endBlock)}. */
    BlockStatistics(BlockFile file, int firstBlock, int endBlock, byte[] bytes) {

        this.firstBlock = firstBlock;
        this.endBlock = endBlock;
        this.bytes = bytes;
        this.starts = starts(file, firstBlock, endBlock, bytes);
    }

    /** Where the statistics of each of the blocks {@code [first, end)} begin in theirs together. */
    private static PackedList starts(BlockFile file, int first, int end, byte[] bytes) {
        if (first < 0 || end < first || end > file.blockCount()) {
            throw new MalformedException("statistics of the blocks " + first + " to " + end);
        }

        PackedList found = new PackedList(end - first);
        BlockCursor index = new BlockCursor(file);
        ByteReader in = new ByteReader(bytes, 0, bytes.length);
        for (int block = first; block < end; block++) {
            found.add(in.position());
            Shape shape = index.shape(block);
            for (int column = 0; column < shape.size(); column++) {
                ColumnStatistics.skip(shape.type(column), in);
            }
        }
        in.end();
        return found.end();
    }

    boolean has(int block) {
        return firstBlock <= block && block < endBlock;
    }

    /** With two bytes for the start of each block. */
    long heapBytes() {
        return bytes.length + 2L * (endBlock - firstBlock);
    }

    /**
     * What some columns of a block come to.
     *
     * @param columns by their numbers in the block's shape; -1 for none
     * @return in the same order; null for none
     */
    SeriesSummary.Column[] of(BlockCursor index, int block, int[] columns) {
        SeriesSummary.Column[] wanted = new SeriesSummary.Column[columns.length];
        Shape shape = index.shape(block);
        ByteReader in = readerAt(block);
        int place = -1;
        for (int column = 0, left = count(columns); left > 0; column++) {
            place = placeOf(column, columns, place + 1);
            if (place < 0) {
                ColumnStatistics.skip(shape.type(column), in);
            } else {
                wanted[place] =
                        ColumnStatistics.read(shape.type(column), index.rows(block), in).summary();
                left--;
            }
        }
        return wanted;
    }

    /**
     * The first or the last value of some columns of a block.
     *
     * @param values is given them, in the order of the columns
     */
    void edge(BlockCursor index, int block, int[] columns, boolean first, long[] values) {
        Shape shape = index.shape(block);
        ByteReader in = readerAt(block);
        int place = -1;
        for (int column = 0, left = count(columns); left > 0; column++) {
            place = placeOf(column, columns, place + 1);
            if (place < 0) {
                ColumnStatistics.skip(shape.type(column), in);
            } else {
                values[place] = ColumnStatistics.edge(shape.type(column), first, in);
                left--;
            }
        }
    }

    /** Appends those of a block as they are stored. */
    void copy(int block, ByteWriter out) {
        int end = block + 1 < endBlock ? (int) starts.get(block + 1 - firstBlock) : bytes.length;
        out.writeBytes(bytes, (int) starts.get(block - firstBlock), end);
    }

    private ByteReader readerAt(int block) {
        return new ByteReader(bytes, (int) starts.get(block - firstBlock), bytes.length);
    }

    private static int count(int[] columns) {
        int count = 0;
        for (int column : columns) {
            count += column < 0 ? 0 : 1;
        }
        return count;
    }

    /**
     * @param guess where it may be: mostly columns are asked for in their order
     */
    private static int placeOf(int column, int[] columns, int guess) {
        if (guess < columns.length && columns[guess] == column) {
            return guess;
        }
        for (int place = 0; place < columns.length; place++) {
            if (columns[place] == column) {
                return place;
            }
        }
        return -1;
    }
}
