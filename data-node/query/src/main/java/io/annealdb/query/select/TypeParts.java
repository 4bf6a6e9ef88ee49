package io.annealdb.query.select;

import io.annealdb.points.FieldType;
import io.annealdb.query.exec.GroupKey;
import io.annealdb.query.rows.FoundMeasurement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Measurements of one FROM in parts, so that a field has one type in each part, whatever it is in
 * the others.
 */
final class TypeParts {
    private final boolean exactly;

    /**
     * @param exactly whether numbers of two types are kept apart too
     */
    TypeParts(boolean exactly) {
        this.exactly = exactly;
    }

    /** The parts in the order in which an answer names measurements; one if all go together. */
    List<List<FoundMeasurement>> of(List<FoundMeasurement> found) {
        Set<String> disputed = found.size() < 2 ? Set.of() : disputed(found);
        if (disputed.isEmpty()) {
            return List.of(found);
        }
        TreeMap<GroupKey, List<FoundMeasurement>> byName = new TreeMap<>();
        for (FoundMeasurement each : found) {
            GroupKey name = GroupKey.of(each.name(), List.of(), List.of());
            byName.computeIfAbsent(name, n -> new ArrayList<>()).add(each);
        }
        List<List<FoundMeasurement>> parts = new ArrayList<>();
        Map<String, FieldType> types = new HashMap<>();
        for (List<FoundMeasurement> same : byName.values()) {
            Map<String, FieldType> own = new HashMap<>(types(same));
            own.keySet().retainAll(disputed);
            if (parts.isEmpty() || own.keySet().stream().anyMatch(f -> differ(types, own, f))) {
                parts.add(new ArrayList<>());
                types.clear();
            }
            parts.getLast().addAll(same);
            types.putAll(own);
        }
        return parts;
    }

    private Set<String> disputed(List<FoundMeasurement> found) {
        Set<String> disputed = new HashSet<>();
        Map<String, FieldType> types = new HashMap<>();
        for (FoundMeasurement each : found) {
            each.fields()
                    .forEach((field, type) -> {
                        FieldType known = types.putIfAbsent(field, type);
                        if (known != null && differ(known, type)) {
                            disputed.add(field);
                        }
                    });
        }
        return disputed;
    }

    private boolean differ(Map<String, FieldType> some, Map<String, FieldType> own, String field) {
        return some.containsKey(field) && differ(some.get(field), own.get(field));
    }

    private boolean differ(FieldType a, FieldType b) {
        return a != b && (exactly || !a.numeric() || !b.numeric());
    }

    /** The type of each field that reads take: the first that any of the measurements has. */
    static Map<String, FieldType> types(List<FoundMeasurement> found) {
        if (found.size() == 1) {
            return found.get(0).fields();
        }
        Map<String, FieldType> fields = new HashMap<>();
        for (FoundMeasurement each : found) {
            each.fields()
                    .forEach((name, type) ->
                            fields.merge(name, type, (a, b) -> a.compareTo(b) <= 0 ? a : b));
        }
        return fields;
    }
}
