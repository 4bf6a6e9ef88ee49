package io.annealdb.data.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.annealdb.data.query.ReadMode;
import io.annealdb.query.QueryException;
import io.annealdb.query.ResultSeries;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.SocketException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QueryEndpointTest {
    private static final String SELECT = "SELECT v FROM m";
    private static final String OTHER = "SELECT v FROM n";

    private static ServedApi api;

    @BeforeAll
    static void serve() throws IOException {
        api = new ServedApi();
    }

    @BeforeEach
    void forget() {
        api.forget();
    }

    @AfterEach
    void everyAnswerWasClosed() {
        assertThat(api.open).isZero();
    }

    @AfterAll
    static void stop() {
        api.close();
    }

    private String body(String... parameters) {
        HttpResponse<String> reply = api.query(parameters);
        assertThat(reply.statusCode()).as(reply.body()).isEqualTo(200);
        return reply.body();
    }

    @Test
    void aQueryAnswersJson() {
        api.answers(SELECT, 2);
        HttpResponse<String> reply = api.query("q", "select v from m", "db", "db");
        assertThat(reply.headers().firstValue("Content-Type")).hasValue("application/json");
        assertThat(reply.body())
                .isEqualTo(
                        "{\"results\":[{\"statement_id\":0,\"series\":[{\"name\":\"m\",\"columns\":[\"time\",\"v\"],"
                                + "\"values\":[[\"1970-01-01T00:00:00Z\",0],[\"1970-01-01T00:00:01Z\",1]]}]}]}\n");
        assertThat(api.requests.get(0).database()).isEqualTo("db");
        assertThat(api.requests.get(0).mode()).isEqualTo(ReadMode.CLUSTER);
    }

    @Test
    void noDataIsAResultWithoutSeries() {
        assertThat(body("q", "select v from m"))
                .isEqualTo("{\"results\":[{\"statement_id\":0}]}\n");
    }

    @Test
    void theQueryMayComeInAnyKindOfForm() {
        api.answers(SELECT, 1);
        String expected = body("q", "select v from m", "epoch", "ns");
        String multipart =
                """
                --b
                Content-Disposition: form-data; name="epoch"

                ns
                --b
                Content-Disposition: form-data; name="q"%s

                select v from m
                --b--
                """;
        List<HttpRequest.Builder> requests =
                List.of(
                        api.request("/query")
                                .header("Content-Type", "application/x-www-form-urlencoded")
                                .POST(
                                        HttpRequest.BodyPublishers.ofString(
                                                ServedApi.form(
                                                        "q", "select v from m", "epoch", "ns"))),
                        api.request("/query?epoch=ns&q=show+users")
                                .header(
                                        "Content-Type",
                                        "application/x-www-form-urlencoded; charset=utf-8")
                                .POST(
                                        HttpRequest.BodyPublishers.ofString(
                                                ServedApi.form("q", "select v from m"))),
                        api.request("/query?epoch=ns&q=select+v+from+m")
                                .POST(HttpRequest.BodyPublishers.noBody()),
                        api.request("/query")
                                .header("Content-Type", "multipart/form-data; boundary=b")
                                .POST(
                                        HttpRequest.BodyPublishers.ofString(
                                                multipart.formatted("").replace("\n", "\r\n"))),
                        api.request("/query")
                                .header("Content-Type", "multipart/form-data; boundary=b")
                                .POST(
                                        HttpRequest.BodyPublishers.ofString(
                                                multipart
                                                        .formatted("; filename=\"q.txt\"")
                                                        .replace("\n", "\r\n"))));
        for (HttpRequest.Builder request : requests) {
            assertThat(api.send(request).body()).isEqualTo(expected);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "select v from m where h = $h|{\"x\":1}|error parsing query: missing parameter: h",
                "select v from m|[1]|error parsing query parameters: json: cannot unmarshal array into Go value of type map[string]interface {}",
                "select v from m|{\"h\":1.5|error parsing query parameters: unexpected EOF",
                "select v from m|{\"h\":1e5}|error parsing json value: strconv.ParseInt: parsing \"1e5\": invalid syntax",
            })
    void wrongBindParametersAreRefused(String query, String params, String error) {
        HttpResponse<String> reply = api.query("q", query, "params", params);
        assertThat(reply.statusCode()).isEqualTo(400);
        assertThat(reply.headers().firstValue("X-Influxdb-Error")).hasValue(error);
    }

    @Test
    void bindParametersKeepTheirTypes() throws IOException {
        assertThat(BindParameters.parse("null")).isEmpty();
        assertThat(
                        BindParameters.parse(
                                "{\"a\":1,\"b\":1.0,\"c\":\"x\",\"d\":true,\"e\":{\"regex\":\"y\"}} rest"))
                .isEqualTo(
                        Map.of("a", 1L, "b", 1.0, "c", "x", "d", true, "e", Map.of("regex", "y")));
    }

    @Test
    void whatIsNotInfluxQlIsRefused() {
        HttpResponse<String> reply = api.query("q", "sel");
        assertThat(reply.statusCode()).isEqualTo(400);
        assertThat(reply.body())
                .startsWith("{\"error\":\"error parsing query: found sel, expected SELECT");
        reply = api.send(api.request("/query?q=sel").header("Accept", "text/csv"));
        assertThat(reply.body()).startsWith("error\n\"error parsing query: found sel,");
        assertThat(reply.headers().firstValue("Content-Type")).hasValue("text/csv");
    }

    @Test
    void anErrorStopsTheStatementsAfterIt() {
        api.answers(SELECT, 1);
        api.answers.put(
                OTHER,
                () -> {
                    throw new QueryException("database not found: x");
                });
        assertThat(body("q", SELECT + ";" + OTHER + ";" + SELECT, "epoch", "s"))
                .isEqualTo(
                        "{\"results\":[{\"statement_id\":0,\"series\":[{\"name\":\"m\",\"columns\":[\"time\",\"v\"],\"values\":[[0,0]]}]},"
                                + "{\"statement_id\":1,\"error\":\"database not found: x\"},"
                                + "{\"statement_id\":2,\"error\":\"not executed\"}]}\n");
        assertThat(api.executed).containsExactly(SELECT, OTHER);
    }

    @Test
    void whatARetryMayCureIsA503() {
        api.answers.put(
                OTHER,
                () -> {
                    throw QueryException.passing("no meta node answers", null);
                });
        HttpResponse<String> reply = api.query("q", OTHER);
        assertThat(reply.statusCode()).isEqualTo(503);
        assertThat(reply.body())
                .isEqualTo(
                        "{\"results\":[{\"statement_id\":0,\"error\":\"no meta node answers\"}]}\n");
    }

    @Test
    void anErrorWhileRowsAreComputedReplacesThem() {
        api.answers.put(
                SELECT,
                () ->
                        List.of(
                                        new ResultSeries(
                                                "m",
                                                Map.of(),
                                                List.of("time", "v"),
                                                true,
                                                ServedApi.countedRows(
                                                        3,
                                                        () -> {
                                                            throw new QueryException("gone");
                                                        })))
                                .iterator());
        assertThat(body("q", SELECT + "; SHOW DATABASES")).contains("not executed");
        assertThat(api.executed).containsExactly(SELECT);
        assertThat(body("q", SELECT))
                .isEqualTo("{\"results\":[{\"statement_id\":0,\"error\":\"gone\"}]}\n");
        assertThat(body("q", SELECT, "chunked", "true", "chunk_size", "2", "epoch", "s"))
                .isEqualTo(
                        "{\"results\":[{\"statement_id\":0,\"series\":[{\"name\":\"m\",\"columns\":[\"time\",\"v\"],"
                                + "\"values\":[[0,0],[1,1]],\"partial\":true}],\"partial\":true}]}\n"
                                + "{\"results\":[{\"statement_id\":0,\"error\":\"gone\"}]}\n");
    }

    @Test
    void aChangeByGetEarnsAWarningByPostNone() {
        assertThat(body("q", "delete from x")).isEqualTo("{\"results\":[{\"statement_id\":0}]}\n");
        assertThat(body("q", "create database x"))
                .isEqualTo(
                        "{\"results\":[{\"statement_id\":0,\"messages\":[{\"level\":\"warning\",\"text\":\"deprecated use of"
                                + " 'CREATE DATABASE x' in a read only context, please use a POST request instead\"}]}]}\n");
        assertThat(api.post("/query?q=create+database+x", "").body())
                .isEqualTo("{\"results\":[{\"statement_id\":0}]}\n");
    }

    @Test
    void chunksSayWhatFollows() {
        api.answers.put(
                SELECT,
                () -> List.of(ServedApi.series("a", 3), ServedApi.series("b", 1)).iterator());
        assertThat(
                        body(
                                "q",
                                SELECT + ";" + OTHER,
                                "chunked",
                                "true",
                                "chunk_size",
                                "2",
                                "epoch",
                                "s"))
                .isEqualTo(
                        """
                        {"results":[{"statement_id":0,"series":[{"name":"a","columns":["time","v"],"values":[[0,0],[1,1]],"partial":true}],"partial":true}]}
                        {"results":[{"statement_id":0,"series":[{"name":"a","columns":["time","v"],"values":[[2,2]]}],"partial":true}]}
                        {"results":[{"statement_id":0,"series":[{"name":"b","columns":["time","v"],"values":[[0,0]]}]}]}
                        {"results":[{"statement_id":1}]}
                        """);
    }

    @Test
    void tablesOfShowAreNotCutIntoChunks() {
        for (String show : List.of("SHOW TAG KEYS", "SHOW CONTINUOUS QUERIES")) {
            api.answers.put(
                    show,
                    () -> List.of(ServedApi.series("a", 2), ServedApi.series("b", 1)).iterator());
        }
        String a = "{\"name\":\"a\",\"columns\":[\"time\",\"v\"],\"values\":[[0,0],[1,1]]}";
        String b = "{\"name\":\"b\",\"columns\":[\"time\",\"v\"],\"values\":[[0,0]]}";
        String result = "{\"results\":[{\"statement_id\":0,\"series\":[%s]}]}\n";
        assertThat(chunksOfOneRow("SHOW TAG KEYS"))
                .isEqualTo(result.formatted(a) + result.formatted(b));
        assertThat(chunksOfOneRow("SHOW CONTINUOUS QUERIES"))
                .isEqualTo(result.formatted(a + "," + b));
    }

    private String chunksOfOneRow(String statement) {
        return body("q", statement, "chunked", "true", "chunk_size", "1", "epoch", "s");
    }

    @Test
    void csvAndMsgpackAreAnsweredWhereTheyAreAccepted() {
        api.answers(SELECT, 1);
        HttpResponse<String> csv =
                api.send(
                        api.request("/query?" + ServedApi.form("q", SELECT))
                                .header("Accept", "application/csv"));
        assertThat(csv.body()).isEqualTo("name,tags,time,v\nm,,0,0\n");
        HttpResponse<byte[]> pack =
                api.sendForBytes(
                        api.request("/query?" + ServedApi.form("q", SELECT))
                                .header("Accept", "application/x-msgpack"));
        assertThat(pack.headers().firstValue("Content-Type")).hasValue("application/x-msgpack");
        assertThat(pack.body()).startsWith(0x81, 0xa7, 'r', 'e', 's');
    }

    @ParameterizedTest
    @CsvSource({"3000,false", "50000,false", "200000,false", "30000,true"})
    void anAnswerIsCompressedIfTheClientAcceptsThat(int rows, String chunked) throws IOException {
        api.answers(SELECT, rows);
        HttpResponse<byte[]> packed =
                api.sendForBytes(
                        api.request("/query?" + ServedApi.form("q", SELECT, "chunked", chunked))
                                .header("Accept-Encoding", "gzip, deflate"));
        assertThat(packed.headers().firstValue("Content-Encoding")).hasValue("gzip");
        try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(packed.body()))) {
            assertThat(new String(in.readAllBytes(), StandardCharsets.UTF_8))
                    .isEqualTo(body("q", SELECT, "chunked", chunked));
        }
    }

    @Test
    void rowsLeaveWhileLaterOnesAreStillComputed() throws Exception {
        java.util.concurrent.CountDownLatch seen = new java.util.concurrent.CountDownLatch(1);
        api.answers.put(
                SELECT,
                () ->
                        List.of(
                                        new ResultSeries(
                                                "m",
                                                Map.of(),
                                                List.of("time", "v"),
                                                true,
                                                ServedApi.countedRows(
                                                        20_000,
                                                        () -> {
                                                            try {
                                                                seen.await();
                                                            } catch (InterruptedException e) {
                                                                throw new IllegalStateException(e);
                                                            }
                                                        })))
                                .iterator());
        try (Socket socket = new Socket("127.0.0.1", api.port())) {
            socket.setSoTimeout(20_000);
            socket.getOutputStream()
                    .write(
                            ("GET /query?"
                                            + ServedApi.form("q", SELECT)
                                            + " HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n")
                                    .getBytes(StandardCharsets.US_ASCII));
            byte[] first = socket.getInputStream().readNBytes(50_000);
            assertThat(new String(first, StandardCharsets.US_ASCII)).startsWith("HTTP/1.1 200 OK");
            seen.countDown();
            String rest =
                    new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
            assertThat(rest).contains("19999]]}]}]}");
            assertThat(rest).as("the client can tell that it has all").endsWith("\r\n0\r\n\r\n");
        }
    }

    @Test
    void anIncompleteAnswerNamesItsShards() {
        api.lacks(SELECT, 7, "cannot be read whole: node 2 is away; left out");
        api.lacks(OTHER, 9, "read as it is");
        HttpResponse<String> reply = api.query("q", SELECT + ";" + OTHER);
        assertThat(reply.headers().firstValue("X-Anneal-Incomplete")).hasValue("7,9");
        assertThat(reply.body())
                .isEqualTo(
                        "{\"results\":[{\"statement_id\":0,\"messages\":[{\"level\":\"warning\",\"text\":\"this answer is"
                                + " incomplete. Shard 7: cannot be read whole: node 2 is away; left out\"}]},"
                                + "{\"statement_id\":1,\"messages\":[{\"level\":\"warning\",\"text\":\"this answer is"
                                + " incomplete. Shard 9: read as it is\"}]}]}\n");
        assertThat(api.query("q", "show users").headers().firstValue("X-Anneal-Incomplete"))
                .isEmpty();
    }

    @Test
    void theHeaderKnowsOfLaterStatementsAlsoWhenTheFirstAnswerIsLarge() {
        api.answers(SELECT, 10_000);
        api.lacks(OTHER, 9, "left out");
        HttpResponse<String> reply = api.query("q", SELECT + ";" + OTHER);
        assertThat(reply.headers().firstValue("X-Anneal-Incomplete")).hasValue("9");
        assertThat(api.executed).containsExactly(SELECT, OTHER);
    }

    @Test
    void aStatementBehindAChangeIsNotBegunBeforeIt() {
        api.answers(SELECT, 10_000);
        body("q", SELECT + "; create database x;" + OTHER);
        assertThat(api.executed).containsExactly(SELECT, "CREATE DATABASE x", OTHER);
    }

    @Test
    void ofVeryManyShardsTheHeaderNamesTheFirst() {
        for (int shard = 1; shard <= 1_200; shard++) {
            api.lacks(SELECT, shard, "left out");
        }
        HttpResponse<String> reply = api.query("q", SELECT);
        assertThat(reply.headers().firstValue("X-Anneal-Incomplete").orElseThrow())
                .startsWith("1,2,3,")
                .endsWith(",1000,more");
        assertThat(reply.body()).contains("Shards 1, 2, 3,").contains(", 1200: left out\"");
    }

    @Test
    void whatIsNestedTooDeeplyIsRefused() {
        HttpResponse<String> reply =
                api.send(
                        api.request("/query")
                                .header("Content-Type", "application/x-www-form-urlencoded")
                                .POST(
                                        HttpRequest.BodyPublishers.ofString(
                                                "q=select+v+from+m+where+" + "(".repeat(50_000))));
        assertThat(reply.statusCode()).isEqualTo(400);
        assertThat(reply.body()).contains("error parsing query");
    }

    @Test
    void aStatementThatNestsTooDeeplyToBeExecutedSaysSo() {
        api.answers.put(
                SELECT,
                () -> {
                    throw new StackOverflowError();
                });
        assertThat(body("q", SELECT))
                .contains(
                        "\"error\":\"nested too deeply: write it with fewer brackets or subqueries\"");
    }

    @Test
    void subqueriesMayNestHundredsOfLevels() {
        String text = "SELECT v FROM (".repeat(500) + SELECT + ")".repeat(500);
        api.answers(text, 1);
        assertThat(body("q", text, "epoch", "s")).contains("\"values\":[[0,0]]");
    }

    @Test
    void replicaAndRequireAreHandedOn() {
        body("q", SELECT, "replica", "local", "require", "complete", "rp", "week");
        assertThat(api.requests.get(0).mode()).isEqualTo(ReadMode.LOCAL);
        assertThat(api.requests.get(0).requireComplete()).isTrue();
        assertThat(api.requests.get(0).retentionPolicy()).isEqualTo("week");
        assertThat(api.query("q", SELECT, "replica", "2").statusCode()).isEqualTo(400);
        assertThat(api.query("q", SELECT, "require", "most").statusCode()).isEqualTo(400);
    }

    @Test
    void tooManyQueriesAreRefusedInsideTheAnswer() {
        api.tooManyQueries = true;
        assertThat(body("q", SELECT))
                .isEqualTo(
                        "{\"results\":[{\"statement_id\":0,\"error\":\"max-concurrent-queries limit"
                                + " exceeded(1, 1)\"}]}\n");
    }

    @Test
    void anAsyncQueryIsAnsweredAtOnceAndRunsOn() {
        CountDownLatch answered = new CountDownLatch(1);
        api.answers.put(SELECT, () -> afterwards(answered));
        HttpResponse<String> reply = api.query("q", SELECT + ";" + OTHER, "async", "true");
        assertThat(reply.statusCode()).isEqualTo(204);
        assertThat(reply.body()).isEmpty();
        assertThat(api.executed).doesNotContain(OTHER);
        answered.countDown();
        await().atMost(Duration.ofMinutes(1))
                .until(() -> api.executed.contains(OTHER) && api.open == 0);
    }

    private static Iterator<ResultSeries> afterwards(CountDownLatch what) {
        try {
            what.await();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
        return Collections.emptyIterator();
    }

    @Test
    void aLongQueryMayBeSilentForLongerThanAnIdleConnection() throws IOException {
        try (ServedApi impatient = new ServedApi(Duration.ofMillis(200))) {
            impatient.answers.put(
                    SELECT,
                    () -> {
                        // Both are opened after the request had come, one after the other.
                        untilClosedAsIdle(impatient.port());
                        untilClosedAsIdle(impatient.port());
                        return List.of(ServedApi.series("m", 1)).iterator();
                    });
            HttpResponse<String> reply = impatient.query("q", SELECT);
            assertThat(reply.statusCode()).isEqualTo(200);
            assertThat(reply.body()).contains("\"values\":[[");
            assertThat(impatient.cancelled).isZero();
        }
    }

    @Test
    void aClientThatDoesNotReadItsAnswerIsLeftAfterAWhile() throws IOException {
        try (ServedApi impatient = new ServedApi(Duration.ofMillis(200))) {
            impatient.answers(SELECT, 10_000_000);
            try (Socket socket = new Socket("127.0.0.1", impatient.port())) {
                socket.getOutputStream()
                        .write(
                                ("GET /query?"
                                                + ServedApi.form("q", SELECT)
                                                + " HTTP/1.1\r\nHost: x\r\n\r\n")
                                        .getBytes(StandardCharsets.US_ASCII));
                assertThat(socket.getInputStream().read()).isEqualTo('H');
                await().atMost(Duration.ofMinutes(1)).until(() -> impatient.open == 0);
            }
        }
    }

    /** HTTP/1.0 has no chunks: only a reset says that the body is not whole. */
    @Test
    void aQueryThatIsKilledDoesNotWaitForItsClient() throws IOException {
        api.answers(SELECT, 10_000_000);
        try (Socket socket = new Socket("127.0.0.1", api.port())) {
            String request = "GET /query?" + ServedApi.form("q", SELECT) + " HTTP/1.0\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            assertThat(socket.getInputStream().read()).isEqualTo('H');
            api.killed = true;
            await().until(() -> {
                api.checkBlockedQueries();
                return api.open == 0;
            });
            assertThatThrownBy(() -> socket.getInputStream().readAllBytes())
                    .isInstanceOf(SocketException.class);
        }
    }

    @Test
    void anAnswerWithoutChunksEndsCleanlyOnlyIfItIsWhole() throws IOException {
        byte[] request =
                ("GET /query?" + ServedApi.form("q", SELECT) + " HTTP/1.0\r\n\r\n")
                        .getBytes(StandardCharsets.US_ASCII);
        api.answers(SELECT, 200_000);
        try (Socket socket = new Socket("127.0.0.1", api.port())) {
            socket.getOutputStream().write(request);
            assertThat(socket.getInputStream().readAllBytes())
                    .asString(StandardCharsets.UTF_8)
                    .doesNotContain("Content-Length")
                    .endsWith("]}\n");
        }
        try (ServedApi impatient = new ServedApi(Duration.ofMillis(300));
                Socket socket = new Socket("127.0.0.1", impatient.port())) {
            impatient.answers(SELECT, 10_000_000);
            socket.getOutputStream().write(request);
            assertThat(socket.getInputStream().read()).isEqualTo('H');
            await().until(() -> impatient.open == 0);
            assertThatThrownBy(() -> socket.getInputStream().readAllBytes())
                    .isInstanceOf(SocketException.class);
        }
    }

    @Test
    void aClientThatExpectsAContinueKeepsItsConnection() throws IOException {
        String body = ServedApi.form("q", SELECT);
        String request =
                "POST /query HTTP/1.1\r\nHost: a\r\nExpect: 100-continue\r\n%s"
                        + "Content-Type: application/x-www-form-urlencoded\r\n"
                        + "Content-Length: %d\r\n\r\n%s";
        String both =
                request.formatted("", body.length(), body)
                        + request.formatted("Connection: close\r\n", body.length(), body);
        try (Socket socket = new Socket("127.0.0.1", api.port())) {
            socket.getOutputStream().write(both.getBytes(StandardCharsets.US_ASCII));
            assertThat(socket.getInputStream().readAllBytes())
                    .asString(StandardCharsets.UTF_8)
                    .containsSubsequence("200 OK", "200 OK");
        }
    }

    private static void untilClosedAsIdle(int port) {
        try (Socket silent = new Socket("127.0.0.1", port)) {
            assertThat(silent.getInputStream().read()).isEqualTo(-1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void prettyIsIndented() {
        assertThat(body("q", SELECT, "pretty", "true"))
                .isEqualTo(
                        "{\n    \"results\": [\n        {\n            \"statement_id\": 0\n        }\n    ]\n}\n");
    }
}
