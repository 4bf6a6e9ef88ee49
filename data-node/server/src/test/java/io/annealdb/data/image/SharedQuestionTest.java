package io.annealdb.data.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.annealdb.meta.client.MetaUnavailableException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class SharedQuestionTest {
    private final AtomicInteger sent = new AtomicInteger();
    private final AtomicInteger failed = new AtomicInteger();
    private final CountDownLatch firstIsAnswered = new CountDownLatch(1);
    private volatile boolean away;
    private final SharedQuestion question = new SharedQuestion(this::ask);

    private void ask() throws MetaUnavailableException {
        if (sent.incrementAndGet() == 1) {
            try {
                firstIsAnswered.await();
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
        } else if (away) {
            throw new MetaUnavailableException("away");
        }
    }

    private Thread caller() {
        Thread thread =
                new Thread(() -> {
                    try {
                        question.ask();
                    } catch (MetaUnavailableException e) {
                        failed.incrementAndGet();
                    }
                });
        thread.start();
        return thread;
    }

    /** One question is under way; what it will answer may be older than the calls after it. */
    private void fiveAskMeanwhile() throws InterruptedException {
        Thread first = caller();
        await().atMost(Duration.ofMinutes(1)).until(() -> sent.get() == 1);
        List<Thread> others = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            others.add(caller());
        }
        await().atMost(Duration.ofMinutes(1))
                .until(() ->
                        others.stream()
                                .allMatch(thread -> thread.getState() == Thread.State.WAITING));
        firstIsAnswered.countDown();
        first.join();
        for (Thread other : others) {
            other.join();
        }
    }

    @Test
    void allWhoAskWhileOneIsUnderWayShareTheNext() throws InterruptedException {
        fiveAskMeanwhile();
        assertThat(sent).hasValue(2);
        assertThat(failed).hasValue(0);
    }

    @Test
    void theyShareItsFailureTooAndTheNextCallAsksAnew() throws Exception {
        away = true;
        fiveAskMeanwhile();
        assertThat(sent).hasValue(2);
        assertThat(failed).hasValue(5);
        away = false;
        question.ask();
        assertThat(sent).hasValue(3);
    }

    @Test
    void whileMetaFailsOneCallerWaitsForIt() throws Exception {
        away = true;
        sent.set(1);
        caller().join();
        sent.set(0); // the next one blocks
        Thread waiting = caller();
        await().atMost(Duration.ofMinutes(1)).until(() -> sent.get() == 1);

        caller().join();

        assertThat(failed).hasValue(2);
        firstIsAnswered.countDown();
        waiting.join();
    }
}
