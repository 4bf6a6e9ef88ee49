package io.annealdb.query.exec;

import com.google.common.collect.AbstractIterator;
import com.google.common.collect.Iterators;
import io.annealdb.points.FieldType;
import io.annealdb.query.partial.PartialAggregate;
import io.annealdb.query.partial.PortablePartial;
import io.annealdb.query.partial.QuantilePartial;
import io.annealdb.query.partial.ValueRank;
import io.annealdb.query.partial.Values;
import io.annealdb.query.plan.CallSpec.Aggregate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.IntStream;

/** Reads the results of calls out of {@link GroupStates}, in the forms that answers take. */
final class GroupResults {
    /** Of the results of one bucket that are made at once. */
    private static final int RUN_BYTES = 2 << 10;

    private final Aggregation what;
    private final boolean hasColumnsBeside;
    private final Buckets buckets;
    private final Cells cells;
    private final CallStates states;
    private QuantileResults quantiles; // of the group that was asked for last; null before

    GroupResults(
            Aggregation what,
            boolean hasColumnsBeside,
            Buckets buckets,
            Cells cells,
            CallStates states) {
        this.what = what;
        this.hasColumnsBeside = hasColumnsBeside;
        this.buckets = buckets;
        this.cells = cells;
        this.states = states;
    }

    /** The cells that a call has of some buckets. */
    private IntStream cellsOf(int[] slots, int call) {
        return Arrays.stream(slots)
                .map(slot -> cells.find(slot, call))
                .filter(cell -> cell != Cells.NONE);
    }

    /** Whether a call, by its place, has a result in some bucket of a group. */
    boolean hasResult(int group, int call) {
        return cellsOf(buckets.of(group), call)
                .anyMatch(cell -> !states.get(call).results(cell).isEmpty());
    }

    /**
     * The results in a group of an aggregate with at most one a bucket, in the order of the answer,
     * before filling. Only of a call that has a field.
     *
     * @param call the place of its state
     * @param alone whether the statement has no other call
     */
    CallRun points(int group, int call, Aggregate spec, boolean alone) {
        PartialAggregate state = states.get(call);
        if (state instanceof QuantilePartial) {
            return quantiles(group, call, spec, List.of(spec));
        }
        FieldType type = spec.resultType();
        boolean ownTime = alone && what.times().interval() == 0 && spec.selects();
        int[] slots = buckets.inOrder(group);
        // Those of all calls are held at once, and must not take more than their states.
        int cellsMax = cells.areAllDense() ? slots.length : cells.needed(call);
        CallRun out = new CallRun(type, Math.min(slots.length, cellsMax));
        if (state instanceof PortablePartial numbers
                && type != FieldType.STRING
                && !hasColumnsBeside) {
            for (int slot : slots) {
                int cell = cells.find(slot, call);
                if (cell != Cells.NONE && numbers.any(cell)) {
                    out.add(
                            ownTime ? numbers.time(cell) : buckets.shownStart(slot),
                            numbers.bits(cell));
                }
            }
            return out;
        }
        for (int slot : slots) {
            int cell = cells.find(slot, call);
            if (cell == Cells.NONE) {
                continue;
            }
            for (PartialAggregate.Result result : state.results(cell, spec)) {
                long time = ownTime ? result.time() : buckets.shownStart(slot);
                out.add(time, result.value(), result.beside());
            }
        }
        return out;
    }

    /**
     * The same of a median or percentile, where the statement has others of the same values.
     *
     * @param together all of these
     */
    CallRun quantiles(int group, int call, Aggregate spec, List<Aggregate> together) {
        if (!(states.get(call) instanceof QuantilePartial state)) {
            return points(group, call, spec, false);
        }
        if (quantiles == null || quantiles.group() != group) {
            quantiles = new QuantileResults(group, buckets, cells);
        }
        return quantiles.points(state, call, spec, together);
    }

    /**
     * The same of a call with several results a bucket: in short runs, as there may be very many.
     */
    Iterator<CallRun> eachPoint(int group, int call, Aggregate spec) {
        PartialAggregate state = states.get(call);
        return Iterators.concat(
                Iterators.transform(
                        Arrays.stream(buckets.inOrder(group))
                                .filter(slot -> cells.find(slot, call) != Cells.NONE)
                                .iterator(),
                        slot ->
                                inRuns(
                                        state.each(cells.find(slot, call)),
                                        spec,
                                        buckets.shownStart(slot))));
    }

    private static Iterator<CallRun> inRuns(
            Iterator<PartialAggregate.Result> results, Aggregate spec, long bucket) {
        return new AbstractIterator<>() {
            @Override
            protected CallRun computeNext() {
                if (!results.hasNext()) {
                    return endOfData();
                }
                CallRun run = new CallRun(spec.resultType(), 1);
                for (long bytes = 0; bytes < RUN_BYTES && results.hasNext(); ) {
                    PartialAggregate.Result next = results.next();
                    run.add(spec.keepsTimes() ? next.time() : bucket, next.value(), next.beside());
                    bytes += Values.heapBytes(next.value()) + Values.heapBytes(next.beside());
                }
                return run;
            }
        };
    }

    /** Those of all calls in a group side by side; only of portable states, and without strings. */
    GroupRows rows(int group) {
        return new GroupRows(what, buckets, cells, states, buckets.inOrder(group));
    }

    /** The fields of the calls that may have results in a group; empty unless these are few. */
    Optional<List<String>> fewFields(int group) {
        if (cells.areAllDense()) {
            return Optional.empty();
        }
        BitSet calls = cells.calls(buckets.of(group));
        if (!Cells.areFew(calls.cardinality(), states.size())) {
            return Optional.empty();
        }
        List<String> fields = new ArrayList<>();
        for (int call = calls.nextSetBit(0); call >= 0; call = calls.nextSetBit(call + 1)) {
            fields.add(what.calls().get(call).argument().name());
        }
        return Optional.of(fields);
    }

    /** When the one point of a group came that a call has picked over the whole range. */
    OptionalLong pickedTime(int group, int call) {
        return cellsOf(buckets.of(group), call)
                .mapToObj(states.get(call)::results)
                .flatMap(List::stream)
                .mapToLong(PartialAggregate.Result::time)
                .findFirst();
    }

    /** Of a percentile over the whole range, whose point is not shown. */
    Optional<ValueRank> valueRank(int group, int call) {
        OptionalInt cell = cellsOf(buckets.of(group), call).findFirst();
        return cell.isEmpty()
                ? Optional.empty()
                : ((QuantilePartial) states.get(call)).valueRank(cell.getAsInt());
    }
}
