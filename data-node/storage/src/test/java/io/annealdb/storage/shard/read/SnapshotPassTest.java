package io.annealdb.storage.shard.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.FieldValue;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.Stamp;
import io.annealdb.points.digest.GridGeometry;
import io.annealdb.points.digest.SeriesPass;
import io.annealdb.points.digest.StampSums;
import io.annealdb.storage.Shard;
import io.annealdb.storage.ShardView;
import io.annealdb.storage.disk.SimulatedDirectory;
import io.annealdb.storage.engine.LocalEngine;
import io.annealdb.storage.testing.StepScheduler;
import io.annealdb.storage.testing.TestEngine;
import io.annealdb.storage.testing.TestOptions;
import java.io.IOException;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Each series has one block, with a point in each window. */
class SnapshotPassTest {
    private static final int SERIES = 200;
    private static final int LAST_WINDOW = GridGeometry.WINDOWS - 1;
    private static final long ALL_BUCKETS = -1;

    private final LocalEngine engine =
            TestEngine.open(
                    new SimulatedDirectory(new Random(1)),
                    new TestOptions().build(),
                    new StepScheduler());
    private final Shard shard = engine.openOrCreate(TestEngine.spec(1));

    SnapshotPassTest() throws IOException {
        GridGeometry grid = shard.spec().grid();
        Rows.Builder rows = Rows.builder();
        for (int window = 0; window <= LAST_WINDOW; window++) {
            for (int series = 0; series < SERIES; series++) {
                rows.add(
                        SeriesKey.ofCanonical("m,host=h" + series),
                        grid.range().start() + window * grid.windowNanos(),
                        new Stamp(1 + window, 1, 1),
                        Map.of("v", new FieldValue.IntegerValue(series)));
            }
        }
        shard.store(rows.build());
        shard.flush();
    }

    @AfterEach
    void close() throws IOException {
        engine.close();
    }

    @Test
    void countsOfWholeBlocksReadNone() throws IOException {
        long points = 0;
        try (ShardView view = shard.view()) {
            SeriesPass pass = view.pass(new SeriesPass.Scope(0, LAST_WINDOW, ALL_BUCKETS));
            while (pass.next()) {
                points += pass.count().orElseThrow().points();
            }
        }

        assertThat(points).isEqualTo(SERIES * GridGeometry.WINDOWS);
        assertThat(shard.blocksRead()).isZero();
    }

    @Test
    void sumsByStampOfManyWindowsReadEachBlockOnce() throws IOException {
        try (ShardView view = shard.view()) {
            var scope = StampSums.Scope.ofWindows(1, LAST_WINDOW - 1, ALL_BUCKETS, 100);
            assertThat(view.stampSums(scope, stamp -> true).orElseThrow().sums())
                    .hasSize(GridGeometry.WINDOWS - 2);
        }

        assertThat(shard.blocksRead()).isEqualTo(SERIES);
    }
}
