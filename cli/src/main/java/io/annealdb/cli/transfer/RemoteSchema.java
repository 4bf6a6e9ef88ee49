package io.annealdb.cli.transfer;

import com.fasterxml.jackson.databind.JsonNode;
import io.annealdb.points.FieldType;
import io.annealdb.points.Shape;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The measurements of one policy of a running InfluxDB. Each question is about all of them: a
 * server takes hours for one that picks some thousand by a regular expression.
 */
final class RemoteSchema {
    private final RemoteInflux server;
    private final String database;
    private final String policy;
    private int shards;
    private List<RemoteMeasurement> known;

    RemoteSchema(RemoteInflux server, String database, String policy) {
        this.server = server;
        this.database = database;
        this.policy = policy;
    }

    String database() {
        return database;
    }

    String policy() {
        return policy;
    }

    void addShard() {
        shards++;
    }

    /**
     * @param anew else those of an earlier question will do
     */
    List<RemoteMeasurement> measurements(boolean anew) throws IOException {
        if (known == null || anew) {
            known = measurements();
        }
        return known;
    }

    private List<RemoteMeasurement> measurements() throws IOException {
        Map<String, Map<String, Set<FieldType>>> fields = new TreeMap<>();
        for (RemoteInflux.Rows measurement : server.ask("SHOW FIELD KEYS", database, policy)) {
            Map<String, Set<FieldType>> own =
                    fields.computeIfAbsent(measurement.name(), m -> new TreeMap<>());
            for (Map<String, JsonNode> row : measurement.rows()) {
                own.computeIfAbsent(
                                row.get("fieldKey").asText(), f -> EnumSet.noneOf(FieldType.class))
                        .add(type(row.get("fieldType").asText()));
            }
        }
        int widest = fields.values().stream().mapToInt(Map::size).max().orElse(0);
        Map<String, Long> series = series(widest);
        List<RemoteMeasurement> found = new ArrayList<>();
        fields.forEach((name, types) -> {
            List<Shape.Column> columns = new ArrayList<>();
            types.forEach((field, some) -> columns.add(new Shape.Column(field, of(some))));
            boolean mixed = types.values().stream().anyMatch(some -> some.size() > 1);
            long all = series.getOrDefault(name, 1L);
            found.add(new RemoteMeasurement(name, columns, mixed, all, all / shards + 1));
        });
        return found;
    }

    private static FieldType type(String name) throws IOException {
        for (FieldType type : FieldType.values()) {
            if (type.influxName().equals(name)) {
                return type;
            }
        }
        throw new IOException("The server that is read has fields of an unknown type, " + name);
    }

    /** Of several: float before integer before all others, which values tell by themselves. */
    private static FieldType of(Set<FieldType> some) {
        return some.iterator().next();
    }

    /**
     * How many each measurement has, added up over the shards. Empty if they are too few to matter,
     * or the server too old to say.
     *
     * @param fields that a series has at most
     */
    private Map<String, Long> series(int fields) {
        Map<String, Long> counts = new HashMap<>();
        try {
            long all = 0;
            for (RemoteInflux.Rows some : server.ask("SHOW SERIES CARDINALITY", database, policy)) {
                all += some.rows().get(0).values().iterator().next().asLong();
            }
            if (all * fields <= RemoteQuestions.CURSORS_MAX) {
                return counts;
            }
            for (RemoteInflux.Rows measurement :
                    server.ask("SHOW SERIES EXACT CARDINALITY", database, policy)) {
                for (Map<String, JsonNode> row : measurement.rows()) {
                    counts.merge(measurement.name(), row.get("count").asLong(), Long::sum);
                }
            }
        } catch (IOException unknown) {
            counts.clear();
        }
        return counts;
    }
}
