package io.annealdb.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.FieldValue;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.Stamp;
import io.annealdb.storage.testing.Fixture;
import io.annealdb.storage.testing.RandomRows;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A scan with a limit gives the rows that the scan of all begins with, wherever they lie. */
class FirstRowsTest {
    private static final SeriesPredicate EVERY = new SeriesPredicate.Every();

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12})
    void theRowsOfALimitAreTheFirstOfAll(long seed) throws IOException {
        Fixture fixture = new Fixture(seed);
        Random random = fixture.random;
        for (int step = 0; step < 12; step++) {
            fixture.store(1 + random.nextInt(150));
            if (random.nextInt(3) > 0) {
                fixture.shard.flush();
            }
            if (random.nextInt(4) == 0) {
                fixture.shard.store(fixture.rows.delete(fixture.rows.anyStamp()));
            }
            assertFirstRows(fixture.shard, random);
        }
    }

    /** The numbers of the first series differ in their high halves, and go against their keys. */
    @Test
    void theFirstRowsOfVeryManySeriesComeInTheOrderOfTheirKeys() throws IOException {
        Fixture fixture = new Fixture(1);
        Stamp stamp = fixture.rows.anyStamp();
        Rows.Builder rows = Rows.builder();
        int count = 66_000;
        for (int series = 0; series < count; series++) {
            long time = series % (count / 3 - 1) == 0 ? 0 : 1;
            SeriesKey key = SeriesKey.ofCanonical("m,s=" + (999_999 - series));
            rows.add(key, time, stamp, Map.of("v", new FieldValue.IntegerValue(series)));
        }
        fixture.shard.store(rows.build());
        ShardView.Scan first =
                new ShardView.Scan(
                        EVERY,
                        List.of("v"),
                        0,
                        1,
                        true,
                        4,
                        List.of(),
                        Optional.of(ShardView.Ranking.byTags(List.of())),
                        Optional.empty());
        List<SeriesKey> given = new ArrayList<>();
        try (ShardView view = fixture.shard.view()) {
            view.scan(first).forEachRemaining(run -> given.add(run.series()));
        }
        assertThat(given).hasSize(4).isSorted();
    }

    /** The keys of m! stand between those of m without tags and with them. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void eachMeasurementGivesItsFirstRowsAndLittleElse(boolean flushed) throws IOException {
        Fixture fixture = new Fixture(1);
        Random random = fixture.random;
        Stamp stamp = fixture.rows.anyStamp();
        Rows.Builder rows = Rows.builder();
        Map<String, Integer> sizes =
                Map.of("a", 1, "b", 7, "m", 3_000, "m!", 8, "m n", 2_000, "z", 2);
        sizes.forEach((name, size) -> {
            for (int row = 0; row < 2 * size; row++) {
                Map<String, String> tags =
                        row % size == 0 ? Map.of() : Map.of("host", "h" + row % size);
                rows.add(
                        SeriesKey.of(name, tags),
                        row / size * 500 + row * 7919L % 500,
                        stamp,
                        Map.of("v", new FieldValue.IntegerValue(row)));
            }
        });
        fixture.shard.store(rows.build());
        if (flushed) {
            fixture.shard.flush();
        }
        try (ShardView view = fixture.shard.view()) {
            for (int round = 0; round < 8; round++) {
                ShardView.Scan all =
                        new ShardView.Scan(EVERY, List.of("v"), 0, 999, round % 2 == 0);
                assertThat(assertRanked(view, all, random)).hasSizeLessThan(200);
            }
        }
    }

    private static void assertFirstRows(Shard shard, Random random) throws IOException {
        List<String> fields = new ArrayList<>(RandomRows.FIELDS);
        while (fields.size() > 1 && random.nextBoolean()) {
            fields.remove(random.nextInt(fields.size()));
        }
        try (ShardView view = shard.view()) {
            List<Long> times = new ArrayList<>();
            scan(view, fields, Long.MIN_VALUE, Long.MAX_VALUE, true, Long.MAX_VALUE)
                    .values()
                    .forEach(row -> times.add((Long) row.get(0)));
            times.add(Long.MIN_VALUE);
            times.add(Long.MAX_VALUE);
            for (boolean ascending : List.of(true, false)) {
                long one = times.get(random.nextInt(times.size()));
                long other = times.get(random.nextInt(times.size()));
                long from = Math.min(one, other);
                long to = Math.max(one, other);
                assertThat(scan(view, fields, from, to, ascending, 1))
                        .isEqualTo(scan(view, fields, from, to, ascending, Long.MAX_VALUE));
                assertRanked(view, new ShardView.Scan(EVERY, fields, from, to, ascending), random);
                for (String name : view.measurements(EVERY)) {
                    SeriesPredicate named = new SeriesPredicate.MeasurementIs(name);
                    assertRanked(
                            view, new ShardView.Scan(named, fields, from, to, ascending), random);
                }
            }
        }
    }

    private static List<Row> assertRanked(ShardView view, ShardView.Scan all, Random random) {
        int rowsMax = 1 + random.nextInt(random.nextBoolean() ? 3 : 40);
        List<String> tags = random.nextBoolean() ? List.of() : List.of("none", "host");
        List<Row> given =
                inOrder(
                        view,
                        new ShardView.Scan(
                                all.series(),
                                all.fields(),
                                all.minTime(),
                                all.maxTime(),
                                all.ascending(),
                                rowsMax,
                                List.of(),
                                Optional.of(ShardView.Ranking.byTags(tags)),
                                Optional.empty()),
                        tags);
        assertThat(firstOfEachMeasurement(given, rowsMax))
                .isEqualTo(firstOfEachMeasurement(inOrder(view, all, tags), rowsMax));
        if (all.series().onlyMeasurement().isPresent()) {
            assertThat(given).hasSizeLessThanOrEqualTo(2 * rowsMax);
        }
        return given;
    }

    private static Map<String, List<Row>> firstOfEachMeasurement(List<Row> inOrder, int rowsMax) {
        return inOrder.stream()
                .collect(
                        Collectors.groupingBy(
                                row -> row.series().measurement(),
                                Collectors.collectingAndThen(
                                        Collectors.toList(),
                                        rows -> rows.subList(0, Math.min(rowsMax, rows.size())))));
    }

    private record Row(long time, SeriesKey series, List<Object> values) {}

    private static List<Row> inOrder(ShardView view, ShardView.Scan scan, List<String> tags) {
        List<Row> rows = new ArrayList<>();
        view.scan(scan)
                .forEachRemaining(run -> {
                    for (int at = 0; at < run.size(); at++) {
                        rows.add(new Row(run.times()[at], run.series(), row(run, at)));
                    }
                });
        Comparator<Row> order = Comparator.comparingLong(Row::time);
        for (String tag : tags) {
            order = order.thenComparing(row -> row.series().tag(tag));
        }
        order = order.thenComparing(Row::series);
        rows.sort(scan.ascending() ? order : order.reversed());
        return rows;
    }

    /** By series the first row given: its time, then its values. */
    private static Map<String, List<Object>> scan(
            ShardView view,
            List<String> fields,
            long from,
            long to,
            boolean ascending,
            long rowsMax) {
        Map<String, List<Object>> first = new TreeMap<>();
        view.scan(new ShardView.Scan(EVERY, fields, from, to, ascending, rowsMax, List.of()))
                .forEachRemaining(run -> first.putIfAbsent(run.series().toString(), row(run, 0)));
        return first;
    }

    private static List<Object> row(SeriesColumns run, int at) {
        List<Object> row = new ArrayList<>();
        row.add(run.times()[at]);
        for (SeriesColumns.Column column : run.columns()) {
            row.add(column.has(at) ? column.value(at) : "none");
        }
        return row;
    }
}
