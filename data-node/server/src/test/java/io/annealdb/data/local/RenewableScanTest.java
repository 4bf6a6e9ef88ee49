package io.annealdb.data.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.codahale.metrics.MetricRegistry;
import io.annealdb.data.image.FixedClusterView;
import io.annealdb.data.peer.ColumnStream;
import io.annealdb.data.testing.StepScheduler;
import io.annealdb.image.ClusterImage;
import io.annealdb.points.FieldRange;
import io.annealdb.points.FieldType;
import io.annealdb.points.FieldValue;
import io.annealdb.points.NodeId;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.ShardContent;
import io.annealdb.points.ShardId;
import io.annealdb.points.Stamp;
import io.annealdb.points.regex.TextPattern;
import io.annealdb.query.exec.Aggregation;
import io.annealdb.query.exec.NameQuestion;
import io.annealdb.query.exec.TotalsQuestion;
import io.annealdb.query.plan.CallSpec;
import io.annealdb.query.plan.ColumnRef;
import io.annealdb.query.plan.ReadTimes;
import io.annealdb.query.plan.TimeBuckets;
import io.annealdb.storage.EngineOptions;
import io.annealdb.storage.disk.SimulatedDirectory;
import io.annealdb.storage.engine.LocalEngine;
import io.annealdb.storage.shard.HeldShard;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Scans whose caches are flushed while their clients take their time. */
class RenewableScanTest {
    private static final NodeId SELF = new NodeId(1);
    private static final ShardId SHARD = new ShardId(5);
    private static final int HOSTS = 300;
    private static final int POINTS = 40;

    private final StepScheduler time = new StepScheduler(Instant.EPOCH);
    private final List<NodeId> withHints = new ArrayList<>();
    private HeldShard shard;
    private LocalReads reads;

    private record Point(SeriesKey series, long time) {}

    @BeforeEach
    void open() throws IOException {
        SimulatedDirectory disk = new SimulatedDirectory(new Random(1));
        LocalEngine engine =
                LocalEngine.open(EngineOptions.small(), disk, time, time, new MetricRegistry());
        OwnedShards shards = new OwnedShards(engine, SELF, "here:1");
        ClusterImage image = OneShardImage.of(engine.folderId(), 0, 1);
        shards.follow(image);
        shard = (HeldShard) engine.shard(SHARD).orElseThrow();
        reads =
                new LocalReads(
                        SELF,
                        new FixedClusterView(image),
                        shards,
                        copy -> withHints,
                        copy -> Optional.empty(),
                        LocalReads.Check.NONE,
                        time,
                        2);
        for (int at = 1; at <= POINTS; at++) {
            write("cpu", HOSTS, at);
            if (at == POINTS / 2) {
                shard.flush();
            }
        }
    }

    private void write(String measurement, int hosts, long at) throws IOException {
        Rows.Builder rows = Rows.builder();
        for (int host = 0; host < hosts; host++) {
            rows.add(
                    SeriesKey.of(measurement, Map.of("host", "h" + host)),
                    at,
                    new Stamp(1, 1, 1),
                    Map.of("v", new FieldValue.FloatValue(host)));
        }
        shard.store(rows.build());
    }

    private void flushMore() throws IOException {
        write("other", 1, 1);
        shard.flush();
    }

    private static ShardContent.Scan scan(boolean ascending, long rowsMax) {
        return new ShardContent.Scan(
                new SeriesPredicate.MeasurementIs("cpu"),
                List.of("v"),
                0,
                1_000,
                ascending,
                rowsMax,
                List.of());
    }

    private static void take(ColumnStream rows, int runs, List<Point> into) {
        for (int run = 0; run < runs && rows.hasNext(); run++) {
            SeriesColumns next = rows.next();
            for (int row = 0; row < next.size(); row++) {
                into.add(new Point(next.series(), next.times()[row]));
            }
        }
    }

    private List<Point> atOnce(ShardContent.Scan scan) {
        List<Point> all = new ArrayList<>();
        try (ColumnStream rows = reads.scan(SHARD, scan, false)) {
            take(rows, Integer.MAX_VALUE, all);
        }
        return all;
    }

