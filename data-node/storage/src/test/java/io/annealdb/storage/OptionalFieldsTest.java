package io.annealdb.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.Delete;
import io.annealdb.points.FieldValue;
import io.annealdb.points.RowSink;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.SeriesSummary;
import io.annealdb.storage.testing.Fixture;
import io.annealdb.storage.testing.ShardReads;
import io.annealdb.storage.testing.TestOptions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Series whose rows have different fields, and so blocks that overlap in time. */
class OptionalFieldsTest {
    private static final List<String> FIELDS = List.of("a", "b", "c", "d");
    private static final int ONE_OPTIONAL = 0;
    private static final int A_FIELD_A_ROW = 1;
    private static final int A_FIELD_A_WRITE = 2;
    private static final int ALL_OPTIONAL = 3;

    private Fixture fixture;
    private Random random;

    static LongStream seeds() {
        return LongStream.range(0, 12);
    }

    private void open(long seed, int rowsPerBlock) throws IOException {
        fixture = new Fixture(seed, new TestOptions().rowsPerBlock(rowsPerBlock).build());
        random = fixture.random;
    }

    private static SeriesKey series(int kind) {
        return SeriesKey.ofCanonical("cpu,host=h" + kind);
    }

    private void write(int kind, int from, int to, boolean otherType) throws IOException {
        Rows.Builder rows = Rows.builder();
        for (int time = from; time < to; time++) {
            Map<String, FieldValue> fields = new TreeMap<>();
            for (int field = 0; field < FIELDS.size(); field++) {
                boolean present =
                        switch (kind) {
                            case ONE_OPTIONAL -> field != 1 || random.nextInt(3) == 0;
                            case A_FIELD_A_ROW -> field == time % FIELDS.size();
                            case A_FIELD_A_WRITE -> true;
                            default -> random.nextBoolean();
                        };
                if (present) {
                    fields.put(FIELDS.get(field), value(otherType && field == 0 ? 1 : field));
                }
                if (!fields.isEmpty() && (kind == A_FIELD_A_WRITE || field == FIELDS.size() - 1)) {
                    rows.add(series(kind), time, fixture.rows.nextStamp(), fields);
                    fields.clear();
                }
            }
        }
        fixture.store(rows.build());
    }

