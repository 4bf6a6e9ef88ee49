package io.annealdb.query.select;

import com.google.common.collect.PeekingIterator;
import io.annealdb.points.FieldType;
import io.annealdb.query.QueryContext;
import io.annealdb.query.QueryException;
import io.annealdb.query.QueryLimits;
import io.annealdb.query.ast.Fill;
import io.annealdb.query.exec.CallPoint;
import io.annealdb.query.partial.Values;
import io.annealdb.query.plan.CallSpec.Aggregate;
import io.annealdb.query.plan.CompiledSelect;
import java.util.Iterator;
import java.util.NoSuchElementException;

/**
 * The results of one call in every bucket of the time range: an empty bucket gets what fill() says.
 * The previous result is the one before in time, in whatever order the answer is. Buckets begin
 * with the range, or, where the statement does not bound it, with the first result.
 */
final class FilledPoints implements Iterator<CallPoint> {
    /**
     * Buckets between two looks whether the query goes on: empty ones cost no read that would look.
     */
    private static final int UNWATCHED_MAX = 4_096;

    private final PeekingIterator<CallPoint> points;
    private final CompiledSelect select;
    private final Fill fill;
    private final FieldType type;
    private final QueryContext context;
    private final long lastBucket;
    private long bucket;
    private boolean ended;
    private CallPoint previous;
    private int unwatched;

    FilledPoints(CallPoints of, Aggregate call, CompiledSelect select, QueryContext context) {
        this.points = of.points();
        this.context = context;
        this.select = select;
        this.fill =
                call.counts() && select.fill() instanceof Fill.Null
                        ? new Fill.Number(0L)
                        : select.fill();
        this.type = call.resultType();
        boolean ascending = select.ascending();
        this.ended = !points.hasNext();
        long low =
                select.lowerBound()
                        ? select.bucket(select.minTime(call.lookback()))
                        : Math.min(of.first(), of.last());
        long high =
                Math.max(
                        select.bucket(select.maxTime(call.lookback())),
                        Math.max(of.first(), of.last()));
        this.bucket = ascending ? low : high;
        this.lastBucket = ascending ? high : low;
        if (!ended) {
            refuseTooMany(low, high);
        }
    }

    private void refuseTooMany(long low, long high) {
        long buckets = count(low, high, select.interval());
        long configured = context.limits().maxSelectBuckets();
        // A range with a beginning was measured before anything was read.
        long max = configured > 0 && !select.lowerBound() ? configured : QueryLimits.BUCKETS_MAX;
        if (buckets > max) {
            throw QueryException.overLimit(
                    "max-select-buckets limit exceeded: (" + buckets + "/" + max + ")");
        }
    }

    /** How many buckets a range has; saturates. */
    static long count(long low, long high, long interval) {
        long span = high - low;
        return high >= low && span < 0 ? Long.MAX_VALUE : span / interval + 1;
    }

    @Override
    public boolean hasNext() {
        return !ended;
    }

    @Override
    public CallPoint next() {
        if (ended) {
            throw new NoSuchElementException("no more buckets");
        }
        if (++unwatched == UNWATCHED_MAX) {
            unwatched = 0;
            context.checkCancelled();
        }
        CallPoint point;
        if (points.hasNext() && reaches(bucket, points.peek().time())) {
            point = points.next();
            previous = point;
            if (!reaches(point.time(), bucket)) {
                return point; // of a bucket of a subquery that begins before the range
            }
            bucket = point.time();
        } else {
            boolean older = fill instanceof Fill.Previous && !select.ascending();
            point = older ? older() : new CallPoint(bucket, filled(), null);
        }
        ended = reaches(bucket, lastBucket);
        if (!ended) {
            bucket = select.buckets().next(bucket, select.ascending());
        }
        return point;
    }

    /** Whether a time is at another or behind it, in the order of the answer. */
    private boolean reaches(long time, long other) {
        return select.ascending() ? time >= other : time <= other;
    }

    /** Where time descends, the result before in time comes next. */
    private CallPoint older() {
        if (!points.hasNext()) {
            return new CallPoint(bucket, null, null);
        }
        CallPoint next = points.peek();
        return new CallPoint(bucket, next.value(), next.beside());
    }

    private Object filled() {
        if (fill instanceof Fill.Number number) {
            return Values.filled(number.value(), type);
        }
        if (fill instanceof Fill.Previous) {
            return previous == null ? null : previous.value();
        }
        return fill instanceof Fill.Linear ? between() : null;
    }

    private Object between() {
        boolean numbers = type != null && type.numeric();
        if (!numbers || previous == null || !points.hasNext()) {
            return null;
        }
        CallPoint next = points.peek();
        long interval = select.interval();
        long from = previous.time() / interval;
        double whole = next.time() / interval - from;
        double part = bucket / interval - from;
        double low = ((Number) previous.value()).doubleValue();
        if (type == FieldType.FLOAT) {
            double slope = (((Number) next.value()).doubleValue() - low) / whole;
            return slope * part + low;
        }
        long rise = (Long) next.value() - (Long) previous.value();
        return (long) (rise / whole * part + low);
    }
}
