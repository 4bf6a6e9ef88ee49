package io.annealdb.storage.shard.read;

import com.google.common.primitives.Ints;
import io.annealdb.points.FieldType;
import io.annealdb.points.RowPicker;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesSummary;
import io.annealdb.points.Shape;
import io.annealdb.storage.ShardView;
import io.annealdb.storage.merge.MergedRows;
import io.annealdb.storage.merge.Run;
import io.annealdb.storage.merge.SeriesMerge;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The lanes of a scan of one measurement: for each field asked for the type that reads take, and
 * the numeric ones that are cast to it (rules.md S5).
 */
final class ScanLanes {
    final Shape.Column[] lanes;

    /** For each field its lanes, the one of the type taken first. */
    private final int[][] lanesOf;

    /** For each lane its fields: several where one is asked for twice. */
    private final int[][] fieldsOf;

    private final SeriesColumns.Column[] allMissing;
    private final boolean casts;
    private final boolean texts;

    /** What the scan wants of the numbers in some fields. */
    final LaneRanges ranges;

    /** Of the fields that the scan only counts, as {@link #typesOf}; null if there are none. */
    private final FieldType[] counted;

    private ScanLanes(
            Shape.Column[] lanes, int[][] lanesOf, LaneRanges ranges, Set<String> onlyCounted) {
        this.lanes = lanes;
        this.counted = onlyCounted.isEmpty() ? null : typesOf(onlyCounted::contains);
        this.lanesOf = lanesOf;
        this.fieldsOf = fieldsOf(lanes.length, lanesOf);
        this.allMissing = new SeriesColumns.Column[lanesOf.length];
        Arrays.fill(allMissing, SeriesColumns.Column.MISSING);
        this.ranges = ranges;
        boolean anyText = false;
        boolean anyCast = false;
        for (int[] sources : lanesOf) {
            anyText |= sources.length == 1 && lanes[sources[0]].type() == FieldType.STRING;
            anyCast |= sources.length > 1;
        }
        this.texts = anyText;
        this.casts = anyCast;
    }

    static ScanLanes of(ShardView.Scan scan, Map<String, Set<FieldType>> types) {
        List<String> fields = scan.fields();
        Map<Shape.Column, Integer> lanes = new LinkedHashMap<>(); // each with its place
        int[][] lanesOf = new int[fields.size()][];
        for (int field = 0; field < lanesOf.length; field++) {
            String name = fields.get(field);
            List<FieldType> taken = taken(types.getOrDefault(name, Set.of()));
            lanesOf[field] = new int[taken.size()];
            for (int i = 0; i < taken.size(); i++) {
                Shape.Column lane = new Shape.Column(name, taken.get(i));
                lanes.putIfAbsent(lane, lanes.size());
                lanesOf[field][i] = lanes.get(lane);
            }
        }
        Shape.Column[] all = lanes.keySet().toArray(Shape.Column[]::new);
        return new ScanLanes(
                all,
                lanesOf,
                new LaneRanges(scan.ranges(), fields, all, lanesOf),
                scan.onlyCounted());
    }

    private static int[][] fieldsOf(int lanes, int[][] lanesOf) {
        int[][] fieldsOf = new int[lanes][];
        for (int field = 0; field < lanesOf.length; field++) {
            for (int lane : lanesOf[field]) {
                int[] own = {field};
                fieldsOf[lane] = fieldsOf[lane] == null ? own : Ints.concat(fieldsOf[lane], own);
            }
        }
        return fieldsOf;
    }

    private static List<FieldType> taken(Set<FieldType> types) {
        List<FieldType> taken = new ArrayList<>();
        for (FieldType type : FieldType.values()) {
            if (types.contains(type)
                    && (taken.isEmpty() || taken.get(0).numeric() && type.numeric())) {
                taken.add(type);
            }
        }
        return taken;
    }

    /** By lane: its type if it is of one of some fields, else null. */
    FieldType[] typesOf(Predicate<String> fields) {
        return Arrays.stream(lanes)
                .map(lane -> fields.test(lane.name()) ? lane.type() : null)
                .toArray(FieldType[]::new);
    }

