package io.annealdb.points.parallel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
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

    @Test
    void inOrderEachResultIsHandedOnBeforeTheNextPartBegins() {
        var events = new ArrayList<String>();
        Callable<String> part =
                () -> {
                    events.add("part");
                    return "result";
                };

        new SharedWork<>(List.of(part, part)).finishInOrder(_ -> {}, 2, events::add);

        assertThat(events).containsExactly("part", "result", "part", "result");
    }

    @Test
    void inOrderAFailureWaitsForAHelpersPartAndBeginsNoOther() {
        var helperHasBegun = new CompletableFuture<Void>();
        var ended = new AtomicInteger();
        var caller = Thread.currentThread();
        var helper = new ArrayList<Runnable>();
        var failed = new AtomicBoolean();
        List<Callable<Integer>> parts =
                List.of(
                        () -> {
                            new Thread(helper.getFirst()).start();
                            helperHasBegun.join();
                            return 0;
                        },
                        () -> {
                            helperHasBegun.complete(null);
                            while (!failed.get() || caller.getState() != Thread.State.WAITING) {
                                Thread.yield();
                            }
                            return ended.incrementAndGet();
                        },
                        ended::incrementAndGet);

        assertThatThrownBy(() ->
                        new SharedWork<>(parts)
                                .finishInOrder(
                                        helper::add,
                                        2,
                                        _ -> {
                                            failed.set(true);
                                            throw new IllegalStateException("no room");
                                        }))
                .hasMessage("no room");

        assertThat(ended).hasValue(1);
    }
}
