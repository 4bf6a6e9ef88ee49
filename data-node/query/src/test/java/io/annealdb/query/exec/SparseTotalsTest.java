package io.annealdb.query.exec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Iterators;
import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesColumns.Column;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.codec.MalformedException;
import io.annealdb.query.Holding;
import io.annealdb.query.QueryMemory;
import io.annealdb.query.SpillFolder;
import io.annealdb.query.plan.CallSpec.Aggregate;
import io.annealdb.query.plan.ColumnRef;
import io.annealdb.query.plan.ReadTimes;
import io.annealdb.query.plan.TimeBuckets;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Totals of calls on many fields, of which a series has few. */
class SparseTotalsTest {
    private static final int FIELDS = 100;

    @TempDir private Path folder;

    /** A call on each of so many fields of whole numbers. */
    static List<Aggregate> calls(String function, int fields) {
        return IntStream.range(0, fields)
                .mapToObj(field -> new ColumnRef("f" + field, FieldType.INTEGER, false))
                .map(field -> new Aggregate(function, field, 0, List.of(), 0))
                .toList();
    }

    private static Aggregation what(String function, String tag, long interval) {
        List<Aggregate> calls = calls(function, FIELDS);
        TimeBuckets buckets = new TimeBuckets(interval, 0, ZoneOffset.UTC);
        return new Aggregation(List.of(tag), calls, new ReadTimes(0, 99, buckets, true, 0));
    }

    private static SeriesColumns run(int series, long[] times, IntStream fields, Random random) {
        Column[] columns = new Column[FIELDS];
        Arrays.fill(columns, Column.MISSING);
        fields.forEach(field -> {
            long[] bits = random.longs(times.length, 0, 50).toArray();
            boolean[] present = null;
            if (times.length > 1 && random.nextBoolean()) {
                present = new boolean[times.length];
                for (int row = 0; row < present.length; row++) {
                    present[row] = random.nextInt(3) == 0;
                }
            }
            columns[field] = new Column(FieldType.INTEGER, bits, present, null);
        });
        SeriesKey key = SeriesKey.ofCanonical("m,few=" + series % 3 + ",many=" + series);
        return new SeriesColumns(key, times, columns);
    }

    /** One in twenty has most fields, as the series without labels of an exporter has. */
    private static SeriesColumns run(Random random, boolean wide) {
        long[] times = random.longs(random.nextBoolean() ? 3 : 60, 0, 100).sorted().toArray();
        int fields = wide || random.nextInt(20) == 0 ? 2 * FIELDS : 1 + random.nextInt(5);
        return run(
                random.nextInt(40),
                Arrays.stream(times).distinct().toArray(),
                random.ints(fields, 0, FIELDS),
                random);
    }

    private static GroupTotals sent(GroupTotals totals, Aggregation what, Holding holding) {
        GroupTotals arrived = new GroupTotals(what, holding);
        totals.encode(2_000)
                .forEachRemaining(part -> arrived.merge(GroupTotals.decode(what, part)));
        totals.close();
        return arrived;
    }

    @ParameterizedTest
    @CsvSource({
        "sum, many, 0, 200000",
        "mean, many, 2, 300000",
        "count, few, 2, 100000",
        "last, many, 50, 100000",
        "max, few, 2, 900000000",
        "spread, many, 2, 900000000",
        "median, many, 25, 900000",
        "mode, few, 50, 900000000"
    })
    void areThoseOfDenseStatesAfterDiskAndNetwork(
            String function, String tag, long interval, long memory) {
        Aggregation what = what(function, tag, interval);
        Random random = new Random(interval);
        GroupTotals expected = new GroupTotals(what.in(TotalsFormat.DENSE), Holding.UNBOUNDED);
        try (QueryMemory.Room room =
                new QueryMemory(1L << 30, memory, new SpillFolder(folder, 0)).enter()) {
            Holding holding = Holding.of(room::take, room::spill);
            GroupTotals all = new GroupTotals(what, holding);
            for (int node = 0; node < 3; node++) {
                GroupTotals some =
                        new GroupTotals(node == 1 ? what.in(TotalsFormat.DENSE) : what, holding);
                for (int i = 0; i < 60; i++) {
                    SeriesColumns run = run(random, node == 2 && i < 2);
                    expected.take(run);
                    some.take(run);
                }
                all.merge(node == 0 ? some : sent(some, what, holding));
            }
            GroupTotals arrived = sent(all, what, Holding.UNBOUNDED);

            assertThat(GroupsOnDiskTest.read(arrived, what))
                    .isNotEmpty()
                    .isEqualTo(GroupsOnDiskTest.read(expected, what));
        }
    }

    /** A series with all fields, then a thousand with two. */
    private static GroupTotals ofAnExporter(Aggregation what) {
        GroupTotals totals = new GroupTotals(what, Holding.UNBOUNDED);
        Random random = new Random(1);
        for (int series = 0; series <= 1_000; series++) {
            IntStream fields = series == 0 ? IntStream.range(0, FIELDS) : IntStream.of(7, 42);
            totals.take(run(series, new long[] {1}, fields, random));
        }
        return totals;
    }

    private static byte[] bytes(GroupTotals totals) {
        return Iterators.getOnlyElement(totals.encode(Integer.MAX_VALUE));
    }

    @Test
    void aSeriesCostsHeapAndBytesForItsOwnFields() {
        GroupTotals sparse = ofAnExporter(what("sum", "many", 10));
        GroupTotals dense = ofAnExporter(what("sum", "many", 10).in(TotalsFormat.DENSE));

        assertThat(sparse.heapBytes()).isLessThan(dense.heapBytes() / 10);
        assertThat(bytes(sparse).length).isLessThan(bytes(dense).length / 2);
    }

    @Test
    void theResultsOfACallTakeNoRoomForTheBucketsOfOthers() {
        Aggregation what = what("sum", "few", 1);
        GroupTotals totals = new GroupTotals(what, Holding.UNBOUNDED);
        long[] times = LongStream.range(0, 10).toArray();
        Column[] columns = new Column[FIELDS];
        Arrays.fill(columns, Column.MISSING);
        for (int field = 0; field < times.length; field++) {
            boolean[] present = new boolean[times.length];
            present[field] = true;
            columns[field] = new Column(FieldType.INTEGER, times, present, null);
        }
        totals.take(new SeriesColumns(SeriesKey.ofCanonical("m"), times, columns));

        CallRun results = totals.points(totals.keys().next(), what.calls().get(7), false).get(0);

        assertThat(results.times()).containsExactly(7);
    }

    @Test
    void aCallThatTheAggregationDoesNotHaveIsMalformed() {
        Aggregation what = what("sum", "many", 10);
        Aggregation fewer = new Aggregation(what.tags(), what.calls().subList(0, 40), what.times());
        GroupTotals totals = new GroupTotals(what, Holding.UNBOUNDED);
        totals.take(run(1, new long[] {1}, IntStream.of(7, 42), new Random(1)));

        assertThatThrownBy(() -> GroupTotals.decode(fewer, bytes(totals)))
                .isInstanceOf(MalformedException.class);
    }
}
