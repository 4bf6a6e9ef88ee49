package io.annealdb.query.select;

import io.annealdb.points.FieldType;
import io.annealdb.query.QueryContext;
import io.annealdb.query.ast.Fill;
import io.annealdb.query.exec.CallPoint;
import io.annealdb.query.plan.BoundSelect;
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
    private final GroupValues.Rows stored;
    private final QueryContext context;

    /** Of transformations whose results have the time of their value: these keep in step. */
    private TransformationPass inStep;

    /** Of the others, which may have to read far ahead for their next result. */
    private TransformationPass ahead;

    /**
     * @param totals what the aggregates come to in the group
     * @param stored the values that its transformations work on
     */
    CallResults(
            BoundSelect bound,
            Function<Aggregate, CallPoints> totals,
            GroupValues.Rows stored,
            QueryContext context) {
        this.bound = bound;
        this.totals = totals;
        this.stored = stored;
        this.context = context;
    }

    /** Of all calls before any is read. */
    CallCursor cursor(CallSpec call) {
        if (call instanceof CallSpec.Transformation transformation
                && transformation.input() instanceof ColumnRef field
                && transformation.resultsHaveTimeOfValue()
                && stored.has(field)) {
            inStep = inStep == null ? newPass() : inStep;
            return CallCursor.waitingFor(add(transformation, inStep), bound.select());
        }
        return CallCursor.of(of(call), bound.select());
    }

    /** The one that cursors wait for; null if none does. */
    TransformationPass pass() {
        return inStep;
    }

    private TransformationPass newPass() {
        return new TransformationPass(bound.select(), stored.open(), context);
    }

    private TransformationPass.Results add(CallSpec.Transformation call, TransformationPass pass) {
        return pass.add(transformation(call), stored.columns().get(call.column()), call.lookback());
    }

    private Iterator<CallPoint> of(CallSpec call) {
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
        if (call.input() instanceof CallSpec inner) {
            return new TransformedPoints(of(inner), transformation(call));
        }
        if (!stored.has(call.column())) {
            return Collections.emptyIterator();
        }
        ahead = ahead == null ? newPass() : ahead;
        return add(call, ahead);
    }

    private Transformation transformation(CallSpec.Transformation call) {
        CompiledSelect select = bound.select();
        FieldType type =
                call.input() instanceof CallSpec inner
                        ? inner.resultType()
                        : ((ColumnRef) call.input()).type();
        return Transformations.of(
                call.function(),
                call.parameters(),
                type == FieldType.INTEGER || type == FieldType.UNSIGNED,
                new Transformations.Grouping(
                        select.interval(),
                        select.ascending(),
                        select::bucket,
                        select.times()::bucketEnd,
                        context.holding()));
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