    /** With a new view after every few runs, and before the first. */
    private List<Point> renewedOften(ShardContent.Scan scan) throws IOException {
        List<Point> all = new ArrayList<>();
        try (ColumnStream rows = reads.scan(SHARD, scan, false)) {
            do {
                flushMore();
                assertThat(reads.releaseOutdatedScans()).isOne();
                take(rows, 47, all);
            } while (rows.hasNext());
        }
        return all;
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void noRowComesTwiceOrIsSkipped(boolean ascending) throws IOException {
        List<Point> expected = atOnce(scan(ascending, Long.MAX_VALUE));
        assertThat(expected).hasSize(HOSTS * POINTS);
        assertThat(renewedOften(scan(ascending, Long.MAX_VALUE))).isEqualTo(expected);
    }

    @Test
    void seriesThatWereReadAheadDoNotCountAsAnswered() throws IOException {
        assertThat(renewedOften(scan(false, 1).limitedAcrossShards()))
                .doesNotHaveDuplicates()
                .containsAll(atOnce(scan(false, 1)));
    }

    @Test
    void aScanKeepsItsViewWhileThatCostsLittle() throws IOException {
        try (ColumnStream rows = reads.scan(SHARD, scan(true, Long.MAX_VALUE), false)) {
            assertThat(reads.releaseOutdatedScans()).as("nothing is flushed").isZero();
            write("cpu", HOSTS, POINTS + 1);
            shard.flush();
            assertThat(reads.boundOutdatedScans()).isZero();
            List<Point> all = new ArrayList<>();
            take(rows, Integer.MAX_VALUE, all);
            assertThat(all).hasSize(HOSTS * POINTS);
        }
        assertThat(reads.releaseOutdatedScans()).isZero();
    }

    @Test
    void aScanThatNobodyReadsGivesUpItsViewAllTheSame() throws IOException {
        try (ColumnStream rows = reads.scan(SHARD, scan(true, Long.MAX_VALUE), false)) {
            List<Point> all = new ArrayList<>();
            take(rows, 1, all);
            shard.flush();
            assertThat(shard.rest()).as("its files are read").isFalse();
            assertThat(reads.releaseOutdatedScans()).isOne();
            assertThat(shard.rest()).isTrue();
            withHints.add(new NodeId(2));
            take(rows, Integer.MAX_VALUE, all);
            assertThat(all).hasSize(HOSTS * POINTS);
        }
    }

    @Test
    void aSearchThatFindsNothingCanBeEndedAlsoInANewView() throws IOException {
        ShardContent.Scan nothing =
                new ShardContent.Scan(
                        new SeriesPredicate.MeasurementIs("cpu"),
                        List.of("v"),
                        0,
                        1_000,
                        true,
                        Long.MAX_VALUE,
                        List.of(new FieldRange("v", -2, -1)));
        AtomicInteger checks = new AtomicInteger();
        try (ColumnStream rows = reads.scan(SHARD, nothing, false)) {
            rows.setCheckpoint(() -> {
                if (checks.incrementAndGet() > 2) {
                    throw new CancellationException();
                }
            });
            shard.flush();
            assertThat(reads.releaseOutdatedScans()).isOne();
            assertThatThrownBy(rows::hasNext).isInstanceOf(CancellationException.class);
        }
        assertThat(atOnce(nothing)).isEmpty();
        assertThat(shard.rest()).as("no view is left open").isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSearchAmongNamesCanBeEnded(boolean flushed) throws IOException {
        write("many", 1_000, 1);
        if (flushed) {
            shard.flush();
        }
        SeriesPredicate search =
                new SeriesPredicate.TagMatches("host", TextPattern.compile("nowhere"));
        Runnable killed =
                () -> {
                    throw new CancellationException();
                };
        try (ColumnStream rows =
                reads.scan(
                        SHARD,
                        new ShardContent.Scan(search, List.of("v"), 0, 1_000, true),
                        false)) {
            rows.setCheckpoint(killed);
            assertThatThrownBy(rows::hasNext).isInstanceOf(CancellationException.class);
        }
        assertThatThrownBy(() ->
                        reads.ask(
                                SHARD,
                                new NameQuestion.Measurements(search),
                                false,
                                bytes -> killed.run()))
                .isInstanceOf(CancellationException.class);
        shard.flush();
        assertThat(shard.rest()).as("no view is left open").isTrue();
    }

    @Test
    void totalsByStatisticsAlonePassCheckpoints() throws IOException {
        write("many", 6_400, 1);
        shard.flush();
        CallSpec.Aggregate count =
                new CallSpec.Aggregate(
                        "count", new ColumnRef("v", FieldType.FLOAT, false), 0, List.of(), 0);
        Aggregation what =
                new Aggregation(
                        List.of(), List.of(count), new ReadTimes(0, 9, TimeBuckets.NONE, true, 0));
        AtomicInteger checks = new AtomicInteger();

        reads.ask(
                        SHARD,
                        new TotalsQuestion(new SeriesPredicate.MeasurementIs("many"), what),
                        false,
                        bytes -> checks.incrementAndGet())
                .close();

        assertThat(checks).hasValueBetween(100, 1_000);
    }
}
