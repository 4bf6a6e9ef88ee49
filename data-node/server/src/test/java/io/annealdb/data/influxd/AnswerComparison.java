package io.annealdb.data.influxd;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.Strings;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Whether two answers say the same: series and rows in the same order, numbers to nine digits. */
final class AnswerComparison {
    private static final double RELATIVE = 1e-9;
    private static final int CONTEXT = 120;
    private static final Comparator<JsonNode> BY_TIME =
            Comparator.comparing((JsonNode row) -> row.path(0).asLong())
                    .thenComparing(JsonNode::toString);

    /** Influxd 1.6 does not sort the rows of a subquery's groups by time; 1.8 does. */
    private final boolean anyOrder;

    private AnswerComparison(boolean anyOrder) {
        this.anyOrder = anyOrder;
    }

    static boolean same(String statement, JsonNode one, JsonNode other) {
        return new AnswerComparison(statement.contains("FROM (")).same(one, other);
    }

    /** Both answers around the first character in which they differ. */
    static String firstDifference(JsonNode theirs, JsonNode ours) {
        int offset = Strings.commonPrefix(theirs.toString(), ours.toString()).length();
        return "%n  influxd: %s%n  ours:    %s"
                .formatted(around(theirs, offset), around(ours, offset));
    }

    private static String around(JsonNode answer, int offset) {
        String text = answer.toString();
        return text.substring(
                Math.max(0, offset - CONTEXT), Math.min(text.length(), offset + CONTEXT));
    }

    private boolean same(JsonNode one, JsonNode other) {
        if (one.isNumber() && other.isNumber()) {
            double a = one.doubleValue();
            double b = other.doubleValue();
            return a == b || Math.abs(a - b) <= RELATIVE * Math.max(Math.abs(a), Math.abs(b));
        }
        if (one.isObject() && other.isObject()) {
            if (one.has("values") && one.has("columns")) {
                TiedRows ties = new TiedRows(one.path("columns"));
                return sameFields(ties.settled(one), ties.settled(other));
            }
            return sameFields(one, other);
        }
        if (one.isArray() && other.isArray()) {
            return sameInOrder(elements(one), elements(other));
        }
        return one.equals(other);
    }

    private boolean sameFields(JsonNode one, JsonNode other) {
        return one.size() == other.size()
                && one.properties().stream()
                        .allMatch(field ->
                                sameField(
                                        field.getKey(),
                                        field.getValue(),
                                        other.path(field.getKey())));
    }

    private boolean sameField(String name, JsonNode one, JsonNode other) {
        if (!name.equals("values")) {
            return same(one, other);
        }
        List<JsonNode> rows = elements(one);
        List<JsonNode> others = elements(other);
        if (anyOrder) {
            rows.sort(BY_TIME);
            others.sort(BY_TIME);
        }
        for (int i = 0; i < Math.min(rows.size(), others.size()); i++) {
            if (!rows.get(i).path(0).equals(others.get(i).path(0))) {
                return false; // times are more than nine digits
            }
        }
        return sameInOrder(rows, others);
    }

    private boolean sameInOrder(List<JsonNode> one, List<JsonNode> other) {
        if (one.size() != other.size()) {
            return false;
        }
        for (int i = 0; i < one.size(); i++) {
            if (!same(one.get(i), other.get(i))) {
                return false;
            }
        }
        return true;
    }

    private static List<JsonNode> elements(JsonNode array) {
        List<JsonNode> elements = new ArrayList<>();
        array.forEach(elements::add);
        return elements;
    }
}
