package io.annealdb.storage.block;

import io.annealdb.points.Each;
import io.annealdb.points.Shape;
import io.annealdb.points.codec.MalformedException;
import io.annealdb.storage.merge.ColumnArrays;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Brings the blocks that a merge does not change into its output, without hashing their values.
 * Full blocks are copied; short ones are decoded and joined. For one thread.
 */
public final class BlockTransfer {
    /** A short block before so many full ones stays short: filling it would cut them all anew. */
    private static final int FULL_RUN_MIN = 8;

    private final BlockFileWriter writer;
    private final SeriesBlocks blocks;
    private final List<BlockSource> sources;
    private final BlockRows rows = new BlockRows();

    // Of the current series.
    private final List<Shape> shapes = new ArrayList<>();
    private final int[] fullRunOfShape = new int[LaneGroups.SHAPES_MAX];
    private Step[] steps = {};
    private Shape[] shapeOfBlock = {};

    private enum Step {
        COPY,
        /** Unless rows of earlier blocks wait in the buffer. */
        COPY_IF_FIRST,
        JOIN
    }

    /**
     * @param blocks of the same files
     */
    public BlockTransfer(List<BlockFile> files, SeriesBlocks blocks, BlockFileWriter writer) {
        this.writer = writer;
        this.blocks = blocks;
        ColumnArrays arrays = ColumnArrays.usedAgain();
        this.sources =
                Each.map(
                        files,
                        file ->
                                new BlockSource(
                                        new BlockReader(file, false, arrays), writer.stamps()));
    }

    /**
     * Plans the series that the writer has begun.
     *
     * @return false if it has so many shapes that its rows are to be grouped anew
     */
    public boolean plan() {
        if (steps.length < blocks.size()) {
            steps = new Step[2 * blocks.size()];
            shapeOfBlock = new Shape[steps.length];
        }
        return blocks.staysAsItIs() ? planCopies() : planByRuns();
    }

    private boolean planCopies() {
        for (int index = 0; index < blocks.size(); index++) {
            SeriesBlocks.Block block = blocks.get(index);
            if (!writer.admits(block.shape())) {
                return false;
            }
            shapeOfBlock[index] = block.shape();
            steps[index] = block.rows() <= writer.rowsMax(block.shape()) ? Step.COPY : Step.JOIN;
        }
        return true;
    }

    /** From the end, where it is known how many full blocks of each shape follow. */
    private boolean planByRuns() {
        shapes.clear();
        for (int index = blocks.size() - 1; index >= 0; index--) {
            SeriesBlocks.Block block = blocks.get(index);
            int shape = shapes.indexOf(block.shape());
            boolean last = shape < 0;
            if (last) {
                if (shapes.size() == LaneGroups.SHAPES_MAX || !writer.admits(block.shape())) {
                    return false;
                }
                shape = shapes.size();
                shapes.add(block.shape());
            }
            int following = last ? 0 : fullRunOfShape[shape];
            int room = writer.rowsMax(block.shape()) - block.rows();
            fullRunOfShape[shape] = room == 0 && !blocks.isChanged(index) ? following + 1 : 0;
            shapeOfBlock[index] = shapes.get(shape);
            steps[index] = step(room, following, last);
        }
        return true;
    }

    /**
     * @param room for more rows; negative in a block that is too long
     * @param following how many full blocks come right after it
     */
    private static Step step(int room, int following, boolean last) {
        if (room == 0) {
            return following + 1 >= FULL_RUN_MIN ? Step.COPY : Step.COPY_IF_FIRST;
        }
        return room > 0 && (last || following >= FULL_RUN_MIN) ? Step.COPY_IF_FIRST : Step.JOIN;
    }

    /** Writes an unchanged block of the planned series, of a file whose sums were inherited. */
    public void write(int index) throws IOException {
        SeriesBlocks.Block block = blocks.get(index);
        BlockSource source = sources.get(block.file());
        ShapeBuffer buffer = writer.buffer(shapeOfBlock[index]);
        boolean copied =
                steps[index] == Step.COPY || steps[index] == Step.COPY_IF_FIRST && buffer.size == 0;
        try {
            if (copied && source.statisticsAround(block.number()) != null) {
                writer.copy(source, block, buffer);
            } else {
                writer.append(DecodedBlock.read(source, block.number(), block.shape()), buffer);
            }
        } catch (MalformedException e) {
            throw source.reader().file().damagedBlock(block.number(), e);
        }
    }

    /** Takes a block of the current series out of the sums that were inherited. */
    public void subtract(int index) {
        SeriesBlocks.Block block = blocks.get(index);
        rows.read(sources.get(block.file()).reader(), block.number(), writer.sums()::subtract);
    }
}
