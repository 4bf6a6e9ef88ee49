package io.annealdb.query.select;

import io.annealdb.points.FieldType;
import io.annealdb.query.QueryContext;
import io.annealdb.query.ast.Fill;
import io.annealdb.query.exec.CallPoint;
import io.annealdb.query.plan.BoundSelect;
import io.annealdb.query.plan.CallInput;
import io.annealdb.query.plan.CallSpec;
import io.annealdb.query.plan.CallSpec.Aggregate;
import io.annealdb.query.plan.ColumnRef;
import io.annealdb.query.plan.CompiledSelect;
import io.annealdb.query.transform.Transformation;
import io.annealdb.query.transform.Transformations;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.function.Function;

/**
 * The results of calls in one group, each call's in the order of the answer: of aggregates from
 * what the group has come to, of transformations computed on the way.
 */
final class CallResults {
    private final BoundSelect bound;
    private final Function<Aggregate, CallPoints> totals;
    private final GroupValues.Points stored;
    private final QueryContext context;

    /**
     * @param totals what the aggregates come to in the group
     * @param stored the values that its transformations work on
     */
    CallResults(
            BoundSelect bound,
            Function<Aggregate, CallPoints> totals,
            GroupValues.Points stored,
            QueryContext context) {
        this.bound = bound;
        this.totals = totals;
        this.stored = stored;
        this.context = context;
    }

    Iterator<CallPoint> of(CallSpec call) {
        return call instanceof Aggregate aggregate
                ? of(aggregate)
                : of((CallSpec.Transformation) call);
    }

    private Iterator<CallPoint> of(Aggregate call) {
        CompiledSelect select = bound.select();
        CallPoints points = totals.apply(call);
        boolean filled =
                select.interval() > 0
                        && !(select.fill() instanceof Fill.None)
                        && !call.keepsTimes()
                        && !call.listsValues();
        return filled ? new FilledPoints(points, call, select, context) : points.points();
    }

    private Iterator<CallPoint> of(CallSpec.Transformation call) {
        CompiledSelect select = bound.select();
        FieldType type =
                call.input() instanceof CallSpec inner
                        ? inner.resultType()
                        : ((ColumnRef) call.input()).type();
        Transformation transformation =
                Transformations.of(
                        call.function(),
                        call.parameters(),
                        type == FieldType.INTEGER || type == FieldType.UNSIGNED,
                        new Transformations.Grouping(
                                select.interval(),
                                select.ascending(),
                                select::bucket,
                                select.times()::bucketEnd,
                                context::checkCancelled));
        return new TransformedPoints(input(call.input(), call.lookback()), transformation);
    }

    private Iterator<CallPoint> input(CallInput input, long lookback) {
        if (input instanceof CallSpec call) {
            return of(call);
        }
        ColumnRef column = (ColumnRef) input;
        return column.field() ? stored.of(column, lookback) : Collections.emptyIterator();
    }

    /**
     * What a transformation makes of points, computed as it is asked for; empty points are skipped.
     */
    private static final class TransformedPoints implements Iterator<CallPoint> {
        private final Iterator<CallPoint> input;
        private final Transformation transformation;
        private final Deque<CallPoint> ready = new ArrayDeque<>();
        private boolean ended;

        TransformedPoints(Iterator<CallPoint> input, Transformation transformation) {
            this.input = input;
            this.transformation = transformation;
        }

        @Override
        public boolean hasNext() {
            while (ready.isEmpty() && input.hasNext()) {
                CallPoint point = input.next();
                if (point.value() != null) {
                    transformation.add(point.time(), point.value(), this::give);
                }
            }
            while (ready.isEmpty() && !ended) {
                ended = !transformation.end(this::give);
            }
            return !ready.isEmpty();
        }

        private void give(long time, Object value) {
            ready.add(new CallPoint(time, value, null));
        }

        @Override
        public CallPoint next() {
            if (!hasNext()) {
                throw new NoSuchElementException("no more points");
            }
            return ready.remove();
        }
    }
}
