package io.annealdb.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.annealdb.points.Delete;
import io.annealdb.points.FieldRange;
import io.annealdb.points.FieldType;
import io.annealdb.points.FieldValue;
import io.annealdb.points.RowSink;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.SeriesSummary;
import io.annealdb.points.Stamp;
import io.annealdb.storage.testing.Fixture;
import io.annealdb.storage.testing.ShardReads;
import io.annealdb.storage.testing.TestEngine;
import io.annealdb.storage.testing.TestOptions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** What a shard promises, rule by rule. */
class ShardTest {
    private static final SeriesKey CPU = SeriesKey.ofCanonical("cpu,host=a");

    private static final SeriesPredicate ONLY_CPU = new SeriesPredicate.SeriesIs(CPU);

    private static Stamp stamp(long hlc) {
        return new Stamp(hlc, 1, 1);
    }

    private static Rows row(long time, String field, FieldValue value, Stamp stamp) {
        return Rows.builder().add(CPU, time, stamp, Map.of(field, value)).build();
    }

    private static FieldValue number(double value) {
        return new FieldValue.FloatValue(value);
    }

    private static FieldValue integer(long value) {
        return new FieldValue.IntegerValue(value);
    }

    private static List<FieldValue> read(Shard shard, String field) throws IOException {
        List<FieldValue> values = new ArrayList<>();
        try (ShardView view = shard.view()) {
            Iterator<SeriesColumns> runs =
                    view.scan(
                            new ShardView.Scan(
                                    new SeriesPredicate.Every(),
                                    List.of(field),
                                    Long.MIN_VALUE,
                                    Long.MAX_VALUE,
                                    true));
            while (runs.hasNext()) {
                SeriesColumns run = runs.next();
                for (int row = 0; row < run.size(); row++) {
                    values.add(run.columns()[0].value(row));
                }
            }
        }
        return values;
    }

    /** How many rows are counted by statistics, and how many one by one. */
    private static List<Integer> counted(Shard shard) throws IOException {
        AtomicInteger summed = new AtomicInteger();
        AtomicInteger read = new AtomicInteger();
        RowSink sink =
                new RowSink() {
                    @Override
                    public boolean takes(SeriesSummary summary) {
                        summed.addAndGet(summary.rows());
                        return true;
                    }

                    @Override
                    public void take(SeriesColumns rows) {
                        read.addAndGet(rows.size());
                    }
                };
        try (ShardView view = shard.view()) {
            view.parts(new ShardView.Scan(ONLY_CPU, List.of("v"), 0, 100, true), 1)
                    .forEach(part -> part.read(sink));
        }
        return List.of(summed.get(), read.get());
    }

    @Test
    void statisticsStandForBlocksThatNothingTouches() throws IOException {
        Fixture fixture = new Fixture(1);
        Rows.Builder rows = Rows.builder();
        for (int time = 0; time < 20; time++) {
            rows.add(CPU, time, stamp(1), Map.of("v", integer(time)));
        }
        fixture.shard.store(rows.build());
        fixture.shard.flush();
        long before = fixture.shard.blocksRead();
        assertThat(counted(fixture.shard)).containsExactly(20, 0);
        assertThat(fixture.shard.blocksRead()).isEqualTo(before);
        fixture.shard.store(new Delete(stamp(2), new SeriesPredicate.Every(), 3, 4));
        assertThat(counted(fixture.shard)).containsExactly(0, 18);
    }

    @Test
    void aFreshRowOfAnotherTypeIsLeftOutAndNamedInInfluxWords() throws IOException {
        Fixture fixture = new Fixture(1);
        fixture.shard.writeFresh(row(1, "v", number(1), stamp(1)));
        Rows batch =
                Rows.builder()
                        .add(CPU, 2, stamp(2), Map.of("v", integer(5), "w", number(1)))
                        .add(CPU, 3, stamp(2), Map.of("v", number(2)))
                        .add(CPU, 4, stamp(2), Map.of("w", integer(1)))
                        .add(CPU, 5, stamp(2), Map.of("w", number(7)))
                        .build();
        FreshOutcome.Stored stored = (FreshOutcome.Stored) fixture.shard.writeFresh(batch);
        assertThat(stored.refused())
                .extracting(FreshOutcome.RefusedRow::row, FreshOutcome.RefusedRow::reason)
                .containsExactly(
                        tuple(
                                0,
                                "field type conflict: input field \"v\" on measurement \"cpu\" is"
                                        + " type integer, already exists as type float"),
                        tuple(
                                3,
                                "field type conflict: input field \"w\" on measurement \"cpu\" is"
                                        + " type float, already exists as type integer"));
        assertThat(read(fixture.shard, "v")).containsExactly(number(1), number(2));
        fixture.restart();
        FreshOutcome after = fixture.shard.writeFresh(row(9, "w", number(1), stamp(9)));
        assertThat(((FreshOutcome.Stored) after).refused()).hasSize(1);
    }

