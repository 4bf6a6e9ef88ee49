package io.annealdb.query.exec;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.primitives.Longs;
import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesColumns.Column;
import io.annealdb.points.SeriesKey;
import io.annealdb.query.Holding;
import io.annealdb.query.QueryMemory;
import io.annealdb.query.SpillFolder;
import io.annealdb.query.partial.PickedRow;
import io.annealdb.query.plan.CallSpec.Aggregate;
import io.annealdb.query.plan.ColumnRef;
import io.annealdb.query.plan.ReadTimes;
import io.annealdb.query.plan.TimeBuckets;
import io.annealdb.query.plan.Times;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Groups come out the same whether memory has room for them or not. */
class GroupsOnDiskTest {
    private static final int BYTES_MAX = 400_000;
    private static final String[] FUNCTIONS = {"count", "sum", "min", "last", "spread"};

    @TempDir private Path folder;

    private static Aggregation what(Random random) {
        List<Aggregate> calls = new ArrayList<>();
        for (int i = 1 + random.nextInt(2); i > 0; i--) {
            String function = FUNCTIONS[random.nextInt(FUNCTIONS.length)];
            ColumnRef field = new ColumnRef("f", FieldType.INTEGER, false);
            calls.add(new Aggregate(function, field, 0, List.of(), 0));
        }
        TimeBuckets buckets =
                random.nextBoolean() ? new TimeBuckets(10, 0, ZoneOffset.UTC) : TimeBuckets.NONE;
        return new Aggregation(
                List.of("a", "b"),
                calls.stream().distinct().toList(),
                new ReadTimes(Times.MIN, Times.MAX, buckets, random.nextBoolean(), 0));
    }

    private static SeriesColumns run(Random random, boolean ascending) {
        int group = random.nextInt(3_000);
        long[] times = random.longs(1 + random.nextInt(3), 0, 40).sorted().distinct().toArray();
        if (!ascending) {
            for (int i = 0, j = times.length - 1; i < j; i++, j--) {
                long moved = times[i];
                times[i] = times[j];
                times[j] = moved;
            }
        }
        return new SeriesColumns(
                SeriesKey.ofCanonical(
                        "m,a=x" + group / 7 + ",b=" + group + ",c=" + random.nextInt()),
                times,
                new Column[] {
                    new Column(FieldType.INTEGER, random.longs(times.length).toArray(), null, null)
                });
    }

    static List<String> read(GroupTotals totals, Aggregation what) {
        List<String> all = new ArrayList<>();
        for (Iterator<GroupKey> keys = totals.keys(); keys.hasNext(); ) {
            GroupKey key = keys.next();
            for (Aggregate call : what.calls()) {
                for (CallRun run : totals.points(key, call, false)) {
                    for (int row = 0; row < run.size(); row++) {
                        all.add(
                                key
                                        + " "
                                        + call.function()
                                        + " "
                                        + run.times()[row]
                                        + " "
                                        + run.value(row));
                    }
                }
            }
        }
        return all;
    }

