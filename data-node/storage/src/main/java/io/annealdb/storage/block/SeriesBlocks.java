package io.annealdb.storage.block;

import io.annealdb.points.Delete;
import io.annealdb.points.Each;
import io.annealdb.points.Shape;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;

/**
 * The blocks of one series in the inputs of a merge, by their first times, and which of them the
 * merge must decide row by row.
 *
 * <pre>
 *   file 1   [-----][-----][-----]
 *   file 2                     [-----][-----][-----]
 *   delete                                     ###
 *            unchanged      changed    unch.  changed
 * </pre>
 *
 * No block reaches from one such stretch into the next. For one thread.
 */
public final class SeriesBlocks {
    private static final Comparator<Block> BY_TIME = (a, b) -> Long.compare(a.minTime, b.minTime);

    private final List<BlockFile> files;
    private final SeriesFinder[] finders;
    private final List<BlockCursor> cursors;
    private final List<Block> blocks = new ArrayList<>();
    private final BitSet changed = new BitSet();

    /**
     * @param file its position among the inputs
     * @param number in that file
     */
    public record Block(int file, int number, Shape shape, int rows, long minTime, long maxTime) {
        public long values() {
            return (long) rows * shape.size();
        }
    }

    public SeriesBlocks(List<BlockFile> files) {
        this.files = files;
        this.cursors = Each.map(files, BlockCursor::new);
        this.finders = files.stream().map(BlockFile::finder).toArray(SeriesFinder[]::new);
    }

    /**
     * Goes to a series.
     *
     * @param deletes those that match it
     * @param changedFiles by their positions: all their blocks count as changed
     */
    public void find(int id, List<Delete> deletes, BitSet changedFiles) {
        blocks.clear();
        for (int file = 0; file < finders.length; file++) {
            addBlocks(file, finders[file].place(id));
        }
        blocks.sort(BY_TIME);
        changed.clear();
        for (int from = 0; from < blocks.size(); ) {
            from = markOverlapping(from, deletes, changedFiles);
        }
    }

    private void addBlocks(int position, int place) {
        BlockCursor file = cursors.get(position).select(place, Long.MIN_VALUE, Long.MAX_VALUE);
        for (int block = file.first(); block < file.end(); block++) {
            blocks.add(
                    new Block(
                            position,
                            block,
                            file.shape(block),
                            file.rows(block),
                            file.minTime(block),
                            file.maxTime(block)));
        }
    }

    /** Decides for a chain of overlapping blocks; returns its end. */
    private int markOverlapping(int from, List<Delete> deletes, BitSet changedFiles) {
        Block first = blocks.get(from);
        boolean changes = changedFiles.get(first.file);
        int end = from;
        for (long last = first.maxTime;
                end < blocks.size() && blocks.get(end).minTime <= last;
                end++) {
            Block block = blocks.get(end);
            changes = changes || block.file != first.file || mayBeHidden(block, deletes);
            last = Math.max(last, block.maxTime);
        }
        if (changes) {
            changed.set(from, end);
        }
        return end;
    }

    private boolean mayBeHidden(Block block, List<Delete> deletes) {
        for (int i = 0; i < deletes.size(); i++) {
            Delete delete = deletes.get(i);
            if (delete.minTime() <= block.maxTime
                    && block.minTime <= delete.maxTime()
                    && files.get(block.file).summary().isReachedBy(delete)) {
                return true;
            }
        }
        return false;
    }

    public void markAllChanged() {
        changed.set(0, blocks.size());
    }

    public int size() {
        return blocks.size();
    }

    public Block get(int index) {
        return blocks.get(index);
    }

    public boolean isChanged(int index) {
        return changed.get(index);
    }

    /** The end of the stretch of changed, or of unchanged, blocks that begins at an index. */
    public int stretchEnd(int from) {
        int end = changed.get(from) ? changed.nextClearBit(from) : changed.nextSetBit(from);
        return end < 0 ? blocks.size() : end;
    }

    /** Whether the series is in one file, and nothing of it changes. */
    boolean staysAsItIs() {
        for (int i = 1; i < blocks.size(); i++) {
            if (blocks.get(i).file != blocks.get(0).file) {
                return false;
            }
        }
        return changed.isEmpty();
    }
}
