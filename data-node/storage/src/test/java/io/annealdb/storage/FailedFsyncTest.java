package io.annealdb.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.annealdb.points.Delete;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.Stamp;
import io.annealdb.points.digest.CellSet;
import io.annealdb.points.digest.ShardRoot;
import io.annealdb.storage.disk.Directory;
import io.annealdb.storage.log.LogFormat;
import io.annealdb.storage.log.RecordFile;
import io.annealdb.storage.shard.HeldShard;
import io.annealdb.storage.testing.Fixture;
import io.annealdb.storage.testing.TestOptions;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a failed fsync has left in memory or in the page cache is never taken for durable. */
class FailedFsyncTest {
    private static final long R = 1L << 50;

    private static final Delete DELETE =
            new Delete(
                    new Stamp(R - 1, 1, 1),
                    new SeriesPredicate.Every(),
                    Long.MIN_VALUE,
                    Long.MAX_VALUE);

    private Fixture fixture;

    @BeforeEach
    void someRows() throws IOException {
        fixture = new Fixture(1);
        fixture.store(30);
        fixture.shard.flush();
        fixture.store(3);
    }

    private void failToStore(Rows rows) {
        fixture.disk.refuseNextFsync();
        assertThatThrownBy(() -> fixture.shard.store(rows)).isInstanceOf(IOException.class);
    }

    private void failToDelete() {
        fixture.disk.refuseNextFsync();
        assertThatThrownBy(() -> fixture.shard.store(DELETE)).isInstanceOf(IOException.class);
    }

    private void assertRootSurvivesACrash(ShardRoot root) throws IOException {
        fixture.crash();
        assertThat(fixture.shard.health()).isEqualTo(ShardHealth.WHOLE);
        assertThat(fixture.shard.root()).isEqualTo(root);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void whatARepairHasCountedIsDurable(boolean delete) throws IOException {
        if (delete) {
            failToDelete();
        } else {
            failToStore(fixture.rows.mixed(5));
        }
        ShardRoot answered = fixture.shard.root();
        fixture.shard.settling().rememberAnswer("ring-1", R, CellSet.NONE, answered);
        assertRootSurvivesACrash(answered);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void aJournalSegmentWhoseNameWasNotDurableDamagesNoShard(long seed) throws IOException {
        fixture = new Fixture(seed, new TestOptions().manyShards(10_000, 0).build());
        fixture.store(3);
        fixture.engine.close();
        try (Directory.AppendFile segment = fixture.disk.append("journal/000000000003.journal")) {
            segment.write(ByteBuffer.wrap(RecordFile.header(LogFormat.JOURNAL, 0)));
            segment.force();
        }
        fixture.open();

        fixture.store(300); // too many for the journal
        fixture.shard.flush();

        fixture.crash();

        fixture.assertHolds();
        assertThat(fixture.shard.health()).isEqualTo(ShardHealth.WHOLE);
    }

    @Test
    void whatHasSettledIsDurable() throws IOException {
        failToStore(fixture.rows.mixed(5));
        ShardRoot certified = fixture.shard.root();
        assertThat(fixture.shard.settling().adopt(R, certified, CellSet.NONE)).isTrue();
        assertRootSurvivesACrash(certified);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDeleteThatComesAgainIsWrittenAgain(boolean restarted) throws IOException {
        fixture.shard.flush();
        failToDelete();
        if (restarted) {
            fixture.restart();
        } else {
            assertThat(((HeldShard) fixture.shard).rest()).isTrue();
        }
        fixture.shard.store(DELETE);
        fixture.crash();
        assertThat(fixture.shard.deletes()).containsExactly(DELETE);
    }
}
