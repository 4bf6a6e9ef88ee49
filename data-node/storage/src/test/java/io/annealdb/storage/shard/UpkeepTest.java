package io.annealdb.storage.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.Delete;
import io.annealdb.points.FieldValue;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.Stamp;
import io.annealdb.points.digest.CellSet;
import io.annealdb.points.digest.SettledCells;
import io.annealdb.storage.Forgetting;
import io.annealdb.storage.RewritePace;
import io.annealdb.storage.shard.state.Merge;
import io.annealdb.storage.testing.Fixture;
import io.annealdb.storage.testing.HookedDirectory;
import io.annealdb.storage.testing.TestEngine;
import io.annealdb.storage.testing.TestOptions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class UpkeepTest {
    private static Fixture withAFileAndADelete() throws IOException {
        Fixture fixture = new Fixture(1);
        fixture.store(30);
        fixture.shard.flush();
        fixture.shard.store(fixture.rows.delete(fixture.rows.nextStamp()));
        return fixture;
    }

    /** Else one delete over years would keep all their shards open. */
    @Test
    void aShardRestsWhileItWaitsForItsMergeAndAfterIt() throws IOException {
        Fixture fixture = withAFileAndADelete();
        List<String> before = fixture.blockFiles();
        fixture.shard
                .settling()
                .adopt(SettledCells.NONE.adopt(fixture.rows.nextStamp().hlc(), CellSet.NONE));
        HeldShard held = (HeldShard) fixture.shard;
        assertThat(held.rest()).isTrue();
        fixture.scheduler.runAll();
        assertThat(held.isOpen()).isFalse();
        assertThat(fixture.blockFiles()).doesNotContainAnyElementsOf(before);
    }

    /** On a full disk each idle shard began again every few seconds. */
    @Test
    void aMergeThatFailedIsTriedAgainOnlyOnceTheShardHasChanged() throws IOException {
        Fixture fixture = withAFileAndADelete();
        fixture.engine.close();
        fixture.scheduler.forget();
        int[] tries = {0};
        LocalShard shard =
                TestEngine.opened(
                        TestEngine.open(
                                        HookedDirectory.onEachBlockFile(
                                                fixture.disk,
                                                () -> {
                                                    tries[0]++;
                                                    throw new IOException("the disk is full");
                                                }),
                                        fixture.options,
                                        fixture.scheduler)
                                .openOrCreate(TestEngine.SPEC));
        shard.settling()
                .adopt(SettledCells.NONE.adopt(fixture.rows.nextStamp().hlc(), CellSet.NONE));
        for (int look = 0; look < 3; look++) {
            fixture.scheduler.runAll();
            shard.upkeep().lookWhileIdle();
        }
        assertThat(tries[0]).isEqualTo(1);
        shard.upkeep().look();
        fixture.scheduler.runAll();
        assertThat(tries[0]).isEqualTo(2);
    }

    @Test
    void smallFilesAreMergedWhileAPurgeFails() throws IOException {
        Fixture fixture = withAFileAndADelete();
        for (int file = 0; file < fixture.options.compactAtFiles(); file++) {
            fixture.store(5);
            fixture.shard.flush();
        }
        fixture.reopenOn(
                HookedDirectory.onBlockFile(
                        fixture.disk,
                        () -> {
                            throw new IOException("the disk has no room for all files");
                        }));
        fixture.shard
                .settling()
                .adopt(SettledCells.NONE.adopt(fixture.rows.nextStamp().hlc(), CellSet.NONE));
        TestEngine.opened(fixture.shard).upkeep().run(Merge.FULL);
        assertThat(fixture.blockFiles()).hasSizeLessThan(fixture.options.compactAtFiles());
    }

    @Test
    void shortSeriesCountForThePaceOfAMergeAndDeletedOnesReachIt() throws IOException {
        Fixture fixture = new Fixture(1, new TestOptions().cacheBytesMax(64L << 20).build());
        Rows.Builder rows = Rows.builder();
        for (int series = 0; series < 200; series++) {
            rows.add(
                    SeriesKey.ofCanonical((series < 100 ? "gone" : "kept") + ",id=" + series),
                    0,
                    new Stamp(1, 1, 1),
                    Map.of("v", new FieldValue.FloatValue(series)));
        }
        fixture.store(rows.build());
        fixture.shard.flush();
        SeriesPredicate gone = new SeriesPredicate.MeasurementIs("gone");
        fixture.shard.store(new Delete(new Stamp(2, 1, 1), gone, 0, 0));
        List<Long> written = new ArrayList<>();
        try (Forgetting forgetting = fixture.shard.forgetting(1)) {
            forgetting.add(0, fixture.rows.mixed(1), RewritePace.FREE);
            forgetting.commit((values, bytes) -> written.add(bytes));
        }
        assertThat(written).hasSize(200).filteredOn(bytes -> bytes > 0).hasSize(100);
    }
}
