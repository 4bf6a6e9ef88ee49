package io.annealdb.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;

import com.codahale.metrics.MetricRegistry;
import io.annealdb.points.FieldValue;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.Stamp;
import io.annealdb.storage.ShardView;
import io.annealdb.storage.disk.SimulatedDirectory;
import io.annealdb.storage.shard.HeldShard;
import io.annealdb.storage.testing.StepScheduler;
import io.annealdb.storage.testing.TestEngine;
import io.annealdb.storage.testing.TestOptions;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A block file with some hundred series gets their numbers beside it, whenever that can be. */
class PendingIndexesTest {
    private static final int PODS = 400;
    private static final int NEWEST_MAX = 1_000;

    private final SimulatedDirectory disk = new SimulatedDirectory(new Random(1));
    private final StepScheduler scheduler = new StepScheduler();
    private LocalEngine engine;

    PendingIndexesTest() throws IOException {
        start();
    }

    private void start() throws IOException {
        scheduler.forget();
        engine =
                TestEngine.open(
                        disk,
                        new TestOptions().seriesMap(1_000, NEWEST_MAX).build(),
                        scheduler,
                        new MetricRegistry());
    }

    private HeldShard shard(int week) throws IOException {
        return (HeldShard) engine.openOrCreate(TestEngine.spec(week));
    }

    private static List<SeriesKey> pods(int generation) {
        return IntStream.range(0, PODS)
                .mapToObj(pod -> SeriesKey.of("m", Map.of("pod", pod + "-" + generation)))
                .sorted()
                .toList();
    }

    private void writeAndClose(int week, int generation) throws IOException {
        Rows.Builder rows = Rows.builder();
        for (SeriesKey pod : pods(generation)) {
            rows.add(pod, 5, new Stamp(1, 1, 1), Map.of("v", new FieldValue.IntegerValue(week)));
        }
        shard(week).store(rows.build());
        shard(week).flush();
        scheduler.runAll();
        assertThat(shard(week).rest()).isTrue();
    }

    private void look() {
        engine.letRest();
        scheduler.runAll();
    }

    private long indexes() {
        return disk.files().stream().filter(path -> path.endsWith(".index")).count();
    }

    private void assertHolds(int week, int generation) throws IOException {
        try (ShardView view = shard(week).view()) {
            assertThat(view.series(new SeriesPredicate.Every()))
                    .containsExactlyElementsOf(pods(generation));
        }
    }

    private void writeThreeGenerations() throws IOException {
        for (int week = 1; week <= 3; week++) {
            writeAndClose(week, week);
        }
    }

    @Test
    void aClosedShardIsIndexedOnceItsSeriesAreInAFile() throws IOException {
        writeAndClose(1, 1);
        look();
        assertThat(indexes()).isZero();

        writeAndClose(2, 2);
        writeAndClose(3, 3);
        writeAndClose(4, 4);
        look();

        assertThat(indexes()).isEqualTo(3);
        assertThat(shard(1).isOpen()).isFalse();
        long reads = disk.reads();
        look();
        assertThat(disk.reads()).isEqualTo(reads);
    }

    @Test
    void afterAStartNoKeyIsLookedUp() throws IOException {
        writeThreeGenerations();
        look();
        engine.close();
        for (String path : disk.files()) {
            if (path.endsWith(".series")) {
                disk.flipBit(path, 8 * 12); // in its first chunk of keys
            }
        }
        List<String> before = disk.files();
        start();

        assertThat(shard(1).seriesIds().getCardinality()).isEqualTo(PODS);
        scheduler.runAll();
        assertThat(disk.files()).as("nothing has met the damage").containsAll(before);
    }

    @Test
    void theSameSeriesInManyShardsLeaveTheHeapForIt() throws IOException {
        int weeks = PendingIndexes.ALL_IN_HEAP_FACTOR * 2 * NEWEST_MAX / PODS;
        for (int week = 1; week <= weeks; week++) {
            writeAndClose(week, 0);
            look();
        }
        assertThat(disk.files()).noneMatch(path -> path.endsWith(".series"));

        writeAndClose(weeks + 1, 0);
        look();
        look();

        assertThat(indexes()).isEqualTo(weeks + 1);
        assertHolds(1, 0);
    }

    @Test
    void filesOfAnEarlierReleaseAreIndexedWithoutAQuery() throws IOException {
        writeThreeGenerations();
        engine.close();
        assertThat(indexes()).isZero();

        start();
        look();

        assertThat(indexes()).isEqualTo(3);
    }

    @Test
    void numbersThatMeanOtherSeriesAreNotBelieved() throws IOException {
        writeThreeGenerations();
        look();
        engine.close();
        disk.remove("series");
        start();

        for (int week = 3; week >= 1; week--) {
            assertHolds(week, week);
        }
        look();
        engine.close();
        start();
        for (int week = 1; week <= 3; week++) {
            assertHolds(week, week);
        }
    }

    @Test
    void aShardThatCannotBeOpenedHoldsUpNoOther() throws IOException {
        writeThreeGenerations();
        shard(1).close();
        look();
        assertThat(indexes()).isEqualTo(2);

        for (int week = 4; week <= 6; week++) {
            writeAndClose(week, week);
        }
        look();

        assertThat(indexes()).isEqualTo(5);
    }

    @Test
    void aShardThatWasCheckedAfterAStartNamesItsSeriesWithoutOpening() throws IOException {
        for (int week = 1; week <= HeldShards.OPENED_AT_START + 1; week++) {
            writeAndClose(week, week);
        }
        look();
        engine.close();
        start();
        assertThat(shard(1).isUnchecked()).isTrue();
        look();
        long reads = disk.reads();

        assertThat(shard(1).seriesIds().getCardinality()).isEqualTo(PODS);
        assertThat(disk.reads()).isEqualTo(reads);
    }

    @Test
    void aFullDiskIsNotTriedAtEachLook() throws IOException {
        writeThreeGenerations();
        disk.fillUpAfter(0);
        look();
        long reads = disk.reads();

        look();

        assertThat(disk.reads()).isEqualTo(reads);
        assertThat(indexes()).isZero();
        assertHolds(1, 1);
    }
}
