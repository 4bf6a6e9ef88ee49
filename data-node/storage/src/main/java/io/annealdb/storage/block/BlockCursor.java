package io.annealdb.storage.block;

import io.annealdb.points.Shape;

/**
 * Finds the blocks of a series in a range of time, and holds the page of the index that it read
 * last. For one thread.
 */
public final class BlockCursor {
    private final BlockFile file;
    private SeriesTable.Places places; // null until a series is selected
    private Shape[] shapes;
    private Stretch[] columns;
    private int page = -1;

    private int first;
    private int end;
    private boolean ordered;

    public BlockCursor(BlockFile file) {
        this.file = file;
    }

    /**
     * Selects the blocks of a series that reach into a range of time, both ends included. Where its
     * blocks overlap, as those of several shapes may, others are among them: see {@link #overlaps}.
     *
     * @param place of the series, as {@link BlockFile#place} gives it
     */
    public BlockCursor select(int place, long from, long to) {
        first = place < 0 ? 0 : places().firstBlockAt(place);
        end = place < 0 ? 0 : places().firstBlockAt(place + 1);
        ordered = end - first > 1 && get(end - 1, BlockTable.ORDERED) >= end - 1 - first;
        if (ordered && minTime(end - 1) > to) {
            end = firstAfter(to);
        }
        if (ordered && first < end && maxTime(first) < from) {
            first = firstAfter(from);
            first -= maxTime(first - 1) >= from ? 1 : 0;
        }
        return this;
    }

    private SeriesTable.Places places() {
        if (places == null) {
            places = file.seriesByPlace();
        }
        return places;
    }

    /** The first selected block that begins after a time, or their end. */
    private int firstAfter(long time) {
        int low = first;
        int high = end;
        while (low < high) {
            int middle = low + high >>> 1;
            if (minTime(middle) <= time) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** Selects as {@link #select}; whether one of the blocks reaches into that range of time. */
    public boolean mayHaveRow(int place, long from, long to) {
        select(place, from, to);
        for (int block = first; block < end; block++) {
            if (overlaps(block, from, to)) {
                return true;
            }
        }
        return false;
    }

    /** Keeps the blocks that may have the earliest row, or the latest. */
    public BlockCursor keepEdge(boolean earliest) {
        if (ordered && first < end) {
            first = earliest ? first : end - 1;
            end = first + 1;
        }
        return this;
    }

    /** The latest time of the selected blocks; {@link Long#MIN_VALUE} if there are none. */
    public long newest() {
        long newest = Long.MIN_VALUE;
        for (int block = ordered ? Math.max(first, end - 1) : first; block < end; block++) {
            newest = Math.max(newest, maxTime(block));
        }
        return newest;
    }

    /** Their earliest time; {@link Long#MAX_VALUE} if there are none. */
    public long oldest() {
        long oldest = Long.MAX_VALUE;
        for (int block = first; block < (ordered ? Math.min(first + 1, end) : end); block++) {
            oldest = Math.min(oldest, minTime(block));
        }
        return oldest;
    }

    /** Whether the selected blocks follow one another in time: then all reach into the range. */
    public boolean isOrdered() {
        return ordered;
    }

    public int first() {
        return first;
    }

    /** After the last selected block. */
    public int end() {
        return end;
    }

    public boolean overlaps(int block, long from, long to) {
        long minTime = minTime(block);
        return minTime <= to && from <= minTime + get(block, BlockTable.SPAN);
    }

    public long minTime(int block) {
        return get(block, BlockTable.MIN_TIME);
    }

    public long maxTime(int block) {
        return minTime(block) + get(block, BlockTable.SPAN);
    }

    public Shape shape(int block) {
        int number = shapeNumber(block); // loads the shapes
        return shapes[number];
    }

    int shapeNumber(int block) {
        return (int) get(block, BlockTable.SHAPE);
    }

    public int rows(int block) {
        return (int) get(block, BlockTable.ROWS);
    }

    /** On disk. */
    public int bytes(int block) {
        return (int) get(block, BlockTable.LENGTH);
    }

    long offset(int block) {
        return get(block, BlockTable.OFFSET);
    }

    private long get(int block, int column) {
        if (block >>> Stretch.LENGTH_BITS != page) {
            load(block >>> Stretch.LENGTH_BITS);
        }
        return columns[column].get(block & Stretch.LENGTH - 1);
    }

    private void load(int number) {
        shapes = file.blocks().shapes();
        columns = file.blocks().page(number).columns();
        page = number;
    }
}
