package io.annealdb.query.select;

import io.annealdb.points.FieldType;
import io.annealdb.query.QueryContext;
import io.annealdb.query.QueryException;
import io.annealdb.query.QueryLimits;
import io.annealdb.query.ast.Fill;
import io.annealdb.query.exec.CallRun;
import io.annealdb.query.partial.Values;
import io.annealdb.query.plan.BoundSelect;
import io.annealdb.query.plan.BucketCursor;
import io.annealdb.query.plan.CallSpec.Aggregate;
import io.annealdb.query.plan.CompiledSelect;
import java.util.Iterator;
import java.util.NoSuchElementException;

/**
 * The results of one call in every bucket of the time range: an empty bucket gets what fill() says.
 * The previous result is the one before in time, in whatever order the answer is. Buckets begin
 * with the range, or, where the statement does not bound it, with the first result.
 */
final class FilledPoints implements Iterator<CallRun> {
    private final CallCursor points;
    private final int runRows;
    private final CompiledSelect select;
    private final Fill fill;
    private final FieldType type;
    private final QueryContext context;
    private final Object number; // of fill(); else null
    private final BucketCursor cursor;
    private final long lastBucket;
    private long bucket;
    private boolean ended;
    private CallRun previous; // with the result that was given last; null before the first
    private int previousRow;

    FilledPoints(CallPoints of, Aggregate call, BoundSelect bound, QueryContext context) {
        this.points = CallCursor.ofAll(of.runs());
        this.runRows = RunLength.of(bound);
        this.context = context;
        this.select = bound.select();
        this.cursor = new BucketCursor(select.buckets());
        this.fill =
                call.counts() && select.fill() instanceof Fill.Null
                        ? new Fill.Number(0L)
                        : select.fill();
        this.type = call.resultType();
        this.number = fill instanceof Fill.Number given ? Values.filled(given.value(), type) : null;
        boolean ascending = select.ascending();
        this.ended = !points.hasResult();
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
    public CallRun next() {
        if (ended) {
            throw new NoSuchElementException("no more buckets");
        }
        context.checkCancelled(); // empty buckets cost no read that would check
        long left =
                count(
                        Math.min(bucket, lastBucket),
                        Math.max(bucket, lastBucket),
                        select.interval());
        CallRun out = new CallRun(type, (int) Math.min(runRows, left));
        do {
            addNext(out);
        } while (!ended && out.size() < runRows && !isBetweenParts());
        return out;
    }

    /**
     * A run has the results of one part at most. Memory has room for these, and {@link TimeParts}
     * keeps a part only until the next but one is read.
     */
    private boolean isBetweenParts() {
        return points.remaining() == 0 && points.hasResult();
    }

    private void addNext(CallRun out) {
        if (points.hasResult() && reaches(bucket, points.time())) {
            long time = points.time();
            previous = points.run();
            previousRow = points.row();
            points.advance(1);
            out.addCopy(time, previous, previousRow, previous.beside(previousRow));
            if (time != bucket) {
                return; // of a bucket of a subquery that begins before the range
            }
        } else {
            addFilled(out);
        }
        ended = reaches(bucket, lastBucket);
        if (!ended) {
            bucket = cursor.next(bucket, select.ascending());
        }
    }

    /** Whether a time is at another or after it, in the order of the answer. */
    private boolean reaches(long time, long other) {
        return select.ascending() ? time >= other : time <= other;
    }

    private void addFilled(CallRun out) {
        if (fill instanceof Fill.Previous && select.ascending() && previous != null) {
            out.addCopy(bucket, previous, previousRow, null);
        } else if (fill instanceof Fill.Previous && !select.ascending() && points.hasResult()) {
            // The result before in time comes next.
            out.addCopy(bucket, points.run(), points.row(), points.run().beside(points.row()));
        } else if (fill instanceof Fill.Linear
                && type.numeric()
                && previous != null
                && points.hasResult()) {
            out.add(
                    bucket,
                    interpolated(previous.bits(previousRow), points.run().bits(points.row())));
        } else {
            out.add(bucket, number, null);
        }
    }

    private long interpolated(long previousBits, long nextBits) {
        long interval = select.interval();
        long from = previous.times()[previousRow] / interval;
        double whole = points.time() / interval - from;
        double part = bucket / interval - from;
        if (type != FieldType.FLOAT) {
            return (long) ((nextBits - previousBits) / whole * part + previousBits);
        }
        double low = Double.longBitsToDouble(previousBits);
        double slope = (Double.longBitsToDouble(nextBits) - low) / whole;
        return Double.doubleToRawLongBits(slope * part + low);
    }
}
