package io.annealdb.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.ShardId;
import io.annealdb.storage.shard.state.Rewritten;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class PurgePausesTest {
    private static final ShardId SHARD = new ShardId(1);
    private static final long GIB = 1L << 30;

    private Instant now = Instant.EPOCH;
    private final PurgePauses pauses = new PurgePauses(() -> now);

    /** Of a week in which a purge is due every ten minutes. */
    private int purgesOfAWeek(Rewritten each) {
        int purges = 0;
        for (int turn = 0; turn < 7 * 144; turn++) {
            if (!pauses.isPaused(SHARD)) {
                pauses.purged(SHARD, each);
                purges++;
            }
            now = now.plus(Duration.ofMinutes(10));
        }
        return purges;
    }

    @Test
    void aLargeShardThatGivesLittleBackIsRewrittenEverySixHours() {
        assertThat(purgesOfAWeek(new Rewritten(5 * GIB, 5 * GIB - 1_000))).isBetween(28, 34);
    }

    @Test
    void noPauseFollowsAPurgeThatIsCheapOrFreesMuch() {
        assertThat(purgesOfAWeek(new Rewritten(0, 0))).isEqualTo(7 * 144);
        assertThat(purgesOfAWeek(new Rewritten(1 << 20, 1 << 20))).isEqualTo(7 * 144);
        assertThat(purgesOfAWeek(new Rewritten(5 * GIB, 4 * GIB))).isEqualTo(7 * 144);
    }

    @Test
    void aSingleDeleteAfterDaysWithoutOneIsFollowedByTheShortestPause() {
        purgesOfAWeek(new Rewritten(5 * GIB, 5 * GIB));
        now = now.plus(Duration.ofDays(2));

        pauses.purged(SHARD, new Rewritten(5 * GIB, 5 * GIB));

        assertThat(pauses.isPaused(SHARD)).isTrue();
        now = now.plus(PurgePauses.FIRST);
        assertThat(pauses.isPaused(SHARD)).isFalse();
    }
}
