package io.annealdb.storage.block;

import io.annealdb.points.codec.MalformedException;
import io.annealdb.storage.merge.StampTable;

/**
 * An input of a merge, whose blocks are read with the stamp numbers of the output. For one thread.
 */
final class BlockSource {
    /** Earlier releases wrote all statistics of a file as one piece, of any size. */
    private static final int PIECE_BYTES_MAX = 4 << 20;

    private final BlockReader reader;
    private final StampNumbers target;
    private int[] renumbered; // the number in the output + 1; 0 until a row has that stamp
    private BlockStatistics statistics; // the piece that was read last

    BlockSource(BlockReader reader, StampNumbers target) {
        this.reader = reader;
        this.target = target;
    }

    BlockReader reader() {
        return reader;
    }

    /** Checks a block against its checksum. What was read of the block before becomes invalid. */
    BlockDecoder open(int block) {
        reader.arrays().takeBack();
        return reader.decoder(block);
    }

    /** The stamps of a block's rows; the array may be longer. */
    long[] stamps(BlockDecoder decoder) {
        StampTable table = reader.stamps();
        if (renumbered == null) {
            renumbered = new int[table.size()];
        }
        long[] numbers = reader.arrays().takeAtLeast(decoder.rows());
        decoder.stamps(numbers);
        for (int row = 0; row < decoder.rows(); row++) {
            if (numbers[row] < 0 || numbers[row] >= renumbered.length) {
                throw new MalformedException("stamp " + numbers[row] + " of " + renumbered.length);
            }
            int own = (int) numbers[row];
            if (renumbered[own] == 0) {
                renumbered[own] = target.of(table.hlc(own), table.rest(own)) + 1;
            }
            numbers[row] = renumbered[own] - 1;
        }
        return numbers;
    }

    /** The piece that has a block's statistics; null if it is too large to be held. */
    BlockStatistics statisticsAround(int block) {
        if (statistics == null || !statistics.has(block)) {
            statistics = reader.file().statistics().readUncached(block, PIECE_BYTES_MAX);
        }
        return statistics;
    }
}
