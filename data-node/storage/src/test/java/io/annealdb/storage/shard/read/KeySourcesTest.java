package io.annealdb.storage.shard.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.FieldValue;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.Stamp;
import io.annealdb.storage.Shard;
import io.annealdb.storage.ShardView;
import io.annealdb.storage.disk.SimulatedDirectory;
import io.annealdb.storage.engine.LocalEngine;
import io.annealdb.storage.shard.HeldShard;
import io.annealdb.storage.testing.StepScheduler;
import io.annealdb.storage.testing.TestEngine;
import io.annealdb.storage.testing.TestOptions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Semaphore;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The series of a shard lie scattered among those of other weeks in one series file. */
class KeySourcesTest {
    private static final int WEEKS = 24;
    private static final int PODS = 600;

    private final SimulatedDirectory disk = new SimulatedDirectory(new Random(1));
    private final LocalEngine engine =
            TestEngine.open(disk, new TestOptions().build(), new StepScheduler());
    private final Shard shard = engine.openOrCreate(TestEngine.spec(1));

    KeySourcesTest() throws IOException {
        for (int week = 0; week < WEEKS; week++) {
            for (int pod = 0; pod < PODS; pod++) {
                ((HeldShard) shard).index().idOf(key(pod, week));
            }
        }
        ((HeldShard) shard).index().pack();
    }

    private static SeriesKey key(int pod, int week) {
        return SeriesKey.of(
                "m", Map.of("pod", pod + "-" + week + "-of-a-deployment", "zone", "z" + pod % 2));
    }

    private static List<SeriesKey> keys(int week, IntPredicate pods) {
        return IntStream.range(0, PODS).filter(pods).mapToObj(pod -> key(pod, week)).toList();
    }

    private void store(List<SeriesKey> keys, long time) throws IOException {
        Rows.Builder rows = Rows.builder();
        for (SeriesKey key : keys) {
            rows.add(key, time, new Stamp(1, 1, 1), Map.of("v", new FieldValue.IntegerValue(1)));
        }
        shard.store(rows.build());
    }

    private static ShardView.Scan scan(SeriesPredicate series) {
        return new ShardView.Scan(series, List.of("v"), 0, 100, true);
    }

    private static List<SeriesKey> seriesOf(List<ShardView.Part> parts) {
        List<SeriesKey> found = new ArrayList<>();
        for (ShardView.Part part : parts) {
            part.rows()
                    .forEachRemaining(run -> {
                        if (found.isEmpty() || !found.get(found.size() - 1).equals(run.series())) {
                            found.add(run.series());
                        }
                    });
        }
        return found;
    }

    @Test
    void aScanOfAWeekReadsNoKeyOfOtherWeeks() throws IOException {
        List<SeriesKey> all = keys(3, pod -> true);
        store(all, 5);
        shard.flush();
        String seriesFile =
                disk.files().stream().filter(path -> path.endsWith(".series")).findAny().get();
        disk.flipBit(seriesFile, 8 * 50_000); // in a chunk of keys

        try (ShardView view = shard.view()) {
            assertThat(seriesOf(view.parts(scan(new SeriesPredicate.Every()), 4)))
                    .isEqualTo(all.stream().sorted().toList());
        }
    }

    @Test
    void keysTakeHeapUntilTheViewIsClosedAndScansGoOnWithoutAny() throws IOException {
        List<SeriesKey> all = keys(3, pod -> true).stream().sorted().toList();
        store(all, 5);
        shard.flush();
        Semaphore heap = ((HeldShard) shard).index().scanKeyBytes();
        int free = heap.availablePermits();
        try (ShardView view = shard.view()) {
            view.parts(scan(new SeriesPredicate.Every()), 4);
            assertThat(heap.availablePermits()).isLessThan(free);
        }
        assertThat(heap.drainPermits()).isEqualTo(free);

        try (ShardView view = shard.view()) {
            assertThat(seriesOf(view.parts(scan(new SeriesPredicate.Every()), 4))).isEqualTo(all);
        }
        assertThat(heap.availablePermits()).isZero();
    }

    @Test
    void theKeysOfAFewSeriesAreReadOnceForAllShards() throws IOException {
        List<SeriesKey> few = keys(3, pod -> pod % 40 == 0).stream().sorted().toList();
        store(few, 5);
        ShardView.Scan every = scan(new SeriesPredicate.TagIs("zone", "z0"));
        try (ShardView view = shard.view()) {
            assertThat(seriesOf(view.parts(every, 1))).isEqualTo(few);
        }
        long reads = disk.reads();

        try (ShardView view = shard.view()) {
            assertThat(seriesOf(view.parts(every, 1))).isEqualTo(few);
        }

        assertThat(disk.reads() - reads).isLessThan(few.size() / 2);
    }

    @Test
    void eachSeriesComesOnceAndInOrderWhereverItsKeyIsRead() throws IOException {
        store(keys(3, pod -> pod % 5 != 0), 5);
        shard.flush();
        store(keys(3, pod -> pod % 3 == 0), 6);
        shard.flush();
        store(keys(3, pod -> pod % 5 == 0), 7);
        store(keys(WEEKS, pod -> pod < 40), 7);
        List<SeriesKey> all = new ArrayList<>(keys(3, pod -> true));
        all.addAll(keys(WEEKS, pod -> pod < 40));
        all.sort(null);
        ShardView.Scan every = scan(new SeriesPredicate.Every());

        try (ShardView view = shard.view()) {
            for (int parts : new int[] {1, 2, 7, 64}) {
                assertThat(seriesOf(view.parts(every, parts))).isEqualTo(all);
                assertThat(seriesOf(view.partsAfter(every, all.get(333), 99, parts)))
                        .isEqualTo(all.subList(334, all.size()));
                assertThat(
                                seriesOf(
                                        view.parts(
                                                scan(new SeriesPredicate.TagIs("zone", "z1")),
                                                parts)))
                        .isEqualTo(
                                all.stream().filter(key -> key.toString().endsWith("z1")).toList());
            }
        }
    }
}
