package io.annealdb.query.select;

import com.google.common.collect.Iterables;
import io.annealdb.points.Each;
import io.annealdb.query.ast.Expr;
import io.annealdb.query.ast.Fill;
import io.annealdb.query.exec.GroupKey;
import io.annealdb.query.plan.BoundSelect;
import io.annealdb.query.plan.ColumnRef;
import io.annealdb.query.plan.OutputSubsets;
import io.annealdb.query.rows.MeasurementRead;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Measurements of one FROM in parts, each read for the fields that it has, and where its rows are
 * written, grouped by the tags that it has. A wildcard stands for the fields or tags of all
 * measurements: read as a whole, each series would cost time and memory for all of them.
 */
final class NarrowParts {
    /** Outputs that a part may have beyond those of its narrowest measurement. */
    private static final int SLACK = 32;

    /** The same for copies: with a group for each series, an output costs more than a part. */
    private static final int COPY_SLACK = 4;

    /** So many tags cost a group as much as an output. */
    private static final int TAGS_AN_OUTPUT = 8;

    /** Each part is a request to each node; where there would be more, parts get wider. */
    private static final int PARTS_MAX = 64;

    /** But not where the plan would take more heap than this for it. */
    private static final int PLAN_BYTES_MAX = 24 << 20;

    /** Heap for an output of a part, and for each of the part's measurements again; about. */
    private static final int OUTPUT_BYTES = 300;

    private static final int READ_OUTPUT_BYTES = 12;

    /**
     * @param outputs the index that each of its outputs has in the whole statement
     */
    record Part(BoundSelect bound, List<Integer> outputs, List<MeasurementRead> reads) {}

    /** The reads of one name, and those of the outputs and tags by which parts differ. */
    private record Measurement(
            List<MeasurementRead> reads, List<Integer> outputs, Set<String> tags) {
        int width() {
            return TAGS_AN_OUTPUT * outputs.size() + tags.size();
        }
    }

    /** Measurements that follow one another, and what they have together. */
    private static final class Range {
        private final List<MeasurementRead> reads = new ArrayList<>();
        private final Set<Integer> outputs = new HashSet<>();
        private final Set<String> tags = new HashSet<>();
        private int narrowest = Integer.MAX_VALUE; // of those that have a width

        boolean fits(Measurement next, long slack) {
            long moreOutputs = Each.sum(next.outputs, output -> outputs.contains(output) ? 0 : 1);
            long moreTags = Each.sum(next.tags, tag -> tags.contains(tag) ? 0 : 1);
            long width = TAGS_AN_OUTPUT * (outputs.size() + moreOutputs) + tags.size() + moreTags;
            return width - TAGS_AN_OUTPUT * slack <= narrowestWith(next);
        }

        private int narrowestWith(Measurement next) {
            return next.width() == 0 ? narrowest : Math.min(narrowest, next.width());
        }

        void add(Measurement next) {
            reads.addAll(next.reads);
            outputs.addAll(next.outputs);
            tags.addAll(next.tags);
            narrowest = narrowestWith(next);
        }
    }

    /** Brings equal outputs together, and similar ones close. Similar tags come by their names. */
    private static final Comparator<Measurement> BY_OUTPUTS =
            Comparator.<Measurement>comparingInt(each -> each.outputs.size())
                    .thenComparingInt(each -> each.outputs.isEmpty() ? 0 : each.outputs.getFirst())
                    .thenComparingInt(each -> each.outputs.hashCode());

    private final SelectPlan.Part whole;

    /** Null where each part has all outputs. */
    private final OutputSubsets subsets;

    /** The tags grouped by; empty where each part has all of them. */
    private final Set<String> dimensions;

    private NarrowParts(SelectPlan.Part whole, boolean byFields, boolean byTags) {
        this.whole = whole;
        this.subsets = byFields ? new OutputSubsets(whole.bound(), whole.schema()) : null;
        this.dimensions = byTags ? new HashSet<>(whole.bound().dimensions()) : Set.of();
    }

