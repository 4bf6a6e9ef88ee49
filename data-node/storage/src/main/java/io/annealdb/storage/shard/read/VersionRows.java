package io.annealdb.storage.shard.read;

import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.Shape;
import io.annealdb.storage.merge.MergedRows;
import io.annealdb.storage.merge.StampTable;
import java.util.Arrays;

/** Splits merged rows of one series into one row for each stamp, in the order of the stamps. */
final class VersionRows {
    private final MergedRows rows;
    private final Rows.Builder out;
    private final SeriesKey series;

    /** The first {@link #count} are those of the row that is added. */
    private int[] lanes = {};

    private int count;

    private int[] lastLanes = {};
    private int lastShape;
    private long values;

    /**
     * @param rows into which one piece after another is merged
     */
    VersionRows(SeriesKey series, MergedRows rows, Rows.Builder out) {
        this.rows = rows;
        this.out = out;
        this.series = series;
    }

    /** How many were added. */
    long values() {
        return values;
    }

    /** Adds the rows {@code [from, to)} of the piece. */
    void add(int from, int to) {
        int number = out.series(series);
        lanes = lanes.length < rows.filledCount() ? new int[rows.filledCount()] : lanes;
        boolean uniform = areUniform(from, to);
        for (int row = from; row < to; row++) {
            if (!uniform || row == from) {
                findLanes(row);
            }
            if (uniform || hasOneStamp(row)) {
                addVersion(number, row, 0, count);
            } else {
                addByStamp(number, row);
            }
        }
    }

    /** Whether each row has all lanes that have values, under one stamp. */
    private boolean areUniform(int from, int to) {
        int[] first = rows.stampOf(rows.filledLane(0));
        for (int i = 1; i < rows.filledCount(); i++) {
            if (!Arrays.equals(first, from, to, rows.stampOf(rows.filledLane(i)), from, to)) {
                return false;
            }
        }
        return true;
    }

    private void findLanes(int row) {
        count = 0;
        for (int i = 0; i < rows.filledCount(); i++) {
            if (rows.has(rows.filledLane(i), row)) {
                lanes[count++] = rows.filledLane(i);
            }
        }
    }

    private boolean hasOneStamp(int row) {
        return endOfStamp(row, 0) == count;
    }

    /** After the lanes from an index on that have the same stamp. */
    private int endOfStamp(int row, int from) {
        int end = from + 1;
        while (end < count && compareStamps(row, lanes[from], lanes[end]) == 0) {
            end++;
        }
        return end;
    }

    private int compareStamps(int row, int lane, int other) {
        StampTable stamps = rows.stamps();
        return stamps.compare(rows.stampOf(lane)[row], stamps, rows.stampOf(other)[row]);
    }

    private void addByStamp(int number, int row) {
        int[] sorted =
                Arrays.stream(lanes, 0, count)
                        .boxed()
                        .sorted((lane, other) -> compareStamps(row, lane, other))
                        .mapToInt(Integer::intValue)
                        .toArray();
        System.arraycopy(sorted, 0, lanes, 0, count);
        for (int from = 0, to; from < count; from = to) {
            to = endOfStamp(row, from);
            addVersion(number, row, from, to);
        }
    }

    /** Of the {@link #lanes} from one index to before another, which ascend. */
    private void addVersion(int number, int row, int from, int to) {
        if (!Arrays.equals(lanes, from, to, lastLanes, 0, lastLanes.length)) {
            lastLanes = Arrays.copyOfRange(lanes, from, to);
            Shape.Column[] columns = new Shape.Column[lastLanes.length];
            Arrays.setAll(columns, column -> rows.lanes()[lastLanes[column]]);
            lastShape = out.shape(Shape.of(columns));
        }
        int stamp = out.stamp(rows.stamps().get(rows.stampOf(lanes[from])[row]));
        out.row(number, rows.time(row), lastShape, stamp);
        for (int lane : lastLanes) {
            long bits = rows.bits(lane)[row];
            out.value(rows.isText(lane) ? out.text(rows.text(bits)) : bits);
        }
        values += to - from;
    }
}
