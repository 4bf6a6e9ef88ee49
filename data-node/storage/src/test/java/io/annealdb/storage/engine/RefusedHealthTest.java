package io.annealdb.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.annealdb.storage.DamagedException;
import io.annealdb.storage.FileScrub;
import io.annealdb.storage.ShardHealth;
import io.annealdb.storage.testing.Fixture;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** The disk is full when a damage is noted. */
class RefusedHealthTest {
    @Test
    void aCopyThatHasLostABlockIsNotWholeAfterTheNextStart() throws IOException {
        Fixture fixture = new Fixture(1);
        fixture.store(100);
        fixture.shard.flush();
        fixture.disk.flipBit(fixture.blockFiles().get(0), 8 * 40);
        fixture.disk.fillUpAfter(0);
        assertThatThrownBy(() -> scrub(fixture)).isInstanceOf(DamagedException.class);
        fixture.disk.fillUpAfter(Long.MAX_VALUE);
        fixture.scheduler.runAll();
        assertThat(fixture.setAside()).isNotEmpty();

        fixture.crash();

        assertThat(fixture.shard.health()).isEqualTo(ShardHealth.DAMAGED);
    }

    private static void scrub(Fixture fixture) throws IOException {
        try (FileScrub file = fixture.shard.scrub().fileAfter("").orElseThrow()) {
            while (file.step(1 << 20) > 0) {}
        }
    }
}
