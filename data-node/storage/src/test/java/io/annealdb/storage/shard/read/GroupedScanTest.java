package io.annealdb.storage.shard.read;

import static io.annealdb.storage.testing.ShardReads.assertSameByTags;
import static io.annealdb.storage.testing.ShardReads.by;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.annealdb.points.Delete;
import io.annealdb.points.FieldValue;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.Stamp;
import io.annealdb.storage.Shard;
import io.annealdb.storage.ShardView;
import io.annealdb.storage.disk.SimulatedDirectory;
import io.annealdb.storage.engine.LocalEngine;
import io.annealdb.storage.index.SeriesIndex;
import io.annealdb.storage.shard.HeldShard;
import io.annealdb.storage.testing.StepScheduler;
import io.annealdb.storage.testing.TestEngine;
import io.annealdb.storage.testing.TestOptions;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Thousands of pods in a few zones are read without their keys. */
class GroupedScanTest {
    private static final int PODS = 2 * GroupedScan.SERIES_MIN;
    private static final SeriesPredicate EVERY = new SeriesPredicate.Every();
    private static final SeriesPredicate ONLY_M = new SeriesPredicate.MeasurementIs("m");
    private static final List<String> ZONE = List.of("zone");

    private final SimulatedDirectory disk = new SimulatedDirectory(new Random(1));
    private final LocalEngine engine =
            TestEngine.open(
                    disk,
                    new TestOptions().cacheBytesMax(64 << 20).compactAtFiles(99).build(),
                    new StepScheduler());
    private final Shard shard = engine.openOrCreate(TestEngine.spec(1));
    private final SeriesIndex index = ((HeldShard) shard).index();
    private long clock;

    GroupedScanTest() throws IOException {}

    @AfterEach
    void close() throws IOException {
        engine.close();
    }

    /** One in eight is of another measurement, and one in eleven is missing the zone. */
    private static List<SeriesKey> pods(int from, int to) {
        return IntStream.range(from, to)
                .mapToObj(pod ->
                        SeriesKey.of(
                                pod % 8 == 0 ? "m, other" : "m",
                                Map.of(
                                        "app",
                                        "a" + pod % 3,
                                        "pod",
                                        Integer.toHexString(pod * 0x9E3779B1),
                                        "zone",
                                        pod % 11 == 0 ? "" : "zö ne=" + pod % 5)))
                .toList();
    }

    private void store(List<SeriesKey> keys, long time) throws IOException {
        Rows.Builder rows = Rows.builder();
        Stamp stamp = new Stamp(++clock, 1, 1);
        for (SeriesKey key : keys) {
            long value = key.hashCode() + clock;
            rows.add(key, time, stamp, Map.of("v", new FieldValue.IntegerValue(value)));
        }
        shard.store(rows.build());
    }

    private void storeInFile(List<SeriesKey> keys, long time) throws IOException {
        store(keys, time);
        shard.flush();
    }

    private static ShardView.Scan scan(SeriesPredicate series) {
        return new ShardView.Scan(series, List.of("v"), 0, 100, true);
    }

    /** Also asserts that the values are those of a scan by keys. */
    private List<SeriesColumns> read(SeriesPredicate series, List<String> tags, int partsMax)
            throws IOException {
        List<SeriesColumns> runs = new ArrayList<>();
        try (ShardView view = shard.view()) {
            assertSameByTags(view, scan(series), tags, partsMax);
            view.partsByTags(scan(series), by(tags), partsMax)
                    .forEach(part -> part.rows().forEachRemaining(runs::add));
        }
        return runs;
    }

