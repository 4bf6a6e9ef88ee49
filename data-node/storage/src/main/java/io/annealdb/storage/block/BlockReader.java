package io.annealdb.storage.block;

import io.annealdb.points.SeriesSummary;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.MalformedException;
import io.annealdb.storage.DamagedException;
import io.annealdb.storage.merge.ColumnArrays;
import io.annealdb.storage.merge.Feed;
import io.annealdb.storage.merge.Run;
import io.annealdb.storage.merge.StampTable;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.zip.CRC32C;

/**
 * Reads blocks of one file for one thread. Where they are asked for one after another or with small
 * gaps, as a scan of many series does, some are fetched at once.
 */
public final class BlockReader {
    private static final int FETCHED_MAX = 64 * 1024;

    /** Reading over a gap of so many bytes costs less than another system call. */
    private static final int GAP_BYTES = 4 * 1024;

    /** Of the blocks that are {@linkplain #expectAmong expected}. */
    private static final int EXPECTED_MAX = 1 << 20;

    private final BlockFile file;
    private final BlockCursor index;
    private final boolean counted;
    private final ColumnArrays arrays;

    /** What was fetched last, and the series of which a column may still be decoded from it. */
    private byte[] fetched = new byte[0];

    private long fetchedFor;

    private long fetchedFrom;
    private long fetchedTo;

    /** What single reads of the blocks that were used of it would have cost, in bytes. */
    private long fetchedWorth;

    // Offsets in the file.
    private long expectedFrom;
    private long expectedTo;

    private FileStatistics.Cursor statistics; // null until asked for
    private StampTable stamps; // the same
    private IndexTable pagedStamps; // the same

    /**
     * @param counted whether the file's observer is notified of each block read; not in a pass over
     *     all blocks, which holds all stamps of the file
     */
    public BlockReader(BlockFile file, boolean counted, ColumnArrays arrays) {
        this.file = file;
        this.index = new BlockCursor(file);
        this.counted = counted;
        this.arrays = arrays;
    }

    public BlockFile file() {
        return file;
    }

    public BlockCursor index() {
        return index;
    }

    /** A run over one block, which is read when a merge comes to it. */
    public Run run(int block, Feed feed) {
        return new BlockRun(this, block, feed);
    }

    /**
     * So many of the blocks from one to another are about to be read, in any order. If they lie
     * close together, the first read fetches all.
     */
    public void expectAmong(int first, int last, int count) {
        long from = index.offset(first);
        long to = index.offset(last) + index.bytes(last);
        if (to - from <= Math.min(EXPECTED_MAX, (long) GAP_BYTES * count)) {
            expectedFrom = from;
            expectedTo = to;
        }
    }

    /**
     * Whether a block has a row in a range of time, both ends included. It is read only if the
     * range lies between its first and last row.
     *
     * @throws DamagedException if the block is not what was written
     */
    public boolean hasRowBetween(int block, long minTime, long maxTime) {
        long first = index.minTime(block);
        long last = index.maxTime(block);
        if (first >= minTime || last <= maxTime) {
            return first <= maxTime && last >= minTime;
        }
        long[] times = times(block);
        int found = Arrays.binarySearch(times, minTime);
        return found >= 0 || times[~found] <= maxTime;
    }

    /**
     * What some columns of a block come to, without reading it; null if reading it is cheaper.
     *
     * @param columns by their numbers in its shape; -1 for none
     */
    SeriesSummary.Column[] statistics(int block, int[] columns) {
        BlockStatistics piece = statisticsAround(block);
        return piece == null ? null : piece.of(index, block, columns);
    }

    /**
     * The first or the last value of some columns of a block, without reading it.
     *
     * @param columns by their numbers in its shape; -1 for none
     * @param values is given them, in the same order; strings have none
     * @return false, and no values, if reading the block is cheaper
     */
    public boolean edge(int block, int[] columns, boolean first, long[] values) {
        BlockStatistics piece = statisticsAround(block);
        if (piece != null) {
            piece.edge(index, block, columns, first, values);
        }
        return piece != null;
    }

    private BlockStatistics statisticsAround(int block) {
        if (statistics == null) {
            statistics = file.statistics().cursor();
        }
        return statistics.around(block);
    }

