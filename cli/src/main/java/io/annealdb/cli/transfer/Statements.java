package io.annealdb.cli.transfer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.google.common.base.Ascii;
import io.annealdb.cli.connect.HttpNodes;
import io.annealdb.cli.connect.InfluxHttp;
import java.io.IOException;
import java.util.Map;

/** Statements through whichever data node answers. */
final class Statements {
    /** Characters of a statement in an error. */
    private static final int SHOWN_MAX = 1_000;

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
        requireNone(answer.error(json), influxQl);
        return json;
    }

    /** Receives the answer to statements. */
    interface SeriesVisitor {
        /**
         * A series may come in several parts.
         *
         * @param statement its number in the request, from 0
         */
        void visit(int statement, JsonNode series);
    }

    /**
     * As {@link #run}, in chunks: no {@code max-row-limit} cuts these, and each is parsed alone.
     */
    void runChunked(String influxQl, SeriesVisitor visitor) throws IOException {
        InfluxHttp.Answer answer = nodes.query(influxQl, Map.of("epoch", "ns", "chunked", "true"));
        if (!answer.isOk()) {
            requireNone(answer.error(), influxQl);
        }
        try (MappingIterator<JsonNode> chunks = answer.chunks()) {
            while (chunks.hasNextValue()) {
                JsonNode chunk = chunks.nextValue();
                requireNone(answer.error(chunk), influxQl);
                for (JsonNode result : chunk.path("results")) {
                    int statement = result.path("statement_id").asInt();
                    result.path("series").forEach(series -> visitor.visit(statement, series));
                }
            }
        }
    }

    private static void requireNone(String error, String influxQl) throws IOException {
        if (!error.isEmpty()) {
            throw new IOException(error + ", to " + Ascii.truncate(influxQl, SHOWN_MAX, "..."));
        }
    }
}
