package io.annealdb.points;

import com.google.common.collect.Sets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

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

    /** Every set of types, at the offset that has the bits of their codes: fields share these. */
    private static final List<Set<FieldType>> SETS =
            IntStream.range(0, 1 << BY_CODE.length).mapToObj(FieldType::setOf).toList();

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
        return some == others ? some : SETS.get(bitsOf(some) | bitsOf(others));
    }

    /** This type and some others, as a set that is shared and cannot be changed. */
    public Set<FieldType> and(Set<FieldType> others) {
        return SETS.get(1 << code | bitsOf(others));
    }

    private static int bitsOf(Set<FieldType> types) {
        int bits = 0;
        for (FieldType type : types) {
            bits |= 1 << type.code;
        }
        return bits;
    }

    private static Set<FieldType> setOf(int bits) {
        return Arrays.stream(BY_CODE)
                .filter(type -> (bits >> type.code & 1) != 0)
                .collect(Sets.toImmutableEnumSet());
    }
}