    /**
     * Threads that each take some series, a node that merges them, and one that gets its answer.
     */
    @Test
    void eachGroupIsGivenOnceAndInOrder() {
        QueryMemory little = new QueryMemory(BYTES_MAX, BYTES_MAX, new SpillFolder(folder, 0));
        for (long seed = 0; seed < 12; seed++) {
            Random random = new Random(seed);
            Aggregation what = what(random);
            boolean ascending = random.nextBoolean();
            try (QueryMemory.Room owner = little.enter();
                    QueryMemory.Room asking = little.enter()) {
                GroupTotals memory =
                        new GroupTotals(what, PickedRow.NONE, null, ascending, Holding.UNBOUNDED);
                GroupTotals all = new GroupTotals(what, Holding.of(owner::take, owner::spill));
                for (int part = 0; part < 3; part++) {
                    GroupTotals some = new GroupTotals(what, Holding.of(owner::take, owner::spill));
                    for (int i = random.nextInt(6_000); i > 0; i--) {
                        SeriesColumns run = run(random, what.times().ascending());
                        memory.take(run);
                        some.take(run);
                    }
                    all.merge(some);
                }
                GroupTotals arrived =
                        new GroupTotals(
                                what,
                                PickedRow.NONE,
                                null,
                                ascending,
                                Holding.of(asking::take, asking::spill));
                all.encode(5_000)
                        .forEachRemaining(part -> arrived.merge(GroupTotals.decode(what, part)));
                all.close();
                assertThat(read(arrived, what)).as("seed %d", seed).isEqualTo(read(memory, what));
            }
        }
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void theSumOfASeriesHasTheSameDigitsThroughTheDisk() {
        ColumnRef field = new ColumnRef("f", FieldType.FLOAT, false);
        Aggregation what =
                new Aggregation(
                        List.of("a"),
                        List.of(new Aggregate("sum", field, 0, List.of(), 0)),
                        new ReadTimes(0, 999, new TimeBuckets(20, 0, ZoneOffset.UTC), true, 0));
        Random random = new Random(1);
        GroupTotals memory = new GroupTotals(what, Holding.UNBOUNDED);
        try (QueryMemory.Room room =
                new QueryMemory(1 << 20, 1 << 20, new SpillFolder(folder, 0)).enter()) {
            GroupTotals onDisk = new GroupTotals(what, Holding.of(room::take, room::spill));
            for (int series = 0; series < 1_000; series++) {
                SeriesKey key = SeriesKey.ofCanonical("m,a=" + series);
                for (long from = 0; from < 990; from += 110) {
                    long[] bits =
                            random.doubles(110).mapToLong(Double::doubleToRawLongBits).toArray();
                    Column[] columns = {new Column(FieldType.FLOAT, bits, null, null)};
                    long[] times = LongStream.range(from, from + 110).toArray();
                    memory.take(new SeriesColumns(key, times, columns));
                    onDisk.take(new SeriesColumns(key, times, columns));
                }
            }

            assertThat(onDisk.heapBytes()).isLessThan(memory.heapBytes() / 4);
            assertThat(read(onDisk, what)).isEqualTo(read(memory, what));
        }
    }

    /** Long lists go to disk as they grow, beside short ones and groups that are written whole. */
    @Test
    void percentilesOfLongListsAreThoseOfSortedValues() {
        ColumnRef field = new ColumnRef("f", FieldType.INTEGER, false);
        Aggregate call = new Aggregate("percentile", field, 95, List.of(), 0);
        Aggregation what =
                new Aggregation(
                        List.of("a"),
                        List.of(call),
                        new ReadTimes(Times.MIN, Times.MAX, TimeBuckets.NONE, true, 0));
        Random random = new Random(1);
        Map<String, List<Long>> values = new TreeMap<>();
        try (QueryMemory.Room room =
                new QueryMemory(8_000_000, 2_000_000, new SpillFolder(folder, 0)).enter()) {
            GroupTotals all = new GroupTotals(what, Holding.of(room::take, room::spill));
            for (int part = 0; part < 3; part++) {
                GroupTotals some = new GroupTotals(what, Holding.of(room::take, room::spill));
                for (int run = 0; run < 200; run++) {
                    String group = part == 2 && run > 100 ? "short" + run : "long" + run % 2;
                    long[] bits = random.longs(1_000).toArray();
                    values.computeIfAbsent(group, any -> new ArrayList<>())
                            .addAll(Longs.asList(bits));
                    Column[] columns = {new Column(FieldType.INTEGER, bits, null, null)};
                    some.take(
                            new SeriesColumns(
                                    SeriesKey.ofCanonical("m,a=" + group),
                                    LongStream.range(0, 1_000).toArray(),
                                    columns));
                }
                all.merge(some);
            }
            List<Object> found = new ArrayList<>();
            all.keys()
                    .forEachRemaining(
                            key -> found.add(all.points(key, call, false).get(0).value(0)));
            values.values().forEach(Collections::sort);
            assertThat(found)
                    .isEqualTo(
                            values.values().stream()
                                    .map(each -> each.get(each.size() / 100 * 95 - 1))
                                    .toList());
        }
    }
}
