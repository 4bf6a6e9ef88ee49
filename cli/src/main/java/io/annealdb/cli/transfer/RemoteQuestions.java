package io.annealdb.cli.transfer;

import com.google.common.collect.Lists;
import io.annealdb.points.Shape;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Few questions for the points of a shard: measurements of the same fields share a statement, and
 * statements a request. A server opens all series of a statement at once and unpacks a block of
 * each field, so no statement asks for more than it has memory for: large measurements are asked
 * for some series at a time.
 */
final class RemoteQuestions {
    /** Fields of series that one statement may open: each takes the server some 20 kB. */
    static final long CURSORS_MAX = 20_000;

    /** Of one request; a server takes 10 MB. */
    private static final int TEXT_MAX = 1 << 18;

    /** A measurement that is asked for some series at a time. */
    record Large(RemoteQuestion question, long series) {
        /** Series of a statement. */
        long step() {
            return Math.max(1, CURSORS_MAX / question.fields().size());
        }
    }

    /** Measurements that are to be asked for in one statement. */
    private static final class Group {
        private final StringBuilder from = new StringBuilder();
        private long cursors;
    }

    private final String policy;
    private final String where;
    private final Map<List<Shape.Column>, Group> groups = new LinkedHashMap<>();
    private final List<List<RemoteQuestion>> requests = new ArrayList<>();
    private final List<Large> large = new ArrayList<>();
    private int textLength; // of the last request

    /**
     * @param start of the shard, ns
     * @param end the first time behind it
     */
    RemoteQuestions(
            String database,
            String policy,
            long start,
            long end,
            Collection<RemoteMeasurement> measurements) {
        this.policy = Quoted.name(database) + "." + Quoted.name(policy) + ".";
        this.where = " WHERE time >= " + start + " AND time < " + end;
        for (RemoteMeasurement measurement : measurements) {
            for (List<Shape.Column> fields :
                    Lists.partition(measurement.fields(), RemoteQuestion.FIELDS_MAX)) {
                add(measurement, fields);
            }
        }
        groups.forEach(this::ask);
    }

    private void add(RemoteMeasurement measurement, List<Shape.Column> fields) {
        String name = policy + Quoted.name(measurement.name());
        long cursors = measurement.usualSeries() * fields.size();
        if (cursors > CURSORS_MAX) {
            large.add(new Large(new RemoteQuestion(fields, name, where), measurement.series()));
            return;
        }
        if (measurement.isMixed()) {
            ask(new RemoteQuestion(fields, name, where));
            return;
        }
        Group group = groups.computeIfAbsent(fields, f -> new Group());
        if (group.cursors + cursors > CURSORS_MAX || group.from.length() > TEXT_MAX / 2) {
            ask(fields, group);
            group.from.setLength(0);
            group.cursors = 0;
        }
        group.from.append(group.from.length() > 0 ? ", " : "").append(name);
        group.cursors += cursors;
    }

    private void ask(List<Shape.Column> fields, Group group) {
        ask(new RemoteQuestion(fields, group.from.toString(), where));
    }

    private void ask(RemoteQuestion question) {
        int length = question.text().length();
        if (requests.isEmpty() || textLength + length > TEXT_MAX) {
            requests.add(new ArrayList<>());
            textLength = 0;
        }
        requests.getLast().add(question);
        textLength += length;
    }

    /** Those of one request each. */
    List<List<RemoteQuestion>> requests() {
        return requests;
    }

    List<Large> large() {
        return large;
    }
}
