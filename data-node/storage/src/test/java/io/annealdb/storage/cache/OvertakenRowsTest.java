package io.annealdb.storage.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.google.common.primitives.Longs;
import io.annealdb.points.FieldValue;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.Stamp;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Batches of several writers come out of order: what is sorted, and what stands above a stamp. */
class OvertakenRowsTest {
    private static final SeriesKey SERIES = SeriesKey.of("m", Map.of("h", "a"));

    private record Row(long time, Stamp stamp) {}

    private final RowCache cache = new RowCache();
    private final List<Row> arrived = new ArrayList<>();

    private static Stamp stamp(long hlc) {
        return new Stamp(hlc, 1, 1);
    }

    private void append(Stamp stamp, long... times) {
        Rows.Builder batch = Rows.builder();
        for (long time : times) {
            batch.add(SERIES, time, stamp, Map.of("f", new FieldValue.IntegerValue(time)));
            arrived.add(new Row(time, stamp));
        }
        Rows rows = batch.build();
        cache.append(rows, cache.prepare(rows, key -> 0));
    }

    private long[] places() {
        List<Long> places = new ArrayList<>();
        for (long at = cache.held(SERIES).tail();
                at != CachedSeries.NO_ROW;
                at = cache.chunks().before(at)) {
            places.add(0, at);
        }
        return places.stream().mapToLong(Long::longValue).toArray();
    }

    /** Batches of 50 rows, each shoved forward or back by up to {@code jitter} batches. */
    private void fill(Random random, int batches, int jitter) {
        for (int batch = 0; batch < batches; batch++) {
            long begin = 50L * (batch + random.nextInt(jitter + 1));
            long[] times = new long[50];
            for (int i = 0; i < times.length; i++) {
                times[i] = begin + i;
            }
            append(stamp(1_000 + batch + random.nextInt(3)), times);
        }
    }

    @Test
    void placesAreSortedByTimeThenStampThenArrival() {
        for (int jitter : new int[] {0, 1, 2, 100}) {
            Jumble each = new Jumble(jitter);
            assertThat(each.sorted()).isEqualTo(each.expected());
        }
    }

    private static final class Jumble {
        private final OvertakenRowsTest rows = new OvertakenRowsTest();

        Jumble(int jitter) {
            rows.fill(new Random(jitter), 60, jitter);
        }

        List<Long> sorted() {
            long[] places = new long[rows.arrived.size() + 3];
            System.arraycopy(rows.places(), 0, places, 3, rows.arrived.size());
            long[] times = Arrays.stream(places).map(rows.cache.chunks()::time).toArray();
            PlaceSort.byTimeAndStamp(rows.cache.chunks(), places, times, 3);
            assertThat(times)
                    .isEqualTo(Arrays.stream(places).map(rows.cache.chunks()::time).toArray());
            return Arrays.stream(places, 3, places.length).boxed().toList();
        }

        List<Long> expected() {
            long[] places = rows.places();
            List<Integer> order = new ArrayList<>();
            for (int i = 0; i < places.length; i++) {
                order.add(i);
            }
            order.sort(
                    Comparator.<Integer>comparingLong(i -> rows.arrived.get(i).time())
                            .thenComparing(i -> rows.arrived.get(i).stamp()));
            return order.stream().map(i -> places[i]).toList();
        }
    }

    @Test
    void aStampIsBelowWhatStandsAboveItAtThatTimeAlone() {
        Random random = new Random(7);
        fill(random, 2_000, 3); // more than the trail remembers
        CachedSeries series = cache.held(SERIES);
        NavigableMap<Long, Stamp> highest = new TreeMap<>();
        arrived.forEach(row ->
                highest.merge(
                        row.time(), row.stamp(), BinaryOperator.maxBy(Comparator.naturalOrder())));
        for (int round = 0; round < 2_000; round++) {
            Stamp stamp = stamp(995 + random.nextInt(2_020));
            long from = random.nextInt(50 * 2_005);
            long to = from + random.nextInt(3);
            boolean above =
                    highest.subMap(from, true, to, true).values().stream()
                            .anyMatch(each -> each.compareTo(stamp) > 0);
            assertThat(cache.holdsAbove(series, stamp, from, to, (time, shape) -> true))
                    .as("%s in [%d, %d]", stamp, from, to)
                    .isEqualTo(above);
            assertThat(above && !cache.mayHoldAbove(stamp, from, to))
                    .as("%s in [%d, %d] is above, and not looked for", stamp, from, to)
                    .isFalse();
        }
    }

