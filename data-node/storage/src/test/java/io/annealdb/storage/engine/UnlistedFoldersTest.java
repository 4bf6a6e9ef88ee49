package io.annealdb.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.annealdb.points.Delete;
import io.annealdb.points.Rows;
import io.annealdb.points.ShardId;
import io.annealdb.storage.EngineOptions;
import io.annealdb.storage.ShardHealth;
import io.annealdb.storage.ShardSpec;
import io.annealdb.storage.disk.Directory;
import io.annealdb.storage.disk.SimulatedDirectory;
import io.annealdb.storage.shard.ShardFolders;
import io.annealdb.storage.testing.Fixture;
import io.annealdb.storage.testing.HookedDirectory;
import io.annealdb.storage.testing.StepScheduler;
import io.annealdb.storage.testing.TestEngine;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** No file outlives a shard, whenever its making or its end was cut short. */
class UnlistedFoldersTest {
    private static final ShardSpec SPEC = TestEngine.spec(8);
    private static final ShardId ID = SPEC.id();

    private static List<String> files(SimulatedDirectory disk) {
        return disk.files().stream().filter(path -> path.contains("/" + ID + "/")).toList();
    }

    @Test
    void aMakingThatAPowerCutEndedLeavesNothing() throws IOException {
        boolean finished = false;
        for (long step = 1; !finished; step++) {
            Fixture fixture = new Fixture(step);
            fixture.disk.crashAfter(step);
            try {
                fixture.engine.openOrCreate(SPEC);
            } catch (IOException e) {
                assertThat(fixture.disk.isOff()).isTrue();
            }
            finished = !fixture.disk.isOff();
            fixture.crash();
            assertThat(fixture.engine.shard(ID).isPresent())
                    .as("step %d left %s", step, files(fixture.disk))
                    .isEqualTo(!files(fixture.disk).isEmpty());
        }
    }

    @Test
    void aMakingThatAFullDiskEndedLeavesNothing() throws IOException {
        boolean finished = false;
        for (long room = 0; !finished; room += 7) {
            SimulatedDirectory disk = new SimulatedDirectory(new Random(room));
            LocalEngine engine = TestEngine.open(disk, EngineOptions.small(), new StepScheduler());
            disk.fillUpAfter(room);
            try {
                engine.openOrCreate(SPEC);
                finished = true;
            } catch (IOException e) {
                assertThat(files(disk)).isEmpty();
                disk.fillUpAfter(Long.MAX_VALUE);
                assertThat(engine.openOrCreate(SPEC).health()).isEqualTo(ShardHealth.WHOLE);
            }
        }
    }

    @Test
    void whatAFailedMakingLeftIsOnDiskBeforeItIsListed() throws IOException {
        String folder = ShardFolders.dataFolder(SPEC);
        for (int seed = 0; seed < 10; seed++) {
            SimulatedDirectory disk = new SimulatedDirectory(new Random(seed));
            boolean[] noDescriptors = {true};
            HookedDirectory.Hook refusal =
                    () -> {
                        if (noDescriptors[0] && disk.exists(folder + "/manifest")) {
                            throw new IOException("Too many open files");
                        }
                    };
            Directory failing =
                    HookedDirectory.onRemove(
                            HookedDirectory.onEachForceFolder(disk, refusal), folder, refusal);
            LocalEngine engine =
                    TestEngine.open(failing, EngineOptions.small(), new StepScheduler());
            assertThatThrownBy(() -> engine.openOrCreate(SPEC)).hasMessage("Too many open files");
            noDescriptors[0] = false;
            engine.openOrCreate(SPEC);

            disk.crash();
            LocalEngine next = TestEngine.open(disk, EngineOptions.small(), new StepScheduler());
            assertThat(next.shard(ID).orElseThrow().health()).isEqualTo(ShardHealth.WHOLE);
        }
    }

