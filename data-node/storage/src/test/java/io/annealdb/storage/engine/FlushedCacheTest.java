package io.annealdb.storage.engine;

import static io.annealdb.storage.engine.CacheReliefTest.round;
import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.storage.PinnedFiles;
import io.annealdb.storage.testing.Fixture;
import io.annealdb.storage.testing.HookedDirectory;
import io.annealdb.storage.testing.TestEngine;
import io.annealdb.storage.testing.TestOptions;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Work on files that takes long keeps no cache in the heap that is flushed meanwhile. */
class FlushedCacheTest {
    private final Fixture fixture = new Fixture(1, new TestOptions().build());
    private int rounds;

    FlushedCacheTest() throws IOException {}

    /** Stores a row; the key that the cache alone refers to. */
    private WeakReference<SeriesKey> store() throws IOException {
        Rows rows = round(rounds++, 1, 1, "h");
        fixture.shard.store(rows);
        return new WeakReference<>(rows.seriesAt(0));
    }

    private boolean isFreedByAFlush() throws IOException {
        WeakReference<SeriesKey> cached = store();
        fixture.shard.flush();
        System.gc();
        return cached.refersTo(null);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMerge(boolean full) throws IOException {
        for (int file = 0; file < fixture.options.compactAtFiles(); file++) {
            store();
            fixture.shard.flush();
        }
        fixture.scheduler.forget();
        List<Boolean> freed = new ArrayList<>();
        fixture.reopenOn(
                HookedDirectory.onBlockFile(fixture.disk, () -> freed.add(isFreedByAFlush())));
        if (full) {
            fixture.shard.compactFully();
        } else {
            TestEngine.opened(fixture.shard).compact();
        }
        assertThat(freed).containsExactly(true);
        fixture.engine.close();
    }

    @Test
    void aCopy() throws IOException {
        store();
        try (PinnedFiles pinned = fixture.shard.pinFiles()) {
            assertThat(isFreedByAFlush()).isTrue();
            assertThat(pinned.files()).hasSize(1);
        }
        fixture.engine.close();
    }
}