    /** Has a reader decode no values that the scan only counts. */
    void skipCounted(SeriesReader reader) {
        reader.skipValues(counted);
    }

    /** Whether a field has several lanes, of which one counts in each row. */
    boolean casts() {
        return casts;
    }

    boolean hasTexts() {
        return texts;
    }

    /** Whether one of some fields has strings. */
    boolean hasTexts(Predicate<String> fields) {
        return texts && Arrays.asList(typesOf(fields)).contains(FieldType.STRING);
    }

    boolean isEmpty() {
        return lanes.length == 0;
    }

    /** Whether the shard has a field of the scan, by its place there. */
    boolean has(int field) {
        return lanesOf[field].length > 0;
    }

    /**
     * What a run comes to, field by field; null if that is not known, or some lane needs a cast or
     * has two fields.
     */
    SeriesSummary summary(SeriesKey series, Run run, boolean earliest) {
        return summary(series, run, run.summary(), earliest);
    }

    private SeriesSummary summary(
            SeriesKey series, Run run, SeriesSummary.Column[] byPlace, boolean earliest) {
        if (byPlace == null) {
            return null;
        }
        int[] fields = new int[byPlace.length];
        for (int place = 0; place < fields.length; place++) {
            int lane = run.feed().lane(place);
            fields[place] = fieldsOf[lane][0];
            if (fieldsOf[lane].length > 1 || lanesOf[fields[place]][0] != lane) {
                return null;
            }
        }
        return new SeriesSummary(
                series, run.minTime(), run.maxTime(), run.rows(), fields, byPlace, earliest);
    }

    /**
     * Passes over the runs of a series of which no row is wanted.
     *
     * @param picker null without a filter
     */
    SeriesMerge.Shortcut leavingOut(SeriesKey series, RowPicker picker) {
        Predicate<SeriesSummary> unneeded =
                picker == null ? null : picker.unneededBlocks().orElse(null);
        if (unneeded == null) {
            return ranges.leavingOut();
        }
        return run -> {
            SeriesSummary.Column[] byPlace = run.summary();
            if (ranges.miss(run, byPlace)) {
                return true; // the cheaper test
            }
            SeriesSummary block = summary(series, run, byPlace, false);
            return block != null && unneeded.test(block);
        };
    }

    /**
     * A row out of the statistics of a block, which tell of one type of a field alone, and nothing
     * of strings; null if they do not have it.
     *
     * @param fed by lane: negative where the block has no such column
     * @param values by lane
     */
    SeriesColumns row(SeriesKey series, long time, int[] fed, long[] values) {
        SeriesColumns.Column[] columns = new SeriesColumns.Column[lanesOf.length];
        for (int field = 0; field < columns.length; field++) {
            columns[field] = SeriesColumns.Column.MISSING;
            for (int source = 0; source < lanesOf[field].length; source++) {
                int lane = lanesOf[field][source];
                if (fed[lane] >= 0) {
                    FieldType type = lanes[lane].type();
                    if (source > 0 || type == FieldType.STRING) {
                        return null;
                    }
                    columns[field] =
                            new SeriesColumns.Column(type, new long[] {values[lane]}, null, null);
                }
            }
        }
        return new SeriesColumns(series, new long[] {time}, columns);
    }

    /**
     * The next piece of the series that a reader is at; null at its end.
     *
     * @param rowsMax behind which no more are needed
     */
    SeriesColumns next(SeriesKey series, SeriesReader reader, boolean ascending, long rowsMax) {
        reader.step();
        Run alone = casts ? null : reader.nextAlone(texts);
        while (alone != null) {
            SeriesColumns wanted = columns(series, alone, ascending);
            if (wanted.size() > 0) {
                return wanted;
            }
            reader.step();
            alone = reader.nextAlone(texts);
        }
        return reader.next(rowsMax) ? columns(series, reader.rows()) : null;
    }

