package io.annealdb.storage.shard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.annealdb.points.Delete;
import io.annealdb.points.FieldValue;
import io.annealdb.points.MeasurementRange;
import io.annealdb.points.NameSource;
import io.annealdb.points.Page;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.ShardId;
import io.annealdb.points.Stamp;
import io.annealdb.points.regex.TextPattern;
import io.annealdb.storage.ShardSpec;
import io.annealdb.storage.ShardView;
import io.annealdb.storage.disk.MemoryDirectory;
import io.annealdb.storage.engine.LocalEngine;
import io.annealdb.storage.testing.RandomRows;
import io.annealdb.storage.testing.StepScheduler;
import io.annealdb.storage.testing.TestEngine;
import io.annealdb.storage.testing.TestOptions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Several shards together have the names that each has, and no others. */
class MergedNamesTest {
    private static final List<ShardId> IDS =
            List.of(new ShardId(1), new ShardId(2), new ShardId(3));
    private static final SeriesPredicate EVERY = new SeriesPredicate.Every();
    private static final Set<String> TAGS = Set.of("host", "zone");

    private final Random random = new Random(1);
    private final RandomRows source = new RandomRows(random);
    private LocalEngine engine;

    @BeforeEach
    void open() throws IOException {
        engine =
                TestEngine.open(
                        new MemoryDirectory(), new TestOptions().build(), new StepScheduler());
    }

    private HeldShard shard(ShardId id) throws IOException {
        return (HeldShard) engine.openOrCreate(TestEngine.spec(id.value()));
    }

    private NameSource merged() throws IOException {
        return engine.names(IDS, () -> {});
    }

    private <T> Set<T> union(Function<NameSource, Collection<T>> names) throws IOException {
        Set<T> all = new HashSet<>();
        for (ShardId id : IDS) {
            try (ShardView view = shard(id).view()) {
                all.addAll(names.apply(view));
            }
        }
        return all;
    }

    private <T> void assertUnion(Function<NameSource, Collection<T>> names) throws IOException {
        assertThat(names.apply(merged())).containsExactlyInAnyOrderElementsOf(union(names));
    }

    private static List<String> fields(NameSource names, SeriesPredicate where) {
        List<String> all = new ArrayList<>();
        names.fieldsByMeasurement(where, MeasurementRange.ALL)
                .forEach((name, fields) ->
                        fields.forEach((field, types) ->
                                types.forEach(type -> all.add(name + field + type))));
        return all;
    }

    private void assertFieldsOneByOne(SeriesPredicate where) throws IOException {
        String after = null;
        for (var each : merged().fieldsByMeasurement(where, MeasurementRange.ALL).entrySet()) {
            assertThat(merged().fieldsByMeasurement(where, new MeasurementRange(after, 1)))
                    .containsExactly(each);
            after = each.getKey();
        }
        assertThat(merged().fieldsByMeasurement(where, new MeasurementRange(after, 1))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void whateverWasWrittenDeletedFlushedOrClosed(long seed) throws IOException {
        random.setSeed(seed);
        for (ShardId id : IDS) {
            shard(id);
        }
        for (int step = 0; step < 30; step++) {
            HeldShard shard = shard(IDS.get(random.nextInt(IDS.size())));
            switch (random.nextInt(5)) {
                case 0, 1 -> shard.store(source.scattered(2, source.nextStamp(), true));
                case 2 -> shard.store(source.delete(source.nextStamp()));
                default -> shard.flush();
            }
            for (SeriesPredicate where : List.of(EVERY, source.delete(Stamp.NONE).series())) {
                shard.rest();
                assertUnion(names -> names.series(where, Page.Wanted.all()).names());
                assertUnion(names -> names.measurements(where));
                assertUnion(names -> names.tagValues(where, TAGS, Page.Wanted.all()).names());
                assertUnion(names -> fields(names, where));
                assertFieldsOneByOne(where);
                assertFieldsOneByOne(
                        new SeriesPredicate.MeasurementMatches(TextPattern.compile("m")));
                assertThat(merged().count(where, true).exact())
                        .isEqualTo(merged().series(where, Page.Wanted.all()).names().size());
            }
        }
    }

    @Test
    void aShardAtRestIsNotOpenedForItsSeries() throws IOException {
        for (ShardId id : IDS) {
            shard(id).store(source.scattered(20, source.nextStamp(), false));
            shard(id).flush();
        }
        Set<String> expected = union(names -> names.measurements(EVERY));
        for (ShardId id : IDS) {
            assertThat(shard(id).rest()).isTrue();
        }
        assertThat(merged().measurements(EVERY))
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(expected);
        assertThat(shard(IDS.get(0)).isOpen()).isFalse();
    }

    @Test
    void shardsShareEqualFieldsAndAViewKeepsThoseItHad() throws IOException {
        shard(IDS.get(0)).store(row("a"));
        shard(IDS.get(1)).store(row("a"));
        try (ShardView first = shard(IDS.get(0)).view();
                ShardView second = shard(IDS.get(1)).view()) {
            assertThat(first.fields("m")).isSameAs(second.fields("m"));
            shard(IDS.get(0)).store(row("b"));
            assertThat(first.fields("m")).containsOnlyKeys("a");
        }
        try (ShardView first = shard(IDS.get(0)).view();
                ShardView second = shard(IDS.get(1)).view()) {
            assertThat(first.fields("m")).containsOnlyKeys("a", "b");
            assertThat(second.fields("m")).containsOnlyKeys("a");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void theFieldsOfAMeasurementCountOnlyInShardsWhereItIsNotDeleted(int deleted)
            throws IOException {
        for (ShardId id : IDS) {
            boolean gone = id.equals(IDS.get(deleted));
            shard(id).store(row("a"));
            shard(id).store(row(gone ? "gone" : "f" + id.value()));
            SeriesPredicate series = new SeriesPredicate.MeasurementIs(gone ? "m" : "other");
            shard(id).store(new Delete(source.nextStamp(), series, Long.MIN_VALUE, Long.MAX_VALUE));
        }

        assertThat(merged().fieldsByMeasurement(EVERY, MeasurementRange.ALL).get("m"))
                .hasSize(3)
                .containsKey("a")
                .doesNotContainKey("gone");
    }

    private Rows row(String field) {
        Rows.Builder rows = Rows.builder();
        rows.add(
                SeriesKey.ofCanonical("m"),
                1,
                source.nextStamp(),
                Map.of(field, new FieldValue.IntegerValue(1)));
        return rows.build();
    }

    @Test
    void shardsOfTwoDatabasesAreNotMerged() throws IOException {
        shard(IDS.get(0));
        engine.openOrCreate(new ShardSpec(IDS.get(1), "other", "autogen", TestEngine.GRID));
        assertThatThrownBy(() -> engine.names(IDS.subList(0, 2), () -> {}))
                .hasMessageContaining("another database");
    }

    @Test
    void aDashboardThatAsksForNamesKeepsNoShardOpen() throws IOException {
        for (ShardId id : IDS) {
            shard(id).store(source.scattered(2, source.nextStamp(), true));
            shard(id).flush();
        }
        HeldShard first = shard(IDS.get(0));
        Collection<String> names = merged().measurements(EVERY, MeasurementRange.ALL);

        for (int refresh = 0; refresh < 5; refresh++) {
            assertThat(merged().measurements(EVERY, MeasurementRange.ALL)).isEqualTo(names);
            first.restUnlessUsed(2);
        }

        assertThat(first.isOpen()).isFalse();
    }
}
