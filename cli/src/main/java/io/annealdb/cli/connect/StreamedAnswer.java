package io.annealdb.cli.connect;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.Closeable;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/** The answer to a query, with or without chunks, parsed as it comes. For one thread. */
public final class StreamedAnswer implements Closeable {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** Of the JSON of rows that are on the heap together. */
    private static final int PAGE_BYTES = 1 << 20;

    /** Receives what an answer has, in its order. */
    public interface Visitor {
        /**
         * A long series comes in several parts, each with its name, tags and columns.
         *
         * @param statement its number in the request, from 0
         */
        void series(int statement, JsonNode series);

        default void message(JsonNode message) {}
    }

    private final String address;
    private final int status;
    private final InputStream body;
    private String error = "";

    StreamedAnswer(String address, int status, InputStream body) {
        this.address = address;
        this.status = status;
        this.body = body;
    }

    /**
     * Reads it to its end.
     *
     * @param copy gets its bytes, unless the request was refused as a whole
     * @return the error of the request, or of its first statement that has one; empty if none has
     */
    public String read(Visitor visitor, OutputStream copy) throws IOException {
        if (!InfluxHttp.isOk(status)) {
            return new InfluxHttp.Answer(
                            status, new String(body.readAllBytes(), StandardCharsets.UTF_8))
                    .error();
        }
        try (JsonParser parser = JSON.createParser(copying(copy))) {
            while (parser.nextToken() != null) {
                document(parser, visitor);
            }
        } catch (IOException e) {
            throw new IOException(
                    "the answer of %s has broken off, and is incomplete (%s). Ask again."
                            .formatted(address, e.getMessage()),
                    e);
        }
        return error;
    }

    private InputStream copying(OutputStream copy) {
        return new FilterInputStream(body) {
            @Override
            public int read(byte[] into, int offset, int length) throws IOException {
                int count = in.read(into, offset, length);
                copy.write(into, offset, Math.max(0, count));
                return count;
            }
        };
    }

    /** The whole answer, or a chunk. */
    private void document(JsonParser parser, Visitor visitor) throws IOException {
        while (nextMember(parser)) {
            switch (parser.currentName()) {
                case "error" -> noteError(parser.getText());
                case "results" -> {
                    while (nextElement(parser)) {
                        result(parser, visitor);
                    }
                }
                default -> parser.skipChildren();
            }
        }
    }

    private void result(JsonParser parser, Visitor visitor) throws IOException {
        int statement = 0;
        while (nextMember(parser)) {
            switch (parser.currentName()) {
                case "error" -> noteError(parser.getText());
                case "statement_id" -> statement = parser.getIntValue();
                case "messages" -> parser.<JsonNode>readValueAsTree().forEach(visitor::message);
                case "series" -> {
                    while (nextElement(parser)) {
                        series(parser, statement, visitor);
                    }
                }
                default -> parser.skipChildren();
            }
        }
    }

    private static void series(JsonParser parser, int statement, Visitor visitor)
            throws IOException {
        ObjectNode series = JSON.createObjectNode();
        while (nextMember(parser)) {
            String name = parser.currentName();
            if (name.equals("values")) {
                nextElement(parser);
                while (page(parser, series.putArray(name))) {
                    visitor.series(statement, series);
                }
            } else {
                series.set(name, parser.readValueAsTree());
            }
        }
        visitor.series(statement, series);
    }

    /** Reads rows, from the one that the parser is at; whether more follow. */
    private static boolean page(JsonParser parser, ArrayNode rows) throws IOException {
        long end = parser.currentLocation().getByteOffset() + PAGE_BYTES;
        for (; parser.currentToken() != JsonToken.END_ARRAY; parser.nextToken()) {
            if (parser.currentLocation().getByteOffset() > end) {
                return true;
            }
            rows.add(parser.<JsonNode>readValueAsTree());
        }
        return false;
    }

    /** Goes on to its value; false at the end of the object. */
    private static boolean nextMember(JsonParser parser) throws IOException {
        return parser.nextFieldName() != null && parser.nextToken() != null;
    }

    private static boolean nextElement(JsonParser parser) throws IOException {
        return parser.nextToken() != JsonToken.END_ARRAY;
    }

    private void noteError(String text) {
        error = error.isEmpty() ? text : error;
    }

    @Override
    public void close() throws IOException {
        body.close();
    }
}
