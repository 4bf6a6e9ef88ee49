package io.annealdb.query.exec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesColumns.Column;
import io.annealdb.points.SeriesKey;
import io.annealdb.query.Holding;
import io.annealdb.query.QueryException;
import io.annealdb.query.QueryMemory;
import io.annealdb.query.Spill;
import io.annealdb.query.SpillFolder;
import io.annealdb.query.SpilledBlocks;
import io.annealdb.query.partial.PickedRow;
import io.annealdb.query.plan.CallSpec.Aggregate;
import io.annealdb.query.plan.ReadTimes;
import io.annealdb.query.plan.TimeBuckets;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Totals of calls on many fields, all of which have a value in each of many buckets. */
class WideTotalsTest {
    private static final int FIELDS = 200;
    private static final int ROWS = 400;

    @TempDir private Path folder;

    private static Aggregation what(String function, int fields, boolean ascending) {
        List<Aggregate> calls = SparseTotalsTest.calls(function, fields);
        TimeBuckets buckets = new TimeBuckets(2, 0, ZoneOffset.UTC);
        return new Aggregation(List.of(), calls, new ReadTimes(0, ROWS, buckets, ascending, 0));
    }

    private static SeriesColumns run(int series, boolean ascending) {
        Random random = new Random(series);
        Column[] columns = new Column[FIELDS];
        Arrays.setAll(
                columns,
                field ->
                        new Column(
                                FieldType.INTEGER,
                                random.longs(ROWS, 0, 50).toArray(),
                                null,
                                null));
        long[] times = LongStream.range(0, ROWS).map(row -> ascending ? row : ROWS - row).toArray();
        return new SeriesColumns(SeriesKey.ofCanonical("m,h=" + series), times, columns);
    }

    @ParameterizedTest
    @CsvSource({"sum, true", "max, false", "median, true", "mode, false"})
    void areTheSameThroughTheDisk(String function, boolean ascending) {
        Aggregation what = what(function, FIELDS, ascending);
        GroupTotals expected = new GroupTotals(what, Holding.UNBOUNDED);
        try (QueryMemory.Room room =
                new QueryMemory(2 << 20, 1 << 20, new SpillFolder(folder, 0)).enter()) {
            GroupTotals spilled = new GroupTotals(what, Holding.of(room::take, room::spill));
            for (int series = 0; series < 4; series++) {
                SeriesColumns run = run(series, ascending);
                for (int row = 0; row < ROWS; row += 25) {
                    expected.take(run.between(row, row + 25));
                }
                spilled.take(run);
            }

            Aggregation shown = what(function, 2, ascending);
            assertThat(GroupsOnDiskTest.read(spilled, shown))
                    .hasSize(2 * (ROWS / 2 + (ascending ? 0 : 1)))
                    .isEqualTo(GroupsOnDiskTest.read(expected, shown));
        }
    }

    @Test
    void aRunIsCountedInStepsWhereEachBucketKeepsValues() {
        AtomicLong largest = new AtomicLong();
        GroupTotals totals =
                new GroupTotals(
                        what("median", FIELDS, true),
                        bytes -> largest.accumulateAndGet(bytes, Math::max));

        totals.take(run(0, true));

        assertThat(largest.get()).isBetween(1L, totals.heapBytes() * 2 / 3);
    }

    @Test
    void sumsAreCutBetweenBucketsOnlyWhereMemoryHasNoRoom() {
        Aggregation what = what("sum", FIELDS, true);
        SeriesColumns run = run(0, true);
        Spill spill = new Spill(new SpillFolder(folder, 0), 100 << 10, () -> 0);

        assertThat(RunSteps.of(run, what, Holding.UNBOUNDED)).containsExactly(run);
        assertThat(RunSteps.of(run, what, Holding.of(bytes -> {}, () -> spill)))
                .map(SeriesColumns::size)
                .containsExactly(162, 162, 76);
    }

    @Test
    void piecesAreLargerAndFewerRunsAreMergedAtOnceWithMoreCalls() {
        Spill spill = new Spill(new SpillFolder(folder, 0), 4 << 20, () -> 0);
        BucketStore narrow = new BucketStore(what("sum", 10, true), PickedRow.NONE, spill);
        Aggregation ofAll = what("sum", 2_000, true);
        BucketStore wide = new BucketStore(ofAll, PickedRow.NONE, spill);

        assertThat(narrow.runsMax()).isEqualTo(SpilledBlocks.MERGED_MAX);
        assertThat(wide.pieceBytes()).isGreaterThan(8 * ofAll.bucketBytes());
        assertThat(wide.runsMax() * wide.pieceBytes()).isBetween(2L << 20, 8L << 20);
    }

    @Test
    void aNodeWithoutRoomForValuesAsksToBeAskedForRowsUntilItSends() {
        try (QueryMemory.Room room = new QueryMemory(1_000, 1_000).enter()) {
            BoundedHolding bounded = new BoundedHolding(room::take, 1 << 20);

            assertThatThrownBy(() -> bounded.accept(2_000))
                    .isInstanceOf(TooManyValuesException.class);
            bounded.lift();
            assertThatThrownBy(() -> bounded.accept(1)).isInstanceOf(QueryException.class);
        }
    }
}
