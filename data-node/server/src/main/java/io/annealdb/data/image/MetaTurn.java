package io.annealdb.data.image;

import com.google.common.base.Stopwatch;
import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The turn to call a meta service that may be away. Whoever waits for it holds a thread, and
 * perhaps one of the few turns of queries. Any thread may use it.
 */
final class MetaTurn {
    /** Enough for a meta service that is back to answer the call under way. */
    private static final Duration ANSWER = Duration.ofMillis(500);

    private final Lock lock = new ReentrantLock();
    private volatile Stopwatch taken = Stopwatch.createStarted(); // each is only read

    void take() {
        lock.lock();
        taken = Stopwatch.createStarted();
    }

    /** Waits only while the call under way is young enough to be answered yet. */
    boolean tryTake() {
        boolean free = Uninterruptibles.tryLockUninterruptibly(lock, ANSWER.minus(taken.elapsed()));
        if (free) {
            taken = Stopwatch.createStarted();
        }
        return free;
    }

    void release() {
        lock.unlock();
    }
}
