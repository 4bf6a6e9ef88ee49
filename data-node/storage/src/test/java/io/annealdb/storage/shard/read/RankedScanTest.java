package io.annealdb.storage.shard.read;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Lists;
import io.annealdb.points.Delete;
import io.annealdb.points.FieldValue;
import io.annealdb.points.RowPicker;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.ShardContent.Filter;
import io.annealdb.points.ShardContent.Ranking;
import io.annealdb.points.ShardContent.Scan;
import io.annealdb.points.Stamp;
import io.annealdb.storage.Shard;
import io.annealdb.storage.ShardView;
import io.annealdb.storage.shard.HeldShard;
import io.annealdb.storage.testing.Fixture;
import io.annealdb.storage.testing.TestEngine;
import io.annealdb.storage.testing.TestOptions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A ranked scan gives the first rows of each group, and few others. */
class RankedScanTest {
    private static final SeriesPredicate LOG = new SeriesPredicate.MeasurementIs("log");
    private static final List<String> FIELDS = List.of("n", "text");
    private static final List<String> BY_APP = List.of("app");

    /** As Latin-1: the last two differ in bytes that are not UTF-8. */
    private static final List<String> APPS =
            List.of(",app=a", ",app=a", ",app=b", ",app=c\\ d", "", ",app=\u00F8", ",app=\u00F9");

    private final Fixture fixture = new Fixture(1, new TestOptions().rowsPerBlock(16).build());
    private int stamps;

    RankedScanTest() throws IOException {}

    private record Row(long time, SeriesKey series, List<Object> values) {}

    /** Notes the texts that it is shown. */
    private record Multiples(int of, Set<Object> texts) implements RowPicker {
        Multiples(int of) {
            this(of, ConcurrentHashMap.newKeySet());
        }

        @Override
        public SeriesColumns pick(SeriesColumns run) {
            SeriesColumns.Column numbers = run.columns()[0];
            rowsOf(run).forEach(row -> texts.add(row.values.get(1)));
            int[] rows =
                    IntStream.range(0, run.size())
                            .filter(row -> numbers.has(row) && numbers.bits()[row] % of == 0)
                            .toArray();
            return run.rows(rows, rows.length);
        }

        @Override
        public boolean tests(String field) {
            return field.equals("n");
        }

