package io.annealdb.storage.block;

import io.annealdb.points.digest.ItemHash;
import io.annealdb.storage.merge.MergedRows;
import io.annealdb.storage.merge.StampTable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Lanes of a piece that have values in the same rows, under the same stamps. Where fields are
 * optional, as with sensors that report what has changed, nearly each row has a shape of its own:
 * blocks are then made of these groups, which are no more than the fields.
 */
final class LaneGroups {
    /** Up to so many shapes in a piece get blocks of their own. */
    static final int SHAPES_MAX = 8;

    /** Lanes that share fewer rows of a long piece do so by chance, and will not in the next. */
    private static final int SHARED_ROWS_MIN = 4;

    private static final int LONG_ROWS = 64;

    private LaneGroups() {}

    /** Whether the rows have too many shapes; by hashes, so it may miss some. */
    static boolean areNeeded(MergedRows rows) {
        Set<Long> shapes = new HashSet<>();
        long last = 0;
        for (int row = 0; row < rows.size() && shapes.size() <= SHAPES_MAX; row++) {
            long shape = shapeHash(rows, row);
            if (shape != last) {
                shapes.add(shape);
                last = shape;
            }
        }
        return shapes.size() > SHAPES_MAX;
    }

    /** Of the lanes that a row has, and which of them have the stamp of the first. */
    private static long shapeHash(MergedRows rows, int row) {
        long hash = 0;
        int first = -1;
        for (int i = 0; i < rows.filledCount(); i++) {
            int lane = rows.filledLane(i);
            int stamp = rows.stampOf(lane)[row];
            if (stamp >= 0) {
                first = first < 0 ? stamp : first;
                hash = ItemHash.mix(hash + 2L * lane + (same(rows.stamps(), stamp, first) ? 1 : 2));
            }
        }
        return hash;
    }

    /** Whether it has too few rows to show which lanes belong together. */
    static boolean isShort(MergedRows rows) {
        return rows.size() < LONG_ROWS;
    }

    /** Each lane that has a value is in one of them. */
    static List<LaneSet> of(MergedRows rows) {
        return of(rows, isShort(rows) ? 1 : SHARED_ROWS_MIN);
    }

    /** Each lane that has a value by itself. */
    static List<LaneSet> apart(MergedRows rows) {
        return of(rows, Integer.MAX_VALUE);
    }

    private static List<LaneSet> of(MergedRows rows, int sharedMin) {
        List<LaneSet> groups = new ArrayList<>();
        Map<Long, LaneSet> byHash = new HashMap<>();
        for (int i = 0; i < rows.filledCount(); i++) {
            int lane = rows.filledLane(i);
            if (rows.present(lane) == 0) {
                continue;
            }
            LaneSet own = new LaneSet();
            LaneSet first =
                    rows.present(lane) < sharedMin
                            ? null
                            : byHash.putIfAbsent(laneHash(rows, lane), own);
            LaneSet group = first != null && areAlike(rows, first.get(0), lane) ? first : own;
            if (group == own) {
                groups.add(own);
            }
            group.add(lane);
        }
        return groups;
    }

    private static long laneHash(MergedRows rows, int lane) {
        int[] stampOf = rows.stampOf(lane);
        long hash = 0;
        for (int row = 0; row < rows.size(); row++) {
            if (stampOf[row] >= 0) {
                hash = ItemHash.mix(ItemHash.mix(hash + row) + rows.stamps().hlc(stampOf[row]));
            }
        }
        return hash;
    }

    private static boolean areAlike(MergedRows rows, int lane, int other) {
        int[] stampOf = rows.stampOf(lane);
        int[] ofOther = rows.stampOf(other);
        for (int row = 0; row < rows.size(); row++) {
            if (!same(rows.stamps(), stampOf[row], ofOther[row])) {
                return false;
            }
        }
        return true;
    }

    /** Of two numbers of stamps, each negative where there is no value. */
    static boolean same(StampTable stamps, int one, int other) {
        return one == other || one >= 0 && other >= 0 && stamps.compare(one, stamps, other) == 0;
    }
}
