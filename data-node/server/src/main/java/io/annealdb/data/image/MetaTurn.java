package io.annealdb.data.image;

import com.google.common.base.Stopwatch;
import com.google.common.util.concurrent.Uninterruptibles;
import io.annealdb.meta.client.MetaUnavailableException;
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

    /** An older failure says nothing of meta as it is. */
    private static final Duration REMEMBERED = Duration.ofSeconds(30);

    private record Failure(MetaUnavailableException why, Stopwatch since) {}

    private final Lock lock = new ReentrantLock();
    private volatile Stopwatch taken = Stopwatch.createStarted(); // each is only read
    private volatile Failure failure;

    /**
     * @param why of the call that has just ended; null if it was answered
     */
    void ended(MetaUnavailableException why) {
        failure = why == null ? null : new Failure(why, Stopwatch.createStarted());
    }

    /** Of the last call; null if it was answered, or is long ago. */
    MetaUnavailableException recentFailure() {
        Failure last = failure;
        return last == null || last.since.elapsed().compareTo(REMEMBERED) > 0 ? null : last.why;
    }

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
