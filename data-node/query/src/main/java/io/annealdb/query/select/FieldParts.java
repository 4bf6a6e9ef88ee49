package io.annealdb.query.select;

import io.annealdb.points.Each;
import io.annealdb.query.ast.Fill;
import io.annealdb.query.exec.GroupKey;
import io.annealdb.query.plan.BoundSelect;
import io.annealdb.query.plan.OutputSubsets;
import io.annealdb.query.rows.MeasurementRead;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Measurements of one FROM in parts, each read for the fields that it has. A wildcard stands for
 * the fields of all measurements: read as a whole, each series would cost time and memory for all
 * of them.
 */
final class FieldParts {
    /** Outputs that a part may have beyond those of its narrowest measurement. */
    private static final int SLACK = 32;

    /** The same for copies: with a group for each series, an output costs more than a part. */
    private static final int COPY_SLACK = 4;

    /** Each part is a request to each node; where there would be more, parts get wider. */
    private static final int PARTS_MAX = 64;

    /**
     * @param outputs the index that each of its outputs has in the whole statement
     */
    record Part(BoundSelect bound, List<Integer> outputs, List<MeasurementRead> reads) {}

    /** Measurements that follow one another, and the outputs that they have. */
    private static final class Range {
        private final List<MeasurementRead> reads = new ArrayList<>();
        private final BitSet outputs = new BitSet();
        private int narrowest = Integer.MAX_VALUE; // of those that have outputs

        boolean fits(Range next, int slack) {
            BitSet both = (BitSet) outputs.clone();
            both.or(next.outputs);
            return both.cardinality() - slack <= Math.min(narrowest, next.narrowest);
        }

        void add(Range next) {
            reads.addAll(next.reads);
            outputs.or(next.outputs);
            narrowest = Math.min(narrowest, next.narrowest);
        }
    }

    /** Brings equal outputs together, and similar ones close. */
    private static final Comparator<Range> BY_OUTPUTS =
            Comparator.<Range>comparingInt(range -> range.narrowest)
                    .thenComparingInt(range -> range.outputs.nextSetBit(0))
                    .thenComparingInt(range -> range.outputs.hashCode());

    private FieldParts() {}

    /**
     * The parts; none if it is read as a whole.
     *
     * @param copies whether each measurement is written as one of its own. Then a part has
     *     measurements of any names; otherwise those that follow one another in the answer
     */
    static List<Part> of(SelectPlan.Part whole, boolean copies) {
        int leastSlack = copies ? COPY_SLACK : SLACK;
        if (whole.bound().outputs().size() <= leastSlack || !maySplit(whole)) {
            return List.of();
        }
        OutputSubsets subsets = new OutputSubsets(whole.bound(), whole.schema());
        List<Range> measurements = measurements(whole.reads(), subsets);
        if (copies) {
            measurements.sort(BY_OUTPUTS);
        }
        List<Range> ranges = joined(measurements, leastSlack);
        for (int slack = 2 * leastSlack; ranges.size() > PARTS_MAX; slack *= 2) {
            ranges = joined(measurements, slack);
        }
        int outputs = ranges.get(0).outputs.cardinality();
        if (ranges.size() == 1
                && (outputs == 0 || outputs > whole.bound().outputs().size() - leastSlack)) {
            return List.of();
        }
        return Each.map(
                ranges,
                range -> {
                    List<Integer> indexes = subsets.completed(range.outputs);
                    return new Part(subsets.bind(indexes), indexes, range.reads);
                });
    }

    private static boolean maySplit(SelectPlan.Part whole) {
        int fields = whole.schema().fields().size();
        return !(whole.bound().select().fill() instanceof Fill.Number)
                && !whole.schema().tagsHaveRows() // a subquery would be run for each part
                && whole.reads().stream().anyMatch(read -> read.fields().size() < fields);
    }

    /** In order; one that FROM names twice stays together. */
    private static List<Range> measurements(List<MeasurementRead> reads, OutputSubsets subsets) {
        Map<GroupKey, Range> byName = new TreeMap<>();
        for (MeasurementRead read : reads) {
            GroupKey name = GroupKey.of(read.measurement(), List.of(), List.of());
            Range range = byName.computeIfAbsent(name, first -> new Range());
            range.reads.add(read);
            range.outputs.or(subsets.ofFields(read.fields()));
            if (!range.outputs.isEmpty()) {
                range.narrowest = range.outputs.cardinality();
            }
        }
        return new ArrayList<>(byName.values());
    }

    private static List<Range> joined(List<Range> measurements, int slack) {
        List<Range> ranges = new ArrayList<>();
        for (Range next : measurements) {
            if (ranges.isEmpty() || !ranges.getLast().fits(next, slack)) {
                ranges.add(new Range());
            }
            ranges.getLast().add(next);
        }
        return ranges;
    }
}
