package io.annealdb.data.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class ThreadSchedulerTest {
    private final AtomicBoolean full = new AtomicBoolean();

    /**
     * Throws what the JVM does at the limit of processes. Not from {@link Thread#start}: the JDK's
     * pools bypass it.
     */
    private Thread thread(Runnable task) {
        if (full.get()) {
            throw new OutOfMemoryError("unable to create native thread");
        }
        Thread thread = new Thread(task);
        thread.setDaemon(true);
        return thread;
    }

    private static void await(CountDownLatch latch) throws InterruptedException {
        assertThat(latch.await(30, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void whatFindsNoThreadRunsOnceThereIsOne() throws Exception {
        CountDownLatch again = new CountDownLatch(10);
        CountDownLatch once = new CountDownLatch(100);
        full.set(true);
        try (ThreadScheduler scheduler = new ThreadScheduler("x", this::thread, () -> {})) {
            CountDownLatch last = new CountDownLatch(1);
            scheduler.every(Duration.ofMillis(1), again::countDown);
            for (int i = 0; i < 100; i++) {
                scheduler.execute(once::countDown);
            }
            assertThat(scheduler.trouble())
                    .hasValueSatisfying(text -> assertThat(text).contains("tasks wait"));
            scheduler.after(Duration.ofMillis(1), last::countDown);
            assertThat(once.getCount()).isEqualTo(100);
            full.set(false);
            await(once);
            await(again);
            await(last);
        }
    }

    @Test
    void aTaskThatIsOverGivesItsThreadToWhatWaits() throws Exception {
        try (ThreadScheduler scheduler = new ThreadScheduler("x", this::thread, () -> {})) {
            CountDownLatch begun = new CountDownLatch(1);
            CountDownLatch end = new CountDownLatch(1);
            CountDownLatch next = new CountDownLatch(1);
            scheduler.execute(() -> {
                begun.countDown();
                try {
                    end.await();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            });
            await(begun);
            full.set(true);
            scheduler.execute(next::countDown);
            assertThat(next.getCount()).isEqualTo(1);
            end.countDown();
            await(next);
        }
    }
}
