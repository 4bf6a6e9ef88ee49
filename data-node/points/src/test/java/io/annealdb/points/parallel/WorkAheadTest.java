package io.annealdb.points.parallel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class WorkAheadTest {
    private static final Executor NOBODY = task -> {};

    private static List<Integer> results(int pieces, Executor helpers) {
        AtomicInteger done = new AtomicInteger();
        var work =
                IntStream.range(0, pieces)
                        .<Callable<Integer>>mapToObj(number ->
                                () -> {
                                    done.incrementAndGet();
                                    return number;
                                })
                        .iterator();
        List<Integer> results = new ArrayList<>();
        new WorkAhead<>(work, 3, helpers).forEachRemaining(results::add);
        assertThat(done).as("each piece is done once").hasValue(pieces);
        return results;
    }

    @Test
    void resultsComeInOrderWhoeverHelps() {
        List<Integer> expected = IntStream.range(0, 500).boxed().toList();
        ExecutorService helpers = Executors.newFixedThreadPool(2);
        try {
            assertThat(results(500, helpers)).isEqualTo(expected);
        } finally {
            helpers.shutdown();
        }
        assertThat(results(500, NOBODY)).isEqualTo(expected);
        assertThat(results(0, NOBODY)).isEmpty();
    }

    @Test
    void aFailureIsThrownInItsPlace() {
        List<Callable<String>> work =
                List.of(
                        () -> "first",
                        () -> {
                            throw new IllegalArgumentException("second");
                        });
        WorkAhead<String> results = new WorkAhead<>(work.iterator(), 2, Runnable::run);
        assertThat(results.next()).isEqualTo("first");
        assertThatThrownBy(results::next)
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("second");
    }

    @Test
    void closingWaitsForThoseWhoWork() throws InterruptedException {
        CountDownLatch begun = new CountDownLatch(1);
        CountDownLatch closing = new CountDownLatch(1);
        AtomicInteger ended = new AtomicInteger();
        List<Callable<Integer>> work =
                List.of(
                        () -> 0,
                        () -> {
                            begun.countDown();
                            closing.await();
                            return ended.incrementAndGet();
                        });
        List<Runnable> asked = new ArrayList<>();
        WorkAhead<Integer> results = new WorkAhead<>(work.iterator(), 3, asked::add);
        results.next();
        Thread helper = new Thread(asked.get(0));
        helper.start();
        begun.await();
        closing.countDown();
        results.close();
        assertThat(ended).hasValue(1);
        helper.join();
    }

    @Test
    void nothingIsBegunAfterClosing() {
        AtomicInteger begun = new AtomicInteger();
        List<Callable<Integer>> work = Collections.nCopies(5, begun::incrementAndGet);
        List<Runnable> asked = new ArrayList<>();
        WorkAhead<Integer> results = new WorkAhead<>(work.iterator(), 3, asked::add);
        results.next();
        results.close();
        asked.forEach(Runnable::run);
        assertThat(begun).hasValue(1);
    }
}
