package io.annealdb.query.exec;

import io.annealdb.points.Each;
import io.annealdb.points.FieldType;
import io.annealdb.points.regex.TextPattern;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The fields of a measurement that a statement depends on. Where each metric is a field, a shard
 * has thousands, and other ones than the shard before: it answers with the chosen ones alone. To
 * answer with all is right too, as nodes of earlier releases do. Any thread may use it.
 */
public final class FieldChoice {
    public static final FieldChoice ALL = new FieldChoice(Set.of(), List.of());

    /**
     * Stands in an answer for the fields that are left out, so the measurement is seen to have
     * some. No choice includes this name.
     */
    private static final String OTHERS = "";

    private static final Set<FieldType> TYPE_OF_OTHERS = Set.of(FieldType.FLOAT);

    /** So many fields are answered whole: that answer plans later statements of any of them. */
    private static final int WHOLE_MAX = 64;

    /** Of the heap, for the terms of a choice: some hundreds of names. */
    private static final int BYTES_MAX = 32 << 10;

    /** A choice as text: what travels, and what caches keep of it. */
    public record Terms(Set<String> names, List<String> patterns) {
        private static final int TERM_BYTES = 64;

        /** About. */
        long heapBytes() {
            return Each.sum(names, Terms::heapBytes) + Each.sum(patterns, Terms::heapBytes);
        }

        private static long heapBytes(String term) {
            return TERM_BYTES + term.length();
        }
    }

    private record Applied(Map<String, Set<FieldType>> to, Map<String, Set<FieldType>> result) {}

    private final Terms terms;
    private final List<TextPattern> patterns;

    /** Shards that follow one another mostly get the same map, which is compared by identity. */
    private volatile Applied last = new Applied(Map.of(), Map.of());

    private FieldChoice(Set<String> names, List<TextPattern> patterns) {
        this.terms = new Terms(Set.copyOf(names), Each.map(patterns, TextPattern::text));
        this.patterns = List.copyOf(patterns);
    }

    /** The fields with one of some names, or that a pattern finds; {@link #ALL} without either. */
    public static FieldChoice of(Set<String> names, List<TextPattern> patterns) {
        FieldChoice choice = new FieldChoice(names, patterns);
        return choice.equals(ALL) || choice.includes(OTHERS) || choice.terms.heapBytes() > BYTES_MAX
                ? ALL
                : choice;
    }

    /** Of no field, since none may be named time: only shards with few answer with theirs. */
    public static FieldChoice none() {
        return new FieldChoice(Set.of("time"), List.of());
    }

    public Terms terms() {
        return terms;
    }

    private boolean includes(String field) {
        for (int at = 0; at < patterns.size(); at++) {
            if (patterns.get(at).find(field)) {
                return true;
            }
        }
        return terms.names.contains(field);
    }

    /** Whether an answer may have fewer fields than its shard. */
    public boolean leftOutOf(Map<String, Set<FieldType>> answer) {
        return this != ALL && answer.containsKey(OTHERS);
    }

    /**
     * What a shard answers. Applying the choice to that again gives an equal map.
     *
     * @param fields all of the measurement, each with its types; must never change
     */
    public Map<String, Set<FieldType>> applyTo(Map<String, Set<FieldType>> fields) {
        if (this == ALL || fields.size() <= WHOLE_MAX) {
            return fields;
        }
        Applied before = last;
        if (fields == before.to) {
            return before.result;
        }
        Map<String, Set<FieldType>> chosen = chosen(fields);
        Applied now = new Applied(fields, chosen.equals(before.result) ? before.result : chosen);
        last = now;
        return now.result;
    }

    private Map<String, Set<FieldType>> chosen(Map<String, Set<FieldType>> fields) {
        Map<String, Set<FieldType>> chosen = new HashMap<>();
        chosen.put(OTHERS, TYPE_OF_OTHERS);
        if (patterns.isEmpty()) {
            for (String name : terms.names) {
                chosen.compute(name, (_, _) -> fields.get(name));
            }
        } else {
            fields.forEach((name, types) -> {
                if (includes(name)) {
                    chosen.put(name, types);
                }
            });
        }
        return chosen;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof FieldChoice that && terms.equals(that.terms);
    }

    @Override
    public int hashCode() {
        return terms.hashCode();
    }

    @Override
    public String toString() {
        return terms.toString();
    }
}