    @Test
    void aDropThatAPowerCutEndedIsDoneAgain() throws IOException {
        boolean finished = false;
        for (long step = 1; !finished; step++) {
            Fixture fixture = new Fixture(step);
            fixture.store(60);
            fixture.shard.flush();
            fixture.store(20);
            fixture.disk.crashAfter(step);
            try {
                fixture.engine.drop(fixture.shard.spec().id());
            } catch (IOException e) {
                assertThat(fixture.disk.isOff()).isTrue();
            }
            finished = !fixture.disk.isOff();
            fixture.scheduler.forget();
            fixture.disk.crash();
            LocalEngine engine = TestEngine.open(fixture.disk, fixture.options, fixture.scheduler);
            engine.shards().forEach(held -> drop(engine, held.spec().id())); // as meta's image says
            assertThat(fixture.disk.files())
                    .as("step %d", step)
                    .noneMatch(path -> path.startsWith(fixture.dataFolder() + "/"))
                    .noneMatch(path -> path.startsWith(fixture.logFolder() + "/"));
            engine.close();
        }
    }

    @Test
    void aDropThatFailsIsDoneAgainWithoutARestart() throws IOException {
        SimulatedDirectory disk = new SimulatedDirectory(new Random(1));
        Directory busy =
                HookedDirectory.onRemove(
                        disk,
                        ShardFolders.logFolder(SPEC),
                        () -> {
                            throw new IOException("busy");
                        });
        LocalEngine engine = TestEngine.open(busy, EngineOptions.small(), new StepScheduler());
        engine.openOrCreate(SPEC);
        assertThatThrownBy(() -> engine.drop(ID)).hasMessage("busy");
        assertThat(engine.unopened()).as("so the node finds it again").containsOnlyKeys(SPEC);
        engine.drop(ID);
        assertThat(engine.unopened()).isEmpty();
        assertThat(files(disk)).isEmpty();
    }

    @Test
    void aDroppedShardTakesNothingAnyMore() throws IOException {
        Fixture fixture = new Fixture(1);
        fixture.store(20);
        fixture.engine.drop(fixture.shard.spec().id());
        for (int attempt = 0; attempt < 3; attempt++) {
            Rows late = fixture.rows.mixed(5);
            Delete delete = fixture.rows.delete(fixture.rows.nextStamp());
            assertThatThrownBy(() -> fixture.shard.store(late)).isInstanceOf(IOException.class);
            assertThatThrownBy(() -> fixture.shard.store(delete)).isInstanceOf(IOException.class);
        }
        assertThat(fixture.disk.files()).noneMatch(path -> path.matches("(data|wal)/.*"));
    }

    @Test
    void theBeginOfACopyHoldsNoRows() throws IOException {
        Fixture fixture = new Fixture(1);
        fixture.disk.put("data/nab/autogen/8/incoming/5-6.part", new byte[3]);
        fixture.restart();
        assertThat(files(fixture.disk)).isEmpty();
    }

    private static void drop(LocalEngine engine, ShardId id) {
        try {
            engine.drop(id);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void whatHoldsRowsStaysForItsOwner() throws IOException {
        Fixture fixture = new Fixture(1);
        fixture.store(60);
        fixture.engine.close();
        fixture.disk.remove(ShardList.NAME);
        fixture.scheduler.forget();
        fixture.open();
        assertThat(fixture.shard.health()).isEqualTo(ShardHealth.MISSING);
        assertThat(fixture.shard.rowCount()).isPositive();
    }

    @Test
    void whatIsNotNamedLikeAShardStays() throws IOException {
        Fixture fixture = new Fixture(1);
        fixture.disk.makeFolder("data/hh/3");
        fixture.disk.append("data/hh/3/1.hints").close();
        fixture.restart();
        assertThat(fixture.disk.exists("data/hh/3/1.hints")).isTrue();
    }

    @Test
    void blockFilesWithoutAManifestStayForTheirOwnerToo() throws IOException {
        Fixture fixture = new Fixture(1);
        fixture.store(60);
        fixture.restart();
        fixture.engine.close();
        fixture.disk.remove(ShardList.NAME);
        fixture.disk.remove(fixture.dataFolder() + "/manifest");
        fixture.scheduler.forget();
        fixture.open();
        fixture.store(10);
        fixture.restart();
        fixture.assertHolds();
    }
}
