package io.annealdb.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;

import com.codahale.metrics.MetricRegistry;
import io.annealdb.points.Delete;
import io.annealdb.points.FieldValue;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.Stamp;
import io.annealdb.storage.Shard;
import io.annealdb.storage.ShardHealth;
import io.annealdb.storage.ShardView;
import io.annealdb.storage.shard.HeldShard;
import io.annealdb.storage.testing.Fixture;
import io.annealdb.storage.testing.ShardReads;
import io.annealdb.storage.testing.TestEngine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.Map;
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

    /** Returns whether it went before the start was over. */
    private boolean startUntilThePowerGoes(Fixture fixture, int step) {
        fixture.disk.crashAfter(step);
        try {
            start(fixture);
        } catch (IOException e) {
            assertThat(fixture.disk.isOff()).isTrue();
        }
        boolean cut = fixture.disk.isOff();
        fixture.disk.crash();
        return cut;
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
            cut = startUntilThePowerGoes(fixture, step);
            assertThat(start(fixture).folderId())
                    .as("step %d", step)
                    .isNotEqualTo(fixture.engine.folderId());
        }
    }

    private static Delete deleteOf(String measurement, int stamp) {
        return new Delete(
                new Stamp(stamp, 1, 1), new SeriesPredicate.MeasurementIs(measurement), 0, 9);
    }

    @Test
    void deletesThatFollowALostOneStillHideRowsWheneverThePowerGoes() throws IOException {
        boolean cut = true;
        for (int step = 1; cut; step++) {
            Fixture fixture = new Fixture(step);
            fixture.shard.store(deleteOf("other", 1));
            SeriesKey series = SeriesKey.of("m", Map.of());
            Map<String, FieldValue> value = Map.of("v", new FieldValue.IntegerValue(1));
            fixture.shard.store(Rows.builder().add(series, 5, new Stamp(2, 1, 1), value).build());
            fixture.shard.flush();
            fixture.shard.store(deleteOf("m", 3));
            fixture.engine.close();
            fixture.disk.flipBit(fixture.dataFolder() + "/deletes", 8 * 35);
            cut = startUntilThePowerGoes(fixture, step);
            Shard shard = opened(start(fixture));
            shard.store(deleteOf("m", 3)); // as a repair does
            try (ShardView view = shard.view()) {
                assertThat(ShardReads.versions(view)).as("step %d", step).isEmpty();
            }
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
