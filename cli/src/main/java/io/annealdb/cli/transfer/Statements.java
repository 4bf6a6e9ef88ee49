package io.annealdb.cli.transfer;

import com.fasterxml.jackson.databind.JsonNode;
import io.annealdb.cli.connect.HttpNodes;
import io.annealdb.cli.connect.InfluxHttp;
import java.io.IOException;
import java.util.Map;

/** Statements through whichever data node answers. */
final class Statements {
    private final HttpNodes nodes;

    Statements(HttpNodes nodes) {
        this.nodes = nodes;
    }

    /**
     * @throws IOException with the cluster's words if it is refused
     */
    JsonNode run(String influxQl) throws IOException {
        InfluxHttp.Answer answer = nodes.query(influxQl, Map.of("epoch", "ns"));
        JsonNode json = answer.json();
        String error = answer.error(json);
        if (!error.isEmpty()) {
            throw new IOException(error + ", to " + influxQl);
        }
        return json;
    }
}
