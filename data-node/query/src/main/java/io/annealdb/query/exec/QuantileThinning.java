package io.annealdb.query.exec;

import io.annealdb.points.SeriesColumns;

/** Carries out a part of a {@link QuantilePass} while one thread totals some series of a shard. */
interface QuantileThinning {
    /** So many stored rows were read, whether or not they count. */
    default void read(int rows) {}

    /** A run was added to a group. */
    void added(HeldGroups groups, int group, SeriesColumns run);
}
