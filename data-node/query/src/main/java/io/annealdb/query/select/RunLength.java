package io.annealdb.query.select;

import io.annealdb.query.plan.BoundSelect;

/** How many rows of an answer are computed at once. */
final class RunLength {
    private static final int ROWS_MAX = 1_000;

    /** Of buckets of time: the series of a panel, with one for each pixel, is one run. */
    private static final int BUCKETS_MAX = 2_500;

    /** A run has fewer rows where they are wide. */
    private static final int VALUES_MAX = 64_000;

    /** Under a lower LIMIT: a transformation may take many values for one result. */
    private static final int LIMITED_MIN = 16;

    private RunLength() {}

    static int of(int columns) {
        return Math.min(ROWS_MAX, 1 + VALUES_MAX / columns);
    }

    static int of(BoundSelect bound) {
        int width =
                Math.max(1 + bound.outputs().size(), bound.calls().size() + bound.columns().size());
        int rows =
                bound.select().interval() == 0
                        ? of(width)
                        : Math.min(BUCKETS_MAX, 1 + VALUES_MAX / width);
        return (int) Math.min(rows, Math.max(LIMITED_MIN, bound.select().rowsNeeded()));
    }
}
