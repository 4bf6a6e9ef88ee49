package io.annealdb.cli.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.InputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ReplyWatchTest {
    private static final Duration OFTEN = Duration.ofMillis(20);

    private final InfluxHttp http = new InfluxHttp(Optional.empty(), Optional.empty(), OFTEN);

    @Test
    void aReplyIsAwaitedAsLongAsPingsAreAnswered() throws IOException {
        CompletableFuture<String> reply = new CompletableFuture<>();
        AtomicInteger pings = new AtomicInteger();
        ReplyWatch watch =
                new ReplyWatch(
                        "node",
                        OFTEN,
                        () -> {
                            if (pings.incrementAndGet() == 9) {
                                reply.complete("late");
                            }
                            return pings.get() % 3 == 0;
                        });

        assertThat(watch.await(reply)).isEqualTo("late");
    }

    @Test
    void aFullHeapOfTheCommandIsNotBlamedOnTheServer() {
        var full = new OutOfMemoryError("Java heap space");
        var reply =
                CompletableFuture.failedFuture(new IOException("selector manager closed", full));

        assertThatThrownBy(() -> new ReplyWatch("node", OFTEN, () -> true).await(reply))
                .isSameAs(full);
    }

    @Test
    void aServerThatFreezesIsGivenUpBeforeAndWithinItsAnswer() throws IOException {
        HttpServer server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", neverAnswered -> {});
        server.start();
        String address = "127.0.0.1:" + server.getAddress().getPort();
        try {
            assertThatIOException()
                    .isThrownBy(() -> http.query(address, "SHOW DATABASES", Map.of()))
                    .withMessageContaining("no data node answers");
        } finally {
            server.stop(0);
        }
        try (PipedOutputStream silent = new PipedOutputStream();
                InputStream body =
                        new ReplyWatch("node", OFTEN, () -> false)
                                .watched(new PipedInputStream(silent))) {
            silent.write(7);
            assertThat(body.read()).isEqualTo(7);
            assertThatIOException()
                    .isThrownBy(body::readAllBytes)
                    .withMessage("node has stopped answering");
        }
    }
}
