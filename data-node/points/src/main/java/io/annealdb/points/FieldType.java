package io.annealdb.points;

import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * The type of a field's values. The order is the order in which reads choose where a shard holds
 * several types of one field (rules.md S5); the code goes into files and messages.
 */
public enum FieldType {
    FLOAT(0, "float"),
    INTEGER(1, "integer"),
    UNSIGNED(2, "unsigned"),
    STRING(3, "string"),
    BOOLEAN(4, "boolean");

    private static final FieldType[] BY_CODE = values();

    private final int code;
    private final String influxName;

    FieldType(int code, String influxName) {
        this.code = code;
        this.influxName = influxName;
    }

    public int code() {
        return code;
    }

    /** As InfluxDB names it in errors and in SHOW FIELD KEYS. */
    public String influxName() {
        return influxName;
    }

    /** Whether values are numbers, which a read may cast to one another. */
    public boolean numeric() {
        return this == FLOAT || this == INTEGER || this == UNSIGNED;
    }

    /**
     * @throws IllegalArgumentException if no type has that code
     */
    public static FieldType ofCode(int code) {
        if (code < 0 || code >= BY_CODE.length) {
            throw new IllegalArgumentException("unknown field type code " + code);
        }
        return BY_CODE[code];
    }

    /** The fields that either has, each with the types of both; neither is changed. */
    public static Map<String, Set<FieldType>> union(
            Map<String, Set<FieldType>> some, Map<String, Set<FieldType>> others) {
        if (covers(some, others)) {
            return some;
        }
        Map<String, Set<FieldType>> all = new HashMap<>(some);
        addAll(all, others);
        return all;
    }

    /** Whether some fields include others, each with all its types. */
    public static boolean covers(
            Map<String, Set<FieldType>> some, Map<String, Set<FieldType>> others) {
        if (some == others) {
            return true;
        }
        for (Map.Entry<String, Set<FieldType>> field : others.entrySet()) {
            if (!some.getOrDefault(field.getKey(), Set.of()).containsAll(field.getValue())) {
                return false;
            }
        }
        return true;
    }

    /** The union in place, for that of many. No set of types is changed. */
    public static void addAll(Map<String, Set<FieldType>> all, Map<String, Set<FieldType>> others) {
        others.forEach((field, types) -> all.merge(field, types, FieldType::both));
    }

    private static Set<FieldType> both(Set<FieldType> some, Set<FieldType> others) {
        if (some.containsAll(others)) {
            return some;
        }
        Set<FieldType> both = EnumSet.copyOf(some);
        both.addAll(others);
        return both;
    }
}