    /**
     * The parts; none if it is read as a whole.
     *
     * @param copies whether each measurement is written as one of its own. Then a part has
     *     measurements of any names; otherwise those that follow one another in the answer
     * @param hasGroups false where series pass as they are
     */
    static List<Part> of(SelectPlan.Part whole, boolean copies, boolean hasGroups) {
        if (whole.schema().tagsHaveRows()) {
            return List.of(); // a subquery would be run for each part
        }
        int slack = copies ? COPY_SLACK : SLACK;
        boolean byFields = whole.bound().outputs().size() > slack && maySplitFields(whole);
        boolean byTags = copies && hasGroups && maySplitTags(whole.bound());
        return byFields || byTags
                ? new NarrowParts(whole, byFields, byTags).parts(copies, slack)
                : List.of();
    }

    private static boolean maySplitFields(SelectPlan.Part whole) {
        int fields = whole.schema().fields().size();
        return !(whole.bound().select().fill() instanceof Fill.Number)
                && whole.reads().stream().anyMatch(read -> read.fields().size() < fields);
    }

    /** An empty tag is no tag of a point; but one that is shown may become a field. */
    private static boolean maySplitTags(BoundSelect bound) {
        return bound.dimensions().size() > TAGS_AN_OUTPUT * COPY_SLACK
                && !Iterables.all(bound.select().dimensions(), Expr.VarRef.class::isInstance)
                && Iterables.all(bound.columns(), ColumnRef::field);
    }

    private List<Part> parts(boolean copies, int leastSlack) {
        List<Measurement> measurements = measurements();
        if (copies) {
            measurements.sort(BY_OUTPUTS);
        }
        List<Range> ranges = joined(measurements, leastSlack);
        for (long slack = 2L * leastSlack; ranges.size() > PARTS_MAX; slack *= 2) {
            List<Range> wider = joined(measurements, slack);
            if (planBytes(wider) > Math.max(PLAN_BYTES_MAX, planBytes(ranges))) {
                break;
            }
            ranges = wider;
        }
        boolean worthIt = ranges.size() > 1 || hasFewOutputs(ranges.getFirst(), leastSlack);
        return worthIt ? Each.map(ranges, this::part) : List.of();
    }

    private long planBytes(List<Range> ranges) {
        long common = subsets == null ? 0 : subsets.completed(List.of()).size();
        return Each.sum(
                ranges,
                range ->
                        OUTPUT_BYTES * (common + range.outputs.size())
                                + (long) READ_OUTPUT_BYTES
                                        * range.reads.size()
                                        * range.outputs.size());
    }

    private boolean hasFewOutputs(Range all, int slack) {
        return !all.outputs.isEmpty()
                && all.outputs.size() <= whole.bound().outputs().size() - slack;
    }

    private Part part(Range range) {
        BoundSelect bound = whole.bound();
        List<Integer> outputs;
        if (subsets == null) {
            outputs = IntStream.range(0, bound.outputs().size()).boxed().toList();
        } else {
            outputs = subsets.completed(range.outputs);
            bound = subsets.bind(outputs);
        }
        if (!dimensions.isEmpty()) {
            bound = bound.groupedBy(range.tags.stream().sorted().toList());
        }
        return new Part(bound, outputs, range.reads);
    }

    /** In order; one that FROM names twice stays together. */
    private List<Measurement> measurements() {
        Map<GroupKey, List<MeasurementRead>> byName = new TreeMap<>();
        for (MeasurementRead read : whole.reads()) {
            GroupKey name = GroupKey.of(read.measurement(), List.of(), List.of());
            byName.computeIfAbsent(name, _ -> new ArrayList<>(1)).add(read);
        }
        return new ArrayList<>(Each.map(byName.values(), this::measurement));
    }

    private Measurement measurement(List<MeasurementRead> reads) {
        Set<String> fields = new HashSet<>();
        reads.forEach(read -> fields.addAll(read.fields()));
        Set<String> tags =
                dimensions.isEmpty()
                        ? Set.of()
                        : whole.schema().tagsOf(reads.getFirst().measurement());
        return new Measurement(
                reads,
                subsets == null ? List.of() : subsets.ofFields(fields),
                dimensions.containsAll(tags)
                        ? tags
                        : Set.copyOf(Each.filter(tags, dimensions::contains)));
    }

    private static List<Range> joined(List<Measurement> measurements, long slack) {
        List<Range> ranges = new ArrayList<>();
        for (Measurement next : measurements) {
            if (ranges.isEmpty() || !ranges.getLast().fits(next, slack)) {
                ranges.add(new Range());
            }
            ranges.getLast().add(next);
        }
        return ranges;
    }
}
