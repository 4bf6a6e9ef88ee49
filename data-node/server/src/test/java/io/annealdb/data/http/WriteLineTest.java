package io.annealdb.data.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class WriteLineTest {
    private final CountDownLatch goesOn = new CountDownLatch(1);
    private final AtomicInteger served = new AtomicInteger();

    /** One write at once, which takes until all go on. */
    private Endpoint line(int waitingMax, Duration wait) {
        return new WriteLine(new HttpLimits(0, 0, 1, waitingMax, wait))
                .before(exchange -> {
                    try {
                        goesOn.await();
                    } catch (InterruptedException e) {
                        throw new IOException(e);
                    }
                    served.incrementAndGet();
                });
    }

    /** A write that stands still, served or in the line. */
    private static Thread write(Endpoint line) {
        Thread thread =
                new Thread(() -> {
                    try {
                        line.serve(null);
                    } catch (IOException e) {
                        throw new AssertionError(e);
                    }
                });
        thread.start();
        await().atMost(Duration.ofMinutes(1))
                .until(() -> thread.getState() == Thread.State.WAITING);
        return thread;
    }

    @Test
    void withoutATimeoutAWriteWaitsForItsTurn() throws InterruptedException {
        Endpoint line = line(0, Duration.ZERO);
        Thread first = write(line);
        Thread second = write(line);
        goesOn.countDown();
        first.join();
        second.join();
        assertThat(served).hasValue(2);
    }

    @Test
    void aWriteThatFindsTheLineFullIsRefused() throws InterruptedException {
        Endpoint line = line(1, Duration.ZERO);
        Thread first = write(line);
        Thread second = write(line);
        assertThatThrownBy(() -> line.serve(null))
                .isInstanceOf(Refusal.class)
                .hasMessage("request throttled, queue full");
        goesOn.countDown();
        first.join();
        second.join();
        assertThat(served).hasValue(2);
    }

    @Test
    void aWriteThatWaitsTooLongIsRefused() throws InterruptedException {
        Endpoint line = line(1, Duration.ofMillis(20));
        Thread first = write(line);
        assertThatThrownBy(() -> line.serve(null))
                .isInstanceOf(Refusal.class)
                .hasMessage("request throttled, exceeds timeout");
        goesOn.countDown();
        first.join();
        assertThat(served).hasValue(1);
    }
}