    private SeriesColumns columns(SeriesKey series, Run run, boolean ascending) {
        long[] times = run.times(ascending);
        int[] picked = ranges.isEmpty() ? null : ranges.rows(run, times.length);
        times = picked(times, picked);
        SeriesColumns.Column[] columns = allMissing.clone();
        for (int place = 0; place < run.width() && times.length > 0; place++) {
            int lane = run.feed().lane(place);
            for (int field : fieldsOf[lane]) {
                long[] bits = picked(run.values(lane), picked);
                columns[field] =
                        new SeriesColumns.Column(lanes[lane].type(), bits, null, run.texts(lane));
            }
        }
        SeriesColumns rows = new SeriesColumns(series, times, columns);
        // A copy of few rows does not keep the other strings of their block on the heap.
        return texts && times.length < run.rows() / 2 ? rows.between(0, times.length) : rows;
    }

    /** Whether the rows that {@link #next} gives are always copies. */
    boolean copy() {
        return !ranges.isEmpty();
    }

    /**
     * @param rows null for the values as they are
     */
    private static long[] picked(long[] values, int[] rows) {
        if (values == null || rows == null) {
            return values;
        }
        long[] picked = new long[rows.length];
        for (int i = 0; i < picked.length; i++) {
            picked[i] = values[rows[i]];
        }
        return picked;
    }

    SeriesColumns columns(SeriesKey series, MergedRows rows) {
        SeriesColumns.Column[] columns = allMissing.clone();
        for (int i = 0; i < rows.filledCount(); i++) {
            for (int field : fieldsOf[rows.filledLane(i)]) {
                if (columns[field] == SeriesColumns.Column.MISSING) {
                    columns[field] = column(rows, lanesOf[field]);
                }
            }
        }
        return new SeriesColumns(series, Arrays.copyOf(rows.times(), rows.size()), columns);
    }

    private SeriesColumns.Column column(MergedRows rows, int[] sources) {
        int found = 0;
        for (int lane : sources) {
            found += rows.present(lane);
        }
        if (found == 0) {
            return SeriesColumns.Column.MISSING;
        }
        FieldType type = lanes[sources[0]].type();
        if (sources.length == 1 && type != FieldType.STRING) {
            return simple(type, rows, sources[0]);
        }
        return type == FieldType.STRING ? text(rows, sources[0]) : cast(type, rows, sources);
    }

    private static SeriesColumns.Column simple(FieldType type, MergedRows rows, int lane) {
        long[] bits = Arrays.copyOf(rows.bits(lane), rows.size());
        return new SeriesColumns.Column(type, bits, presence(rows, lane), null);
    }

    private static boolean[] presence(MergedRows rows, int lane) {
        if (rows.present(lane) == rows.size()) {
            return null;
        }
        boolean[] present = new boolean[rows.size()];
        int[] stampOf = rows.stampOf(lane);
        for (int row = 0; row < present.length; row++) {
            present[row] = stampOf[row] >= 0;
        }
        return present;
    }

    private static SeriesColumns.Column text(MergedRows rows, int lane) {
        long[] bits = new long[rows.size()];
        byte[][] texts = new byte[rows.present(lane)][];
        int next = 0;
        for (int row = 0; row < bits.length; row++) {
            if (rows.has(lane, row)) {
                bits[row] = next;
                texts[next++] = rows.text(rows.bits(lane)[row]);
            }
        }
        return new SeriesColumns.Column(FieldType.STRING, bits, presence(rows, lane), texts);
    }

    private SeriesColumns.Column cast(FieldType type, MergedRows rows, int[] sources) {
        long[] bits = new long[rows.size()];
        boolean[] present = new boolean[bits.length];
        boolean all = true;
        for (int row = 0; row < bits.length; row++) {
            for (int lane : sources) {
                if (!present[row] && rows.has(lane, row)) {
                    present[row] = true;
                    bits[row] = cast(rows.bits(lane)[row], lanes[lane].type(), type);
                }
            }
            all &= present[row];
        }
        return new SeriesColumns.Column(type, bits, all ? null : present, null);
    }

    private static long cast(long bits, FieldType from, FieldType to) {
        if (from == to || to != FieldType.FLOAT) {
            return bits;
        }
        double value = (double) bits;
        if (from == FieldType.UNSIGNED && bits < 0) {
            value = ((bits >>> 1) | (bits & 1)) * 2.0;
        }
        return Double.doubleToRawLongBits(value);
    }
}