        @Override
        public byte[] encode() {
            return new byte[0];
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    @Tag("long")
    void eachGroupHasTheRowsThatAllOfItsRowsBeginWith(long seed) throws IOException {
        Random random = new Random(seed);
        int times = seed % 2 == 0 ? 40 : 5_000;
        for (int step = 0; step < 4; step++) {
            storeRandomRows(random, times);
            if (random.nextInt(3) > 0) {
                fixture.shard.flush();
            }
            for (int round = 0; round < 12; round++) {
                long from = random.nextBoolean() ? 0 : random.nextInt(times / 2);
                long to = random.nextBoolean() ? times : from + random.nextInt(times / 2);
                List<String> fields = random.nextBoolean() ? FIELDS : List.of("n", "none");
                assertFirstRows(new Scan(LOG, fields, from, to, random.nextBoolean()), random);
            }
        }
    }

    private void storeRandomRows(Random random, int times) throws IOException {
        Rows.Builder rows = Rows.builder();
        Stamp stamp = nextStamp();
        for (int row = 0; row < 2_000; row++) {
            int series = random.nextInt(1 + random.nextInt(200));
            String key = "log" + APPS.get(series % APPS.size()) + ",host=h" + series;
            byte[] bytes = (key + ",rack=" + series % 3).getBytes(StandardCharsets.ISO_8859_1);
            Map<String, FieldValue> values = values(random.nextInt(1_000));
            rows.add(
                    SeriesKey.ofCanonical(bytes, 0, bytes.length),
                    random.nextInt(times),
                    stamp,
                    random.nextInt(5) > 0 ? values : Map.of("text", values.get("text")));
        }
        fixture.shard.store(rows.build());
        if (random.nextBoolean()) {
            long from = random.nextInt(3) * times / 3;
            SeriesPredicate rack = new SeriesPredicate.TagIs("rack", "" + random.nextInt(3));
            fixture.shard.store(new Delete(nextStamp(), rack, from, from + times / 3));
        }
    }

    private void assertFirstRows(Scan all, Random random) throws IOException {
        int limit = 1 + random.nextInt(List.of(3, 40, 600).get(random.nextInt(3)));
        Optional<List<String>> ties =
                List.<Optional<List<String>>>of(
                                Optional.empty(),
                                Optional.of(List.of()),
                                Optional.of(List.of("none", "rack")))
                        .get(random.nextInt(3));
        Ranking ranking = new Ranking(random.nextBoolean() ? BY_APP : List.of(), ties);
        Multiples picker =
                random.nextBoolean() ? new Multiples(random.nextBoolean() ? 3 : 97) : null;
        List<Row> expected = read(fixture.shard, all);
        if (picker != null) {
            expected.removeIf(
                    row -> !(row.values.get(0) instanceof Long number && number % picker.of == 0));
        }
        Comparator<Row> order = order(ranking, all.ascending());
        Set<Row> needed = new HashSet<>();
        for (List<Row> group : groups(expected, ranking).values()) {
            group.sort(order);
            Row last = group.get(Math.min(limit, group.size()) - 1);
            group.stream().filter(row -> order.compare(row, last) <= 0).forEach(needed::add);
        }
        List<Row> rows = read(fixture.shard, ranked(all, limit, ranking, picker));
        Set<Row> given = new HashSet<>(rows);

        assertThat(given.containsAll(needed)).as("%d of %s", limit, ranking).isTrue();
        assertThat(new HashSet<>(expected).containsAll(given)).isTrue();
        assertThat(rows).hasSameSizeAs(given);
    }

    private static Map<String, List<Row>> groups(List<Row> rows, Ranking ranking) {
        return rows.stream()
                .collect(
                        Collectors.groupingBy(row ->
                                ranking.isByGroup()
                                        ? new String(
                                                        row.series.bytes(),
                                                        StandardCharsets.ISO_8859_1)
                                                .replaceAll(",host.*", "")
                                        : ""));
    }

    private static Comparator<Row> order(Ranking ranking, boolean ascending) {
        Comparator<Row> order = Comparator.comparingLong(Row::time);
        if (ranking.tieTags().isPresent()) {
            for (String tag : ranking.tieTags().get()) {
                order = order.thenComparing(row -> row.series.tag(tag));
            }
            order = order.thenComparing(Row::series);
        }
        return ascending ? order : order.reversed();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 10, 1_000, 4_000})
    void littleMoreThanTheLimitIsGiven(int limit) throws IOException {
        storeInTurn(fixture.shard, 200, 100, 0);
        Scan newest = new Scan(LOG, FIELDS, 0, Long.MAX_VALUE, false);

        assertThat(read(fixture.shard, ranked(newest, limit, byTime(List.of()), null)))
                .hasSizeBetween(limit, limit + limit / 8);
        assertThat(read(fixture.shard, ranked(newest, limit, byTime(BY_APP), null)))
                .hasSizeBetween(2 * limit, 2 * (limit + limit / 8));
    }

