package io.annealdb.query.exec;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.Each;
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
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Groups of hundreds of buckets with a few rows each, as a dashboard asks for them. */
class ShortBucketsTest {
    private static final List<String> FUNCTIONS =
            List.of("count", "sum", "mean", "min", "max", "first", "last", "spread");

    @TempDir private Path folder;

    private static Aggregation what(FieldType type, boolean ascending, Random random) {
        ColumnRef field = new ColumnRef("f", type, false);
        return new Aggregation(
                List.of("h"),
                Each.map(
                        FUNCTIONS,
                        function ->
                                new Aggregate(
                                        function, field, 0, List.of(), 10L * random.nextInt(3))),
                new ReadTimes(25, 2_975, new TimeBuckets(10, 0, ZoneOffset.UTC), ascending, 20));
    }

    /** All counts up to 20 divide its values, so no order of adding rounds. */
    private static SeriesColumns run(FieldType type, boolean ascending, Random random) {
        long[] times =
                random.longs(random.nextBoolean() ? 2 : 500, 5, 2_996)
                        .sorted()
                        .distinct()
                        .map(time -> ascending ? time : 3_000 - time)
                        .toArray();
        long[] bits = new long[times.length];
        boolean[] present = new boolean[times.length];
        for (int row = 0; row < bits.length; row++) {
            long value = 232_792_560L * random.nextInt(-3, 4);
            bits[row] = type == FieldType.FLOAT ? Double.doubleToRawLongBits(value) : value;
            present[row] = random.nextBoolean();
        }
        return new SeriesColumns(
                SeriesKey.ofCanonical("m,h=" + random.nextInt(20)),
                times,
                new Column[] {new Column(type, bits, random.nextBoolean() ? present : null, null)});
    }

    @ParameterizedTest
    @ValueSource(ints = {800_000, 100_000_000})
    void partsAndNodesComeToWhatSingleRowsDo(int shareBytes) {
        QueryMemory memory = new QueryMemory(100_000_000, shareBytes, new SpillFolder(folder, 0));
        for (int seed = 0; seed < 4; seed++) {
            Random random = new Random(seed);
            FieldType type = seed < 2 ? FieldType.FLOAT : FieldType.INTEGER;
            boolean ascending = seed % 2 == 0;
            Aggregation what = what(type, ascending, random);
            Aggregation sent = Aggregation.decode(what.encode());
            GroupTotals single = new GroupTotals(what, Holding.UNBOUNDED);
            try (QueryMemory.Room room = memory.enter()) {
                Holding holding = Holding.of(room::take, room::spill);
                GroupTotals owner = new GroupTotals(sent, holding);
                for (int part = 0; part < 4; part++) {
                    GroupTotals some = new GroupTotals(sent, holding);
                    for (int series = 0; series < 10; series++) {
                        SeriesColumns run = run(type, ascending, random);
                        some.take(run);
                        for (int row = 0; row < run.size(); row++) {
                            single.take(run.rows(new int[] {row}, 1));
                        }
                    }
                    owner.merge(some);
                }
                GroupTotals arrived = new GroupTotals(what, holding);
                owner.encode(50_000)
                        .forEachRemaining(part -> arrived.merge(GroupTotals.decode(what, part)));
                owner.close();

                assertThat(GroupsOnDiskTest.read(arrived, what))
                        .isNotEmpty()
                        .isEqualTo(GroupsOnDiskTest.read(single, what));
                arrived.close();
                assertThat(room.own()).isZero();
            }
        }
    }

    @Test
    void aGroupWithManyBucketsMovesWithItsHeap() {
        Random random = new Random(1);
        Aggregation what = what(FieldType.FLOAT, true, random);
        HeldGroups part = new HeldGroups(what, PickedRow.NONE);
        for (int run = 0; run < 10; run++) {
            part.add(0, what.reader().read(run(FieldType.FLOAT, true, random)));
        }
        HeldGroups from = new HeldGroups(what, PickedRow.NONE);
        from.take(0, part, 0);
        GroupStates states = from.inMemory(0).states();
        HeldGroups to = new HeldGroups(what, PickedRow.NONE);

        to.take(3, from, 0);

        assertThat(to.inMemory(3).states()).isSameAs(states);
        assertThat(to.stateBytes()).isEqualTo(states.allocatedBytes());
        assertThat(from.hasRows(0)).isFalse();
        assertThat(from.stateBytes()).isZero();
    }

    /** Else each field of a wide series would send all calls to disk. */
    @Test
    void callsWithoutValuesCountOnlyAfterTheScan() {
        List<Aggregate> calls =
                IntStream.range(0, 400)
                        .mapToObj(field -> new ColumnRef("f" + field, FieldType.INTEGER, false))
                        .map(field -> new Aggregate("sum", field, 0, List.of(), 0))
                        .toList();
        Aggregation what =
                new Aggregation(
                                List.of(),
                                calls,
                                new ReadTimes(
                                        0, 999, new TimeBuckets(1, 0, ZoneOffset.UTC), true, 0))
                        .in(TotalsFormat.DENSE);
        long[] times = LongStream.range(0, 1_000).toArray();
        Column[] columns = new Column[400];
        Arrays.fill(columns, Column.MISSING);
        columns[7] = new Column(FieldType.INTEGER, times, null, null);
        AtomicLong held = new AtomicLong();
        GroupTotals part = new GroupTotals(what, held::addAndGet);

        part.take(new SeriesColumns(SeriesKey.ofCanonical("m"), times, columns));

        assertThat(held).hasValueBetween(32_000, 200_000);

        new GroupTotals(what, held::addAndGet).merge(part);
        assertThat(held).hasValueGreaterThan(400 * 1_000 * 16);
    }
}
