package io.annealdb.query.exec;

import com.google.common.collect.Iterables;
import io.annealdb.points.Each;
import io.annealdb.points.FieldType;
import io.annealdb.query.plan.CallInput;
import io.annealdb.query.plan.CallSpec;
import io.annealdb.query.plan.ColumnRef;
import io.annealdb.query.plan.ReadTimes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The calls of a subquery in which each series is a group of its own, as a shard computes them: an
 * aggregate, the rate of one, or the rate of stored values. {@link SeriesResults} does that.
 *
 * @param times of the subquery
 * @param filter its condition
 */
public record SeriesCalls(List<CallSpec> calls, ReadTimes times, RowFilter filter) {

    /** Each gives its result with the value that leads to it, and holds one value. */
    private static final Set<String> RATES =
            Set.of(
                    "derivative",
                    "non_negative_derivative",
                    "difference",
                    "non_negative_difference");

    /** Of all calls in one series, which are in memory together. */
    private static final int RESULTS_MAX = 1 << 15;

    public SeriesCalls {
        calls = List.copyOf(calls);
    }

    /** What a call's rate is taken of; the call itself if it is no rate. */
    static CallInput input(CallSpec call) {
        return call instanceof CallSpec.Transformation rate ? rate.input() : call;
    }

    static FieldType inputType(CallSpec call) {
        return input(call) instanceof CallSpec inner ? inner.resultType() : call.column().type();
    }

    /** Whether a result depends on the values before its bucket. */
    public boolean hasRates() {
        return Iterables.any(calls, CallSpec.Transformation.class::isInstance);
    }

    /** Whether the calls are of those kinds, and all read the same rows. */
    boolean canBeSent() {
        if (!times.ascending()
                || !filter.canBeSent()
                || !Iterables.all(calls, SeriesCalls::isSupported)) {
            return false;
        }
        return aggregation()
                .map(SeriesCalls::isSupported)
                .orElseGet(() -> Iterables.all(calls, this::readsAllStoredRows));
    }

    private boolean readsAllStoredRows(CallSpec call) {
        return call instanceof CallSpec.Transformation rate
                && rate.input() instanceof ColumnRef
                && rate.lookback() >= times.boundedLookback();
    }

    private static boolean isSupported(CallSpec call) {
        FieldType type = inputType(call);
        return (type == FieldType.FLOAT || type == FieldType.INTEGER)
                && (!(call instanceof CallSpec.Transformation) || RATES.contains(call.function()));
    }

    private static boolean isSupported(Aggregation what) {
        return what.hasIndependentSlots()
                && what.hasOneLookback()
                && what.buckets() * what.calls().size() <= RESULTS_MAX;
    }

    /** With the aggregate of each call; empty unless each has one. */
    Optional<Aggregation> aggregation() {
        List<CallInput> inputs = Each.map(calls, SeriesCalls::input);
        if (!Iterables.all(inputs, CallSpec.Aggregate.class::isInstance)) {
            return Optional.empty();
        }
        return Optional.of(
                new Aggregation(List.of(), Each.map(inputs, CallSpec.Aggregate.class::cast), times)
                        .with(List.of(), filter));
    }

    /** Gives each call's column out of a scan, then those of the filter. */
    ColumnReader reader() {
        List<ColumnReader.Wanted> wanted = new ArrayList<>();
        calls.forEach(call -> wanted.add(ColumnReader.Wanted.of(call.column())));
        wanted.addAll(filter.columns());
        return new ColumnReader(wanted);
    }

    /** The first time that is read, ns, included. */
    long firstTime() {
        return times.minTime(times.lookback());
    }
}
