package io.annealdb.storage.block;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.FieldValue;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.Stamp;
import io.annealdb.storage.ShardView;
import io.annealdb.storage.testing.Fixture;
import io.annealdb.storage.testing.ShardReads;
import io.annealdb.storage.testing.TestOptions;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rows with very many fields, and rows whose fields come and go. */
class WideRowsTest {
    private final Random random = new Random(4);

    private static Fixture fixture(int rowsPerBlock) throws IOException {
        return new Fixture(1, new TestOptions().rowsPerBlock(rowsPerBlock).build());
    }

    private static List<String> names(int fields) {
        return IntStream.range(0, fields).mapToObj(field -> "f" + field).toList();
    }

    private Rows rows(String series, int count, int fields, int batch, IntPredicate has) {
        Rows.Builder rows = Rows.builder();
        for (int row = 0; row < count; row++) {
            Map<String, FieldValue> values = new HashMap<>();
            for (int field = 0; field < fields; field++) {
                if (has.test(field)) {
                    values.put(
                            "f" + field,
                            field == 5
                                    ? new FieldValue.StringValue("s" + random.nextInt(9))
                                    : new FieldValue.IntegerValue(random.nextInt(99)));
                }
            }
            if (!values.isEmpty()) {
                Stamp stamp = new Stamp(Stamp.hlcOf(1_000 + batch, row / 50), 1, 1);
                rows.add(SeriesKey.ofCanonical(series), row, stamp, values);
            }
        }
        return rows.build();
    }

    private static BlockFile onlyFile(Fixture fixture) throws IOException {
        assertThat(fixture.blockFiles()).hasSize(1);
        Map<SeriesKey, Integer> ids = new HashMap<>();
        return BlockFile.open(
                fixture.disk,
                fixture.blockFiles().get(0),
                BlockFileTest.silent(),
                key -> ids.computeIfAbsent(key, first -> ids.size()));
    }

    @Test
    void optionalFieldsMakeNoMoreBlocksThanThereAreFields() throws IOException {
        Fixture fixture = fixture(1_024);
        fixture.store(rows("m", 600, 30, 0, field -> field < 10 || random.nextBoolean()));
        fixture.shard.flush();
        assertThat(onlyFile(fixture).blockCount()).as("ten that go together").isEqualTo(21);
        ShardReads.assertHolds(fixture.shard, fixture.model, names(30));
    }

    @ParameterizedTest
    @ValueSource(ints = {7, 1_024})
    void optionalFieldsThatAreOverwrittenKeepTheirStamps(int rowsPerBlock) throws IOException {
        Fixture fixture = fixture(rowsPerBlock);
        for (int batch : new int[] {2, 1, 3}) {
            fixture.store(rows("m,h=long", 200, 12, batch, field -> random.nextInt(field + 1) < 2));
            fixture.store(rows("m,h=short", 12, 12, batch, field -> random.nextBoolean()));
            ShardReads.assertHolds(fixture.shard, fixture.model, names(12));
            if (batch != 2) {
                fixture.shard.flush();
            }
        }
        fixture.shard.compactFully();
        fixture.restart();
        ShardReads.assertHolds(fixture.shard, fixture.model, names(12));
    }

    @Test
    void manySeriesOfOneRowDoNotEachGetAShape() throws IOException {
        Fixture fixture = fixture(1_024);
        for (int series = 0; series < 1_300; series++) {
            fixture.store(rows("m,h=" + series, 1, 24, 0, field -> random.nextBoolean()));
        }
        fixture.store(rows("next", 1, 25, 0, field -> true));
        fixture.shard.flush();
        BlockFile file = onlyFile(fixture);
        assertThat(
                        IntStream.range(0, file.blockCount())
                                .mapToObj(new BlockCursor(file)::shape)
                                .distinct()
                                .count())
                .isLessThanOrEqualTo(1_025 + 24 + 1);
        assertThat(new BlockCursor(file).shape(file.blockCount() - 1).size())
                .as("another measurement")
                .isEqualTo(25);
        ShardReads.assertHoldsValues(fixture.shard, fixture.model);
    }

    @Test
    void blocksOfWideRowsAreShorter() throws IOException {
        Fixture fixture = fixture(1_024);
        fixture.store(rows("a", 70, 2, 0, field -> true));
        fixture.shard.store(rows("b", 70, 8_192, 0, field -> true));
        fixture.store(rows("c", 70, 2, 0, field -> true));
        fixture.shard.flush();
        BlockFile file = onlyFile(fixture);
        assertThat(IntStream.range(0, file.blockCount()).map(new BlockCursor(file)::rows))
                .containsExactly(70, 64, 6, 70);
        assertThat(file.summary().values()).isEqualTo(70 * (2 + 8_192 + 2));
        try (ShardView view = fixture.shard.view()) {
            Rows page = view.versions(SeriesKey.ofCanonical("b"), 0, 69, 1_024, Long.MAX_VALUE);
            assertThat(page.size()).as("and so are pages of a repair").isBetween(1, 32);
        }
    }
}
