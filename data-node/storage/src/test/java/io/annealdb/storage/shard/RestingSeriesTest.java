package io.annealdb.storage.shard;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterators;
import io.annealdb.points.FieldType;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.Shape;
import io.annealdb.storage.ShardView;
import io.annealdb.storage.testing.Fixture;
import io.annealdb.storage.testing.TestEngine;
import io.annealdb.storage.testing.TestOptions;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A shard that is opened again knows its series without loading the indexes of large files. */
class RestingSeriesTest {
    /** With so many, and their long keys, a file's index is loaded on demand. */
    private static final int SERIES = 1_000;

    private static final long START = TestEngine.GRID.range().start();
    private static final String PADDING = "x".repeat(400);

    private final Fixture fixture = new Fixture(1, new TestOptions().build());
    private final HeldShard shard = (HeldShard) fixture.shard;

    RestingSeriesTest() throws IOException {}

    @BeforeEach
    void restWithALargeFile() throws IOException {
        fixture.engine.openOrCreate(TestEngine.spec(8)).store(pods("elsewhere"));
        shard.store(pods("old"));
        shard.flush();
        assertThat(shard.rest()).isTrue();
    }

    private Rows pods(String prefix) {
        return pods(prefix, START);
    }

    private Rows pods(String prefix, long time) {
        Rows.Builder rows = Rows.builder();
        int shape = rows.shape(new Shape(List.of(new Shape.Column("v", FieldType.INTEGER))));
        int stamp = rows.stamp(fixture.rows.nextStamp());
        for (int pod = 0; pod < SERIES; pod++) {
            SeriesKey key = SeriesKey.of("m", Map.of("pod", prefix + pod, "z", PADDING));
            rows.row(rows.series(key), time, shape, stamp);
            rows.value(1);
        }
        return rows.build();
    }

    private int seriesScanned(String pod) throws IOException {
        SeriesPredicate one = new SeriesPredicate.TagIs("pod", pod);
        try (ShardView view = shard.view()) {
            return Iterators.size(
                    view.scan(
                            new ShardView.Scan(
                                    one, List.of("v"), Long.MIN_VALUE, Long.MAX_VALUE, true)));
        }
    }

    private boolean isLoaded() throws IOException {
        return shard.opened().state.files().files().get(0).file().isLoaded();
    }

    @Test
    void aScanLoadsOnlyTheShardThatHasItsSeries() throws IOException {
        for (int opening = 0; opening < 2; opening++) {
            assertThat(seriesScanned("elsewhere7")).isZero();
            assertThat(isLoaded()).isFalse();
            assertThat(shard.rest()).isTrue();
        }
        assertThat(seriesScanned("old7")).isEqualTo(1);
        assertThat(isLoaded()).isTrue();
    }

    @Test
    void aScanOfALaterTimeNeitherListsTheSeriesOfAFileNorLoadsIt() throws IOException {
        shard.store(pods("filed", START + 1));
        shard.flush();
        assertThat(shard.rest()).isTrue();
        shard.store(pods("cached", START + 2));

        try (ShardView view = shard.view()) {
            assertScans(view, START + 1, START + 1, SERIES);
            assertScans(view, START + 2, START + 2, SERIES);
            assertScans(view, START + 1, START + 2, 2 * SERIES);
            assertScans(view, START + 3, START + 9, 0);
            assertThat(isLoaded()).isFalse();
            assertScans(view, START, START + 2, 3 * SERIES);
        }
    }

    @Test
    void oneViewFindsTheSeriesThatALaterScanMakesKnownToTheIndex() throws IOException {
        shard.store(pods("new", START + 1));
        fixture.engine.close();
        fixture.scheduler.forget();
        for (String file : fixture.disk.files()) {
            if (file.startsWith("series/") && !file.endsWith("deletes")) {
                fixture.disk.remove(file);
            }
        }
        fixture.open();

        try (ShardView view = fixture.shard.view()) {
            assertScans(view, START + 1, START + 1, SERIES);
            assertScans(view, START, START, SERIES);
            assertScans(view, START, START + 1, 2 * SERIES);
        }
    }

    private static void assertScans(ShardView view, long from, long to, int series) {
        SeriesPredicate all = new SeriesPredicate.MeasurementIs("m");
        ShardView.Scan scan = new ShardView.Scan(all, List.of("v"), from, to, true);
        assertThat(view.estimate(scan, series)).isPresent();
        assertThat(view.cost(all, from, to).series()).isEqualTo(series);
        assertThat(view.namesBetween(from, to).count(all, true).exact()).isEqualTo(series);
        assertThat(Iterators.size(view.scan(scan))).isEqualTo(series);
    }

    /** It bounds its corrections by the number of series, and must not load under its lock. */
    @Test
    void aDigestLoadsTheIndex() throws IOException {
        shard.digest();
        assertThat(isLoaded()).isTrue();
    }

    @Test
    void seriesOfLaterFilesAndOfMergesAreFound() throws IOException {
        shard.store(pods("new"));
        shard.flush();
        assertThat(shard.rest()).isTrue();
        assertThat(shard.seriesIds().getCardinality()).isEqualTo(2 * SERIES);
        assertThat(seriesScanned("new7")).isEqualTo(1);

        shard.compactFully();
        assertThat(shard.rest()).isTrue();
        assertThat(seriesScanned("old7")).isEqualTo(1);
        assertThat(seriesScanned("new7")).isEqualTo(1);
    }
}
