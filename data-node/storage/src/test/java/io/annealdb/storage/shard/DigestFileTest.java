package io.annealdb.storage.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.Delete;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.storage.ShardHealth;
import io.annealdb.storage.ShardView;
import io.annealdb.storage.block.SideFiles;
import io.annealdb.storage.testing.Fixture;
import io.annealdb.storage.testing.ShardReads;
import io.annealdb.storage.testing.TestEngine;
import io.annealdb.storage.testing.TestOptions;
import java.io.IOException;
import java.util.Collections;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DigestFileTest {
    private Fixture fixture;

    @BeforeEach
    void sumOverlappingFiles() throws IOException {
        fixture =
                new Fixture(1, new TestOptions().seriesMap(1 << 16, 1).compactAtFiles(99).build());
        for (int file = 0; file < 3; file++) {
            fixture.store(300);
            fixture.shard.flush();
        }
        delete(100);
        assertThat(blocksForRootAfterCrash()).isPositive();
    }

    private void delete(long until) throws IOException {
        Delete delete = new Delete(fixture.rows.nextStamp(), new SeriesPredicate.Every(), 0, until);
        fixture.shard.store(delete);
        fixture.model.store(delete);
    }

    private long blocksForRootAfterCrash() throws IOException {
        fixture.crash();
        assertThat(fixture.shard.root()).isEqualTo(fixture.model.root());
        return fixture.shard.blocksRead();
    }

    @Test
    void aStartReadsNoBlockForTheRoot() throws IOException {
        assertThat(blocksForRootAfterCrash()).isZero();
    }

    @Test
    void itsSumsFollowAFlushWhereTheIndexesAreLoaded() throws IOException {
        fixture.crash();
        TestEngine.opened(fixture.shard).root();

        fixture.store(1);
        fixture.shard.flush();

        assertThat(fixture.shard.isSummed()).isTrue();
        assertThat(fixture.shard.root()).isEqualTo(fixture.model.root());
    }

    @Test
    void laterDeletesRowsAndFilesCount() throws IOException {
        delete(200);
        assertThat(blocksForRootAfterCrash()).isPositive();
        assertThat(blocksForRootAfterCrash()).isZero();
        delete(250);
        assertThat(fixture.shard.root()).isEqualTo(fixture.model.root());
        fixture.store(200);
        assertThat(blocksForRootAfterCrash()).isPositive();
        fixture.shard.flush();
        assertThat(blocksForRootAfterCrash()).isPositive();
        assertThat(blocksForRootAfterCrash()).isZero();
    }

    @Test
    void aDamagedOneIsWrittenAgain() throws IOException {
        fixture.disk.flipBit(
                SideFiles.path(Collections.min(fixture.blockFiles()), SideFiles.DIGEST), 8 * 200);
        assertThat(blocksForRootAfterCrash()).isPositive();
        assertThat(fixture.shard.health()).isEqualTo(ShardHealth.WHOLE);
        assertThat(blocksForRootAfterCrash()).isZero();
    }

    @Test
    void aLostFileIsNotHiddenByIt() throws IOException {
        fixture.engine.close();
        fixture.disk.remove(Collections.max(fixture.blockFiles()));
        fixture.open();
        try (ShardView view = fixture.shard.view()) {
            assertThat(fixture.shard.root().content().values())
                    .isEqualTo(ShardReads.versions(view).size())
                    .isLessThan(fixture.model.visible().size());
        }
    }
}
