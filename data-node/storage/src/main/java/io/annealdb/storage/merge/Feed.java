package io.annealdb.storage.merge;

import java.util.Arrays;
import java.util.BitSet;

/**
 * Which columns of a shape feed which lanes; each such pair has a place, from 0. Its size goes with
 * the shape, not with the lanes: a series whose fields are named by identifiers has thousands of
 * both. Immutable.
 */
public final class Feed {
    /** With more lanes for each that is fed, {@link #byLane} is not kept. */
    private static final int KEPT_SHARE = 16;

    private final int laneCount;
    private final int[] lanes;
    private final int[] columns;
    private final int[] byLane; // null if it is not kept

    /**
     * @param lanes those that are fed, ascending
     * @param columns of each of them
     */
    Feed(int laneCount, int[] lanes, int[] columns) {
        this.laneCount = laneCount;
        this.lanes = lanes;
        this.columns = columns;
        this.byLane = laneCount <= KEPT_SHARE * lanes.length ? spread() : null;
    }

    /** Of a shape whose columns are the lanes. */
    public static Feed ofAll(int columnCount) {
        int[] all = new int[columnCount];
        Arrays.setAll(all, column -> column);
        return new Feed(columnCount, all, all);
    }

    /** Of a {@link SparseRun}, whose places are no columns. */
    public static Feed ofLanes(int laneCount, BitSet fed) {
        int[] lanes = fed.stream().toArray();
        return new Feed(laneCount, lanes, lanes);
    }

    public boolean isEmpty() {
        return lanes.length == 0;
    }

    public int size() {
        return lanes.length;
    }

    public int lane(int place) {
        return lanes[place];
    }

    /** By place; not to be changed. */
    public int[] columns() {
        return columns;
    }

    public int column(int place) {
        return columns[place];
    }

    /** Negative if the lane is not fed. */
    public int placeOf(int lane) {
        return lanes.length == laneCount ? lane : Arrays.binarySearch(lanes, lane);
    }

    /** For each lane the column that feeds it, -1 if none does; not to be changed. */
    public int[] byLane() {
        return byLane == null ? spread() : byLane;
    }

    private int[] spread() {
        int[] all = new int[laneCount];
        Arrays.fill(all, -1);
        for (int place = 0; place < lanes.length; place++) {
            all[lanes[place]] = columns[place];
        }
        return all;
    }
}
