package io.annealdb.query;

import com.google.common.collect.AbstractIterator;
import com.google.common.primitives.ImmutableLongArray;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;

/**
 * Records on a statement's disk, in the order in which they were written. They lie in blocks, so
 * whoever reads many such runs side by side holds one block of each. Immutable.
 */
public final class SpilledBlocks {
    /** So many runs are read side by side. */
    public static final int MERGED_MAX = 64;

    /** What a block has unless its writer wants otherwise. */
    public static final int BLOCK_BYTES = 16 << 10;

    private final Spill spill;

    /** Where each block begins, and its bytes. */
    private final ImmutableLongArray blocks;

    private SpilledBlocks(Spill spill, ImmutableLongArray blocks) {
        this.spill = spill;
        this.blocks = blocks;
    }

    /**
     * Merges neighbours until all can be read side by side; their order is kept.
     *
     * @param merge writes the records of several as one run
     */
    public static List<SpilledBlocks> fewer(
            List<SpilledBlocks> runs, Function<List<SpilledBlocks>, SpilledBlocks> merge) {
        return fewer(runs, MERGED_MAX, merge);
    }

    /**
     * The same where fewer can be read side by side.
     *
     * @param most at least 2
     */
    public static List<SpilledBlocks> fewer(
            List<SpilledBlocks> runs,
            int most,
            Function<List<SpilledBlocks>, SpilledBlocks> merge) {
        List<SpilledBlocks> left = new ArrayList<>(runs);
        for (int from = 0; left.size() > most; from++) {
            from = from + 1 < left.size() ? from : 0;
            int wanted = Math.min(most, left.size() - most + 1);
            List<SpilledBlocks> some = left.subList(from, Math.min(left.size(), from + wanted));
            SpilledBlocks merged = merge.apply(List.copyOf(some));
            some.clear();
            left.add(from, merged);
        }
        return left;
    }

    /** How many blocks it has. */
    public int size() {
        return blocks.length() / 2;
    }

    /** What it takes on disk. */
    public long bytes() {
        long bytes = 0;
        for (int block = 0; block < size(); block++) {
            bytes += blocks.get(2 * block + 1);
        }
        return bytes;
    }

    /** The records of one block. */
    public ByteReader block(int block) {
        int bytes = (int) blocks.get(2 * block + 1);
        return new ByteReader(spill.read(blocks.get(2 * block), bytes), 0, bytes);
    }

    /**
     * All records; for one thread.
     *
     * @param record reads the next one, and not beyond it
     */
    public <T> Iterator<T> records(Function<ByteReader, T> record) {
        return new AbstractIterator<>() {
            private int next;
            private ByteReader in = new ByteReader(new byte[0], 0, 0);

            @Override
            protected T computeNext() {
                if (in.remaining() == 0) {
                    if (next == size()) {
                        return endOfData();
                    }
                    in = block(next++);
                }
                return record.apply(in);
            }
        };
    }

    /** Writes where it lies, for {@link #load}. */
    public void save(ByteWriter out) {
        out.writeUnsigned(blocks.length());
        blocks.forEach(out::writeUnsigned);
    }

    /** One that lies in that spill. */
    public static SpilledBlocks load(ByteReader in, Spill spill) {
        ImmutableLongArray.Builder blocks = ImmutableLongArray.builder();
        for (int left = in.readCount(in.remaining(), "blocks"); left > 0; left--) {
            blocks.add(in.readUnsigned());
        }
        return new SpilledBlocks(spill, blocks.build());
    }

    /** Writes one run. For one thread. */
    public static final class Writer {
        private final Spill spill;
        private final int blockBytes;
        private final ImmutableLongArray.Builder blocks = ImmutableLongArray.builder();
        private final ByteWriter block;

        /**
         * @param blockBytes a block ends with the record that fills so many
         */
        public Writer(Spill spill, int blockBytes) {
            this.spill = spill;
            this.blockBytes = blockBytes;
            this.block = new ByteWriter(blockBytes);
        }

        /** Takes the next record. */
        public ByteWriter record() {
            if (block.size() >= blockBytes) {
                endBlock();
            }
            return block;
        }

        private void endBlock() {
            blocks.add(spill.append(block.array(), block.size()));
            blocks.add(block.size());
            block.clear();
        }

        public SpilledBlocks end() {
            if (block.size() > 0) {
                endBlock();
            }
            return new SpilledBlocks(spill, blocks.build());
        }
    }
}
