package io.annealdb.storage.shard.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.Delete;
import io.annealdb.points.Each;
import io.annealdb.points.FieldValue;
import io.annealdb.points.Page;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.Stamp;
import io.annealdb.storage.ShardView;
import io.annealdb.storage.testing.Fixture;
import io.annealdb.storage.testing.TestEngine;
import io.annealdb.storage.testing.TestOptions;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Thousands of short-lived series in two files and a cache, of which many are deleted. */
class SurvivingSeriesTest {
    private static final int PODS = 5_000;
    private static final SeriesPredicate ALL = new SeriesPredicate.MeasurementIs("m");
    private static final SeriesPredicate FIFTH = new SeriesPredicate.TagIs("app", "0");
    private static final SeriesPredicate MOST = new SeriesPredicate.Not(FIFTH);

    private Fixture fixture;

    @BeforeEach
    void write() throws IOException {
        fixture =
                new Fixture(
                        1,
                        new TestOptions()
                                .cacheBytesMax(64 << 20)
                                .seriesMap(1 << 20, 1_500)
                                .compactAtFiles(99)
                                .build());
        writePods(0, 4_000);
        fixture.shard.flush();
        writePods(3_900, 4_900);
        fixture.shard.flush();
        writePods(4_800, PODS);
        fixture.shard.root();
    }

    @AfterEach
    void close() throws IOException {
        fixture.engine.close();
    }

    /** Most begin in the first window. */
    private void writePods(int from, int to) throws IOException {
        Rows.Builder rows = Rows.builder();
        Stamp stamp = fixture.rows.nextStamp();
        for (int pod = from; pod < to; pod++) {
            SeriesKey key = SeriesKey.ofCanonical("m,app=" + pod % 5 + ",pod=" + pod);
            long born = Math.max(0, pod - 3_000) / 4;
            for (long time : List.of(born, born + 1 + pod % 3)) {
                rows.add(key, time, stamp, Map.of("a", new FieldValue.FloatValue(pod)));
            }
        }
        fixture.store(rows.build());
    }

    private void delete(SeriesPredicate series, long from, long to) throws IOException {
        delete(new Delete(fixture.rows.nextStamp(), series, from, to));
    }

    private void delete(Delete delete) throws IOException {
        fixture.shard.store(delete);
        fixture.model.store(delete);
    }

    private void assertAsModel() throws IOException {
        var visible = fixture.model.visible().keySet();
        try (ShardView view = fixture.shard.view()) {
            for (long to : List.of(1L, 100L, 999L)) {
                Set<Map.Entry<SeriesKey, Long>> read = new HashSet<>();
                view.scan(new ShardView.Scan(ALL, List.of("a"), 0, to, true))
                        .forEachRemaining(run ->
                                Arrays.stream(run.times())
                                        .forEach(time -> read.add(Map.entry(run.series(), time))));
                assertThat(
                                view.namesAround(0, to)
                                        .series(ALL, new Page.Wanted<>(null, Long.MAX_VALUE))
                                        .names())
                        .matches(listed ->
                                Set.copyOf(listed).containsAll(Each.map(read, Map.Entry::getKey)));
                assertThat(read)
                        .isEqualTo(
                                visible.stream()
                                        .filter(place -> place.time() <= to)
                                        .map(place -> Map.entry(place.series(), place.time()))
                                        .collect(Collectors.toSet()));
            }
        }
        assertThat(fixture.shard.root())
                .isEqualTo(fixture.model.root(fixture.shard.settling().settled()));
    }

    private void upkeep() throws IOException {
        TestEngine.opened(fixture.shard).upkeep().lookForDropped();
        fixture.scheduler.runAll();
    }

    @ParameterizedTest
    @CsvSource({"-9,999", "0,2", "1,240"})
    void readsSumsAndMergesAgreeWithTheModel(long from, long to) throws IOException {
        delete(FIFTH, 0, 230);
        assertAsModel();
        delete(MOST, from, to);
        writePods(0, 50);
        assertAsModel();
        upkeep();
        fixture.restart();
        assertAsModel();
    }

    @Test
    void aDeleteThatComesLateLeavesWhatWasWrittenAfterIt() throws IOException {
        var late = new Delete(fixture.rows.nextStamp(), MOST, 0, 999);
        writePods(0, 50);
        fixture.shard.flush();
        delete(late);
        upkeep();

        assertAsModel();
    }

    @Test
    void aScanIsDividedByTheSeriesThatAreLeft() throws IOException {
        delete(MOST, 0, 999);

        try (ShardView view = fixture.shard.view()) {
            assertThat(view.parts(new ShardView.Scan(ALL, List.of("a"), 0, 999, true), PODS))
                    .as("of 32 series each")
                    .hasSizeLessThan(PODS / 4 / 32);
        }
    }

    @Test
    void onlyFilesWithManyDroppedSeriesAreRewritten() throws IOException {
        List<String> before = fixture.blockFiles().stream().sorted().toList();
        delete(FIFTH, 0, 999);
        upkeep();
        assertThat(fixture.blockFiles()).containsExactlyInAnyOrderElementsOf(before);

        delete(new SeriesPredicate.TagIs("app", "1"), 0, 999);
        upkeep();
        assertThat(fixture.blockFiles()).doesNotContain(before.get(0)).contains(before.get(1));
        assertAsModel();
    }
}