    @Test
    void aSeriesThatIsKeptSortedGivesEachSnapshotItsRows() {
        Random random = new Random(3);
        NavigableMap<Long, Integer> rowsAtMarks = new TreeMap<>();
        for (int round = 0; round < 300; round++) {
            append(stamp(random.nextInt(50)), random.longs(20, 0, 4_000).toArray());
            rowsAtMarks.put(cache.mark(), arrived.size());
            long mark = rowsAtMarks.ceilingKey(random.nextLong(cache.mark() + 1));
            long from = random.nextInt(4_000);
            long to = round % 10 == 0 ? Long.MAX_VALUE : from + random.nextInt(400);
            long[] places = places();
            List<Long> expected =
                    IntStream.range(0, rowsAtMarks.get(mark))
                            .filter(row ->
                                    from <= arrived.get(row).time()
                                            && arrived.get(row).time() <= to)
                            .boxed()
                            .sorted(
                                    Comparator.comparing(
                                            arrived::get,
                                            Comparator.comparingLong(Row::time)
                                                    .thenComparing(Row::stamp)))
                            .map(row -> places[row])
                            .toList();

            CacheRuns runs = CacheRuns.gather(cache, cache.held(SERIES), mark, from, to);

            assertThat(Longs.asList(runs.sortedPlaces().places())).isEqualTo(expected);
            assertThat(runs.lastPlace())
                    .isEqualTo(expected.stream().reduce(CachedSeries.NO_ROW, Math::max));
            assertThat(runs.unique())
                    .isEqualTo(Arrays.stream(runs.times()).distinct().count() == runs.rows());
        }
        assertThat(cache.longSeries().heapBytes()).isPositive();
    }

    @Test
    void readsOfOldTimesHaveALongSeriesSortedAndThatCountsAsHeap() {
        fill(new Random(5), 100, 0);
        CachedSeries series = cache.held(SERIES);
        long before = cache.size().heap();
        for (int read = 0; read < 20; read++) {
            CacheRuns.gather(cache, series, cache.mark(), 4_000, Long.MAX_VALUE);
        }
        assertThat(cache.size().heap()).as("the newest rows waste nothing").isEqualTo(before);
        for (int read = 0; read < 4; read++) {
            CacheRuns.gather(cache, series, cache.mark(), 0, 10);
        }
        assertThat(cache.size().heap()).isCloseTo(before + Long.BYTES * 5_000, within(200L));
    }

    @Test
    void aShortSeriesThatIsReadWindowByWindowIsNotWalkedForEach() {
        int rows = 200;
        append(stamp(1), new Random(5).longs(rows, 0, 6_400).toArray());
        for (long from = 0; from < 6_400; from += 100) {
            CacheRuns.gather(cache, cache.held(SERIES), cache.mark(), from, from + 99);
        }
        assertThat(cache.longSeries().sorted(cache.held(SERIES)).places()).hasSize(rows);
    }

    @Test
    void aStretchOfTimeHasItsRowsHoweverLateTheyCame() {
        Random random = new Random(11);
        fill(random, 100, 3);
        append(stamp(2_000), 7, 8); // later than all others by far
        CachedSeries series = cache.held(SERIES);
        for (int round = 0; round < 500; round++) {
            long from = random.nextInt(50 * 104);
            long to = from + random.nextInt(400);
            CacheRuns runs = CacheRuns.gather(cache, series, cache.mark(), from, to);
            List<Long> times = new ArrayList<>();
            for (int row = 0; row < runs.rows(); row++) {
                times.add(runs.time(row));
            }
            assertThat(times)
                    .as("[%d, %d]", from, to)
                    .isEqualTo(
                            arrived.stream()
                                    .map(Row::time)
                                    .filter(time -> time >= from && time <= to)
                                    .sorted()
                                    .toList());
        }
    }
}
