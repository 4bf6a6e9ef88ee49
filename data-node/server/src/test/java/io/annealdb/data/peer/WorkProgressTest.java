package io.annealdb.data.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.ByteBuffer;
import java.nio.channels.Pipe;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class WorkProgressTest {
    private final WorkProgress progress = new WorkProgress();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final ReentrantLock lock = new ReentrantLock();

    @AfterEach
    void stop() {
        threads.shutdownNow();
    }

    private void begin(Callable<?> work) throws InterruptedException {
        CountDownLatch begun = new CountDownLatch(1);
        threads.submit(() -> {
            progress.begin();
            begun.countDown();
            return work.call();
        });
        begun.await();
    }

    private void awaitPollsInARow(boolean expected) {
        AtomicInteger inARow = new AtomicInteger();
        await().pollInterval(Duration.ofMillis(20))
                .until(() -> {
                    inARow.set(progress.poll() == expected ? inARow.get() + 1 : 0);
                    return inARow.get() == 4;
                });
    }

    private Void computeUnderLock() throws InterruptedException {
        lock.lockInterruptibly();
        while (!Thread.interrupted()) {
            Thread.onSpinWait();
        }
        return null;
    }

    @Test
    void aThreadThatComputesGetsOn() throws InterruptedException {
        begin(this::computeUnderLock);
        awaitPollsInARow(true);
    }

    @Test
    void soDoesOneThatWaitsForItsLock() throws InterruptedException {
        threads.submit(this::computeUnderLock);
        await().until(lock::isLocked);
        begin(this::computeUnderLock);
        awaitPollsInARow(true);
    }

    @Test
    void oneThatHangsInAReadGetsOnByItsHelpersAlone() throws Exception {
        Pipe pipe = Pipe.open();
        try (var source = pipe.source();
                var sink = pipe.sink()) {
            begin(() -> source.read(ByteBuffer.allocate(1)));
            awaitPollsInARow(false);
            progress.checkpoint();
            assertThat(progress.poll()).isTrue();
        }
    }
}
