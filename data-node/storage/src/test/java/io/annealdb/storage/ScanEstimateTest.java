package io.annealdb.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.FieldValue;
import io.annealdb.points.Rows;
import io.annealdb.points.ScanEstimate;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.Stamp;
import io.annealdb.storage.testing.Fixture;
import io.annealdb.storage.testing.TestEngine;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What a shard says of a scan before it is read. */
class ScanEstimateTest {
    private static final int HOSTS = 300;
    private static final int ROWS = 20;

    private final Fixture fixture = new Fixture(1);
    private int shards;

    ScanEstimateTest() throws IOException {}

    /** Each host has a row at each of the times from the first on. */
    private Shard shard(int hosts, long firstTime) throws IOException {
        return shard(hosts, firstTime, ROWS);
    }

    private Shard shard(int hosts, long firstTime, int rowsOfHost) throws IOException {
        Rows.Builder rows = Rows.builder();
        for (int host = 0; host < hosts; host++) {
            for (int row = 0; row < rowsOfHost; row++) {
                rows.add(
                        SeriesKey.ofCanonical("m,host=h" + host),
                        firstTime + row,
                        new Stamp(1, 1, 1),
                        Map.of("v", new FieldValue.IntegerValue(row)));
            }
        }
        Shard shard = fixture.engine.openOrCreate(TestEngine.spec(100 + shards++));
        shard.store(rows.build());
        return shard;
    }

    private static ShardView.Scan scan(long from, long to, long rowsMax) {
        return new ShardView.Scan(
                new SeriesPredicate.Every(),
                List.of("v", "w"),
                from,
                to,
                false,
                rowsMax,
                List.of());
    }

    private static Optional<ScanEstimate> estimate(Shard shard, ShardView.Scan scan, int seriesMax)
            throws IOException {
        try (ShardView view = shard.view()) {
            return view.estimate(scan, seriesMax);
        }
    }

    @Test
    void someBlocksOfALongSeriesStandForAll() throws IOException {
        Shard shard = shard(1, 0, 12_000);
        shard.flush();
        ShardView.Scan scan = scan(1_500, 10_499, Long.MAX_VALUE);
        try (ShardView view = shard.view()) {
            long blocks = view.cost(scan.series(), scan.minTime(), scan.maxTime()).blocks();
            assertThat(blocks).isGreaterThan(5);
            assertThat(view.estimate(scan, 1)).contains(new ScanEstimate(1, blocks, 0, 9_000));
        }
    }

    @Test
    void rowsCountAsFarAsTheyAreInTheTime() throws IOException {
        Shard shard = shard(HOSTS, 0);
        ShardView.Scan lastFive = scan(ROWS - 5, 1_000, Long.MAX_VALUE);

        assertThat(estimate(shard, lastFive, HOSTS))
                .contains(new ScanEstimate(HOSTS, 0, 5 * HOSTS, 5 * HOSTS));
        shard.flush();
        assertThat(estimate(shard, lastFive, HOSTS))
                .contains(new ScanEstimate(HOSTS, HOSTS, 0, 5 * HOSTS));
    }

    @Test
    void aLimitedScanGivesNoMoreRowsThanItsEstimateCountsOn() throws IOException {
        Shard shard = shard(1, 0);
        shard.flush();
        try (ShardView view = shard.view()) {
            SeriesColumns run = view.scan(scan(0, 1_000, 3)).next();
            assertThat(run.times()).containsExactly(19, 18, 17);
            assertThat(run.columns()[1].bits()).as("of a field without values").isEmpty();
        }
    }

    @Test
    void seriesOfOtherShardsAreNotTooMany() throws IOException {
        Shard large = shard(HOSTS, 0);
        Shard small = shard(10, 100);

        assertThat(estimate(large, scan(0, 1_000, 1), HOSTS - 1)).isEmpty();
        assertThat(estimate(small, scan(0, 1_000, 1), 10).map(ScanEstimate::series)).contains(10L);
    }

    @Test
    void seriesThatHaveEndedAreNotTooMany() throws IOException {
        Shard shard = shard(3_000, 0);
        storeRowOfOneHost(shard, 500);

        assertThat(estimate(shard, scan(400, 600, 1), HOSTS))
                .contains(new ScanEstimate(1, 0, 1, 1));
    }

    private static void storeRowOfOneHost(Shard shard, long time) throws IOException {
        Rows.Builder late = Rows.builder();
        late.add(
                SeriesKey.ofCanonical("m,host=h1"),
                time,
                new Stamp(2, 1, 1),
                Map.of("v", new FieldValue.IntegerValue(1)));
        shard.store(late.build());
    }

    @Test
    void aSampleWithoutRowsDoesNotSayThatThereAreNone() throws IOException {
        Shard shard = shard(HOSTS, 0);
        storeRowOfOneHost(shard, 500);

        assertThat(estimate(shard, scan(400, 600, 1), HOSTS).orElseThrow().series()).isPositive();
    }

    @Test
    void whatANewerShardHasAnsweredIsLeftOut() throws IOException {
        Shard older = shard(HOSTS + 3, 0);
        Shard newer = shard(HOSTS, 100);
        ShardView.Scan newest = scan(0, 1_000, 1).limitedAcrossShards();
        try (ShardView view = newer.view()) {
            view.scan(newest).forEachRemaining(run -> {});
        }

        assertThat(estimate(older, newest, 10).map(ScanEstimate::series)).contains(3L);
    }
}
