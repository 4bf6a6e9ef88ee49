package io.annealdb.cli.transfer;

import io.annealdb.transfer.lines.Tally;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.function.Function;
import java.util.stream.Gatherer;

/** Days of measurements of one policy that a {@link Comparison} asks for at once. */
final class ComparisonRequest {
    /** Of its answer, also where the cluster has days between those of the source. */
    private static final long CELLS_MAX = 100_000;

    private static final int MEASUREMENTS_MAX = 500;

    /** In one answer each measurement has the columns of all, so a statement has equal ones. */
    private final Map<FieldKeys, List<Tally.Measurement>> byFields = new LinkedHashMap<>();

    private Tally.Name lastName;
    private long firstDay = Long.MAX_VALUE;
    private long lastDay = Long.MIN_VALUE;
    private long columns;
    private int measurements;

    /** Cuts measurements, which come in the order of their names, into requests. */
    static Gatherer<Tally.Measurement, ?, ComparisonRequest> cut(
            Function<Tally.Name, FieldKeys> fields) {
        return Gatherer.ofSequential(
                () -> new Cutter(fields),
                (cutter, measurement, out) -> cutter.add(measurement, out),
                (cutter, out) -> cutter.push(out));
    }

    private static final class Cutter {
        private final Function<Tally.Name, FieldKeys> fields;
        private ComparisonRequest open = new ComparisonRequest();

        Cutter(Function<Tally.Name, FieldKeys> fields) {
            this.fields = fields;
        }

        /** A measurement with very many fields or days goes in several. */
        boolean add(
                Tally.Measurement measurement, Gatherer.Downstream<? super ComparisonRequest> out) {
            FieldKeys keys = fields.apply(measurement.name());
            long daysMax = Math.max(1, CELLS_MAX / keys.columns());
            NavigableMap<Long, Tally.Day> days = measurement.days();
            for (Long first = days.firstKey();
                    first != null;
                    first = days.ceilingKey(first + daysMax)) {
                Tally.Measurement part =
                        new Tally.Measurement(
                                measurement.name(),
                                days.subMap(first, true, first + daysMax, false));
                if (!open.hasRoom(part, keys)) {
                    push(out);
                }
                open.add(part, keys);
            }
            return !out.isRejecting();
        }

        void push(Gatherer.Downstream<? super ComparisonRequest> out) {
            if (open.measurements > 0) {
                out.push(open);
                open = new ComparisonRequest();
            }
        }
    }

    private boolean hasRoom(Tally.Measurement part, FieldKeys keys) {
        long days =
                Math.max(lastDay, part.days().lastKey())
                        - Math.min(firstDay, part.days().firstKey())
                        + 1;
        return measurements == 0
                || measurements < MEASUREMENTS_MAX
                        && part.name().hasPolicyOf(lastName)
                        && days * (columns + keys.columns()) <= CELLS_MAX;
    }

    private void add(Tally.Measurement part, FieldKeys keys) {
        byFields.computeIfAbsent(keys, _ -> new ArrayList<>()).add(part);
        lastName = part.name();
        firstDay = Math.min(firstDay, part.days().firstKey());
        lastDay = Math.max(lastDay, part.days().lastKey());
        columns += keys.columns();
        measurements++;
    }

    /** The measurements of each statement, with their fields. */
    Map<FieldKeys, List<Tally.Measurement>> statements() {
        return byFields;
    }
}
