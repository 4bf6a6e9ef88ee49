package io.annealdb.cli.transfer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.google.common.base.Ascii;
import io.annealdb.cli.connect.HttpNodes;
import io.annealdb.cli.connect.InfluxHttp;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.function.Supplier;

/** Statements through whichever data node answers. */
final class Statements {
    private static final ObjectReader JSON = new ObjectMapper().readerFor(JsonNode.class);
    private static final Map<String, String> CHUNKED = Map.of("epoch", "ns", "chunked", "true");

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

    /** Adds the answer to statements to a result. */
    interface SeriesVisitor<T> {
        /**
         * A series may come in several parts.
         *
         * @param statement its number in the request, from 0
         */
        void visit(T result, int statement, JsonNode series);
    }

    /**
     * As {@link #run}, in chunks: no {@code max-row-limit} cuts these, and each is parsed as it
     * comes.
     *
     * @param empty gives a result for each node that is asked
     */
    <T> T collect(String influxQl, Supplier<T> empty, SeriesVisitor<T> visitor) throws IOException {
        record Outcome<T>(T result, String error) {}
        Outcome<T> outcome =
                nodes.ask((http, address) -> {
                    T result = empty.get();
                    try (InputStream body =
                            http.stream(address, influxQl, CHUNKED, "application/json")) {
                        return new Outcome<>(result, read(body, result, visitor));
                    }
                });
        requireNone(outcome.error, influxQl);
        return outcome.result;
    }

    /** Up to the first error, which is returned; empty if there is none. */
    private static <T> String read(InputStream body, T result, SeriesVisitor<T> visitor)
            throws IOException {
        MappingIterator<JsonNode> chunks = JSON.readValues(body);
        while (chunks.hasNextValue()) {
            JsonNode chunk = chunks.nextValue();
            String error = InfluxHttp.errorIn(chunk);
            if (!error.isEmpty()) {
                return error;
            }
            for (JsonNode each : chunk.path("results")) {
                int statement = each.path("statement_id").asInt();
                each.path("series").forEach(series -> visitor.visit(result, statement, series));
            }
        }
        return "";
    }

    private static void requireNone(String error, String influxQl) throws IOException {
        if (!error.isEmpty()) {
            throw new IOException(error + ", to " + Ascii.truncate(influxQl, SHOWN_MAX, "..."));
        }
    }
}
