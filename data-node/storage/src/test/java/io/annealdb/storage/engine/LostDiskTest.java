package io.annealdb.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.ShardId;
import io.annealdb.points.digest.CellSet;
import io.annealdb.points.digest.ShardRoot;
import io.annealdb.storage.EngineOptions;
import io.annealdb.storage.Shard;
import io.annealdb.storage.ShardHealth;
import io.annealdb.storage.ShardSpec;
import io.annealdb.storage.disk.SimulatedDirectory;
import io.annealdb.storage.shard.HeldShard;
import io.annealdb.storage.shard.ShardFolders;
import io.annealdb.storage.testing.Fixture;
import io.annealdb.storage.testing.TestEngine;
import io.annealdb.storage.testing.TestOptions;
import java.io.IOException;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** An empty folder notes all shards that its node owns as missing, in one step. */
class LostDiskTest {
    private static final EngineOptions OPTIONS = new TestOptions().manyShards(1 << 16, 100).build();
    private static final List<ShardSpec> LOST =
            LongStream.range(10, 110).mapToObj(TestEngine::spec).toList();
    private static final ShardId FIRST = LOST.get(0).id();

    private static Fixture withLost(long seed) throws IOException {
        Fixture fixture = new Fixture(seed, OPTIONS);
        fixture.engine.beginAsMissing(LOST);
        return fixture;
    }

    private static Shard first(Fixture fixture) {
        return fixture.engine.shard(FIRST).orElseThrow();
    }

    @Test
    void theyTakeOneFsyncAndAreMissingAfterACrash() throws IOException {
        Fixture fixture = new Fixture(1, OPTIONS);
        long syncs = fixture.disk.syncs();

        fixture.engine.beginAsMissing(LOST);

        assertThat(fixture.disk.syncs() - syncs).isEqualTo(1);
        fixture.crash();
        assertThat(fixture.engine.shards())
                .filteredOn(shard -> shard.health() == ShardHealth.MISSING)
                .map(Shard::spec)
                .isEqualTo(LOST);
        assertThat(fixture.disk.list("data/nab/autogen"))
                .as("a start makes the folders of the newest alone")
                .hasSize(HeldShards.OPENED_AT_START);
    }

    @Test
    void oneIsMissingUntilItIsMarkedWholeWhereverACrashComes() throws IOException {
        boolean done = false;
        for (int steps = 0; !done; steps++) {
            Fixture fixture = withLost(steps);
            fixture.shard = first(fixture);
            fixture.disk.crashAfter(steps);
            boolean stored = false;
            try {
                fixture.store(20);
                stored = true;
                done = fixture.shard.markWhole(fixture.shard.losses());
            } catch (SimulatedDirectory.Crashed expected) {
                // It is tried again with a later crash.
            }
            fixture.crash();
            fixture.shard = first(fixture);
            if (stored) {
                fixture.assertHolds();
            }
            if (done || !stored) {
                assertThat(fixture.shard.health())
                        .as("after %d steps", steps)
                        .isEqualTo(done ? ShardHealth.WHOLE : ShardHealth.MISSING);
            }
        }
    }

    @Test
    void oneWithoutFoldersCanBeDroppedSetAsideAndBroughtBack() throws IOException {
        Fixture fixture = withLost(1);

        fixture.engine.keepDropped(FIRST);
        fixture.engine.drop(LOST.get(1).id());
        fixture.engine.setAside(LOST.get(2).id());
        fixture.crash();

        assertThat(fixture.engine.specs()).doesNotContainAnyElementsOf(LOST.subList(0, 3));
        assertThat(fixture.engine.openOrCreate(LOST.get(0)).health())
                .isEqualTo(ShardHealth.MISSING);
    }

    @Test
    void neitherACertificateNorAScrubOpensOne() throws IOException {
        Fixture fixture = withLost(1);
        fixture.store(5);
        ShardRoot certified = fixture.shard.root();
        Shard lost = first(fixture);

        assertThat(lost.settling().adopt(1, certified, CellSet.NONE)).isFalse();
        assertThat(lost.scrub().lastFile()).isEmpty();
        assertThat(lost.scrub().logs().damaged()).isZero();

        assertThat(fixture.disk.exists(ShardFolders.dataFolder(lost.spec()))).isFalse();
        assertThat(lost.settling().adopt(1, ShardRoot.EMPTY, CellSet.NONE)).isTrue();
    }

    @Test
    void whatOneHasAdoptedIsKeptThroughItsRest() throws IOException {
        HeldShard lost = (HeldShard) first(withLost(1));
        assertThat(lost.settling().adopt(5, ShardRoot.EMPTY, CellSet.NONE)).isTrue();

        assertThat(lost.rest()).isTrue();

        assertThat(lost.opened().settling().settled().reach(5, CellSet.ALL)).isTrue();
    }

    @Test
    void whatIsHeldStaysWhole() throws IOException {
        Fixture fixture = new Fixture(1, OPTIONS);

        fixture.engine.beginAsMissing(List.of(TestEngine.SPEC));

        assertThat(fixture.engine.openOrCreate(TestEngine.SPEC).health())
                .isEqualTo(ShardHealth.WHOLE);
    }

    @Test
    void rowsInTheJournalOfAShardThatWasGivenUpDoNotComeBack() throws IOException {
        Fixture fixture = new Fixture(1, OPTIONS);
        fixture.store(20);
        fixture.engine.openOrCreate(TestEngine.spec(8)).store(fixture.rows.mixed(5));
        fixture.engine.drop(TestEngine.SPEC.id());

        fixture.engine.beginAsMissing(List.of(TestEngine.SPEC));
        fixture.engine.openAsMissing(TestEngine.SPEC);
        fixture.crash();

        assertThat(fixture.shard.health()).isEqualTo(ShardHealth.MISSING);
        assertThat(fixture.shard.rowCount()).isZero();
    }
}
