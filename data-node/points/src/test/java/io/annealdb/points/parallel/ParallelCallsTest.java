package io.annealdb.points.parallel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class ParallelCallsTest {
    private static final List<Integer> ITEMS = List.of(1, 2, 3, 4, 5, 6, 7);

    private final ParallelCalls threeAtOnce =
            new ParallelCalls(work -> new Thread(work).start(), 3);
    private final ParallelCalls withoutThreads = new ParallelCalls(work -> {}, 3);
    private final List<Integer> made = new ArrayList<>();

    @Test
    void soManyCallsAreUnderWayAndNoMore() throws InterruptedException {
        CountDownLatch three = new CountDownLatch(3);
        AtomicInteger underWay = new AtomicInteger();
        AtomicInteger most = new AtomicInteger();
        AtomicInteger ended = new AtomicInteger();

        boolean all =
                threeAtOnce.forEach(
                        ITEMS,
                        item -> {
                            most.accumulateAndGet(underWay.incrementAndGet(), Math::max);
                            three.countDown();
                            three.await();
                            underWay.decrementAndGet();
                            return ended.incrementAndGet() > 0;
                        });

        assertThat(all).isTrue();
        assertThat(most).hasValue(3);
        assertThat(ended).hasValue(ITEMS.size());
    }

    @Test
    void theCallerMakesAllWhereNoThreadIsFree() throws InterruptedException {
        assertThat(withoutThreads.forEach(ITEMS, made::add)).isTrue();
        assertThat(made).isEqualTo(ITEMS);
    }

    @Test
    void noneBeginsAfterOneThatSaysSo() throws InterruptedException {
        assertThat(withoutThreads.forEach(ITEMS, item -> made.add(item) && item < 2)).isFalse();
        assertThat(made).containsExactly(1, 2);
    }

    @Test
    void theExceptionOfAnotherThreadIsTheCallers() {
        Thread caller = Thread.currentThread();
        CountDownLatch thrown = new CountDownLatch(1);
        ParallelCalls.Call<Integer> call =
                item -> {
                    if (Thread.currentThread() == caller) {
                        thrown.await();
                        return true;
                    }
                    thrown.countDown();
                    throw new IllegalStateException("a bug");
                };

        assertThatThrownBy(() -> threeAtOnce.forEach(ITEMS, call)).hasMessage("a bug");
    }

    @Test
    void anInterruptEndsAllCallsBeforeItIsThrown() {
        Thread caller = Thread.currentThread();
        CountDownLatch three = new CountDownLatch(3);
        AtomicInteger ended = new AtomicInteger();
        ParallelCalls.Call<Integer> call =
                item -> {
                    try {
                        three.countDown();
                        three.await();
                        if (Thread.currentThread() == caller) {
                            caller.interrupt();
                        }
                        new CountDownLatch(1).await();
                        return true;
                    } finally {
                        ended.incrementAndGet();
                    }
                };

        assertThatThrownBy(() -> threeAtOnce.forEach(ITEMS, call))
                .isInstanceOf(InterruptedException.class);
        assertThat(ended).hasValue(3);
    }
}
