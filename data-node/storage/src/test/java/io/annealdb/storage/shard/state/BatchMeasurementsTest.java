package io.annealdb.storage.shard.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.FieldValue;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.Stamp;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BatchMeasurementsTest {
    private static void add(Rows.Builder rows, int measurement, int field) {
        rows.add(
                SeriesKey.ofCanonical("m" + measurement),
                1,
                Stamp.NONE,
                Map.of("f" + field, new FieldValue.IntegerValue(1)));
    }

    @Test
    void eachPairOfAMeasurementAndAShapeHasOneFirstRow() {
        for (int seed = 0; seed < 100; seed++) {
            Random random = new Random(seed);
            Rows.Builder builder = Rows.builder();
            for (int row = 0; row < 60; row++) {
                add(builder, random.nextInt(1 + seed % 7), random.nextInt(1 + seed % 9));
            }
            Rows rows = builder.build();
            Set<List<Object>> seen = new HashSet<>();

            assertThat(new BatchMeasurements(rows).firstRows())
                    .isEqualTo(
                            IntStream.range(0, rows.size())
                                    .filter(row ->
                                            seen.add(List.of(rows.series(row), rows.shape(row))))
                                    .toArray());
        }
    }

    @Test
    void measurementsTimesShapesMayExceedAnInt() {
        Rows.Builder builder = Rows.builder();
        for (int own = 0; own < 70_000; own++) {
            add(builder, own, own);
        }
        Rows rows = builder.build();

        BatchMeasurements measurements = new BatchMeasurements(rows);

        assertThat(measurements.firstRows()).hasSize(70_000);
        assertThat(measurements.pair(rows, 69_999)).isEqualTo(70_000L * 70_000 - 1);
    }
}
