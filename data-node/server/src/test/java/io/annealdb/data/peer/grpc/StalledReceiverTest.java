package io.annealdb.data.peer.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.repair.compare.PushSession;
import io.annealdb.repair.compare.PushSession.PushOutcome;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A receiver that stands still holds its sender up; what lies between them is bounded. */
class StalledReceiverTest {
    private static final int CHUNK_BYTES = 512 << 10;
    private static final int CHUNKS = 40;

    /** Held at both ends and on the way: windows of 1 MiB, a chunk in each hand. */
    private static final int BYTES_BETWEEN_MAX = 4 << 20;

    private final CountDownLatch goesOn = new CountDownLatch(1);
    private final AtomicInteger stored = new AtomicInteger();
    private ServedCalls node;

    private final class Stalled implements PushSession {
        @Override
        public void send(byte[] chunk) throws IOException {
            try {
                goesOn.await();
            } catch (InterruptedException e) {
                throw new IOException(e);
            }
            stored.incrementAndGet();
        }

        @Override
        public PushOutcome finish() {
            return new PushOutcome(stored.get(), stored.get());
        }

        @Override
        public void close() {}
    }

    @BeforeEach
    void serve() throws IOException {
        node = new ServedCalls("push", arguments -> new Stalled());
    }

    @AfterEach
    void stop() {
        goesOn.countDown();
        node.close();
    }

    @Test
    void aSenderWaitsForAReceiverThatStandsStill() throws Exception {
        AtomicInteger sent = new AtomicInteger();
        CompletableFuture<PushOutcome> outcome = new CompletableFuture<>();
        node.scheduler.execute(() -> {
            RemotePush push = new RemotePush(new NodeId(2), node.channel(), "r-1", new ShardId(1));
            try {
                for (int i = 0; i < CHUNKS; i++) {
                    push.send(new byte[CHUNK_BYTES]);
                    sent.incrementAndGet();
                }
                outcome.complete(push.finish());
            } catch (IOException | RuntimeException e) {
                outcome.completeExceptionally(e);
            }
        });
        await().atMost(Duration.ofMinutes(1)).until(() -> sent.get() > 0);
        await().atMost(Duration.ofMinutes(1))
                .during(Duration.ofSeconds(1))
                .until(() -> (sent.get() - 1) * CHUNK_BYTES <= BYTES_BETWEEN_MAX);
        assertThat(outcome).isNotDone();
        assertThat(stored).hasValue(0);
        goesOn.countDown();
        assertThat(outcome.get().points()).isEqualTo(CHUNKS);
    }
}
