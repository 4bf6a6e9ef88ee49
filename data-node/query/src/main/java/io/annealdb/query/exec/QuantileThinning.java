package io.annealdb.query.exec;

import io.annealdb.points.SeriesColumns;

/** Carries out a part of a {@link QuantilePass} while one thread totals some series of a shard. */
interface QuantileThinning {
    /**
     * A run of stored rows comes next, whether or not they count.
     *
     * @return whether all groups are complete, so that this is the time to write them to disk
     */
    default boolean before(HeldGroups groups, SeriesColumns run) {
        return false;
    }

    /** The rows that count have their buckets, in {@link HeldGroups#cutter}, and are added next. */
    default void cut(HeldGroups groups, int group, SeriesColumns run) {}

    /** The groups have gone to disk; those that come are numbered anew, as are their slots. */
    default void spilled() {}

    /** Whether groups are to stay in memory for a while, since they will become smaller. */
    default boolean delaysSpill(HeldGroups groups) {
        return false;
    }
}
