package io.annealdb.data.subscriber;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.annealdb.image.SubscriptionInfo;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class DestinationsTest {
    private static final List<byte[]> LINE = List.of("m v=1".getBytes(UTF_8));

    private HttpServer http;

    @AfterEach
    void stop() {
        if (http != null) {
            http.stop(0);
        }
    }

    private static Destination of(String url, Duration timeout) {
        return new Destinations(
                        HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1)::build,
                        timeout)
                .of(new SubscriptionInfo("db", "autogen", "s", true, List.of(url)), url);
    }

    private String serve(HttpHandler handler) throws IOException {
        http = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        http.createContext("/", handler);
        http.start();
        return "http://127.0.0.1:" + http.getAddress().getPort();
    }

    @Test
    void linesOfManyBuffersArriveWhole() throws Exception {
        List<String> bodies = new CopyOnWriteArrayList<>();
        String url =
                serve(call -> {
                    bodies.add(new String(call.getRequestBody().readAllBytes(), UTF_8));
                    call.sendResponseHeaders(204, -1);
                    call.close();
                });
        // The first line ends exactly where a buffer of 16 KiB does.
        List<String> lines = IntStream.of(16_384, 1, 40_000, 7).mapToObj("x"::repeat).toList();

        of(url, Duration.ofMinutes(1)).send(lines.stream().map(s -> s.getBytes(UTF_8)).toList());

        assertThat(bodies).containsExactly(String.join("\n", lines) + "\n");
    }

    @Test
    void aReplyWhoseBodyNeverComesTimesOut() throws Exception {
        String url =
                serve(call -> {
                    call.sendResponseHeaders(200, 10);
                    call.getResponseBody().flush();
                });

        assertThatIOException()
                .isThrownBy(() -> of(url, Duration.ofMillis(500)).send(LINE))
                .withMessageContaining("http-timeout");
    }

    @Test
    void aStoredUrlThatCannotBeUsedFailsItsSendsAlone() {
        Destination invalid = of("http://u:50%off@127.0.0.1:1", Duration.ofMinutes(1));

        assertThatIOException()
                .isThrownBy(() -> invalid.send(LINE))
                .withMessageContaining("URL is invalid");
    }
}
