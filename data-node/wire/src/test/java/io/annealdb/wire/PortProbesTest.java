package io.annealdb.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class PortProbesTest {
    private final Queue<Runnable> started = new ArrayDeque<>();
    private final PortProbes probes = new PortProbes(Duration.ofSeconds(30), started::add);

    private boolean refuses(String address) {
        CompletableFuture<Boolean> first = probes.refuses(address);
        assertThat(probes.refuses(address)).as("one probe at a time").isSameAs(first);
        started.remove().run();
        assertThat(started).isEmpty();
        return first.join();
    }

    @Test
    void aPortRefusesOnceItsServerIsGone() throws IOException {
        int port;
        try (ServerSocket server = new ServerSocket(0, 8, InetAddress.ofLiteral("127.0.0.1"))) {
            port = server.getLocalPort();
            assertThat(refuses("127.0.0.1:" + port)).isFalse();
            assertThat(refuses("localhost:" + port)).as("at any of its addresses").isFalse();
        }
        assertThat(refuses("127.0.0.1:" + port)).isTrue();
    }

    @Test
    void withoutAThreadNothingIsKnownAndTheNextCallerTriesAgain() {
        PortProbes starved =
                new PortProbes(
                        Duration.ofSeconds(30),
                        probe -> {
                            started.add(probe);
                            throw new OutOfMemoryError("unable to create native thread");
                        });

        assertThat(starved.refuses("127.0.0.1:1")).isCompletedWithValue(false);
        assertThat(starved.refuses("127.0.0.1:1")).isCompletedWithValue(false);
        assertThat(started).hasSize(2);
    }
}