    @Test
    void aDroppedMeasurementMayComeBackUnderOtherTypes() throws IOException {
        Fixture fixture = new Fixture(1);
        fixture.shard.writeFresh(row(1, "v", number(1), stamp(1)));
        fixture.shard.flush();
        fixture.shard.writeFresh(row(2, "v", number(2), stamp(2)));
        fixture.shard.deleteFresh(
                new Delete(stamp(3), new SeriesPredicate.Every(), Long.MIN_VALUE, Long.MAX_VALUE));
        assertThat(refused(fixture, row(3, "v", integer(3), stamp(4)))).isEqualTo(1);
        fixture.shard.deleteFresh(
                new Delete(
                        stamp(5),
                        new SeriesPredicate.MeasurementIs("cpu"),
                        Long.MIN_VALUE,
                        Long.MAX_VALUE));
        fixture.restart();
        assertThat(refused(fixture, row(4, "v", integer(4), stamp(6)))).isZero();
        assertThat(refused(fixture, row(5, "v", number(5), stamp(7)))).isEqualTo(1);
        fixture.restart();
        assertThat(refused(fixture, row(6, "v", number(6), stamp(8)))).isEqualTo(1);
        assertThat(read(fixture.shard, "v")).containsExactly(integer(4));
    }

    @Test
    void aDropThatComesAfterLaterWritesLeavesTheirTypesAlone() throws IOException {
        Fixture fixture = new Fixture(1);
        fixture.store(row(1, "flushed", number(1), stamp(1)));
        fixture.shard.flush();
        fixture.store(row(2, "later_flushed", number(2), stamp(11)));
        fixture.shard.flush();
        fixture.store(row(3, "cached", number(3), stamp(2)));
        fixture.store(row(4, "later_cached", number(4), stamp(12)));
        SeriesPredicate cpu = new SeriesPredicate.MeasurementIs("cpu");
        fixture.shard.storeLate(new Delete(stamp(10), cpu, Long.MIN_VALUE, Long.MAX_VALUE));
        for (int start = 0; start < 2; start++) {
            try (ShardView view = fixture.shard.view()) {
                assertThat(view.fields("cpu")).containsOnlyKeys("later_flushed", "later_cached");
            }
            fixture.restart();
        }
        assertThat(refused(fixture, row(5, "cached", integer(5), stamp(13)))).isZero();
        assertThat(refused(fixture, row(6, "later_cached", integer(6), stamp(14)))).isEqualTo(1);
    }

    private static int refused(Fixture fixture, Rows rows) throws IOException {
        return ((FreshOutcome.Stored) fixture.shard.writeFresh(rows)).refused().size();
    }

    @Test
    void whatIsStampedAlreadyIsStoredWhateverItsTypeAndReadsTakeTheFirstType() throws IOException {
        Fixture fixture = new Fixture(1);
        fixture.store(row(1, "v", integer(1), stamp(1)));
        fixture.store(row(2, "v", new FieldValue.StringValue("x"), stamp(2)));
        fixture.store(row(3, "v", number(2.5), stamp(3)));
        assertThat(read(fixture.shard, "v")).containsExactly(number(1), number(2.5));
        try (ShardView view = fixture.shard.view()) {
            assertThat(view.fields("cpu"))
                    .isEqualTo(
                            Map.of(
                                    "v",
                                    Set.of(FieldType.FLOAT, FieldType.INTEGER, FieldType.STRING)));
            assertThat(view.measurements()).containsExactly("cpu");
        }
        fixture.assertHolds();
    }

    @Test
    void anOvertakenWriteReadsOnlyWhatHasOvertakenIt() throws IOException {
        Fixture fixture = new Fixture(1);
        fixture.store(row(10, "v", number(1), stamp(1)));
        fixture.store(row(20, "v", number(1), stamp(2)));
        fixture.shard.flush();
        fixture.store(row(15, "v", number(1), stamp(100)));
        Rows.Builder around = Rows.builder();
        for (long time : new long[] {10, 14, 16, 20}) {
            around.add(CPU, time, stamp(50), Map.of("v", number(2)));
        }
        long before = fixture.shard.blocksRead();
        assertThat(fixture.shard.writeFresh(around.build()))
                .isEqualTo(new FreshOutcome.Stored(List.of()));
        assertThat(fixture.shard.blocksRead()).isEqualTo(before);
    }

