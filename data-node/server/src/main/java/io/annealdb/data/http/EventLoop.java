package io.annealdb.data.http;

import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedTransferQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * One thread for tasks that do not block, of which each of its connections has two at most. Any
 * thread may use it; after a stop tasks are dropped.
 */
final class EventLoop implements Executor {
    /** New requests that are read before those in progress have their turn again. */
    static final int READS_A_TURN = 64;

    private static final class LoopThread extends Thread {
        private final EventLoop loop;

        LoopThread(EventLoop loop, Runnable work) {
            super(work);
            this.loop = loop;
            setName("http-loop-" + threadId());
        }
    }

    private final ThreadPoolExecutor thread =
            new ThreadPoolExecutor(
                    1,
                    1,
                    0,
                    TimeUnit.SECONDS,
                    new LinkedTransferQueue<>(),
                    work -> new LoopThread(this, work),
                    new ThreadPoolExecutor.DiscardPolicy());
    private final Queue<Runnable> reads = new ArrayDeque<>(); // guarded by this, as the next
    private boolean reading;

    /** Whether the caller is a loop, and so must not block. */
    static boolean isCurrent() {
        return Thread.currentThread() instanceof LoopThread;
    }

    static Optional<EventLoop> current() {
        return Thread.currentThread() instanceof LoopThread own
                ? Optional.of(own.loop)
                : Optional.empty();
    }

    /** Under load the system may give no more threads. */
    void start() {
        thread.prestartCoreThread();
    }

    void stop() {
        thread.shutdown();
    }

    @Override
    public void execute(Runnable task) {
        thread.execute(task);
    }

    /** For a task that begins a request: thousands of them do not hold up the replies. */
    synchronized void executeRead(Runnable read) {
        reads.add(read);
        if (!reading) {
            reading = true;
            execute(this::admitReads);
        }
    }

    private synchronized void admitReads() {
        for (int i = 0; i < READS_A_TURN && !reads.isEmpty(); i++) {
            execute(reads.remove());
        }
        reading = !reads.isEmpty();
        if (reading) {
            execute(this::admitReads);
        }
    }
}
