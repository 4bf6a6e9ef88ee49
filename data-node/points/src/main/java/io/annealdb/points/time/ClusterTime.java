package io.annealdb.points.time;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;

/**
 * What time of day it is: this node's wall clock, as long as it is near the {@link MajorityTime} of
 * the cluster, else that. Any thread may use it.
 *
 * <pre>
 *   wall clocks of data nodes, in their messages ──┐
 *   wall clocks of meta nodes, in their answers ───┼─▶ MajorityTime ─▶ right, or off by so much
 *   this node's own ───────────────────────────────┘
 * </pre>
 */
public final class ClusterTime implements InstantSource {
    /** A clock is judged by what it said last, as long as that is not older. */
    private static final long READING_MILLIS_MAX = Duration.ofMinutes(10).toMillis();

    private static final long JUDGE_AGAIN_MILLIS = 100;

    /** Who says what time it is. */
    public enum Kind {
        DATA,
        META
    }

    /** How long a clock must have been where it is to be confirmed. */
    private static final long CONFIRMED_MILLIS = Duration.ofMinutes(1).toMillis();

    private record Witness(Kind kind, String name) {}

    /** A wall clock, as the distance from the steady time, which does not change by itself. */
    private record Reading(long ahead, long at) {}

    /**
     * @param own this node's wall clock as it was judged, ahead of the steady time
     * @param at steady time
     * @param off how far the wall clock is from the time of the others
     */
    private record Judgement(long own, long at, long off) {}

    private final InstantSource wall;
    private final InstantSource steady;
    private final long offMillisMax;
    private final Map<Witness, Reading> readings = new ConcurrentHashMap<>();
    private volatile int dataNodes = 1;
    private volatile int metaNodes;
    private volatile Judgement judged;

    // The earliest that this time was, ahead of the steady one: in the span before, and since then.
    private long leastBefore = Long.MAX_VALUE; // under this object's lock, as the next two
    private long least = Long.MAX_VALUE;
    private long spanBegan;

    /**
     * @param steady counts on, whoever sets the wall clock
     * @param offMax a wall clock that is no farther off is taken for right
     */
    public ClusterTime(InstantSource wall, InstantSource steady, Duration offMax) {
        this.wall = wall;
        this.steady = steady;
        this.offMillisMax = offMax.toMillis();
        this.judged = judge();
    }

    /**
     * How many nodes there are, this one included, whether they have said anything or not. Meta
     * nodes count once one of them says what time it is.
     */
    public void count(int data, int meta) {
        dataNodes = Math.max(1, data);
        metaNodes = meta;
    }

    /**
     * A node has said what its wall clock shows.
     *
     * @param millis since 1970; 0: it does not say that
     */
    public void received(Kind kind, String name, long millis) {
        if (millis != 0) {
            long now = steady.millis();
            readings.put(new Witness(kind, name), new Reading(millis - now, now));
        }
    }

    @Override
    public Instant instant() {
        Instant own = wall.instant();
        long off = judgement(own.toEpochMilli()).off();
        return Math.abs(off) > offMillisMax ? own.minusMillis(off) : own;
    }

    /**
     * The same time, but none that it has not been for a minute: where a leap forward does harm
     * that the way back does not undo.
     */
    public Instant confirmed() {
        long now = instant().toEpochMilli() - steady.millis();
        return Instant.ofEpochMilli(steady.millis() + leastSinceAMinute(now));
    }

    private synchronized long leastSinceAMinute(long now) {
        if (steady.millis() - spanBegan >= CONFIRMED_MILLIS) {
            leastBefore = least;
            least = now;
            spanBegan = steady.millis();
        }
        least = Math.min(least, now);
        return Math.min(least, leastBefore);
    }

    /** What this node's wall clock shows, right or wrong. */
    public long wallMillis() {
        return wall.millis();
    }

    /**
     * How far this node's wall clock is ahead of the time that a majority of all nodes has reached,
     * negative if behind; 0 if too few have said theirs.
     */
    public Duration ahead() {
        return Duration.ofMillis(judgement(wall.millis()).off());
    }

    /** How far it is ahead of most meta nodes; 0 if too few have said theirs. */
    public Duration aheadOfMeta() {
        OptionalLong most = majority(clocks(Kind.META, steady.millis()), metaNodes);
        return most.isEmpty()
                ? Duration.ZERO
                : Duration.ofMillis(wall.millis() - steady.millis() - most.getAsLong());
    }

    private Judgement judgement(long own) {
        Judgement last = judged;
        long now = steady.millis();
        boolean stands = Math.abs(own - now - last.own()) < JUDGE_AGAIN_MILLIS;
        if (stands && now - last.at() < JUDGE_AGAIN_MILLIS) {
            return last;
        }
        Judgement next = judge();
        judged = next;
        return next;
    }

    private Judgement judge() {
        long now = steady.millis();
        long own = wall.millis() - now;
        List<Long> all = clocks(Kind.META, now);
        int nodes = all.isEmpty() ? dataNodes : dataNodes + metaNodes;
        all.addAll(clocks(Kind.DATA, now));
        all.add(own);
        OptionalLong most = majority(all, nodes);
        return new Judgement(own, now, most.isEmpty() ? 0 : own - most.getAsLong());
    }

    /** A node that has been removed may still be known from its last messages. */
    private static OptionalLong majority(List<Long> clocks, int nodes) {
        return nodes == 0
                ? OptionalLong.empty()
                : MajorityTime.of(clocks, Math.max(nodes, clocks.size()));
    }

    private List<Long> clocks(Kind kind, long now) {
        List<Long> all = new ArrayList<>();
        readings.forEach((who, clock) -> {
            if (who.kind() == kind && now - clock.at() <= READING_MILLIS_MAX) {
                all.add(clock.ahead());
            }
        });
        return all;
    }
}