    @Test
    void aFreshWriteBelowAValueOrADeleteIsShadowedAndNothingIsWritten() throws IOException {
        Fixture fixture = new Fixture(1);
        fixture.store(row(10, "v", number(1), stamp(100)));
        assertThat(fixture.shard.writeFresh(row(10, "v", number(2), stamp(50))))
                .isEqualTo(new FreshOutcome.Shadowed(100));
        assertThat(fixture.shard.writeFresh(row(10, "other", number(2), stamp(50))))
                .isEqualTo(new FreshOutcome.Stored(List.of()));
        assertThat(fixture.shard.writeFresh(row(11, "v", number(2), stamp(50))))
                .isEqualTo(new FreshOutcome.Stored(List.of()));
        fixture.shard.flush();
        assertThat(fixture.shard.writeFresh(row(10, "v", number(2), stamp(51))))
                .isEqualTo(new FreshOutcome.Shadowed(100));
        Delete delete = new Delete(stamp(200), new SeriesPredicate.Every(), 20, 30);
        assertThat(fixture.shard.deleteFresh(delete)).isEqualTo(new FreshOutcome.Stored(List.of()));
        assertThat(fixture.shard.writeFresh(row(25, "v", number(2), stamp(150))))
                .isEqualTo(new FreshOutcome.Shadowed(200));
        assertThat(fixture.shard.writeFresh(row(31, "v", number(3), stamp(150))))
                .isEqualTo(new FreshOutcome.Stored(List.of()));
        assertThat(
                        fixture.shard.deleteFresh(
                                new Delete(stamp(199), new SeriesPredicate.Every(), 0, 1)))
                .isEqualTo(new FreshOutcome.Shadowed(200));
    }

    @Test
    void aDeleteHidesWhatComesLaterUnderALowerStampAlsoOnANewShard() throws IOException {
        Fixture fixture = new Fixture(1);
        Delete delete = new Delete(stamp(50), new SeriesPredicate.MeasurementIs("cpu"), 0, 100);
        fixture.engine.keepForNewShards("nab", delete);
        fixture.engine.keepForNewShards("nab", delete);
        fixture.crash();
        Shard later = fixture.engine.openOrCreate(TestEngine.spec(8));
        assertThat(later.deletes()).containsExactly(delete);
        later.store(row(5, "v", number(1), stamp(40)));
        later.store(row(6, "v", number(2), stamp(60)));
        assertThat(read(later, "v")).containsExactly(number(2));
        later.store(delete);
        assertThat(later.deletes()).hasSize(1);
    }

    @Test
    void theOrderOfArrivalDoesNotMatter() throws IOException {
        Fixture one = new Fixture(1);
        Fixture other = new Fixture(2);
        List<Rows> batches = new ArrayList<>();
        List<Delete> deletes = new ArrayList<>();
        for (int i = 0; i < 30; i++) {
            batches.add(one.rows.mixed(30));
            if (i % 6 == 0) {
                deletes.add(one.rows.delete(one.rows.anyStamp()));
            }
        }
        for (int i = 0; i < batches.size(); i++) {
            one.store(batches.get(i));
            other.store(batches.get(batches.size() - 1 - i));
            if (i % 4 == 1) {
                other.shard.flush();
                other.scheduler.runAll();
                other.shard.digest();
            }
        }
        for (int i = 0; i < deletes.size(); i++) {
            one.shard.store(deletes.get(i));
            other.shard.store(deletes.get(deletes.size() - 1 - i));
        }
        one.shard.flush();
        assertThat(one.shard.root()).isEqualTo(other.shard.root());
    }

    @Test
    void theDigestOfAnUnchangedShardReadsNothing() throws IOException {
        Fixture fixture = new Fixture(3);
        for (int i = 0; i < 5; i++) {
            fixture.store(60);
            fixture.shard.store(fixture.rows.delete(fixture.rows.anyStamp()));
            fixture.shard.flush();
        }
        fixture.shard.digest();
        long read = fixture.shard.blocksRead();
        for (int i = 0; i < 3; i++) {
            fixture.shard.root();
        }
        assertThat(fixture.shard.blocksRead()).isEqualTo(read);
    }

