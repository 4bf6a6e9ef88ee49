package io.annealdb.storage.engine;

import io.annealdb.points.ShardId;
import io.annealdb.storage.shard.state.Rewritten;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;

/**
 * Spaces out the purges of an idle shard that give little room back. A delete that a job repeats
 * each minute would have a large shard rewritten each time that it settles; a few that clear a disk
 * must not wait long. So the pause doubles with each such purge, and ends with one that frees more.
 * For any thread.
 */
final class PurgePauses {
    static final Duration FIRST = Duration.ofMinutes(10);

    private static final Duration LONGEST = Duration.ofHours(6);

    /** What the purges of one shard write in the long run. */
    private static final long BYTES_PER_SECOND = 64 << 10;

    /** A purge that frees one such part of what it reads is worth it. */
    private static final int WORTHWHILE_PART = 16;

    private record Pause(long fromMillis, long millis) {
        /** Both ways, for a clock that was set back. */
        boolean covers(long now, long slackMillis) {
            return Math.abs(now - fromMillis) < millis + slackMillis;
        }
    }

    private final InstantSource clock;
    private final Map<ShardId, Pause> pauses = new HashMap<>();

    PurgePauses(InstantSource clock) {
        this.clock = clock;
    }

    synchronized void purged(ShardId shard, Rewritten files) {
        if (files.bytesBefore() == 0) {
            return;
        }
        long now = clock.millis();
        pauses.values().removeIf(pause -> !pause.covers(now, LONGEST.toMillis()));
        Pause last = pauses.remove(shard);
        long longest = Math.min(LONGEST.toMillis(), files.bytesAfter() / BYTES_PER_SECOND * 1_000);
        long freed = files.bytesBefore() - files.bytesAfter();
        if (longest >= FIRST.toMillis() && freed < files.bytesBefore() / WORTHWHILE_PART) {
            long millis = last == null ? FIRST.toMillis() : 2 * last.millis();
            pauses.put(shard, new Pause(now, Math.min(longest, millis)));
        }
    }

    synchronized boolean isPaused(ShardId shard) {
        Pause pause = pauses.get(shard);
        return pause != null && pause.covers(clock.millis(), 0);
    }
}
