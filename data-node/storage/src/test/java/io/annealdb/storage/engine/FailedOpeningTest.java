package io.annealdb.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;

import com.codahale.metrics.MetricRegistry;
import io.annealdb.storage.Shard;
import io.annealdb.storage.ShardHealth;
import io.annealdb.storage.shard.HeldShard;
import io.annealdb.storage.testing.Fixture;
import io.annealdb.storage.testing.TestEngine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * An opening that fails half-way may have cleared away the damage that it found. The next one finds
 * nothing wrong, and must not call the shard whole.
 */
class FailedOpeningTest {
    private Instant now = Instant.EPOCH;

    private static void lose(Fixture fixture, String what) throws IOException {
        switch (what) {
            case "block" -> fixture.disk.cut(fixture.blockFiles().get(0), 10);
            case "deletes" -> fixture.disk.remove(fixture.dataFolder() + "/deletes");
            case "data" -> fixture.disk.remove(fixture.dataFolder());
            default -> fixture.disk.remove(fixture.logFolder());
        }
    }

    private LocalEngine start(Fixture fixture) throws IOException {
        return LocalEngine.open(
                fixture.options, fixture.disk, () -> now, fixture.scheduler, new MetricRegistry());
    }

    private static Shard opened(LocalEngine engine) throws IOException {
        Shard shard = engine.openOrCreate(TestEngine.SPEC);
        shard.view().close();
        return shard;
    }

    @Test
    void aFolderWithoutItsListGetsAnotherIdWheneverThePowerGoes() throws IOException {
        boolean cut = true;
        for (int step = 1; cut; step++) {
            Fixture fixture = new Fixture(step);
            fixture.engine.close();
            fixture.disk.put(ShardList.NAME, new byte[64]);
            fixture.disk.crashAfter(step);
            try {
                start(fixture);
            } catch (IOException e) {
                assertThat(fixture.disk.isOff()).isTrue();
            }
            cut = fixture.disk.isOff();
            fixture.disk.crash();
            assertThat(start(fixture).folderId())
                    .as("step %d", step)
                    .isNotEqualTo(fixture.engine.folderId());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "block, false", "deletes, false", "data, false", "log, false",
        "block, true", "deletes, true", "data, true", "log, true"
    })
    void theLossIsRemembered(String what, boolean atStart) throws IOException {
        boolean refused = true;
        for (int call = 1; refused; call++) {
            Fixture fixture = new Fixture(1);
            fixture.store(20);
            fixture.shard.flush();
            assertThat(((HeldShard) fixture.shard).rest()).isTrue();
            if (atStart) {
                fixture.engine.close();
            }
            lose(fixture, what);
            fixture.disk.refuseOnceAfter(call);
            LocalEngine engine = atStart ? null : fixture.engine;
            try {
                engine = atStart ? start(fixture) : engine;
                opened(engine);
            } catch (IOException | UncheckedIOException e) {
                assertThat(fixture.disk.hasRefused()).isTrue();
            }
            refused = fixture.disk.hasRefused();
            fixture.disk.refuseOnceAfter(Long.MAX_VALUE);
            now = now.plusSeconds(60);
            assertThat(opened(engine == null ? start(fixture) : engine).health())
                    .as("call %d refused", call)
                    .isNotEqualTo(ShardHealth.WHOLE);
        }
    }
}
