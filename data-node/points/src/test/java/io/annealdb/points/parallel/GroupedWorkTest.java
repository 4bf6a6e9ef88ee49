package io.annealdb.points.parallel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class GroupedWorkTest {
    private final Queue<Runnable> threads = new ArrayDeque<>(); // run by the test
    private final List<String> done = new ArrayList<>();
    private final GroupedWork<String, Integer> work =
            new GroupedWork<>(threads::add, 2, (key, pieces) -> done.add(key + pieces));

    @Test
    void whatWaitsForTheSameIsDoneTogether() {
        work.add("a", 1);
        work.add("b", 2);
        work.add("a", 3);
        work.add("c", 4);
        assertThat(threads).as("no more than two").hasSize(2);
        threads.forEach(Runnable::run);
        assertThat(done).containsExactly("a[1, 3]", "b[2]", "c[4]");
    }

    @Test
    void whatComesMeanwhileMakesTheNextGroup() {
        GroupedWork<?, ?>[] self = new GroupedWork<?, ?>[1];
        GroupedWork<String, Integer> busy =
                new GroupedWork<>(
                        threads::add,
                        2,
                        (key, pieces) -> {
                            done.add(key + pieces);
                            if (pieces.contains(1)) {
                                add(self[0], key, 2);
                                add(self[0], key, 3);
                            }
                        });
        self[0] = busy;
        busy.addOrDo("a", 1);
        assertThat(done).as("the caller does its own, and no more").containsExactly("a[1]");
        threads.remove().run();
        assertThat(done).containsExactly("a[1]", "a[2, 3]");
        assertThat(threads).isEmpty();
    }

    @SuppressWarnings("unchecked") // as it was made
    private static void add(GroupedWork<?, ?> work, String key, int piece) {
        ((GroupedWork<String, Integer>) work).addOrDo(key, piece);
    }

    @Test
    void aFaultEndsAThreadAndNotTheWork() {
        GroupedWork<String, Integer> faulty =
                new GroupedWork<>(
                        threads::add,
                        1,
                        (key, pieces) -> {
                            done.add(key + pieces);
                            throw new IllegalStateException(key);
                        });
        faulty.add("a", 1);
        faulty.add("b", 2);
        assertThatThrownBy(threads.remove()::run).hasMessage("a");
        assertThatThrownBy(threads.remove()::run).hasMessage("b");
        assertThat(done).containsExactly("a[1]", "b[2]");
        threads.remove().run();
        faulty.add("a", 3);
        assertThat(threads).as("its thread is free again").hasSize(1);
    }

    @Test
    void nothingIsLostBetweenManyThreads() throws InterruptedException {
        ExecutorService callers = Executors.newFixedThreadPool(4);
        ExecutorService workers = Executors.newCachedThreadPool();
        Map<Integer, AtomicInteger> underWay = new ConcurrentHashMap<>();
        AtomicInteger together = new AtomicInteger();
        AtomicInteger sum = new AtomicInteger();
        GroupedWork<Integer, Integer> shared =
                new GroupedWork<>(
                        workers,
                        3,
                        (key, pieces) -> {
                            AtomicInteger here =
                                    underWay.computeIfAbsent(key, any -> new AtomicInteger());
                            if (here.incrementAndGet() > 1) {
                                together.incrementAndGet();
                            }
                            pieces.forEach(sum::addAndGet);
                            here.decrementAndGet();
                        });
        for (int caller = 0; caller < 4; caller++) {
            boolean waits = caller % 2 == 0;
            callers.execute(() -> {
                for (int i = 0; i < 20_000; i++) {
                    if (waits) {
                        shared.addOrDo(i % 5, 1);
                    } else {
                        shared.add(i % 5, 1);
                    }
                }
            });
        }
        callers.shutdown();
        assertThat(callers.awaitTermination(30, TimeUnit.SECONDS)).isTrue();
        shared.add(0, 0); // with no thread at work this makes one
        workers.shutdown();
        assertThat(workers.awaitTermination(30, TimeUnit.SECONDS)).isTrue();
        assertThat(sum).hasValue(80_000);
        assertThat(together).as("groups of one key at once").hasValue(0);
    }
}