    @Test
    void textsThatNoFilterTestsAreDecodedOnlyInTheRowsThatAreGiven() throws IOException {
        storeInTurn(fixture.shard, 200, 100, 0);
        Multiples picker = new Multiples(7);
        Scan newest = new Scan(LOG, FIELDS, 0, Long.MAX_VALUE, false);

        List<Object> given =
                Lists.transform(
                        read(fixture.shard, ranked(newest, 3, byTime(List.of()), picker)),
                        row -> row.values.get(1));

        assertThat(given).contains("text 19999", "text 19992", "text 19985").hasSizeLessThan(7);
        assertThat(picker.texts.remove("")).isTrue();
        assertThat(picker.texts).isSubsetOf(given);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSearchForRareRowsDecodesFewOtherTexts(boolean ascending) throws IOException {
        storeInTurn(fixture.shard, 4, 40_000, 0);
        Multiples rare = new Multiples(150_001);
        Scan search =
                new Scan(
                        LOG,
                        FIELDS,
                        1,
                        Long.MAX_VALUE,
                        ascending,
                        Long.MAX_VALUE,
                        List.of(),
                        Optional.empty(),
                        Optional.of(new Filter(rare, Long.MAX_VALUE, Optional.empty())));

        List<Row> given = read(fixture.shard, search);

        assertThat(given)
                .as("the row, and some that show that the scan goes on")
                .hasSizeBetween(2, 3)
                .allMatch(row -> row.values.equals(List.of(row.time, "text " + row.time)))
                .anyMatch(row -> row.time == 150_001);
        assertThat(rare.texts).hasSizeLessThan(10_000);
    }

    @Test
    void olderShardsLeaveOutTheGroupsThatHaveTheirRows() throws IOException {
        Shard older = fixture.engine.openOrCreate(TestEngine.spec(100));
        storeInTurn(fixture.shard, 200, 2, 1_000);
        storeInTurn(older, 200, 2, 0);
        Rows.Builder rare = Rows.builder();
        rare.add(SeriesKey.ofCanonical("log,app=rare"), 5, nextStamp(), values(5));
        older.store(rare.build());
        Scan newest =
                ranked(new Scan(LOG, FIELDS, 0, Long.MAX_VALUE, false), 50, byTime(BY_APP), null)
                        .limitedAcrossShards();

        assertThat(read(fixture.shard, newest)).hasSize(100);
        assertThat(read(older, newest)).extracting(Row::time).containsExactly(5L);
    }

    @Test
    void whereTheHeapHasNoRoomForTheirTagsAllSeriesAreGiven() throws IOException {
        Rows.Builder rows = Rows.builder();
        Stamp stamp = nextStamp();
        for (int series = 0; series < 1_000; series++) {
            rows.add(
                    SeriesKey.ofCanonical("log,id=" + "x".repeat(2_000) + series),
                    0,
                    stamp,
                    values(0));
        }
        fixture.shard.store(rows.build());
        Scan first =
                ranked(new Scan(LOG, FIELDS, 0, 1, true), 200, Ranking.byTags(List.of("id")), null);
        var heap = ((HeldShard) fixture.shard).index().scanKeyBytes();
        int free = heap.availablePermits();

        assertThat(read(fixture.shard, first)).hasSize(200);
        assertThat(heap.drainPermits()).isEqualTo(free);
        assertThat(read(fixture.shard, first)).hasSize(1_000);
        assertThat(heap.availablePermits()).isZero();
    }

    @Test
    void whereAllSeriesTieEachGivesThatRowAndWhatIsNearer() throws IOException {
        Rows.Builder rows = Rows.builder();
        Stamp stamp = nextStamp();
        for (int row = 0; row < 20_000; row++) {
            rows.add(SeriesKey.ofCanonical("log,id=" + row / 2), row % 2, stamp, values(row));
        }
        rows.add(SeriesKey.ofCanonical("log,id=9999"), 2, stamp, values(0));
        fixture.shard.store(rows.build());
        Scan newest = ranked(new Scan(LOG, FIELDS, 0, 9, false), 5, byTime(List.of()), null);

        assertThat(
                        read(fixture.shard, newest).stream()
                                .collect(Collectors.groupingBy(Row::time, Collectors.counting())))
                .isEqualTo(Map.of(1L, 10_000L, 2L, 1L));
    }

    /** Each row has a time of its own; the series belong to two apps. */
    private void storeInTurn(Shard shard, int series, int rowsOfEach, int firstTime)
            throws IOException {
        Rows.Builder rows = Rows.builder();
        Stamp stamp = nextStamp();
        for (int row = 0; row < series * rowsOfEach; row++) {
            SeriesKey key = SeriesKey.ofCanonical("log,app=" + row % 2 + ",host=" + row % series);
            rows.add(key, firstTime + row, stamp, values(row));
        }
        shard.store(rows.build());
        shard.flush();
    }

    private Stamp nextStamp() {
        return new Stamp(++stamps, 1, 1);
    }

    private static Map<String, FieldValue> values(int number) {
        return Map.of(
                "n",
                new FieldValue.IntegerValue(number),
                "text",
                new FieldValue.StringValue("text " + number));
    }

    private static Ranking byTime(List<String> groupTags) {
        return new Ranking(groupTags, Optional.empty());
    }

    /**
     * @param picker null for none
     */
    private static Scan ranked(Scan all, int limit, Ranking ranking, RowPicker picker) {
        return new Scan(
                all.series(),
                all.fields(),
                all.minTime(),
                all.maxTime(),
                all.ascending(),
                picker == null ? limit : Long.MAX_VALUE,
                List.of(),
                picker == null ? Optional.of(ranking) : Optional.empty(),
                Optional.ofNullable(picker).map(by -> new Filter(by, limit, Optional.of(ranking))));
    }

    private static List<Row> read(Shard shard, Scan scan) throws IOException {
        List<Row> rows = new ArrayList<>();
        try (ShardView view = shard.view()) {
            for (ShardView.Part part : view.parts(scan, 2)) {
                part.rows().forEachRemaining(run -> rows.addAll(rowsOf(run)));
            }
        }
        return rows;
    }

    private static List<Row> rowsOf(SeriesColumns run) {
        List<Row> rows = new ArrayList<>();
        for (int row = 0; row < run.size(); row++) {
            List<Object> values = new ArrayList<>();
            for (SeriesColumns.Column column : run.columns()) {
                values.add(column.has(row) ? plain(column, row) : "none");
            }
            rows.add(new Row(run.times()[row], run.series(), values));
        }
        return rows;
    }

    private static Object plain(SeriesColumns.Column column, int row) {
        long bits = column.bits()[row];
        return column.texts() == null
                ? bits
                : new String(column.texts()[(int) bits], StandardCharsets.UTF_8);
    }
}
