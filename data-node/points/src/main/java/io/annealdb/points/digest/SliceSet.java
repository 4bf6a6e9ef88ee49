package io.annealdb.points.digest;

import java.util.ArrayList;
import java.util.List;

/**
 * Some of the 64 equal slices of a window's time.
 *
 * @param bits one for each slice, the lowest for the earliest
 */
public record SliceSet(long bits) {
    public static final int SLICES = GridGeometry.WINDOWS;
    public static final SliceSet ALL = new SliceSet(-1);
    public static final SliceSet NONE = new SliceSet(0);

    /** The time of adjacent slices; ns, both ends included. */
    public record Span(long first, long last) {}

    public boolean isAll() {
        return bits == ALL.bits;
    }

    public boolean isEmpty() {
        return bits == 0;
    }

    public boolean contains(int slice) {
        return (bits >>> slice & 1) != 0;
    }

    public SliceSet with(int slice) {
        return new SliceSet(bits | 1L << slice);
    }

    public int spanCount() {
        return Long.bitCount(bits & ~(bits << 1));
    }

    /** In order of time. */
    public List<Span> spans(GridGeometry grid, int window) {
        return spans(grid, window, grid.windowStart(window), grid.windowLast(window));
    }

    /** The same, cut to a range within the window, both ends included. */
    public List<Span> spans(GridGeometry grid, int window, long first, long last) {
        if (isAll()) {
            return List.of(new Span(first, last));
        }
        GridGeometry slices = grid.slicesOf(window);
        List<Span> spans = new ArrayList<>();
        long ends = bits & ~(bits >>> 1);
        for (long starts = bits & ~(bits << 1); starts != 0; starts &= starts - 1) {
            long from = Math.max(first, slices.windowStart(Long.numberOfTrailingZeros(starts)));
            long to = Math.min(last, slices.windowLast(Long.numberOfTrailingZeros(ends)));
            if (from <= to) {
                spans.add(new Span(from, to));
            }
            ends &= ends - 1;
        }
        return spans;
    }
}
