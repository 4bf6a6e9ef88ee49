package io.annealdb.cli.connect;

import com.google.common.util.concurrent.Uninterruptibles;
import io.annealdb.data.local.LocalReads;
import java.time.Duration;

/**
 * Asks again when owners refuse because hints wait for them. Under writes all owners of a shard may
 * do so for a moment. The shards of a command share half a minute of pauses. For one thread.
 */
public final class HintRetries {
    private static final Duration PAUSE = Duration.ofMillis(250);
    private static final int PAUSES_MAX = 120;

    private int left;

    public HintRetries() {
        this(PAUSES_MAX);
    }

    public HintRetries(int count) {
        this.left = count;
    }

    /** Whether an owner that has refused so may answer later. */
    public static boolean isForHints(String refusal) {
        return refusal.contains(LocalReads.HINTS_WAIT);
    }

    /** Pauses before the next attempt; false if none is left. */
    public boolean pause() {
        if (left == 0) {
            return false;
        }
        left--;
        Uninterruptibles.sleepUninterruptibly(PAUSE);
        return true;
    }
}
