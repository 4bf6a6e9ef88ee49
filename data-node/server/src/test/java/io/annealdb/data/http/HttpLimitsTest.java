package io.annealdb.data.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.io.Closer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HttpLimitsTest {
    private static HttpLimits writes(int atOnce, int waiting, long waitMs) {
        return new HttpLimits(0, 0, atOnce, waiting, Duration.ofMillis(waitMs));
    }

    /** Announces more than it sends: its write goes on until it is closed. */
    private static Socket unfinishedWrite(ServedApi api) throws IOException {
        Socket socket = new Socket("127.0.0.1", api.port());
        socket.getOutputStream()
                .write(
                        "POST /write?db=db HTTP/1.1\r\nHost: x\r\nContent-Length: 9\r\n\r\nm v="
                                .getBytes(StandardCharsets.UTF_8));
        return socket;
    }

    @Test
    void aWriteThatWaitsTooLongIsRefusedAndMayComeAgain() throws IOException {
        try (ServedApi api = new ServedApi(writes(1, 1, 50))) {
            // One that finds another before it may be refused itself: then the next one stays.
            List<Socket> unfinished = new ArrayList<>();
            HttpResponse<String> reply =
                    Awaitility.await()
                            .atMost(Duration.ofMinutes(1))
                            .until(
                                    () -> {
                                        unfinished.add(unfinishedWrite(api));
                                        return api.post("/write?db=db", "m v=1");
                                    },
                                    r -> r.statusCode() == 503);
            assertThat(reply.body()).startsWith("{\"error\":\"request throttled, ");
            for (Socket each : unfinished) {
                each.close();
            }
            Awaitility.await()
                    .atMost(Duration.ofMinutes(1))
                    .until(() -> api.post("/write?db=db", "m v=1").statusCode() == 204);
        }
    }

    @Test
    void aConnectionBeyondTheLimitWaitsUntilAnotherCloses() throws IOException {
        try (ServedApi api = new ServedApi(new HttpLimits(1, 0, 0, 0, Duration.ZERO));
                Socket second = new Socket()) {
            try (Socket first = ping(new Socket(), api)) {
                assertThat(first.getInputStream().read()).isEqualTo('H');
                ping(second, api);
                second.setSoTimeout(300);
                assertThatThrownBy(second.getInputStream()::read)
                        .isInstanceOf(SocketTimeoutException.class);
            }
            second.setSoTimeout(20_000);
            assertThat(second.getInputStream().read()).isEqualTo('H');
        }
    }

    /** More than Java's default queue holds, and fewer than that of any kernel. */
    @Test
    void aBurstOfConnectionsWaitsToBeAccepted() throws IOException {
        try (ServedApi api = new ServedApi(new HttpLimits(1, 0, 0, 0, Duration.ZERO));
                Closer agents = Closer.create()) {
            assertThat(ping(agents.register(new Socket()), api).getInputStream().read())
                    .isEqualTo('H');
            for (int agent = 0; agent < 120; agent++) {
                Socket waiting = agents.register(new Socket());
                assertThatCode(() ->
                                waiting.connect(
                                        new InetSocketAddress("127.0.0.1", api.port()), 5_000))
                        .as("agent %d", agent)
                        .doesNotThrowAnyException();
            }
        }
    }

    private static Socket sends(ServedApi api, String text) throws IOException {
        Socket socket = new Socket("127.0.0.1", api.port());
        socket.setSoTimeout(60_000);
        socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
        return socket;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "\r\n",
                "GET /ping HTTP/1.1\r\nHost: x\r\nX-Slow: ",
                "GET /ping HTTP/1.1\r\nHost: x\r\n\r\nGET /pi"
            })
    void whoDoesNotFinishAHeaderIsClosed(String begun) throws IOException {
        try (ServedApi api = new ServedApi(HttpLimits.NONE, Duration.ofMillis(200));
                Socket slow = sends(api, begun)) {
            String answered =
                    new String(slow.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(answered.split("HTTP/1.1 204").length - 1)
                    .isEqualTo(begun.contains("\r\n\r\n") ? 1 : 0);
        }
    }

    @Test
    void aKnownConnectionMayRestForLongerThanAHeaderMayTake() throws Exception {
        try (ServedApi api = new ServedApi(HttpLimits.NONE, Duration.ofMillis(100));
                Socket agent = ping(new Socket(), api);
                Socket stranger = sends(api, "GET")) {
            assertThat(stranger.getInputStream().read()).isEqualTo(-1); // later than the agent's
            agent.getOutputStream()
                    .write(
                            "GET /ping HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n"
                                    .getBytes(StandardCharsets.UTF_8));
            String answers =
                    new String(agent.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(answers.split("HTTP/1.1 204")).hasSize(3);
        }
    }

    @Test
    void strangersWhoHoldConnectionsKeepNobodyOut() throws IOException {
        HttpLimits eight = new HttpLimits(8, 0, 0, 0, Duration.ZERO);
        try (ServedApi api = new ServedApi(eight, Duration.ofMinutes(5))) {
            List<Socket> strangers = new ArrayList<>();
            for (int i = 0; i < 20; i++) {
                strangers.add(sends(api, "GET /ping HTTP/1.1\r\n"));
            }
            assertThat(api.post("/write?db=db", "m v=1").statusCode()).isEqualTo(204);
            for (Socket each : strangers) {
                each.close();
            }
        }
    }

    private static Socket ping(Socket socket, ServedApi api) throws IOException {
        socket.connect(new InetSocketAddress("127.0.0.1", api.port()));
        socket.getOutputStream()
                .write("GET /ping HTTP/1.1\r\nHost: x\r\n\r\n".getBytes(StandardCharsets.UTF_8));
        return socket;
    }

    @Test
    void anAnswerInOnePieceEndsAtTheRowLimit() throws IOException {
        HttpLimits limits = new HttpLimits(0, 3, 0, 0, Duration.ZERO);
        try (ServedApi api = new ServedApi(limits)) {
            api.answers.put(
                    "SHOW USERS",
                    () -> List.of(ServedApi.series("a", 2), ServedApi.series("b", 2)).iterator());
            String cut =
                    "{\"name\":\"b\",\"columns\":[\"time\",\"v\"],\"values\":[[0,0]],\"partial\":true}";
            assertThat(api.query("epoch", "s", "q", "SHOW USERS; SHOW USERS").body())
                    .endsWith(cut + "]}]}\n")
                    .doesNotContain("\"statement_id\":1");
            api.answers.put(
                    "SHOW QUERIES",
                    () ->
                            List.of(
                                            ServedApi.series("a", 2),
                                            ServedApi.series("b", 2),
                                            ServedApi.series("c", 1))
                                    .iterator());
            assertThat(api.query("epoch", "s", "q", "SHOW QUERIES").body())
                    .endsWith(cut + "],\"partial\":true}]}\n");
            assertThat(api.query("epoch", "s", "chunked", "true", "q", "SHOW USERS").body())
                    .contains("\"values\":[[0,0],[1,1]]}]}]}\n")
                    .doesNotContain("\"partial\":true}]}]");
        }
    }

    @Test
    void manyLongQueriesLeaveRoomForWritesAndForWhoeverEndsThem() throws IOException {
        CountDownLatch goesOn = new CountDownLatch(1);
        try (ServedApi api = new ServedApi(HttpLimits.NONE)) {
            api.answers.put(
                    "SELECT v FROM m",
                    () ->
                            Stream.of(ServedApi.series("m", 1))
                                    .peek(series -> awaitThat(goesOn))
                                    .iterator());
            HttpClient client = HttpClient.newHttpClient();
            HttpRequest query =
                    api.request("/query?" + ServedApi.form("q", "SELECT v FROM m")).build();
            List<CompletableFuture<HttpResponse<String>>> queries = new ArrayList<>();
            for (int i = 0; i <= ServedApi.THREADS / 2; i++) {
                queries.add(client.sendAsync(query, HttpResponse.BodyHandlers.ofString()));
            }
            HttpResponse<?> refused =
                    (HttpResponse<?>)
                            CompletableFuture.anyOf(queries.toArray(CompletableFuture[]::new))
                                    .orTimeout(1, TimeUnit.MINUTES)
                                    .join();
            assertThat(refused.statusCode()).isEqualTo(503);
            assertThat(refused.body().toString()).contains("too many queries: 8 run or wait");
            assertThat(api.post("/write?db=db", "m v=1").statusCode()).isEqualTo(204);
            assertThat(api.query("q", "SHOW QUERIES").statusCode()).isEqualTo(200);
            goesOn.countDown();
            assertThat(queries.stream().filter(each -> each.join().statusCode() == 200))
                    .hasSize(ServedApi.THREADS / 2);
        }
    }

    private static void awaitThat(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void connectionsLeaveDescriptorsToFilesUnlessTheirNumberIsSet() {
        assertThat(HttpServer.connectionsMax(HttpLimits.NONE, false, Long.MAX_VALUE)).isPositive();
        assertThat(HttpServer.connectionsMax(HttpLimits.NONE, false, 1 << 20)).isEqualTo(64);
        assertThat(HttpServer.connectionsMax(HttpLimits.NONE, true, 1 << 20)).isEqualTo(16);
        assertThat(HttpServer.connectionsMax(new HttpLimits(7, 0, 0, 0, Duration.ZERO), true, 0))
                .isEqualTo(7);
    }

    @Test
    void aWriteThatPausesWhileTheNodeStopsIsFinished() throws Exception {
        ServedApi api = new ServedApi(writes(1, 1, 60_000));
        try (Socket slow =
                sends(
                        api,
                        "POST /write?db=db HTTP/1.1\r\nHost: x\r\nContent-Length: 5\r\n"
                                + "Expect: 100-continue\r\n\r\n")) {
            assertThat(slow.getInputStream().read()).as("it is being served").isEqualTo('H');
            CompletableFuture<Void> stopped = CompletableFuture.runAsync(api::close);
            Awaitility.await().during(Duration.ofMillis(400)).until(() -> !stopped.isDone());

            slow.getOutputStream().write("m v=1".getBytes(StandardCharsets.UTF_8));

            assertThat(slow.getInputStream().readAllBytes()).asString().contains("HTTP/1.1 204");
            stopped.join();
        }
    }
}
