package io.annealdb.cli.transfer;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.Lists;
import io.annealdb.points.Each;
import io.annealdb.transfer.lines.Tally;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * Holds what a source had against what the cluster answers, by measurement and day. Only the days
 * of the requests under way are on the heap.
 */
final class Comparison {
    private static final int CONCURRENT_REQUESTS = 4;

    /** Of a request that asks for single days. */
    private static final int STATEMENTS_MAX = 50;

    /** Sums depend on the order in which doubles are added. */
    private static final double SUM_TOLERANCE = 1e-9;

    /** Sums of integers go round beyond. */
    private static final double SUM_MAX = Long.MAX_VALUE;

    /**
     * A day of a measurement that is not the same on both sides.
     *
     * @param there what the source had
     */
    record Difference(Tally.Name name, LocalDate day, Tally.Day there, Tally.Day here) {
        private boolean isNone() {
            double off = Math.abs(there.sum() - here.sum());
            return there.values() == here.values()
                    && (there.size() >= SUM_MAX
                            || off <= Math.max(1e-9, SUM_TOLERANCE * there.size()));
        }

        private Tally.Measurement alone() {
            return new Tally.Measurement(name, new TreeMap<>(Map.of(day.toEpochDay(), there)));
        }
    }

    /** A row of an answer. */
    private record Row(int statement, String measurement, long day) {}

    private final Statements statements;
    private Tally.Name listed; // of the policy whose fields are at hand; null before the first
    private Map<String, FieldKeys> fields = Map.of();

    Comparison(Statements statements) {
        this.statements = statements;
    }

    /**
     * In no order; reading them may throw {@link UncheckedIOException}.
     *
     * @param there in the order of their names
     */
    Stream<Difference> of(Stream<Tally.Measurement> there) {
        return there.gather(ComparisonRequest.cut(this::fieldsOf))
                .gather(Gatherers.mapConcurrent(CONCURRENT_REQUESTS, this::differences))
                .flatMap(List::stream);
    }

    private FieldKeys fieldsOf(Tally.Name name) {
        if (listed == null || !name.hasPolicyOf(listed)) {
            try {
                fields = FieldKeys.of(statements, name.database(), name.policy());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            listed = name;
        }
        return fields.getOrDefault(name.measurement(), FieldKeys.NONE);
    }

    /**
     * A field that has changed its type over the years is answered with one of its types only.
     * Within a day it mostly has one, so such days are asked for again, each by itself.
     */
    private List<Difference> differences(ComparisonRequest request) {
        Set<Tally.Name> mixed = new HashSet<>();
        request.statements()
                .forEach((keys, alike) -> {
                    if (keys.hasMixedTypes()) {
                        alike.forEach(each -> mixed.add(each.name()));
                    }
                });
        List<Difference> found = compare(List.copyOf(request.statements().values()));
        List<Difference> doubtful = Each.filter(found, each -> mixed.contains(each.name));
        found.removeIf(each -> mixed.contains(each.name));
        for (List<Difference> some : Lists.partition(doubtful, STATEMENTS_MAX)) {
            found.addAll(compare(Each.map(some, each -> List.of(each.alone()))));
        }
        return found;
    }

    /** One request, with a statement for each list. */
    private List<Difference> compare(List<List<Tally.Measurement>> asked) {
        Map<Row, Tally.Day> answer = ask(String.join(";", Each.map(asked, Comparison::statement)));
        List<Difference> found = new ArrayList<>();
        for (int statement = 0; statement < asked.size(); statement++) {
            for (Tally.Measurement each : asked.get(statement)) {
                for (Map.Entry<Long, Tally.Day> there : each.days().entrySet()) {
                    Tally.Day here =
                            answer.get(
                                    new Row(statement, each.name().measurement(), there.getKey()));
                    Difference difference =
                            new Difference(
                                    each.name(),
                                    LocalDate.ofEpochDay(there.getKey()),
                                    there.getValue(),
                                    here == null ? new Tally.Day() : here);
                    if (!difference.isNone()) {
                        found.add(difference);
                    }
                }
            }
        }
        return found;
    }

    private static String statement(List<Tally.Measurement> alike) {
        long firstDay =
                alike.stream().mapToLong(each -> each.days().firstKey()).min().orElseThrow();
        long lastDay = alike.stream().mapToLong(each -> each.days().lastKey()).max().orElseThrow();
        String from =
                alike.stream()
                        .map(Tally.Measurement::name)
                        .map(name ->
                                Quoted.policy(name.database(), name.policy())
                                        + "."
                                        + Quoted.name(name.measurement()))
                        .collect(Collectors.joining(", "));
        return "SELECT count(*), sum(*) FROM "
                + from
                + " WHERE time >= "
                + firstDay * Tally.DAY
                + " AND time < "
                + (lastDay + 1) * Tally.DAY
                + " GROUP BY time(1d) fill(none)";
    }

    private Map<Row, Tally.Day> ask(String influxQl) {
        Map<Row, Tally.Day> days = new HashMap<>();
        try {
            statements.read(influxQl, (statement, series) -> addRows(days, statement, series));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return days;
    }

    private static void addRows(Map<Row, Tally.Day> days, int statement, JsonNode series) {
        String measurement = series.path("name").asText();
        for (JsonNode row : series.path("values")) {
            long day = Math.floorDiv(row.path(0).asLong(), Tally.DAY);
            days.put(new Row(statement, measurement, day), day(series.path("columns"), row));
        }
    }

    private static Tally.Day day(JsonNode columns, JsonNode row) {
        long values = 0;
        double sum = 0;
        for (int column = 1; column < columns.size(); column++) {
            if (columns.path(column).asText().startsWith("count_")) {
                values += row.path(column).asLong();
            } else {
                sum += row.path(column).asDouble();
            }
        }
        return new Tally.Day(values, sum, 0);
    }
}
