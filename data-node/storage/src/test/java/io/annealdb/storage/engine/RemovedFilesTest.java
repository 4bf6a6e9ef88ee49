package io.annealdb.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.annealdb.points.Rows;
import io.annealdb.storage.ShardHealth;
import io.annealdb.storage.WritesRefusedException;
import io.annealdb.storage.shard.HeldShard;
import io.annealdb.storage.testing.Fixture;
import io.annealdb.storage.testing.TestOptions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Somebody removes files or folders under a running engine. */
class RemovedFilesTest {
    private final List<Rows> written = new ArrayList<>();
    private Fixture fixture;

    @BeforeEach
    void aShardWithRowsInAFileInTheJournalAndInItsLog() throws IOException {
        written.clear();
        fixture = new Fixture(1, new TestOptions().manyShards(2_000, 10).build());
        store(20);
        fixture.shard.flush();
        store(3);
        store(400);
    }

    private void store(int count) throws IOException {
        Rows rows = fixture.rows.mixed(count);
        written.add(rows);
        fixture.store(rows);
    }

    private void remove(String name) throws IOException {
        String path = name.replace("DATA", fixture.dataFolder());
        assertThat(fixture.disk.exists(path)).as(path).isTrue();
        fixture.disk.remove(path);
        fixture.disk.forceFolder(path.substring(0, Math.max(0, path.lastIndexOf('/'))));
    }

    private void aMinutePasses() {
        for (int look = 0; look < FolderWatch.LOOKS_PER_ROUND; look++) {
            fixture.engine.letRest();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"wal", "journal", "shards.log", "node.id", "DATA/manifest", "DATA/deletes"})
    void whatMemoryKnowsIsWrittenAnew(String name) throws IOException {
        UUID folder = fixture.engine.folderId();
        remove(name);
        store(3);

        aMinutePasses();
        store(3);
        store(400);
        fixture.crash();

        assertThat(fixture.engine.folderId()).isEqualTo(folder);
        assertThat(fixture.shard.health()).as(fixture.shard.trouble()).isEqualTo(ShardHealth.WHOLE);
        fixture.assertHolds();
    }

    @ParameterizedTest
    @ValueSource(strings = {"wal", "journal", "data"})
    void aPowerCutMeanwhileLeavesNoShardThatMissesRowsAndCallsItselfWhole(String name)
            throws IOException {
        for (int step = 1; step < 40; step++) {
            aShardWithRowsInAFileInTheJournalAndInItsLog();
            remove(name);
            fixture.disk.crashAfter(step);
            aMinutePasses();

            fixture.crash();

            if (fixture.shard.health() == ShardHealth.WHOLE) {
                fixture.assertHolds();
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"data,false", "data,true", "BLOCK,false", "BLOCK,true"})
    void aShardWithoutABlockFileSaysSoAndIsFilledAgain(String name, boolean atRest)
            throws IOException {
        if (atRest) {
            fixture.shard.flush();
            assertThat(((HeldShard) fixture.shard).rest()).isTrue();
        }
        remove(name.replace("BLOCK", "DATA/000000000001.block"));

        fixture.shard.scrub().checkPresence();
        fixture.scheduler.runAll();

        assertThat(fixture.shard.health()).isNotEqualTo(ShardHealth.WHOLE);
        int losses = fixture.shard.losses();
        aMinutePasses();
        for (Rows rows : written) {
            fixture.shard.store(rows);
        }
        assertThat(fixture.shard.markWhole(losses)).as("the loss counts once").isTrue();
        fixture.crash();
        assertThat(fixture.shard.health()).isEqualTo(ShardHealth.WHOLE);
        fixture.assertHolds();
    }

    @ParameterizedTest
    @CsvSource({"wal,WHOLE", "DATA/manifest,DAMAGED", "DATA/deletes,DAMAGED"})
    void aClosedShardIsLookedAfterToo(String name, ShardHealth health) throws IOException {
        fixture.shard.flush();
        assertThat(((HeldShard) fixture.shard).rest()).isTrue();
        remove(name);

        aMinutePasses();

        assertThat(fixture.shard.health()).isEqualTo(health);
        fixture.crash();
        assertThat(fixture.shard.health()).isEqualTo(health);
        fixture.assertHolds();
    }

    @Test
    void anEmptiedFolderTakesNoWrites() throws IOException {
        for (String name : fixture.disk.list("")) {
            remove(name);
        }

        aMinutePasses();

        assertThat(fixture.engine.writeRefusal()).get().asString().contains("Stop the node");
        assertThatThrownBy(() -> store(3)).isInstanceOf(WritesRefusedException.class);
        assertThatThrownBy(fixture.shard.scrub()::checkPresence).hasMessageContaining("emptied");
        assertThat(fixture.shard.health()).as("it may be put back").isEqualTo(ShardHealth.WHOLE);
        assertThatThrownBy(fixture.shard::flush).hasMessageContaining("emptied");
        fixture.engine.close();
        assertThat(fixture.disk.list("")).isEmpty();
    }
}
