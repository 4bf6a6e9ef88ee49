package io.annealdb.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.annealdb.storage.FileScrub;
import io.annealdb.storage.ShardHealth;
import io.annealdb.storage.testing.Fixture;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** The disk refuses a call while a damage is noted. */
class RefusedHealthTest {
    @Test
    void aCopyThatHasLostABlockIsNotWholeAfterTheNextStart() throws IOException {
        for (int call = 0; call < 40; call++) {
            Fixture fixture = new Fixture(call);
            fixture.store(100);
            fixture.shard.flush();
            long rows = fixture.shard.rowCount();
            fixture.disk.flipBit(fixture.blockFiles().get(0), 8 * 40);
            fixture.disk.refuseOnceAfter(call);
            catchThrowable(() -> scrub(fixture));
            fixture.disk.refuseOnceAfter(Long.MAX_VALUE);
            catchThrowable(() -> scrub(fixture));
            fixture.scheduler.runAll();

            fixture.restart();

            assertThat(fixture.shard.health())
                    .as("call %d; %d of %d rows", call, fixture.shard.rowCount(), rows)
                    .isEqualTo(ShardHealth.DAMAGED);
        }
    }

    private static void scrub(Fixture fixture) throws IOException {
        try (FileScrub file = fixture.shard.scrub().fileAfter("").orElseThrow()) {
            while (file.step(1 << 20) > 0) {}
        }
    }
}
