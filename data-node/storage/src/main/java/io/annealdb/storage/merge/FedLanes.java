package io.annealdb.storage.merge;

import java.util.BitSet;
import java.util.List;

/**
 * The lanes that the runs of one series feed: a scan of all fields may have thousands of lanes, of
 * which a series has a few. Used again from series to series; for one thread.
 */
final class FedLanes {
    /** To go through fewer lanes costs less than to find out which are fed. */
    private static final int LANES_MIN = 32;

    private final BitSet found = new BitSet();
    private int[] lanes = {};
    private int count;
    private boolean all;

    /**
     * @param runs null where all lanes count as fed
     */
    void start(int laneCount, List<Run> runs) {
        all = runs == null || laneCount < LANES_MIN;
        count = laneCount;
        if (all) {
            return;
        }
        found.clear();
        for (int i = 0; i < runs.size(); i++) {
            Feed feed = runs.get(i).feed;
            if (feed.size() == laneCount) {
                all = true;
                return;
            }
            for (int place = 0; place < feed.size(); place++) {
                found.set(feed.lane(place));
            }
        }
        lanes = lanes.length < laneCount ? new int[laneCount] : lanes;
        count = 0;
        for (int lane = found.nextSetBit(0); lane >= 0; lane = found.nextSetBit(lane + 1)) {
            lanes[count++] = lane;
        }
    }

    int count() {
        return count;
    }

    /** They ascend. */
    int lane(int index) {
        return all ? index : lanes[index];
    }
}
