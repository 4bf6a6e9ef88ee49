package io.annealdb.storage.shard.read;

import io.annealdb.points.FieldRange;
import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesSummary;
import io.annealdb.points.Shape;
import io.annealdb.points.ValueInterval;
import io.annealdb.storage.merge.Run;
import io.annealdb.storage.merge.SeriesMerge;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The ranges of a scan beside its lanes: finds the rows that keep to them before other columns are
 * decoded. A run that is asked about must meet no other.
 */
final class LaneRanges {
    private record LaneRange(int lane, FieldType type, FieldRange range, ValueInterval interval) {
        double number(long bits) {
            return type == FieldType.FLOAT ? Double.longBitsToDouble(bits) : bits;
        }

        /**
         * Clears the bits of the rows whose values are not in the range.
         *
         * @param values null if the run has none in this lane
         * @return how many bits are left
         */
        int keep(long[] values, int size, long[] kept) {
            int count = 0;
            for (int word = 0; word < kept.length; word++) {
                if (kept[word] != 0) {
                    kept[word] &= values == null ? 0 : interval.rowsOfWord(values, size, word);
                }
                count += Long.bitCount(kept[word]);
            }
            return count;
        }
    }

    private final List<LaneRange> ranges = new ArrayList<>();

    /**
     * @param lanesOf by field; a field that is cast has several, and its range is passed over
     */
    LaneRanges(
            List<FieldRange> wanted, List<String> fields, Shape.Column[] lanes, int[][] lanesOf) {
        for (FieldRange range : wanted) {
            int field = fields.indexOf(range.field());
            if (field >= 0 && lanesOf[field].length == 1) {
                int lane = lanesOf[field][0];
                FieldType type = lanes[lane].type();
                if (type == FieldType.FLOAT || type == FieldType.INTEGER) {
                    ranges.add(
                            new LaneRange(
                                    lane,
                                    type,
                                    range,
                                    ValueInterval.of(type, range.least(), range.greatest())));
                }
            }
        }
    }

    boolean isEmpty() {
        return ranges.isEmpty();
    }

    /** Passes over runs of which no row is wanted. */
    SeriesMerge.Shortcut leavingOut() {
        return isEmpty() ? SeriesMerge.Shortcut.NONE : run -> miss(run, run.summary());
    }

    /**
     * Whether no row of a run is wanted, as its statistics tell without reading it.
     *
     * @param byPlace {@link Run#summary}
     */
    boolean miss(Run run, SeriesSummary.Column[] byPlace) {
        if (byPlace == null) {
            return false;
        }
        for (LaneRange each : ranges) {
            int place = run.feed().placeOf(each.lane);
            SeriesSummary.Column column = place < 0 ? null : byPlace[place];
            if (column == null
                    || !each.range.meets(each.number(column.min()), each.number(column.max()))) {
                return true;
            }
        }
        return false;
    }

    /** Which of the rows left of a loaded run are wanted, in their order; there must be a range. */
    int[] rows(Run run, int size) {
        long[] kept = new long[(size + Long.SIZE - 1) / Long.SIZE];
        Arrays.fill(kept, -1);
        int count = 0;
        for (LaneRange each : ranges) {
            count = each.keep(run.values(each.lane), size, kept);
        }
        int[] rows = new int[count];
        for (int word = 0, next = 0; word < kept.length; word++) {
            for (long bits = kept[word]; bits != 0; bits &= bits - 1) {
                rows[next++] = word * Long.SIZE + Long.numberOfTrailingZeros(bits);
            }
        }
        return rows;
    }
}
