package io.annealdb.data.http;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FlushPaceTest {
    private long now = -5;
    private final FlushPace pace = new FlushPace(() -> now);

    @Test
    void theFirstChunkAndThoseAfterAPauseLeaveAtOnce() {
        assertThat(pace.shouldFlush()).isTrue();
        now += FlushPace.PAUSE.toNanos() - 1;
        assertThat(pace.shouldFlush()).isFalse();
        now++;
        assertThat(pace.shouldFlush()).isTrue();
    }
}
