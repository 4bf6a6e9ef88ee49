package io.annealdb.data.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Ticker;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class PausesTest {
    private long seconds;
    private final Pauses pauses =
            new Pauses(
                    new Ticker() {
                        @Override
                        public long read() {
                            return TimeUnit.SECONDS.toNanos(seconds);
                        }
                    });

    private void run(int times) {
        for (int tick = 0; tick < times; tick++) {
            seconds++;
            pauses.tick();
        }
    }

    @Test
    void aPauseCountsBeforeTheNextTickAndForAMinuteAfterIt() {
        seconds = 100; // a slow start is none
        run(5);
        assertThat(pauses.wasRecent()).isFalse();

        seconds += 11;
        assertThat(pauses.wasRecent()).isTrue();
        run(59);
        assertThat(pauses.wasRecent()).isTrue();
        run(2);
        assertThat(pauses.wasRecent()).isFalse();
    }
}
