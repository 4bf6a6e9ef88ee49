package io.annealdb.repair.antientropy;

import java.time.Instant;

/**
 * How the hints for a shard's living owners are delivered, since the owners were equal or one
 * returned. Once they have begun to shrink only a new low is progress, so hints that come and go
 * explain nothing for ever.
 *
 * @param bytes what they have to fall below
 * @param shrunk when they did last; at first, when they were first seen
 */
record HintProgress(long bytes, Instant shrunk, boolean draining) {
    static final HintProgress NONE = new HintProgress(0, Instant.EPOCH, false);

    HintProgress after(long waiting, Instant now) {
        if (equals(NONE) || shrunk.isAfter(now)) {
            return waiting == 0 ? NONE : new HintProgress(waiting, now, false);
        }
        if (waiting < bytes) {
            return new HintProgress(waiting, now, true);
        }
        return draining ? this : new HintProgress(waiting, shrunk, false);
    }
}