    private FieldValue value(int field) {
        return switch (field) {
            case 0 -> new FieldValue.FloatValue(random.nextDouble());
            case 2 -> new FieldValue.StringValue("text " + random.nextInt(50));
            default -> new FieldValue.IntegerValue(random.nextInt());
        };
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void allReadsAgreeWithTheModel(long seed) throws IOException {
        open(seed, seed % 2 == 0 ? 30 : 200);
        for (int time = 0; time < 600; time += 200) {
            for (int kind = ONE_OPTIONAL; kind <= ALL_OPTIONAL; kind++) {
                write(kind, time, time + 200, false);
                int late = time + random.nextInt(200);
                switch (random.nextInt(6)) {
                    case 0 -> write(kind, Math.max(0, late - 150), late, seed % 5 == 0);
                    case 1 ->
                            delete(
                                    new Delete(
                                            fixture.rows.anyStamp(),
                                            new SeriesPredicate.SeriesIs(series(kind)),
                                            late - 100,
                                            late + 100));
                    default -> {}
                }
            }
            if (random.nextInt(3) > 0) {
                fixture.shard.flush();
            }
            assertSameInEachOrder();
        }
        ShardReads.assertHolds(fixture.shard, fixture.model, FIELDS);
        fixture.shard.compactFully();
        ShardReads.assertHoldsValues(fixture.shard, fixture.model);
        assertSameInEachOrder();
    }

    /** A merge leaves the lanes alone that a series does not feed. */
    @ParameterizedTest
    @MethodSource("seeds")
    @Tag("long")
    void seriesWithFewOfManyFieldsAgreeWithTheModel(long seed) throws IOException {
        open(seed, 30);
        List<String> all = IntStream.range(0, 40).mapToObj(field -> "f" + field).toList();
        for (int file = 0; file < 3; file++) {
            Rows.Builder rows = Rows.builder();
            for (int row = 0; row < 300; row++) {
                int host = row % 20;
                Map<String, FieldValue> fields = new TreeMap<>();
                fields.put(all.get(20 + host), value(host % 3));
                if (random.nextBoolean()) {
                    fields.put(all.get(random.nextInt(20)), value(random.nextInt(2)));
                }
                rows.add(series(host), random.nextInt(60), fixture.rows.nextStamp(), fields);
            }
            fixture.store(rows.build());
            ShardReads.assertHolds(fixture.shard, fixture.model, all);
            fixture.shard.flush();
        }
    }

    /** So many shapes that the cache keeps sparse rows, beside series that keep their fields. */
    @ParameterizedTest
    @MethodSource("seeds")
    @Tag("long")
    void rowsThatEachHaveOtherFieldsAgreeWithTheModel(long seed) throws IOException {
        open(seed, 200);
        List<String> all = new ArrayList<>(FIELDS);
        IntStream.range(0, 12).forEach(field -> all.add("f" + field));
        for (int batch = 0; batch < 4; batch++) {
            Rows.Builder rows = Rows.builder();
            for (int row = 0; row < 400; row++) {
                int host = Math.min(row % 8, 2);
                Random choice = host == 0 ? new Random(batch / 2) : random;
                Map<String, FieldValue> fields = new TreeMap<>();
                for (int count = choice.nextInt(6); count >= 0; count--) {
                    int field = choice.nextInt(choice.nextInt(4) == 0 ? all.size() : 10);
                    fields.put(all.get(field), value(field % 3));
                }
                int time = seed % 2 == 0 ? 200 * batch + row / 2 : random.nextInt(800);
                rows.add(series(host), time, fixture.rows.nextStamp(), fields);
            }
            fixture.store(rows.build());
            switch (random.nextInt(5)) {
                case 0 ->
                        delete(
                                new Delete(
                                        fixture.rows.anyStamp(),
                                        new SeriesPredicate.SeriesIs(series(2)),
                                        150,
                                        300));
                case 1 -> fixture.crash();
                default -> {}
            }
            assertSameInEachOrder();
            if (batch == 1 && seed % 3 == 0) {
                fixture.shard.flush();
            }
        }
        ShardReads.assertHolds(fixture.shard, fixture.model, all);
        fixture.shard.flush();
        ShardReads.assertHoldsValues(fixture.shard, fixture.model);
    }

    /** Hundreds of blocks of a series are open at once, and few have a value in any one row. */
    @ParameterizedTest
    @ValueSource(longs = {0, 1, 2})
    @Tag("long")
    void seriesWithHundredsOfRareFieldsAgreeWithTheModel(long seed) throws IOException {
        open(seed, 200);
        List<String> all = new ArrayList<>(FIELDS);
        IntStream.range(0, 300).forEach(field -> all.add("f" + field));
        for (int file = 0; file < 3; file++) {
            Rows.Builder rows = Rows.builder();
            for (int row = 0; row < 1_500; row++) {
                // The rare fields pause in the middle, where one field is alone.
                int time = random.nextInt(3_000);
                int field = time / 300 == 5 ? 1 : random.nextInt(all.size());
                rows.add(
                        series(row % 8 / 7),
                        time,
                        fixture.rows.nextStamp(),
                        Map.of(all.get(field), value(field % 3)));
            }
            fixture.store(rows.build());
            if (file == seed) {
                delete(
                        new Delete(
                                fixture.rows.nextStamp(),
                                new SeriesPredicate.SeriesIs(series(0)),
                                2_000,
                                2_100));
            }
            if (file < 2) {
                fixture.shard.flush();
            }
        }
        ShardReads.assertHolds(fixture.shard, fixture.model, all);
        fixture.shard.compactFully();
        ShardReads.assertHoldsValues(fixture.shard, fixture.model);
        delete(
                new Delete(
                        fixture.rows.nextStamp(),
                        new SeriesPredicate.SeriesIs(series(0)),
                        2_900,
                        2_920));
        try (ShardView view = fixture.shard.view()) {
            ShardReads.assertSameInEachOrder(
                    view,
                    new ShardView.Scan(new SeriesPredicate.Every(), all, 50, 3_000, seed % 2 == 0));
        }
    }

    private void delete(Delete delete) throws IOException {
        fixture.shard.store(delete);
        fixture.model.store(delete);
    }

    private void assertSameInEachOrder() throws IOException {
        try (ShardView view = fixture.shard.view()) {
            for (List<String> fields : List.of(FIELDS, List.of("b", "a"))) {
                ShardReads.assertSameInEachOrder(
                        view,
                        new ShardView.Scan(
                                new SeriesPredicate.Every(),
                                fields,
                                random.nextInt(-100, 100),
                                random.nextInt(150, 800),
                                random.nextBoolean()));
            }
        }
    }

    @Test
    void blocksThatOverlapAreTakenByTheirStatisticsAndOnlyTheLastForLastValues()
            throws IOException {
        open(1, 25);
        write(A_FIELD_A_ROW, 0, 400, false);
        fixture.shard.compactFully();

        assertThat(offered(RowSink.Edge.NONE)).hasSize(16).containsOnly("summary");
        assertThat(offered(RowSink.Edge.LAST)).hasSize(4).containsOnly("summary");
    }

    @Test
    void manyShortBlocksThatOverlapAreTakenByTheirStatisticsUnlessTheRangeCutsThem()
            throws IOException {
        open(1, 25);
        List<String> fields = IntStream.range(0, 40).mapToObj(field -> "f" + field).toList();
        Rows.Builder rows = Rows.builder();
        for (int time = 0; time < 200; time++) {
            rows.add(
                    series(0),
                    time,
                    fixture.rows.nextStamp(),
                    Map.of(fields.get(time % 40), value(1)));
        }
        fixture.store(rows.build());
        fixture.shard.compactFully();

        assertThat(offered(RowSink.Edge.NONE, fields, 199)).hasSize(40).containsOnly("summary");
        assertThat(offered(RowSink.Edge.NONE, fields, 196))
                .contains("rows")
                .filteredOn("summary"::equals)
                .hasSize(37);
    }

    private List<String> offered(RowSink.Edge wanted) throws IOException {
        return offered(wanted, FIELDS, 400);
    }

    private List<String> offered(RowSink.Edge wanted, List<String> fields, long last)
            throws IOException {
        List<String> offered = new ArrayList<>();
        RowSink sink =
                new RowSink() {
                    @Override
                    public boolean takes(SeriesSummary summary) {
                        return offered.add("summary");
                    }

                    @Override
                    public void take(SeriesColumns rows) {
                        offered.add("rows");
                    }

                    @Override
                    public Order order() {
                        return Order.ANY;
                    }

                    @Override
                    public Edge edge() {
                        return wanted;
                    }
                };
        try (ShardView view = fixture.shard.view()) {
            view.parts(new ShardView.Scan(new SeriesPredicate.Every(), fields, 0, last, true), 1)
                    .forEach(part -> part.read(sink));
        }
        return offered;
    }
}