    StampTable stamps() {
        if (stamps == null) {
            stamps = file.stamps().whole();
        }
        return stamps;
    }

    /**
     * The table that has the stamps of a block's rows {@code [from, to)}.
     *
     * @param numbers in the file; replaced by those in that table
     */
    StampTable stampsOf(int[] numbers, int from, int to) {
        if (!counted || !file.stamps().areMany()) {
            checkStamps(numbers, stamps().size());
            return stamps();
        }
        if (pagedStamps == null) {
            pagedStamps = file.stamps().table();
        }
        checkStamps(numbers, pagedStamps.rows());
        return FileStamps.pick(pagedStamps, numbers, from, to);
    }

    private static void checkStamps(int[] numbers, int count) {
        for (int number : numbers) {
            if (number < 0 || number >= count) {
                throw new MalformedException("stamp " + number + " of " + count);
            }
        }
    }

    /** The times of a block's rows. What was read of other blocks becomes invalid. */
    public long[] times(int block) {
        arrays.takeBack();
        long[] times = arrays.take(index.rows(block));
        try {
            decoder(block).times(times);
        } catch (MalformedException e) {
            throw file.damagedBlock(block, e);
        }
        return times;
    }

    ColumnArrays arrays() {
        return arrays;
    }

    /**
     * @throws DamagedException if the block is not what was written
     */
    BlockDecoder decoder(int block) {
        if (counted) {
            file.noteRead();
        }
        int length = index.bytes(block) - 4;
        int at = fetch(index.offset(block), index.bytes(block));
        CRC32C crc = new CRC32C();
        crc.update(fetched, at, length);
        if ((int) crc.getValue()
                != new ByteReader(fetched, at + length, at + length + 4).readInt()) {
            throw file.damaged("block " + block + " fails its checksum");
        }
        try {
            return new BlockDecoder(
                    fetched, at, length, index.shape(block).size(), index.rows(block));
        } catch (MalformedException e) {
            throw file.damagedBlock(block, e);
        }
    }

    /** The blocks that fail their checksums; reads all, and the file's observer is notified. */
    public BitSet damagedBlocks() {
        BitSet damaged = new BitSet();
        for (int block = 0; block < file.blockCount(); block++) {
            arrays.takeBack();
            try {
                decoder(block);
            } catch (DamagedException e) {
                damaged.set(block);
            }
        }
        return damaged;
    }

    /** Where the bytes at an offset of the file stand in {@link #fetched}. */
    private int fetch(long offset, int length) {
        if (offset < fetchedFrom || offset + length > fetchedTo) {
            if (expectedFrom <= offset && offset < expectedTo) {
                read(expectedFrom, (int) (expectedTo - expectedFrom));
            } else {
                read(offset, Math.max(length, readAhead(offset)));
            }
        }
        fetchedFor = arrays.series();
        fetchedWorth += GAP_BYTES + length;
        return (int) (offset - fetchedFrom);
    }

    /** How many bytes to fetch at an offset, by what was fetched last. */
    private int readAhead(long offset) {
        long size = fetchedTo - fetchedFrom;
        // Else blocks that are far apart would each be fetched with all that is between them.
        long before = fetchedWorth >= size ? size : 0;
        // What was fetched mostly ends within a block.
        long gap = offset - fetchedTo;
        boolean goesOn = size > 0 && offset >= fetchedFrom && gap <= Math.max(before, GAP_BYTES);
        long wanted = goesOn ? Math.min(4 * Math.max(before, gap), FETCHED_MAX) : 0;
        return (int) Math.min(wanted, file.blocksEnd() - offset);
    }

    private void read(long offset, int size) {
        if (fetchedFor == arrays.series() || fetched.length < size + PackedBits.SLACK_BYTES) {
            fetched = new byte[size + PackedBits.SLACK_BYTES];
        }
        fetchedFrom = offset;
        fetchedTo = offset;
        fetchedWorth = 0;
        try {
            file.read(offset, ByteBuffer.wrap(fetched, 0, size));
        } catch (EOFException e) {
            throw file.damaged(e.getMessage());
        } catch (IOException e) {
            throw new UncheckedIOException(file.path() + " cannot be read", e);
        }
        fetchedTo = offset + size;
    }
}
