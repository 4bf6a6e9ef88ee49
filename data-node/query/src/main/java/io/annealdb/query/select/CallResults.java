package io.annealdb.query.select;

import com.google.common.collect.AbstractIterator;
import io.annealdb.points.FieldType;
import io.annealdb.query.QueryContext;
import io.annealdb.query.ast.Fill;
import io.annealdb.query.exec.CallRun;
import io.annealdb.query.plan.BoundSelect;
import io.annealdb.query.plan.CallSpec;
import io.annealdb.query.plan.CallSpec.Aggregate;
import io.annealdb.query.plan.ColumnRef;
import io.annealdb.query.plan.CompiledSelect;
import io.annealdb.query.transform.Transformation;
import io.annealdb.query.transform.Transformations;
import java.util.Collections;
import java.util.Iterator;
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
        return new TransformationPass(bound, stored.open(), context);
    }

    private TransformationPass.Results add(CallSpec.Transformation call, TransformationPass pass) {
        return pass.add(call, transformation(call), stored.columns().get(call.column()));
    }

    private Iterator<CallRun> of(CallSpec call) {
        return call instanceof Aggregate aggregate
                ? of(aggregate)
                : of((CallSpec.Transformation) call);
    }

    private Iterator<CallRun> of(Aggregate call) {
        CompiledSelect select = bound.select();
        CallPoints points = totals.apply(call);
        boolean filled =
                select.interval() > 0
                        && !(select.fill() instanceof Fill.None)
                        && !call.keepsTimes()
                        && !call.listsValues();
        return filled ? new FilledPoints(points, call, bound, context) : points.runs();
    }

    private Iterator<CallRun> of(CallSpec.Transformation call) {
        if (call.input() instanceof CallSpec inner) {
            return new TransformedPoints(of(inner), transformation(call), call.resultType());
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
    private static final class TransformedPoints extends AbstractIterator<CallRun> {
        private final Iterator<CallRun> input;
        private final Transformation transformation;
        private final FieldType resultType;
        private boolean ended;

        TransformedPoints(
                Iterator<CallRun> input, Transformation transformation, FieldType resultType) {
            this.input = input;
            this.transformation = transformation;
            this.resultType = resultType;
        }

        @Override
        protected CallRun computeNext() {
            if (ended) {
                return endOfData();
            }
            CallRun in = input.hasNext() ? input.next() : null;
            CallRun out = new CallRun(resultType, in == null ? 0 : in.size());
            if (in == null) {
                ended = !transformation.end(out::add);
            } else {
                transform(in, out::add);
            }
            return out;
        }

        private void transform(CallRun in, Transformation.Output out) {
            for (int row = 0; row < in.size(); row++) {
                if (in.has(row)) {
                    transformation.add(in.times()[row], in.bits(row), out);
                }
            }
        }
    }
}