    private static long withOwnKey(List<SeriesColumns> runs) {
        return runs.stream()
                .map(SeriesColumns::series)
                .filter(key -> !key.tag("pod").isEmpty())
                .distinct()
                .count();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 8})
    void seriesOfSeveralFilesAndOfACacheComeUnderTheKeysOfTheirGroups(int parts)
            throws IOException {
        storeInFile(pods(0, PODS / 2), 5);
        index.pack();
        storeInFile(pods(PODS / 4, PODS), 5);
        storeInFile(pods(0, 90), 6);
        store(pods(PODS - 50, PODS + 30), 7);

        assertThat(withOwnKey(read(EVERY, List.of("app", "none", "zone"), parts))).isZero();
        assertThat(withOwnKey(read(ONLY_M, List.of(), parts))).isZero();
        SeriesPredicate most = new SeriesPredicate.Not(new SeriesPredicate.TagIs("app", "a1"));
        assertThat(withOwnKey(read(most, ZONE, parts))).isZero();
    }

    /** The last digits of a sum of floats depend on both. */
    @Test
    void theSeriesOfOneFileComeInTheOrderOfTheirKeysAndAreToldApart() throws IOException {
        storeInFile(pods(0, PODS), 5);

        List<SeriesColumns> runs = read(EVERY, ZONE, 3);

        assertThat(runs.stream().map(run -> run.columns()[0].bits()[0]).toList())
                .isEqualTo(
                        pods(0, PODS).stream().sorted().map(key -> key.hashCode() + 1L).toList());
        assertThat(IntStream.range(1, runs.size()))
                .allMatch(at -> runs.get(at).series() != runs.get(at - 1).series());
        assertThat(withOwnKey(runs)).isZero();
    }

    @Test
    void aDeleteIsAppliedToTheSeriesThatItNamesAndNotToTheKeysOfGroups() throws IOException {
        List<SeriesKey> pods = pods(0, PODS);
        storeInFile(pods, 5);
        storeInFile(pods, 9);
        SeriesPredicate one = new SeriesPredicate.TagIs("pod", pods.get(1).tag("pod"));
        SeriesPredicate withoutPod = new SeriesPredicate.TagIs("pod", "");
        shard.store(new Delete(new Stamp(++clock, 1, 1), one, 5, 5));
        shard.store(new Delete(new Stamp(++clock, 1, 1), withoutPod, 0, 100));

        List<SeriesColumns> runs = read(EVERY, ZONE, 4);

        assertThat(runs.stream().mapToInt(SeriesColumns::size).sum()).isEqualTo(2 * PODS - 1);
        assertThat(withOwnKey(runs)).isOne();
    }

    @Test
    void keysAreReadForATagWithAValueForEachSeries() throws IOException {
        storeInFile(pods(0, PODS), 5);
        index.pack();

        assertThat(read(ONLY_M, List.of("pod"), 2))
                .noneMatch(run -> run.series().tag("app").isEmpty());
    }

    @Test
    void keysAreReadWhereThePostingsOfASeriesFileAreDamaged() throws IOException {
        storeInFile(pods(0, PODS), 5);
        index.pack();
        String file =
                disk.files().stream().filter(path -> path.endsWith(".series")).findAny().get();
        // Names follow the keys, and those of the tag "zone" stand last, before where chunks lie.
        ByteBuffer bytes = ByteBuffer.wrap(disk.contentOf(file)).order(ByteOrder.LITTLE_ENDIAN);
        long namesEnd = bytes.getLong(bytes.capacity() - 9 - 5 * 16);
        disk.flipBit(file, 8 * (namesEnd - 1));

        assertThat(withOwnKey(read(EVERY, ZONE, 2))).isEqualTo(PODS);
    }

    @Test
    void keysAreReadForMoreGroupsThanAreWanted() throws IOException {
        store(pods(0, PODS), 5);

        try (ShardView view = shard.view()) {
            ShardView.Grouping few = new ShardView.Grouping(ZONE, 3);
            assertThat(view.partsByTags(scan(ONLY_M), few, 1).get(0).rows().next().series().tags())
                    .containsKey("pod");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"m,pod=x,zone=a,zone=b", "m,pod=x,zone=c:\\", "m,pod=x,zone=\uFFFD"})
    void keysAreReadWherePostingsDoNotSayTheGroup(String key) throws IOException {
        store(List.of(SeriesKey.ofCanonical(key)), 5);
        storeInFile(pods(0, PODS), 5);

        assertThat(withOwnKey(read(EVERY, ZONE, 2))).isEqualTo(PODS + 1);
    }

    @Test
    void groupsTakeHeapUntilTheViewIsClosedAndScansGoOnWithoutAny() throws IOException {
        storeInFile(pods(0, PODS), 5);
        Semaphore heap = index.scanKeyBytes();
        int free = heap.availablePermits();
        try (ShardView view = shard.view()) {
            view.partsByTags(scan(EVERY), by(ZONE), 2);
            assertThat(heap.availablePermits()).isLessThan(free);
        }
        assertThat(heap.drainPermits()).isEqualTo(free);

        heap.release(1_000);
        assertThat(withOwnKey(read(EVERY, ZONE, 2))).isEqualTo(PODS);
        assertThat(heap.availablePermits()).isEqualTo(1_000);
    }

    @Test
    void aScanThatIsEndedWhileItGroupsGivesItsHeapBack() throws IOException {
        storeInFile(pods(0, PODS), 5);
        Semaphore heap = index.scanKeyBytes();
        int free = heap.availablePermits();
        try (ShardView view = shard.view()) {
            view.setCheckpoint(() -> {
                if (heap.availablePermits() < free) {
                    throw new CancellationException();
                }
            });

            assertThatThrownBy(() -> view.partsByTags(scan(EVERY), by(ZONE), 2))
                    .isInstanceOf(CancellationException.class);
        }
        assertThat(heap.availablePermits()).isEqualTo(free);
    }
}
