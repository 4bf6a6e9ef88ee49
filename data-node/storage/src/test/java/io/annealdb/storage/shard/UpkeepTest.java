package io.annealdb.storage.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.digest.CellSet;
import io.annealdb.points.digest.SettledCells;
import io.annealdb.storage.testing.Fixture;
import io.annealdb.storage.testing.HookedDirectory;
import io.annealdb.storage.testing.TestEngine;
import java.io.IOException;
import java.util.List;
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
}
