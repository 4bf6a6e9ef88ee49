package io.annealdb.data.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.Closer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.management.ManagementFactory;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What many clients hold of a node together. */
class ManyConnectionsTest {
    private final Closer clients = Closer.create();
    private final ServedApi api = new ServedApi(Duration.ofMinutes(5));

    ManyConnectionsTest() throws IOException {}

    @AfterEach
    void close() throws IOException {
        clients.close();
        api.close();
    }

    private Socket connect() throws IOException {
        Socket socket = clients.register(new Socket("127.0.0.1", api.port()));
        socket.setSoTimeout(60_000);
        return socket;
    }

    private static Socket send(Socket socket, String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
        return socket;
    }

    private static List<String> replyHeader(Socket socket) throws IOException {
        return new BufferedReader(
                        new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8))
                .lines()
                .takeWhile(line -> !line.isEmpty())
                .toList();
    }

    private static List<String> ping(Socket socket, String query) throws IOException {
        return replyHeader(
                send(
                        socket,
                        "GET /ping?"
                                + query
                                + " HTTP/1.1\r\nHost: x\r\nUser-Agent: Telegraf\r\n\r\n"));
    }

    private Socket beginWrite(int announced) throws IOException {
        return send(
                connect(),
                "POST /write?db=db HTTP/1.1\r\nHost: x\r\nContent-Length: "
                        + announced
                        + "\r\n\r\nm v=1");
    }

    private static long liveHeap() {
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }

    @Test
    void aConnectionThatIsKeptAliveTakesLittleHeap() throws IOException {
        int agents = 400;
        long before = liveHeap();
        for (int agent = 0; agent < agents; agent++) {
            Socket socket = connect();
            for (int request = 0; request < 3; request++) {
                assertThat(ping(socket, "")).contains("HTTP/1.1 204 No Content");
            }
        }
        assertThat((liveHeap() - before) / agents).isLessThan(60_000);
    }

    @Test
    void connectionsWithLongHeadersAreKeptAsFarAsThereIsRoom() throws IOException {
        String query = "q".repeat(900_000);
        Socket first = connect();
        assertThat(ping(first, query)).doesNotContain("Connection: close");
        for (long kept = 1; kept < HttpServer.KEPT_HEADER_BYTES_MAX / query.length(); kept++) {
            ping(connect(), query);
        }
        assertThat(ping(connect(), query)).contains("HTTP/1.1 204 No Content", "Connection: close");
        assertThat(ping(first, query)).doesNotContain("Connection: close");
        assertThat(ping(connect(), "")).doesNotContain("Connection: close");

        first.close();
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .until(() -> !ping(connect(), query).contains("Connection: close"));
    }

    @Test
    void moreAgentsThanConnectionsAreServed() throws IOException {
        try (ServedApi small = new ServedApi(new HttpLimits(20, 0, 0, 0, Duration.ZERO))) {
            for (int agent = 0; agent < 30; agent++) {
                Socket socket = clients.register(new Socket("127.0.0.1", small.port()));
                boolean ends = ping(socket, "").contains("Connection: close");
                assertThat(ends).as("agent %d", agent).isEqualTo(agent >= 18);
                if (ends) {
                    socket.close();
                }
            }
        }
    }

    @Test
    void aLongTextGivesItsTurnBack() {
        api.answers.put("SHOW USERS", Collections::emptyIterator);
        for (int query = 0; query < ServedApi.THREADS; query++) {
            assertThat(api.query("q", "SHOW" + " ".repeat(9_000) + "NOTHING").statusCode())
                    .isEqualTo(400);
            assertThat(api.query("q", "SHOW" + " ".repeat(9_000) + "USERS").statusCode())
                    .isEqualTo(200);
        }
    }

    /** The first take all threads, the second all memory for bodies. */
    @ParameterizedTest
    @CsvSource({"20, 9", "5, 99990"})
    void stalledBodiesGiveWayToOthers(int stalled, int announced) throws IOException {
        Socket idle = connect();
        ping(idle, "");
        Socket first = beginWrite(announced);
        awaitActive(1);
        for (int agent = 1; agent < stalled; agent++) {
            beginWrite(announced);
        }

        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .until(() -> {
                    api.checkBlockedQueries();
                    return hasEnded(first);
                });

        assertThat(api.written).as("parts of bodies").isEmpty();
        assertThat(ping(idle, "")).contains("HTTP/1.1 204 No Content");
    }

    @Test
    void aBodyMayPauseWhileNobodyIsKeptOut() throws IOException {
        Socket slow = beginWrite(6);
        awaitActive(1);
        for (int check = 0; check < 3 * StalledBodies.SILENT_CHECKS_MAX; check++) {
            api.checkBlockedQueries();
        }
        assertThat(replyHeader(send(slow, "\n"))).contains("HTTP/1.1 204 No Content");
    }

    private static boolean hasEnded(Socket socket) throws IOException {
        socket.setSoTimeout(1);
        try {
            socket.getInputStream().readAllBytes();
            return true;
        } catch (SocketTimeoutException open) {
            return false;
        }
    }

    private void awaitActive(int requests) {
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .until(() ->
                        (Integer) api.metrics.getGauges().get("http.requests.active").getValue()
                                >= requests);
    }
}
