package io.annealdb.data.http;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Runs the costly step of TLS handshakes a few at a time, the newest first. After a restart
 * thousands of agents connect at once: served all together, or in order, each would time out, and
 * come again. It holds one entry for an open connection. Any thread may use it.
 */
final class HandshakeQueue {
    private final int threadsMax;
    private final Deque<Runnable> waiting = new ArrayDeque<>(); // guarded by this, as the count
    private int threads;

    HandshakeQueue(int threadsMax) {
        this.threadsMax = threadsMax;
    }

    /**
     * Returns at once if enough threads are at work; else this one works until no step is left.
     *
     * @param step does not block
     */
    void submit(Runnable step) {
        synchronized (this) {
            waiting.addLast(step);
            if (threads == threadsMax) {
                return;
            }
            threads++;
        }
        for (Runnable next = nextOrLeave(); next != null; next = nextOrLeave()) {
            try {
                next.run();
            } catch (RuntimeException | Error e) {
                leave();
                throw e;
            }
        }
    }

    private synchronized void leave() {
        threads--;
    }

    private synchronized Runnable nextOrLeave() {
        threads -= waiting.isEmpty() ? 1 : 0;
        return waiting.pollLast();
    }

    /** For a connection that is closed; these are mostly the oldest. */
    synchronized void cancel(Runnable step) {
        waiting.removeFirstOccurrence(step);
    }
}
