package io.annealdb.query.plan;

import com.google.common.math.LongMath;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;

/**
 * The buckets of many times that lie close together. Far from a transition of its zone a bucket is
 * found by arithmetic alone, without the zone's rules. For one thread.
 */
final class BucketFinder {
    private static final long NS_PER_S = 1_000_000_000;

    private final TimeBuckets buckets;

    /** The same buckets from one time to another, both included. */
    private TimeBuckets near;

    private long from = Long.MIN_VALUE;
    private long to;

    /**
     * @param buckets of which none is asked for if they have no interval
     */
    BucketFinder(TimeBuckets buckets) {
        this.buckets = buckets;
        this.near = buckets;
        this.to = buckets.zone().equals(ZoneOffset.UTC) ? Long.MAX_VALUE : Long.MIN_VALUE;
    }

    /** Buckets that begin and end around a time as those of the zone do. */
    TimeBuckets around(long time) {
        if (time < from || time > to) {
            moveTo(time);
        }
        return near;
    }

    /** The last time that has the buckets which were given last. */
    long validUntil() {
        return to;
    }

    private void moveTo(long time) {
        ZoneRules rules = buckets.zone().getRules();
        Instant moment = Instant.ofEpochSecond(Math.floorDiv(time, NS_PER_S));
        ZoneOffsetTransition before = rules.previousTransition(moment.plusSeconds(1));
        ZoneOffsetTransition after = rules.nextTransition(moment);
        long first =
                before == null
                        ? Long.MIN_VALUE
                        : LongMath.saturatedAdd(nanos(before), reach(before));
        long last =
                after == null
                        ? Long.MAX_VALUE
                        : LongMath.saturatedSubtract(nanos(after), reach(after));
        if (time < first) {
            use(buckets, nanos(before), first);
        } else if (time > last) {
            use(buckets, last, nanos(after));
        } else {
            long ahead = rules.getOffset(moment).getTotalSeconds() * NS_PER_S;
            long offset = Math.floorMod(buckets.offset() - ahead, buckets.interval());
            use(new TimeBuckets(buckets.interval(), offset, ZoneOffset.UTC), first, last);
        }
    }

    private void use(TimeBuckets same, long first, long last) {
        near = same;
        from = first;
        to = last;
    }

    private static long nanos(ZoneOffsetTransition transition) {
        return LongMath.saturatedMultiply(transition.toEpochSecond(), NS_PER_S);
    }

    /** No bucket is moved by a transition that is farther away. */
    private long reach(ZoneOffsetTransition transition) {
        long jump = transition.getDuration().abs().toNanos();
        return LongMath.saturatedMultiply(2, LongMath.saturatedAdd(buckets.interval(), jump));
    }
}