    @Test
    void dataInOrderNeedsNoBlockForItsDigestNeitherWarmNorAfterARestart() throws IOException {
        Fixture fixture = new Fixture(4);
        for (int start = 0; start < 600; start += 20) {
            fixture.store(fixture.rows.ordered(start, 20, fixture.rows.nextStamp()));
            fixture.shard.digest();
            if (start % 100 == 0) {
                fixture.shard.flush();
            }
        }
        assertThat(fixture.shard.root()).isEqualTo(fixture.model.root());
        assertThat(fixture.shard.blocksRead()).isZero();
        fixture.restart();
        assertThat(fixture.shard.root()).isEqualTo(fixture.model.root());
        assertThat(fixture.shard.blocksRead()).isZero();
    }

    @Test
    void aViewShowsItsMomentWhateverHappensLater() throws IOException {
        Fixture fixture = new Fixture(5, new TestOptions().compactAtFiles(2).build());
        for (int i = 0; i < 4; i++) {
            fixture.store(fixture.rows.scattered(50, fixture.rows.nextStamp(), false));
        }
        fixture.shard.flush();
        fixture.store(fixture.rows.scattered(50, fixture.rows.nextStamp(), false));
        var expected = fixture.model.visible();
        try (ShardView view = fixture.shard.view()) {
            fixture.store(fixture.rows.scattered(200, fixture.rows.nextStamp(), false));
            fixture.shard.flush();
            fixture.scheduler.runAll();
            fixture.store(fixture.rows.scattered(200, fixture.rows.nextStamp(), false));
            assertThat(ShardReads.versions(view)).isEqualTo(expected);
        }
        assertThat(fixture.blockFiles()).hasSizeLessThan(3);
        fixture.assertHolds();
    }

    @Test
    void blocksThatMeetNoOtherAreCutToTheRange() throws IOException {
        Fixture fixture = new Fixture(6, new TestOptions().rowsPerBlock(500).build());
        Rows.Builder rows = Rows.builder();
        for (int i = 0; i < 1_000; i++) {
            rows.add(CPU, i, stamp(5), Map.of("v", number(i)));
        }
        fixture.store(rows.build());
        fixture.shard.flush();
        for (boolean ascending : List.of(true, false)) {
            List<Long> times = new ArrayList<>();
            try (ShardView view = fixture.shard.view()) {
                view.scan(new ShardView.Scan(ONLY_CPU, List.of("v"), 205, 804, ascending))
                        .forEachRemaining(run -> {
                            for (int row = 0; row < run.size(); row++) {
                                times.add(run.times()[row]);
                                assertThat(run.columns()[0].value(row))
                                        .isEqualTo(number(run.times()[row]));
                            }
                        });
            }
            List<Long> expected = new ArrayList<>(LongStream.range(205, 805).boxed().toList());
            if (!ascending) {
                Collections.reverse(expected);
            }
            assertThat(times).isEqualTo(expected);
        }
    }

    @Test
    void aNarrowScanReadsOnlyBlocksInItsRange() throws IOException {
        Fixture fixture = new Fixture(6, new TestOptions().rowsPerBlock(10).build());
        Rows.Builder rows = Rows.builder();
        for (int i = 0; i < 500; i++) {
            rows.add(CPU, i, stamp(5), Map.of("v", number(i)));
        }
        fixture.store(rows.build());
        fixture.shard.flush();
        for (boolean ascending : List.of(true, false)) {
            long before = fixture.shard.blocksRead();
            try (ShardView view = fixture.shard.view()) {
                var runs =
                        view.scan(
                                new ShardView.Scan(
                                        new SeriesPredicate.SeriesIs(CPU),
                                        List.of("v"),
                                        205,
                                        214,
                                        ascending));
                SeriesColumns run = runs.next();
                assertThat(run.size()).isEqualTo(10);
                assertThat(run.times()[0]).isEqualTo(ascending ? 205 : 214);
                assertThat(runs.hasNext()).isFalse();
            }
            assertThat(fixture.shard.blocksRead() - before).isEqualTo(2);
        }
    }

    /** As behind an import by three clients at once. */
    @Test
    void fewRowsOfFilesThatOverlapTakeFewBlocks() throws IOException {
        Fixture fixture = new Fixture(6, new TestOptions().rowsPerBlock(10).build());
        for (int file = 0; file < 3; file++) {
            Rows.Builder rows = Rows.builder();
            for (int row = 0; row < 100; row++) {
                int time = file + 3 * row;
                rows.add(CPU, time, stamp(5), Map.of("v", number(time)));
            }
            fixture.store(rows.build());
            fixture.shard.flush();
        }
        assertThat(timesOf(fixture, 1, false)).startsWith(299L);
        assertThat(fixture.shard.blocksRead()).isZero();
        assertThat(timesOf(fixture, 1, true)).startsWith(0L);
        assertThat(fixture.shard.blocksRead()).isZero();
        assertThat(timesOf(fixture, 3, false)).startsWith(299L, 298L, 297L);
        assertThat(fixture.shard.blocksRead()).isEqualTo(3);
    }

