package io.annealdb.cli.connect;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class StreamedAnswerTest implements StreamedAnswer.Visitor {
    private static final String CHUNKS =
            """
            {"results":[{"statement_id":0,"series":[{"name":"a","columns":["x"]},{"name":"ü","values":[[null]],"partial":true}]}]}
            {"results":[{"statement_id":1,"series":[{"name":"c","values":[]}],"messages":[{"text":"old"}],"error":"first"},\
            {"statement_id":2,"error":"second"}]}
            """;

    private final List<String> seen = new ArrayList<>();
    private final List<JsonNode> rows = new ArrayList<>();
    private final ByteArrayOutputStream copy = new ByteArrayOutputStream();

    @Override
    public void series(int statement, JsonNode series) {
        seen.add(statement + " " + series.path("name").asText());
        series.path("values").forEach(rows::add);
    }

    @Override
    public void message(JsonNode message) {
        seen.add(message.path("text").asText());
    }

    private String read(int status, String body) throws IOException {
        try (var answer =
                new StreamedAnswer(
                        "node:1", status, new ByteArrayInputStream(body.getBytes(UTF_8)))) {
            return answer.read(this, copy);
        }
    }

    @Test
    void allChunksAreVisitedAndCopiedAndTheFirstErrorCounts() throws IOException {
        assertThat(read(200, CHUNKS)).isEqualTo("first");

        assertThat(seen).containsExactly("0 a", "0 ü", "1 c", "old");
        assertThat(copy.toString(UTF_8)).isEqualTo(CHUNKS);
    }

    @Test
    void aLongSeriesComesInPartsWithEachRowOnce() throws IOException {
        String values =
                IntStream.range(0, 2_500)
                        .mapToObj(row -> "[" + row + ",\"" + "x".repeat(1_000) + "\"]")
                        .collect(Collectors.joining(","));

        assertThat(
                        read(
                                200,
                                "{\"results\":[{\"series\":[{\"name\":\"m\",\"values\":["
                                        + values
                                        + "]}]}]}"))
                .isEmpty();

        assertThat(seen).containsExactly("0 m", "0 m", "0 m");
        assertThat(rows.stream().map(row -> row.path(0).asInt()))
                .isEqualTo(IntStream.range(0, 2_500).boxed().toList());
    }

    @Test
    void aRefusalIsAnErrorAndNoOutput() throws IOException {
        assertThat(read(401, "{\"error\":\"authorization failed\"}"))
                .isEqualTo("authorization failed");
        assertThat(read(503, "")).isEqualTo("HTTP 503");
        assertThat(copy.size()).isZero();
    }

    @Test
    void anAnswerThatEndsAnywhereWithinIsIncomplete() {
        for (int length = 1; length < CHUNKS.indexOf('\n'); length++) {
            String start = CHUNKS.substring(0, length);
            assertThatThrownBy(() -> read(200, start))
                    .hasMessageContaining("node:1 has broken off");
        }
    }
}
