package io.annealdb.storage;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.primitives.Longs;
import io.annealdb.points.FieldRange;
import io.annealdb.points.FieldValue;
import io.annealdb.points.RowPicker;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.SeriesSummary;
import io.annealdb.points.Stamp;
import io.annealdb.storage.testing.Fixture;
import io.annealdb.storage.testing.TestOptions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A scan with a filter gives the rows that meet it, stops at their limit, and is never silent. */
class FilteredScanTest {
    private static final int SERIES = 4;
    private static final int ROWS = 50_000;

    private static Shard shard;

    /** Each row has its time as its value. */
    @BeforeAll
    static void store() throws IOException {
        Fixture fixture = new Fixture(1);
        Rows.Builder rows = Rows.builder();
        Stamp stamp = fixture.rows.anyStamp();
        for (int series = 0; series < SERIES; series++) {
            SeriesKey key = SeriesKey.ofCanonical("m,s=" + series);
            for (long time = series; time < SERIES * ROWS; time += SERIES) {
                rows.add(key, time, stamp, Map.of("v", new FieldValue.IntegerValue(time)));
            }
        }
        shard = fixture.shard;
        shard.store(rows.build());
        shard.flush();
    }

    private record Multiples(long of) implements RowPicker {
        boolean meets(long value) {
            return value % of == 1;
        }

        @Override
        public SeriesColumns pick(SeriesColumns run) {
            int[] rows =
                    IntStream.range(0, run.size())
                            .filter(row -> meets(run.columns()[0].bits()[row]))
                            .toArray();
            return run.rows(rows, rows.length);
        }

        @Override
        public byte[] encode() {
            return new byte[0];
        }
    }

    private static List<Long> times(ShardView.Filter filter, boolean ascending) throws IOException {
        return times(shard, filter, ascending);
    }

    private static List<Long> times(Shard shard, ShardView.Filter filter, boolean ascending)
            throws IOException {
        ShardView.Scan scan =
                new ShardView.Scan(
                        new SeriesPredicate.Every(),
                        List.of("v"),
                        Long.MIN_VALUE,
                        Long.MAX_VALUE,
                        ascending,
                        Long.MAX_VALUE,
                        List.of(),
                        Optional.empty(),
                        Optional.of(filter));
        List<Long> times = new ArrayList<>();
        try (ShardView view = shard.view()) {
            view.scan(scan).forEachRemaining(run -> times.addAll(Longs.asList(run.times())));
        }
        return times;
    }

    /** With the rarest ones ranking is given up. */
    @ParameterizedTest
    @ValueSource(longs = {3, 101, 9_001, 70_001})
    void theFirstRowsOfAllSeriesAreAmongFewThatAreGiven(long every) throws IOException {
        Multiples picker = new Multiples(every);
        for (boolean ascending : List.of(true, false)) {
            Comparator<Long> order =
                    ascending ? Comparator.naturalOrder() : Comparator.reverseOrder();
            List<Long> first =
                    LongStream.range(0, SERIES * ROWS)
                            .filter(picker::meets)
                            .boxed()
                            .sorted(order)
                            .limit(10)
                            .toList();
            assertThat(
                            times(
                                    new ShardView.Filter(
                                            picker,
                                            10,
                                            Optional.of(ShardView.Ranking.byTags(List.of()))),
                                    ascending))
                    .containsAll(first)
                    .hasSizeLessThan(25);
        }
    }

    @Test
    void blocksThatAPickerDoesNotNeedAreNotDecoded() throws IOException {
        long wanted = 123_457;
        AtomicLong decoded = new AtomicLong();
        RowPicker one =
                new RowPicker() {
                    @Override
                    public SeriesColumns pick(SeriesColumns run) {
                        decoded.addAndGet(run.size());
                        int row = Longs.indexOf(run.times(), wanted);
                        return run.rows(new int[] {row}, row < 0 ? 0 : 1);
                    }

                    @Override
                    public Optional<Predicate<SeriesSummary>> unneededBlocks() {
                        return Optional.of(block ->
                                wanted < block.columns()[0].min()
                                        || block.columns()[0].max() < wanted);
                    }

                    @Override
                    public byte[] encode() {
                        return new byte[0];
                    }
                };

        assertThat(times(new ShardView.Filter(one, 10, Optional.empty()), true))
                .containsExactly(wanted);
        assertThat(decoded).hasValueLessThan(ROWS / 2);
    }

    @Test
    void theLimitOfASeriesCountsTheRowsThatArePicked() throws IOException {
        List<Long> times =
                times(new ShardView.Filter(new Multiples(1_001), 3, Optional.empty()), true);
        assertThat(times)
                .containsAll(
                        LongStream.range(0, 3 * SERIES).map(n -> n * 1_001 + 1).boxed().toList())
                .hasSizeLessThan(40);
    }

    @Test
    void measurementsAroundOneWhoseRankingIsGivenUpGiveTheirRowsOnce() throws IOException {
        Fixture fixture = new Fixture(2);
        Rows.Builder rows = Rows.builder();
        Stamp stamp = fixture.rows.anyStamp();
        int each = 160_000;
        for (int time = 0;
                time < 3 * each;
                time += time / each == 1 || time % each < 20 ? 1 : each - 20) {
            SeriesKey key = SeriesKey.ofCanonical("m" + time / each + ",s=" + time % 10);
            rows.add(key, time, stamp, Map.of("v", new FieldValue.IntegerValue(time)));
        }
        fixture.shard.store(rows.build());
        ShardView.Filter rare =
                new ShardView.Filter(
                        new Multiples(each), 5, Optional.of(ShardView.Ranking.byTags(List.of())));
        assertThat(times(fixture.shard, rare, true))
                .containsOnlyOnce(1L, each + 1L, 2L * each + 1)
                .hasSizeLessThan(10);
    }

    @Test
    void blocksWithoutAValueInTheRangePassCheckpoints() throws IOException {
        Fixture fixture = new Fixture(3, new TestOptions().rowsPerBlock(256).build());
        Rows.Builder rows = Rows.builder();
        Stamp stamp = fixture.rows.anyStamp();
        for (int time = 0; time < 65_536; time++) {
            rows.add(
                    SeriesKey.ofCanonical("m"),
                    time,
                    stamp,
                    Map.of("v", new FieldValue.IntegerValue(time % 2 * 2)));
        }
        fixture.shard.store(rows.build());
        fixture.shard.flush();
        ShardView.Scan ones =
                new ShardView.Scan(
                        new SeriesPredicate.Every(),
                        List.of("v"),
                        0,
                        65_536,
                        true,
                        Long.MAX_VALUE,
                        List.of(new FieldRange("v", 1, 1)));
        AtomicInteger checks = new AtomicInteger();

        try (ShardView view = fixture.shard.view()) {
            view.setCheckpoint(checks::incrementAndGet);
            assertThat(view.scan(ones)).isExhausted();
        }
        assertThat(checks).hasValueBetween(5, 50);
    }

    @Test
    void aScanThatPicksNothingShowsThatItGoesOn() throws IOException {
        assertThat(times(new ShardView.Filter(new Multiples(1), 1, Optional.empty()), true))
                .hasSizeBetween(2, 4);
    }
}
