package io.annealdb.storage.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.FieldValue;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.Stamp;
import io.annealdb.storage.EngineOptions;
import io.annealdb.storage.testing.Fixture;
import io.annealdb.storage.testing.HookedDirectory;
import io.annealdb.storage.testing.TestEngine;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class ReadsBesideFlushTest {
    /** Of few times, which the rows of another batch have too. */
    private static Rows numbers(Fixture fixture, String field) {
        Rows.Builder rows = Rows.builder();
        Stamp stamp = new Stamp(Stamp.hlcOf(1_000, fixture.random.nextInt(100)), 1, 1);
        for (int host = 0; host < 10; host++) {
            rows.add(
                    SeriesKey.of("m", Map.of("host", "h" + host)),
                    TestEngine.GRID.range().start() + fixture.random.nextInt(3),
                    stamp,
                    Map.of(field, new FieldValue.IntegerValue(fixture.random.nextInt(1_000))));
        }
        return rows.build();
    }

    @Test
    void rowsOfTheCacheThatIsFlushedAndOfTheNextOneAreMerged() throws IOException {
        for (int seed = 0; seed < 5; seed++) {
            Fixture fixture = new Fixture(seed, EngineOptions.small());
            AtomicBoolean read = new AtomicBoolean();
            HookedDirectory.Hook meanwhile =
                    () -> {
                        fixture.store(numbers(fixture, "b"));
                        fixture.assertHolds();
                        read.set(true);
                    };
            fixture.reopenOn(HookedDirectory.onBlockFile(fixture.disk, meanwhile));
            fixture.store(numbers(fixture, "a"));

            fixture.shard.flush();

            assertThat(read).isTrue();
            fixture.assertHolds();
        }
    }
}
