package io.annealdb.query.partial;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import com.google.common.primitives.Longs;
import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesColumns.Column;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import io.annealdb.query.Spill;
import io.annealdb.query.SpillFolder;
import io.annealdb.query.partial.PartialAggregate.Result;
import io.annealdb.query.partial.SortedPoints.Finish;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DistinctValuesTest {
    private static final SeriesKey SERIES = SeriesKey.ofCanonical("m");

    private final Random random = new Random(1);
    private final DistinctValues values = new DistinctValues(FieldType.INTEGER, true, true);
    private final Map<Long, DistinctValue> expected = new TreeMap<>();

    private void add(int rows, int different) {
        for (int row = 0; row < rows; row++) {
            long number = random.nextInt(different) * 0x9E3779B97F4A7C15L;
            long time = random.nextInt(1_000);
            Column column = new Column(FieldType.INTEGER, new long[] {number}, null, null);
            values.add(
                    0,
                    new SeriesColumns(SERIES, new long[] {time}, new Column[] {column}),
                    column,
                    0,
                    1);
            expected.merge(number, DistinctValue.once(number, time), (a, b) -> a.and(b, true));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {100, 3_000, 1_000_000})
    void countedAndListedNumbersReachAnotherNode(int different) {
        add(10_000, different);
        ByteWriter out = new ByteWriter(64);
        values.send(0, out);
        DistinctValues received = new DistinctValues(FieldType.INTEGER, true, true);
        received.load(3, new ByteReader(out.toBytes(), 0, out.size()), Spill.NONE);

        assertThat(ImmutableList.copyOf(received.byValue(3)))
                .isEqualTo(List.copyOf(expected.values()));
    }

    /** Many tie in most of these, and in the last more than are remembered. */
    @ParameterizedTest
    @CsvSource({"3000, 1, true", "3000, 2, true", "3000, 3, false", "20000, 2, false"})
    void resultsAreThoseOfAllPoints(
            int numbers, int repeats, boolean ascending, @TempDir Path folder) {
        PartialAggregate mode = new ModePartial(FieldType.INTEGER, ascending);
        PartialAggregate count = new DistinctPartial(true, FieldType.INTEGER, ascending);
        PartialAggregate distinct = new DistinctPartial(false, FieldType.INTEGER, ascending);
        Map<Long, Long> firstTimes = new TreeMap<>();
        SortedPoints sorted =
                new SortedPoints(Finish.MODE, FieldType.INTEGER, 0, PickedRow.NONE, ascending);
        List<Long> all = new ArrayList<>(random.longs(numbers).boxed().toList());
        try (Spill spill = new Spill(new SpillFolder(folder, 0), 20_000, () -> 0)) {
            for (int round = 0; round < repeats; round++) {
                Collections.shuffle(all, random);
                long[] times = random.longs(numbers, 0, 1_000_000).sorted().toArray();
                Column column = new Column(FieldType.INTEGER, Longs.toArray(all), null, null);
                SeriesColumns run = new SeriesColumns(SERIES, times, new Column[] {column});
                sorted.add(0, run, 0, 0, numbers);
                for (int row = 0; row < numbers; row++) {
                    firstTimes.merge(all.get(row), times[row], ascending ? Long::min : Long::max);
                }
                for (PartialAggregate state : List.of(mode, count, distinct)) {
                    state.add(0, run, 0, 0, numbers / 2);
                    state.spill(0, spill);
                    state.add(0, run, 0, numbers / 2, numbers);
                }
            }
            assertThat(mode.results(0)).isEqualTo(sorted.results(0));
            assertThat(count.results(0)).isEqualTo(Result.of((long) numbers));
            all.sort(
                    Comparator.<Long, Long>comparing(firstTimes::get).thenComparing(Long::compare));
            assertThat(Lists.transform(distinct.results(0), Result::value)).isEqualTo(all);
        }
    }

    @Test
    void numbersThatRepeatOnlyFromShardToShardAreHeldOnce() {
        add(2_000, Integer.MAX_VALUE);
        DistinctValues merged = new DistinctValues(FieldType.INTEGER, true, true);
        for (int shard = 0; shard < 50; shard++) {
            merged.merge(0, values, 0);
        }
        assertThat(merged.heapBytes()).isLessThan(5 * values.heapBytes());
        assertThat(ImmutableList.copyOf(merged.byValue(0)))
                .hasSize(expected.size())
                .allMatch(value -> value.count() == 50);
    }

    @Test
    void listsThatThreadsSpillAtOnceKeepTheirTimes(@TempDir Path folder) {
        try (Spill spill = new Spill(new SpillFolder(folder, 0), 2_000, () -> 0)) {
            IntStream.range(0, 4).parallel().forEach(part -> spillAndRead(spill));
        }
    }

    private static void spillAndRead(Spill spill) {
        HeldPoints points = new HeldPoints();
        for (int number = 1; number < 2_000; number++) {
            points.add(number, -number, null);
            points.spillTo(spill);
        }
        points.forEach((numbers, times, count) -> assertThat(times[0]).isEqualTo(-numbers[0]));
    }

    @Test
    void numbersThatRepeatAreHeldOnceAlsoAfterManyThatDidNot() {
        add(5_000, Integer.MAX_VALUE);
        add(50_000, 2_000);
        DistinctTable table = new DistinctTable(FieldType.INTEGER, true, true);
        expected.values()
                .forEach(value ->
                        table.add(0, value.number(), value.count(), value.first(), value.last()));

        assertThat(values.heapBytes(0)).isEqualTo(table.heapBytes(0));
        assertThat(values.count(0)).isEqualTo(expected.size());
    }
}
