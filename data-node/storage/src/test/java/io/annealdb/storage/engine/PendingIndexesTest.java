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
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A block file with some hundred series gets their numbers beside it, whenever that can be. */
class PendingIndexesTest {
    private static final int PODS = 400;
    private static final int NEWEST_MAX = 1_000;

    private SimulatedDirectory disk = new SimulatedDirectory(new Random(1));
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

    /** What was written stays, with or without an fsync. */
    private void killAndStart() throws IOException {
        SimulatedDirectory left = new SimulatedDirectory(new Random(1));
        for (String path : disk.files()) {
            left.makeFolder(path.substring(0, Math.max(0, path.lastIndexOf('/'))));
            left.put(path, disk.contentOf(path));
        }
        disk = left;
        start();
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
        return disk.files().stream().filter(path -> path.matches(".*\\d\\.index")).count();
    }

    private long provisional() {
        return disk.files().stream().filter(path -> path.endsWith(".provisional.index")).count();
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
    void theSameSeriesInManyShardsAreIndexedWhileTheyStayInTheHeap() throws IOException {
        for (int week = 1; week <= 3; week++) {
            writeAndClose(week, 0);
        }
        look();
        assertThat(provisional()).isEqualTo(3);
        assertThat(disk.files()).noneMatch(path -> path.endsWith(".series"));
        long reads = disk.reads();
        look();
        assertThat(disk.reads()).isEqualTo(reads);

        killAndStart();
        for (int week = 1; week <= 3; week++) {
            assertHolds(week, 0);
            assertThat(shard(week).pendingIndex().series()).as("keys looked up").isZero();
        }
    }

    @Test
    void aProvisionalIndexIsReplacedOnceItsSeriesAreInAFileAlsoAfterAStart() throws IOException {
        writeAndClose(1, 1);
        look();
        assertThat(provisional()).isEqualTo(1);
        engine.close();
        start();

        writeAndClose(2, 2);
        writeAndClose(3, 3);
        look();

        assertThat(indexes()).isEqualTo(3);
        assertThat(provisional()).isZero();
        assertHolds(1, 1);
    }

    @Test
    void aProvisionalIndexIsNotBelievedOnceOtherSeriesHaveItsNumbers() throws IOException {
        writeAndClose(1, 1);
        writeAndClose(2, 2);
        look();
        assertThat(provisional()).isEqualTo(2);
        engine.close();
        disk.remove("series");
        start();

        assertHolds(2, 2); // takes the numbers of the first week
        assertHolds(1, 1);
        look();
        engine.close();
        start();

        for (int week = 1; week <= 2; week++) {
            assertHolds(week, week);
            assertThat(shard(week).pendingIndex().series()).as("keys looked up").isZero();
        }
    }

    @Test
    void eachShardHasItsOwnSeriesWhateverCrashesLeaveOfTheSeriesLog() throws IOException {
        Random random = new Random(1);
        List<Integer> weeks = new ArrayList<>();
        for (int week = 1; week <= 8; week++) {
            writeAndClose(week, week % 5);
            weeks.add(week);
            look();
            engine.close();
            for (String path : disk.files()) {
                if (path.startsWith("series/") && path.endsWith(".log")) {
                    long size = disk.sizeOf(path);
                    disk.cut(path, size - random.nextLong(size));
                }
            }
            start();
            Collections.shuffle(weeks, random);
            for (int each : weeks) {
                assertHolds(each, each % 5);
            }
        }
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
