package io.annealdb.storage.shard.read;

import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.Shape;
import io.annealdb.points.Stamp;
import io.annealdb.storage.merge.MergedRows;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Map;
import java.util.TreeMap;

/** Splits merged rows into one row for each stamp, in the order of the stamps. */
final class VersionRows {
    private static final int SEVERAL = -1;

    private final MergedRows rows;
    private final Rows.Builder out;
    private final int series;
    private final BitSet lanes = new BitSet();
    private BitSet lastLanes = new BitSet();
    private int lastShape;

    VersionRows(SeriesKey key, MergedRows rows, Rows.Builder out) {
        this.rows = rows;
        this.out = out;
        this.series = out.series(key);
    }

    void addAll() {
        if (areUniform()) {
            lanes.set(0, rows.lanes().length);
            for (int row = 0; row < rows.size(); row++) {
                add(row, rows.stamps().get(rows.stampOf(0)[row]), lanes);
            }
            return;
        }
        for (int row = 0; row < rows.size(); row++) {
            int stamp = onlyStamp(row);
            if (stamp == SEVERAL) {
                addByStamp(row);
            } else {
                add(row, rows.stamps().get(stamp), lanes);
            }
        }
    }

    /** Whether each row has all lanes, under one stamp. */
    private boolean areUniform() {
        if (rows.filledCount() < rows.lanes().length) {
            return false;
        }
        for (int lane = 1; lane < rows.lanes().length; lane++) {
            if (!Arrays.equals(
                    rows.stampOf(0), 0, rows.size(), rows.stampOf(lane), 0, rows.size())) {
                return false;
            }
        }
        return rows.present(0) == rows.size();
    }

    /** The number of the stamp that all values of a row have; notes their lanes. */
    private int onlyStamp(int row) {
        lanes.clear();
        int only = SEVERAL;
        for (int i = 0; i < rows.filledCount(); i++) {
            int lane = rows.filledLane(i);
            if (rows.has(lane, row)) {
                if (!lanes.isEmpty() && rows.stampOf(lane)[row] != only) {
                    return SEVERAL;
                }
                only = rows.stampOf(lane)[row];
                lanes.set(lane);
            }
        }
        return only;
    }

    private void addByStamp(int row) {
        Map<Stamp, BitSet> byStamp = new TreeMap<>();
        for (int i = 0; i < rows.filledCount(); i++) {
            int lane = rows.filledLane(i);
            if (rows.has(lane, row)) {
                byStamp.computeIfAbsent(
                                rows.stamps().get(rows.stampOf(lane)[row]), stamp -> new BitSet())
                        .set(lane);
            }
        }
        byStamp.forEach((stamp, some) -> add(row, stamp, some));
    }

    private void add(int row, Stamp stamp, BitSet some) {
        if (!some.equals(lastLanes)) {
            lastLanes = (BitSet) some.clone();
            lastShape =
                    out.shape(
                            new Shape(some.stream().mapToObj(lane -> rows.lanes()[lane]).toList()));
        }
        out.row(series, rows.time(row), lastShape, out.stamp(stamp));
        for (int lane = some.nextSetBit(0); lane >= 0; lane = some.nextSetBit(lane + 1)) {
            long bits = rows.bits(lane)[row];
            out.value(rows.isText(lane) ? out.text(rows.text(bits)) : bits);
        }
    }
}
