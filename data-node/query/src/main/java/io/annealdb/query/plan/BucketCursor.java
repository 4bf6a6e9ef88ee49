package io.annealdb.query.plan;

import java.time.ZoneOffset;

/** Stands at one bucket of time. The step to a neighbour takes no division. For one thread. */
public final class BucketCursor {
    private final BucketFinder finder;
    private final long interval;

    /** Those of the present bucket, if they are all equally long; else null. */
    private TimeBuckets even;

    private long start;
    private long end;

    /**
     * @param buckets with an interval
     */
    public BucketCursor(TimeBuckets buckets) {
        this.finder = new BucketFinder(buckets);
        this.interval = buckets.interval();
    }

    /** Goes to the bucket that a time falls in. */
    public void moveTo(long time) {
        TimeBuckets near = finder.around(time);
        // A sum that overflows fails its comparison.
        if (near == even && time >= end && time < end + interval) {
            start = end;
            end += interval;
        } else if (near == even && time < start && time >= start - interval) {
            end = start;
            start -= interval;
        } else if (!contains(time) || even != null && near != even) {
            seek(near, time);
        }
    }

    private void seek(TimeBuckets near, long time) {
        start = near.start(time);
        end = near.end(time);
        even = near.zone().equals(ZoneOffset.UTC) && end - start == interval ? near : null;
    }

    /** As {@link TimeBuckets#next}. */
    public long next(long bucket, boolean ascending) {
        moveTo(ascending ? bucket : bucket - 1);
        return ascending ? end : start;
    }

    /** Up to which time later buckets are as long as the present one, and their ends are longs. */
    public long evenUntil() {
        return even == null
                ? Long.MIN_VALUE
                : Math.min(finder.validUntil(), Long.MAX_VALUE - interval);
    }

    public boolean contains(long time) {
        return time >= start && time < end;
    }

    public long start() {
        return start;
    }

    /** As {@link TimeBuckets#end}. */
    public long end() {
        return end;
    }
}
