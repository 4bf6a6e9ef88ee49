package io.annealdb.cli.transfer;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.Interner;
import com.google.common.collect.Interners;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The fields that a measurement has in the cluster.
 *
 * @param keys as {@code SHOW FIELD KEYS} lists them: a field once for each of its types
 */
record FieldKeys(List<Key> keys) {
    static final FieldKeys NONE = new FieldKeys(List.of());

    record Key(String name, String type) {}

    /** Of all measurements of a policy, by their names; equal ones are one object. */
    static Map<String, FieldKeys> of(Statements statements, String database, String policy)
            throws IOException {
        Interner<FieldKeys> known = Interners.newWeakInterner();
        Map<String, FieldKeys> all = new HashMap<>();
        statements.read(
                "SHOW FIELD KEYS ON "
                        + Quoted.name(database)
                        + " FROM "
                        + Quoted.policy(database, policy)
                        + "./.*/",
                (_, series) ->
                        all.compute(
                                series.path("name").asText(),
                                (_, before) ->
                                        known.intern(
                                                (before == null ? NONE : before).with(series))));
        return all;
    }

    private FieldKeys with(JsonNode series) {
        List<Key> more = new ArrayList<>(keys);
        for (JsonNode row : series.path("values")) {
            more.add(new Key(row.path(0).asText(), row.path(1).asText().intern()));
        }
        return new FieldKeys(List.copyOf(more));
    }

    /** Of an answer with the time, {@code count(*)} and {@code sum(*)}, at most. */
    int columns() {
        return 1 + 2 * keys.size();
    }

    /** Whether a field has another type in some shards. */
    boolean hasMixedTypes() {
        return keys.stream().map(Key::name).distinct().count() < keys.size();
    }
}
