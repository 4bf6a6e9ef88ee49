package io.annealdb.query.partial;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesColumns.Column;
import io.annealdb.points.SeriesKey;
import io.annealdb.query.partial.SortedPoints.Finish;
import io.annealdb.query.plan.ColumnRef;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ModeAndPercentileTest {
    private static final FieldType[] TYPES = {
        FieldType.FLOAT, FieldType.INTEGER, FieldType.STRING, FieldType.BOOLEAN
    };

    /** A tag and a field. */
    private static final PickedRow BESIDE =
            new PickedRow(
                    List.of(
                            new ColumnRef("h", null, true),
                            new ColumnRef("f", FieldType.INTEGER, false)),
                    1,
                    null);

    private static final PickedRow TAG_ALONE =
            new PickedRow(BESIDE.columns().subList(0, 1), 1, null);

    private static SeriesColumns run(Random random, FieldType type) {
        int rows = 1 + random.nextInt(40);
        int values = 1 + random.nextInt(30);
        long[] times = random.longs(rows, 0, 20).toArray();
        long[] bits = new long[rows];
        byte[][] texts = type == FieldType.STRING ? new byte[rows][] : null;
        for (int row = 0; row < rows; row++) {
            int value = random.nextInt(values) - values / 2;
            if (texts != null) {
                texts[row] = ("text" + value).getBytes(StandardCharsets.UTF_8);
            }
            bits[row] =
                    switch (type) {
                        case FLOAT -> Double.doubleToRawLongBits(value / 4.0);
                        case BOOLEAN -> value & 1;
                        case STRING -> row;
                        default -> value;
                    };
        }
        long[] others = random.longs(rows).toArray();
        return new SeriesColumns(
                SeriesKey.ofCanonical("m,h=" + random.nextInt(3)),
                times,
                new Column[] {
                    new Column(type, bits, null, texts),
                    new Column(FieldType.INTEGER, others, null, null)
                });
    }

    /** {@link SortedPoints} sorts all points by value and time, as InfluxDB does. */
    @Test
    void arraysGiveWhatSortedPointsGive() {
        for (long seed = 0; seed < 3_000; seed++) {
            Random random = new Random(seed);
            FieldType type = TYPES[random.nextInt(TYPES.length)];
            boolean ascending = random.nextBoolean();
            double rank = random.nextInt(101);
            Finish finish =
                    type.numeric()
                            ? Finish.values()[random.nextInt(Finish.values().length)]
                            : Finish.MODE;
            PickedRow shown = seed % 2 == 0 ? BESIDE : TAG_ALONE;
            PickedRow beside = finish == Finish.PERCENTILE ? shown : PickedRow.NONE;
            PartialAggregate arrays = finish.partial(type, rank, beside, ascending);
            SortedPoints points = new SortedPoints(finish, type, rank, beside, ascending);
            for (int runs = 1 + random.nextInt(3); runs > 0; runs--) {
                SeriesColumns run = run(random, type);
                PartialAggregate otherArrays = finish.partial(type, rank, beside, ascending);
                SortedPoints otherPoints = new SortedPoints(finish, type, rank, beside, ascending);
                boolean merged = random.nextBoolean();
                (merged ? otherArrays : arrays).add(0, run, 0, 0, run.size());
                (merged ? otherPoints : points).add(0, run, 0, 0, run.size());
                arrays.merge(0, otherArrays, 0);
                points.merge(0, otherPoints, 0);
            }
            assertThat(arrays.results(0))
                    .as("%s of seed %s", finish, seed)
                    .usingRecursiveComparison()
                    .isEqualTo(points.results(0));
        }
    }

    @Test
    void everyPlaceIsFoundWhateverTheOrder() {
        for (long seed = 0; seed < 500; seed++) {
            Random random = new Random(seed);
            long[] edges = {Long.MIN_VALUE, -1, 0, Long.MAX_VALUE - 1, Long.MAX_VALUE};
            long[] values = random.longs(1 + random.nextInt(200), 0, 50).toArray();
            if (random.nextBoolean()) {
                Arrays.setAll(values, any -> edges[random.nextInt(edges.length)]);
            }
            if (random.nextBoolean()) {
                Arrays.sort(values);
            }
            long[] sorted = values.clone();
            Arrays.sort(sorted);
            int place = random.nextInt(values.length);
            assertThat(Selection.select(values, place)).isEqualTo(sorted[place]);
            Arrays.sort(values, 0, place);
            Arrays.sort(values, place + 1, values.length);
            assertThat(values).as("on both sides of the place").isEqualTo(sorted);
        }
    }
}
