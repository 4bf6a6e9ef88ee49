package io.annealdb.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.Delete;
import io.annealdb.points.FieldValue;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.storage.testing.Fixture;
import io.annealdb.storage.testing.TestOptions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Each metric is a field of one measurement: a scan of one looks only at the series that have it.
 */
class RareFieldsTest {
    private static final int SERIES = 2_500;
    private static final int FIELDS = 100;
    private static final SeriesPredicate METRICS = new SeriesPredicate.MeasurementIs("m");

    private Fixture fixture;
    private Random random;

    /** One series in fifty has another field too, in either type. */
    private void write(long time) throws IOException {
        Rows.Builder rows = Rows.builder();
        for (int series = 0; series < SERIES; series++) {
            Map<String, FieldValue> fields = new TreeMap<>();
            fields.put("f" + series % FIELDS, new FieldValue.FloatValue(series));
            if (random.nextInt(50) == 0) {
                fields.put(
                        "f" + random.nextInt(4),
                        random.nextBoolean()
                                ? new FieldValue.IntegerValue(time)
                                : new FieldValue.FloatValue(time));
            }
            if (random.nextInt(10) > 0) {
                rows.add(key(series), time, fixture.rows.nextStamp(), fields);
            }
        }
        fixture.store(rows.build());
    }

    private static SeriesKey key(int series) {
        return SeriesKey.ofCanonical("m,pod=p" + series);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void inCachesAndFiles(long seed) throws IOException {
        fixture = new Fixture(seed, new TestOptions().build());
        random = fixture.random;
        write(1);
        assertSkipsOthers();
        fixture.shard.flush();
        assertSkipsOthers();
        write(2);
        fixture.shard.flush();
        write(3);
        SeriesPredicate deleted = new SeriesPredicate.SeriesIs(key(FIELDS + 1));
        fixture.shard.store(new Delete(fixture.rows.nextStamp(), deleted, 0, 2));
        assertSkipsOthers();
        fixture.crash();
        assertSkipsOthers();
        fixture.shard.compactFully();
        assertSkipsOthers();
    }

    /** One view for all: it keeps the series of the scan before. */
    private void assertSkipsOthers() throws IOException {
        try (ShardView view = fixture.shard.view()) {
            for (List<String> fields : List.of(List.of("f1"), List.of("f77", "none", "f2"))) {
                long from = random.nextInt(2);
                ShardView.Scan some = new ShardView.Scan(METRICS, fields, from, 9, true);
                ShardView.Scan all =
                        new ShardView.Scan(new SeriesPredicate.Every(), fields, from, 9, true);

                List<String> expected = values(view, all);
                assertThat(values(view, some)).isNotEmpty().isEqualTo(expected);
                assertThat(view.estimate(some, SERIES / 2)).isPresent();
            }
            assertSkipsAmongFew(view);
            ShardView.Scan first = new ShardView.Scan(METRICS, List.of("f8"), 0, 9, true);
            ShardView.Scan second = new ShardView.Scan(METRICS, List.of("f9"), 0, 9, true);
            assertThat(values(view, first)).isNotEmpty();
            assertThat(values(view, second)).isNotEmpty();
        }
    }

    private static void assertSkipsAmongFew(ShardView view) {
        List<SeriesPredicate> pods =
                IntStream.range(0, 200)
                        .<SeriesPredicate>mapToObj(
                                series -> new SeriesPredicate.SeriesIs(key(series)))
                        .toList();
        SeriesPredicate few = new SeriesPredicate.Any(pods);
        ShardView.Scan some =
                new ShardView.Scan(
                        new SeriesPredicate.All(List.of(METRICS, few)),
                        List.of("f50", "f51"),
                        0,
                        9,
                        true);
        ShardView.Scan all = new ShardView.Scan(few, some.fields(), 0, 9, true);

        assertThat(values(view, some)).isNotEmpty().isEqualTo(values(view, all));
        assertThat(view.estimate(some, 100)).isPresent();
        assertThat(view.estimate(new ShardView.Scan(METRICS, List.of("none"), 0, 9, true), 0))
                .isPresent();
    }

    private static List<String> values(ShardView view, ShardView.Scan scan) {
        List<String> values = new ArrayList<>();
        view.scan(scan).forEachRemaining(run -> addValues(run, values));
        return values;
    }

    private static void addValues(SeriesColumns run, List<String> values) {
        for (int row = 0; row < run.size(); row++) {
            for (SeriesColumns.Column column : run.columns()) {
                Object value = column.has(row) ? column.value(row) : null;
                values.add(run.series() + " " + run.times()[row] + " " + value);
            }
        }
    }
}
