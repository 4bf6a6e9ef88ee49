package io.annealdb.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.Delete;
import io.annealdb.points.digest.CellSet;
import io.annealdb.points.digest.SettledCells;
import io.annealdb.storage.EngineOptions;
import io.annealdb.storage.Fence;
import io.annealdb.storage.Shard;
import io.annealdb.storage.ShardHealth;
import io.annealdb.storage.disk.SimulatedDirectory;
import io.annealdb.storage.shard.HeldShard;
import io.annealdb.storage.testing.Fixture;
import io.annealdb.storage.testing.TestEngine;
import io.annealdb.storage.testing.TestOptions;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Shards that a start leaves closed: what is known of them, and when their damage is found. */
class ClosedAtStartTest {
    private static final EngineOptions NONE_OPENED = new TestOptions().manyShards(0, 0).build();

    private final Fixture fixture = new Fixture(1, NONE_OPENED);

    ClosedAtStartTest() throws IOException {
        for (int file = 0; file < 2; file++) {
            fixture.store(100);
            fixture.shard.flush();
        }
    }

    private HeldShard shard() {
        return (HeldShard) fixture.shard;
    }

    private List<Object> known() {
        return List.of(
                shard().bytes(),
                shard().rowCount(),
                shard().highestStamp(),
                shard().settling().fence(),
                shard().settling().settled());
    }

    @Test
    void whatIsKnownOfAClosedShardIsWhatTheOpenOneSays() throws IOException {
        Delete delete = fixture.rows.delete(fixture.rows.nextStamp());
        shard().store(delete);
        fixture.model.store(delete);
        shard().settling().fence(new Fence("ring-1", fixture.rows.closedStamp(), 1));
        List<Object> whileOpen = known();

        fixture.crash();

        assertThat(known()).isEqualTo(whileOpen);
        assertThat(shard().isUnchecked()).isTrue();
        assertThat(shard().restsUnmerged()).isTrue();
        assertThat(shard().deletes()).containsExactly(delete);
        fixture.assertHolds();
    }

    @Test
    void aShardThatIsOpenedForItsRootOrItsSeriesIsClosedAtOnce() throws IOException {
        fixture.restart();
        assertThat(shard().root()).isEqualTo(fixture.model.root());
        assertThat(shard().isOpen()).isFalse();

        fixture.restart();
        assertThat(shard().seriesIds().isEmpty()).isFalse();
        assertThat(shard().isOpen()).isFalse();
    }

    @Test
    void rowsInTheLogAreReplayedAtTheStart() throws IOException {
        fixture.store(10);
        fixture.crash();
        assertThat(shard().isOpen()).isTrue();
        fixture.assertHolds();
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.block", "manifest", "deletes", ".log"})
    void aFileThatIsGoneOrDamagedIsFoundAtTheStart(String name) throws IOException {
        String path =
                fixture.disk.files().stream()
                        .filter(file -> file.contains("/autogen/") && file.endsWith(name))
                        .findAny()
                        .orElseThrow();
        SimulatedDirectory.Backup whole = fixture.disk.backUp();
        fixture.disk.remove(path);
        fixture.disk.forceFolder(path.substring(0, path.lastIndexOf('/')));
        fixture.crash();
        assertThat(shard().health()).as("gone").isNotEqualTo(ShardHealth.WHOLE);

        fixture.engine.close();
        fixture.disk.putBack(whole);
        fixture.disk.flipBit(path, 8 * fixture.disk.sizeOf(path) - 20);
        fixture.crash();
        assertThat(shard().health()).as("damaged").isNotEqualTo(ShardHealth.WHOLE);
    }

    @Test
    void whatACrashHasLeftIsRemovedAtTheStart() throws IOException {
        String left = fixture.dataFolder() + "/000000000003.block.tmp";
        fixture.disk.put(left, new byte[3]);
        fixture.restart();
        assertThat(fixture.disk.files()).doesNotContain(left);
    }

    @Test
    void aDamagedFooterIsFoundSoonAfterTheStart() throws IOException {
        String path = fixture.blockFiles().get(0);
        fixture.disk.flipBit(path, 8 * firstSectionOf(path));
        fixture.crash();
        assertThat(shard().health()).isEqualTo(ShardHealth.WHOLE);

        fixture.engine.letRest();

        assertThat(shard().health()).isEqualTo(ShardHealth.DAMAGED);
    }

    /** Its offset is the first number of the tail: docs/format/block-file.md. */
    private long firstSectionOf(String path) {
        byte[] content = fixture.disk.contentOf(path);
        int tail = content.length - (6 * 20 + 72 + 4 + 6);
        return ByteBuffer.wrap(content).order(ByteOrder.LITTLE_ENDIAN).getLong(tail);
    }

    @Test
    void theNewestAreOpenedAtTheStartAndTheOthersSomeAtATime() throws IOException {
        int count = HeldShards.OPENED_AT_START + ShardChecks.AT_ONCE + 3;
        for (int id = 1; id <= count; id++) {
            Shard shard = fixture.engine.openOrCreate(TestEngine.spec(id));
            shard.store(fixture.rows.mixed(3));
        }
        fixture.engine.close();
        fixture.scheduler.forget();
        LocalEngine engine =
                TestEngine.open(fixture.disk, new TestOptions().build(), fixture.scheduler);

        assertThat(unchecked(engine)).hasSize(count - HeldShards.OPENED_AT_START);
        engine.letRest();
        assertThat(unchecked(engine)).containsExactly(1L, 2L, 3L);
        engine.letRest();
        assertThat(unchecked(engine)).isEmpty();
        assertThat(engine.shards()).noneMatch(shard -> ((HeldShard) shard).isOpen());
    }

    private static List<Long> unchecked(LocalEngine engine) {
        return engine.shards().stream()
                .filter(shard -> ((HeldShard) shard).isUnchecked())
                .map(shard -> shard.spec().id().value())
                .toList();
    }

    @Test
    void aPurgeThatWasWaitingIsNotForgotten() throws IOException {
        fixture.shard.compactFully();
        shard().store(fixture.rows.delete(fixture.rows.nextStamp()));
        fixture.restart();
        assertThat(shard().restsUnmerged()).as("its delete has not settled").isFalse();

        shard().settling()
                .adopt(SettledCells.NONE.adopt(shard().highestStamp().hlc(), CellSet.NONE));
        fixture.scheduler.forget();
        fixture.crash();
        assertThat(shard().restsUnmerged()).isTrue();

        shard().mergeCold();
        fixture.scheduler.runAll();
        fixture.restart();
        assertThat(shard().restsUnmerged()).isFalse();
    }
}
