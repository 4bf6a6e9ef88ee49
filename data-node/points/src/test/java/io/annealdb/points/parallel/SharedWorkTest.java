package io.annealdb.points.parallel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class SharedWorkTest {
    @Test
    void eachPartIsDoneOnceWhoeverComes() throws InterruptedException {
        AtomicInteger done = new AtomicInteger();
        List<Callable<Integer>> parts = new ArrayList<>();
        for (int part = 0; part < 200; part++) {
            int number = part;
            parts.add(() -> {
                done.incrementAndGet();
                return number;
            });
        }
        SharedWork<Integer> work = new SharedWork<>(parts);
        Thread helper = new Thread(work::help);
        helper.start();
        List<Integer> results = work.finish();
        helper.join();
        work.help(); // comes too late, and finds nothing
        assertThat(results).hasSize(200).isSorted();
        assertThat(done).hasValue(200);
    }

    @Test
    void aFailureIsToldWhenAllPartsHaveEnded() {
        AtomicInteger ended = new AtomicInteger();
        SharedWork<Integer> work =
                new SharedWork<>(
                        List.of(
                                () -> {
                                    throw new IllegalArgumentException("this one");
                                },
                                ended::incrementAndGet));
        assertThatThrownBy(work::finish)
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("this one");
        assertThat(ended).hasValue(1);
    }
}
