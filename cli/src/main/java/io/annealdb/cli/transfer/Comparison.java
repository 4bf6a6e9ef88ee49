package io.annealdb.cli.transfer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.google.common.collect.Lists;
import io.annealdb.transfer.lines.Tally;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Holds what a source had against what the cluster answers, by measurement and day. */
final class Comparison {
    /** Measurements that are asked for at once. */
    private static final int TOGETHER = 50;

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
    }

    /** Measurements of one policy that are asked for at once. */
    private record Question(
            String policy,
            List<Tally.Name> names,
            Map<Tally.Name, TreeMap<Long, Tally.Day>> days) {}

    private final Statements statements;
    private int measurements;

    Comparison(Statements statements) {
        this.statements = statements;
    }

    int measurements() {
        return measurements;
    }

    /** In order of measurements and days. */
    List<Difference> of(Tally there) throws IOException {
        Map<String, List<Tally.Name>> byPolicy = new TreeMap<>();
        Map<Tally.Name, TreeMap<Long, Tally.Day>> days = new TreeMap<>();
        there.forEach((name, some) -> {
            String policy = Quoted.name(name.database()) + "." + policy(name);
            byPolicy.computeIfAbsent(policy, p -> new ArrayList<>()).add(name);
            days.put(name, some);
            measurements++;
        });
        List<Question> questions = new ArrayList<>();
        for (Map.Entry<String, List<Tally.Name>> policy : byPolicy.entrySet()) {
            for (List<Tally.Name> alike : alike(policy.getKey(), policy.getValue())) {
                for (List<Tally.Name> some : Lists.partition(alike, TOGETHER)) {
                    questions.add(new Question(policy.getKey(), some, days));
                }
            }
        }
        try {
            return questions.parallelStream()
                    .flatMap(question -> differences(question).stream())
                    .sorted(Comparator.comparing(Difference::name).thenComparing(Difference::day))
                    .toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /**
     * Those with the same fields here: in one answer each measurement has the columns of all, which
     * are thousands where each has some of its own.
     */
    private Collection<List<Tally.Name>> alike(String policy, List<Tally.Name> names)
            throws IOException {
        String database = Quoted.name(names.get(0).database());
        JsonNode answer =
                statements.run("SHOW FIELD KEYS ON " + database + " FROM " + policy + "./.*/");
        Map<String, JsonNode> fields = new HashMap<>();
        for (JsonNode series : answer.path("results").path(0).path("series")) {
            fields.put(series.path("name").asText(), series.path("values"));
        }
        Map<JsonNode, List<Tally.Name>> alike = new HashMap<>();
        for (Tally.Name name : names) {
            JsonNode own = fields.getOrDefault(name.measurement(), MissingNode.getInstance());
            alike.computeIfAbsent(own, f -> new ArrayList<>()).add(name);
        }
        return alike.values();
    }

    private List<Difference> differences(Question question) {
        try {
            return compare(question.policy, question.names, question.days);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String policy(Tally.Name name) {
        return name.policy().isEmpty() ? "" : Quoted.name(name.policy());
    }

    private List<Difference> compare(
            String policy, List<Tally.Name> names, Map<Tally.Name, TreeMap<Long, Tally.Day>> days)
            throws IOException {
        long first = names.stream().mapToLong(name -> days.get(name).firstKey()).min().orElse(0);
        long last = names.stream().mapToLong(name -> days.get(name).lastKey()).max().orElse(0);
        List<String> from =
                names.stream().map(name -> policy + "." + Quoted.name(name.measurement())).toList();
        JsonNode answer = statements.run(question(String.join(", ", from), first, last));
        Map<String, Map<Long, Tally.Day>> here = days(answer.path("results").path(0));
        List<Difference> found = new ArrayList<>();
        for (Tally.Name name : names) {
            Map<Long, Tally.Day> own = here.getOrDefault(name.measurement(), Map.of());
            days.get(name)
                    .forEach((day, there) ->
                            found.add(
                                    new Difference(
                                            name,
                                            LocalDate.ofEpochDay(day),
                                            there,
                                            own.getOrDefault(day, new Tally.Day()))));
        }
        found.removeIf(Difference::isNone);
        List<Difference> real = new ArrayList<>();
        for (List<Difference> some : Lists.partition(found, TOGETHER)) {
            real.addAll(lookAgain(policy, some));
        }
        return real;
    }

    /**
     * Each day by itself: a field that has changed its type over the years is answered with one of
     * its types only, and within a day it mostly has one.
     */
    private List<Difference> lookAgain(String policy, List<Difference> some) throws IOException {
        List<String> questions = new ArrayList<>();
        for (Difference each : some) {
            long day = each.day.toEpochDay();
            String from = policy + "." + Quoted.name(each.name.measurement());
            questions.add(question(from, day, day));
        }
        JsonNode results = statements.run(String.join(";", questions)).path("results");
        List<Difference> real = new ArrayList<>();
        for (int i = 0; i < some.size(); i++) {
            Difference each = some.get(i);
            Tally.Day here =
                    days(results.path(i))
                            .getOrDefault(each.name.measurement(), Map.of())
                            .getOrDefault(each.day.toEpochDay(), new Tally.Day());
            real.add(new Difference(each.name, each.day, each.there, here));
        }
        real.removeIf(Difference::isNone);
        return real;
    }

    private static String question(String from, long firstDay, long lastDay) {
        return "SELECT count(*), sum(*) FROM "
                + from
                + " WHERE time >= "
                + firstDay * Tally.DAY
                + " AND time < "
                + (lastDay + 1) * Tally.DAY
                + " GROUP BY time(1d) fill(none)";
    }

    /** By measurement and number of the day. */
    private static Map<String, Map<Long, Tally.Day>> days(JsonNode result) {
        Map<String, Map<Long, Tally.Day>> days = new TreeMap<>();
        for (JsonNode series : result.path("series")) {
            Map<Long, Tally.Day> found =
                    days.computeIfAbsent(series.path("name").asText(), n -> new TreeMap<>());
            for (JsonNode row : series.path("values")) {
                found.computeIfAbsent(
                                Math.floorDiv(row.path(0).asLong(), Tally.DAY),
                                d -> new Tally.Day())
                        .add(day(series.path("columns"), row));
            }
        }
        return days;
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
