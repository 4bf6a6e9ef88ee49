package io.annealdb.data.hint;

import io.annealdb.data.peer.PeerException;
import io.annealdb.data.peer.UnwritableShardException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The shards for which a node that answers keeps refusing hints, such as one that it cannot open:
 * their hints must not hold up those of its other shards. A node that is away, overloaded or
 * read-only refuses all alike, and is waited for. For one thread at a time.
 */
final class LastingRefusals {
    static final Duration PATIENCE = Duration.ofMinutes(5);

    private static final Logger LOG = LoggerFactory.getLogger(LastingRefusals.class);

    private static final class Streak {
        private final long sinceMillis;
        private long lastMillis;
        private boolean logged;

        Streak(long sinceMillis) {
            this.sinceMillis = sinceMillis;
        }
    }

    private final Supplier<String> node;
    private final InstantSource clock;
    private final long gapMillisMax; // between two refusals of one streak
    private final Map<Long, Streak> byShard = new HashMap<>();

    /**
     * @param retryMax the longest pause between two attempts
     */
    LastingRefusals(Supplier<String> node, InstantSource clock, Duration retryMax) {
        this.gapMillisMax = PATIENCE.plus(retryMax).toMillis();
        this.node = node;
        this.clock = clock;
    }

    void answered(long shard) {
        byShard.remove(shard);
    }

    /** Notes a failed call, and says whether the shard's have failed so for {@link #PATIENCE}. */
    boolean isLasting(long shard, Throwable failure) {
        if (!(PeerException.causeOf(failure) instanceof PeerException refusal)
                || !UnwritableShardException.is(refusal)) {
            byShard.remove(shard);
            return false;
        }
        long now = clock.millis();
        Streak streak = byShard.get(shard);
        if (streak == null || now - streak.lastMillis > gapMillisMax) {
            streak = new Streak(now);
            byShard.put(shard, streak);
        }
        streak.lastMillis = now;
        if (now - streak.sinceMillis < PATIENCE.toMillis()) {
            return false;
        }
        if (!streak.logged) {
            streak.logged = true;
            LOG.warn(
                    "{} has refused hints for {} minutes ({}). Those that other owners hold become"
                            + " debts, which a repair pays once it can store them: look at its log.",
                    node.get(),
                    PATIENCE.toMinutes(),
                    refusal.getMessage());
        }
        return true;
    }
}