    private static List<Long> timesOf(Fixture fixture, int rowsMax, boolean ascending)
            throws IOException {
        List<Long> times = new ArrayList<>();
        try (ShardView view = fixture.shard.view()) {
            view.scan(
                            new ShardView.Scan(
                                    ONLY_CPU,
                                    List.of("v"),
                                    0,
                                    1_000,
                                    ascending,
                                    rowsMax,
                                    List.of()))
                    .forEachRemaining(run -> {
                        for (long time : run.times()) {
                            times.add(time);
                        }
                    });
        }
        return times;
    }

    @Test
    void rowsOutsideOfRangesAreLeftOutAndSoAreTheirBlocks() throws IOException {
        Fixture fixture = new Fixture(6, new TestOptions().rowsPerBlock(200).build());
        Rows.Builder rows = Rows.builder();
        for (int i = 0; i < 600; i++) {
            rows.add(CPU, i, stamp(5), Map.of("v", integer(i), "w", number(i / 2.0)));
        }
        fixture.store(rows.build());
        fixture.shard.flush();
        for (boolean ascending : List.of(true, false)) {
            long before = fixture.shard.blocksRead();
            assertThat(timesWithin(fixture, new FieldRange("v", 395, 401), ascending))
                    .containsExactlyInAnyOrder(395L, 396L, 397L, 398L, 399L, 400L, 401L);
            assertThat(fixture.shard.blocksRead() - before).isEqualTo(2);
        }
        // Its winner lies outside: what is written over must not come back.
        fixture.store(Rows.builder().add(CPU, 396, stamp(6), Map.of("v", integer(7))).build());
        assertThat(timesWithin(fixture, new FieldRange("v", 396, 396), true)).isEmpty();
    }

    /** The times of rows whose v keeps to a range, out of a scan that is told of it. */
    private static List<Long> timesWithin(Fixture fixture, FieldRange range, boolean ascending)
            throws IOException {
        List<Long> times = new ArrayList<>();
        try (ShardView view = fixture.shard.view()) {
            view.scan(
                            new ShardView.Scan(
                                    ONLY_CPU,
                                    List.of("w", "v"),
                                    0,
                                    1_000,
                                    ascending,
                                    Long.MAX_VALUE,
                                    List.of(range)))
                    .forEachRemaining(run -> {
                        for (int row = 0; row < run.size(); row++) {
                            long v =
                                    ((FieldValue.IntegerValue) run.columns()[1].value(row)).value();
                            if (range.holds(v)) {
                                times.add(run.times()[row]);
                                assertThat(run.columns()[0].value(row))
                                        .isEqualTo(number(run.times()[row] / 2.0));
                            }
                        }
                    });
        }
        return times;
    }

    @Test
    void aFullCacheIsFlushedAndTheLogGoes() throws IOException {
        Fixture fixture = new Fixture(7, new TestOptions().cacheBytesMax(50_000).build());
        for (int i = 0; i < 60; i++) {
            fixture.store(60);
        }
        assertThat(fixture.blockFiles()).isNotEmpty();
        fixture.scheduler.runAll();
        assertThat(fixture.segments()).hasSizeLessThan(3);
        fixture.assertHolds();
    }

    @Test
    void aDroppedShardIsForgotten() throws IOException {
        Fixture fixture = new Fixture(8);
        fixture.store(60);
        fixture.engine.drop(TestEngine.SPEC.id());
        assertThat(fixture.engine.shards()).isEmpty();
        assertThat(fixture.disk.exists(fixture.dataFolder())).isFalse();
        fixture.crash();
        assertThat(fixture.shard.rowCount()).isZero();
        assertThat(fixture.shard.health()).isEqualTo(ShardHealth.WHOLE);
        fixture.store(5);
        fixture.engine.dropEmptyDatabase("nab");
        assertThat(fixture.shard.rowCount()).as("it has a shard").isPositive();
        fixture.engine.drop(TestEngine.SPEC.id());
        fixture.engine.dropEmptyDatabase("nab");
        assertThat(fixture.disk.files()).containsExactlyInAnyOrder("node.id", "shards.log");
    }
}
