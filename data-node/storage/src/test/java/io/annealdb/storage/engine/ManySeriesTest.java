package io.annealdb.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.codahale.metrics.MetricRegistry;
import io.annealdb.points.Delete;
import io.annealdb.points.FieldValue;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.Stamp;
import io.annealdb.points.digest.ShardRoot;
import io.annealdb.storage.Shard;
import io.annealdb.storage.ShardView;
import io.annealdb.storage.disk.SimulatedDirectory;
import io.annealdb.storage.testing.StepScheduler;
import io.annealdb.storage.testing.TestEngine;
import io.annealdb.storage.testing.TestOptions;
import java.io.IOException;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A start does not read where the blocks of very many series lie: who asks first finds them. */
class ManySeriesTest {
    private static final int SERIES = 12_000;

    private final SimulatedDirectory disk = new SimulatedDirectory(new Random(1));

    private final StepScheduler scheduler = new StepScheduler();

    private Shard open() throws IOException {
        scheduler.forget();
        LocalEngine engine =
                LocalEngine.open(
                        new TestOptions().seriesMap(1_000, 5_000).build(),
                        disk,
                        () -> Instant.ofEpochMilli(1),
                        scheduler,
                        new MetricRegistry());
        return engine.openOrCreate(TestEngine.spec(1));
    }

    private static SeriesKey pod(int number) {
        return SeriesKey.of("m", Map.of("pod", "p" + number, "host", "h" + number % 7));
    }

    private static int count(Shard shard, SeriesPredicate predicate) throws IOException {
        try (ShardView view = shard.view()) {
            return view.series(predicate).size();
        }
    }

    private static Rows pods(int count) {
        Rows.Builder rows = Rows.builder();
        for (int number = 0; number < count; number++) {
            rows.add(
                    pod(number),
                    5,
                    new Stamp(1, 1, 1),
                    Map.of("v", new FieldValue.IntegerValue(number)));
        }
        return rows.build();
    }

    @Test
    void aLargeMeasurementHasTheTagsOfThoseSeriesThatAreAskedFor() throws IOException {
        Rows.Builder rows = Rows.builder();
        for (int number = 0; number < SERIES; number++) {
            Map<String, String> tags = new HashMap<>(Map.of("pod", "p" + number));
            tags.put("half", number % 2 == 0 ? "even" : "odd");
            tags.put(number % 2 == 0 ? "even" : "odd", "yes");
            if (number == 3 || number == SERIES - 4) {
                tags.put("rare", "yes");
            }
            rows.add(
                    SeriesKey.of(
                            number == 0 ? "other" : "m", number == 0 ? Map.of("x", "y") : tags),
                    5,
                    new Stamp(1, 1, 1),
                    Map.of("v", new FieldValue.IntegerValue(number)));
        }
        scheduler.forget();
        Shard shard =
                TestEngine.open(disk, new TestOptions().seriesMap(1_000, SERIES).build(), scheduler)
                        .openOrCreate(TestEngine.spec(1));
        shard.store(rows.build());
        scheduler.runAll();
        SeriesPredicate all = new SeriesPredicate.MeasurementIs("m");
        SeriesPredicate odd =
                new SeriesPredicate.All(List.of(all, new SeriesPredicate.TagIs("half", "odd")));

        try (ShardView view = shard.view()) {
            assertThat(view.tagKeys(all).get("m"))
                    .containsExactly("even", "half", "odd", "pod", "rare");
            assertThat(view.tagKeys(odd).get("m")).containsExactly("half", "odd", "pod", "rare");
        }
    }

    /**
     * @param beyondRepair whether names are damaged as well as keys
     */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDamagedSeriesFileCostsNoBlockFile(boolean beyondRepair) throws IOException {
        Shard shard = open();
        shard.store(pods(6_000));
        shard.flush();
        scheduler.runAll();
        final ShardRoot root = shard.root();
        disk.crash();
        for (String path : disk.files()) {
            if (path.endsWith(".index")) {
                disk.remove(path);
            } else if (path.endsWith(".series")) {
                byte[] content = disk.contentOf(path);
                Arrays.fill(content, 5, beyondRepair ? content.length * 3 / 4 : 50, (byte) 0);
                disk.put(path, content);
            }
        }
        if (beyondRepair) {
            assertThatThrownBy(() -> count(open(), new SeriesPredicate.Every()))
                    .hasMessageContaining(".series is damaged");
            disk.crash();
        }
        shard = open();
        assertThat(count(shard, new SeriesPredicate.Every())).isEqualTo(6_000);
        assertThat(shard.root()).isEqualTo(root);
        assertThat(disk.files()).noneMatch(path -> path.contains("quarantine"));
    }

    /**
     * @param forgotten whether the node has lost what it knows of the database's series
     */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void seriesAreFoundAfterAStart(boolean forgotten) throws IOException {
        Shard shard = open();
        shard.store(pods(SERIES));
        shard.flush();
        final ShardRoot root = shard.root();
        disk.crash();
        if (forgotten) {
            disk.remove("series");
        }
        shard = open();
        SeriesPredicate host = new SeriesPredicate.TagIs("host", "h3");
        assertThat(count(shard, host)).isEqualTo(SERIES / 7);
        assertThat(shard.root()).isEqualTo(root);
        shard.store(new Delete(new Stamp(9, 1, 1), host, 0, 9));
        assertThat(count(shard, host)).isZero();
        assertThat(count(shard, new SeriesPredicate.Every())).isEqualTo(SERIES - SERIES / 7);
        assertThat(shard.root()).isNotEqualTo(root);
    }
}
