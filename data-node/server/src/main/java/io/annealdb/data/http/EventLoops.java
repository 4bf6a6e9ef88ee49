package io.annealdb.data.http;

import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedTransferQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.eclipse.jetty.util.NanoTime;
import org.eclipse.jetty.util.component.AbstractLifeCycle;

/**
 * Threads that serve small writes without blocking, while many come at once. A thread for each
 * would spend more on being woken than on the write. A lone client is answered sooner by a thread
 * of the pool, which hands nothing over. Any thread may use it.
 *
 * <pre>
 *   {@link LoopConnection} is readable ─▶ loop: {@link Endpoint#tryServe} ─▶ owners ─▶ loop: 204
 *                                           └── would block, or is refused ──┴─▶ a thread of the pool
 * </pre>
 *
 * A loop's queue has one task for each of its connections at most.
 */
final class EventLoops extends AbstractLifeCycle {
    /** So many small writes at once put the loops to use, for {@link #BUSY_NANOS} at least. */
    static final int BUSY_WRITES = 4;

    private static final long BUSY_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Each has a buffer of Jetty's, and no thread that would bound their number. */
    static final int REQUESTS_MAX = 256;

    private static final class LoopThread extends Thread {
        LoopThread(Runnable work) {
            super(work);
            setName("http-loop-" + getId());
        }
    }

    private final List<ThreadPoolExecutor> loops;
    private final AtomicInteger turn = new AtomicInteger();
    private final AtomicInteger smallWrites = new AtomicInteger();
    private final AtomicInteger requests = new AtomicInteger();
    private volatile long busyUntil = NanoTime.now();

    EventLoops(int count) {
        this.loops = Stream.generate(EventLoops::newLoop).limit(count).toList();
    }

    private static ThreadPoolExecutor newLoop() {
        return new ThreadPoolExecutor(
                1,
                1,
                0,
                TimeUnit.SECONDS,
                new LinkedTransferQueue<>(),
                LoopThread::new,
                new ThreadPoolExecutor.DiscardPolicy());
    }

    /** Whether the caller is a loop, and so must not block. */
    static boolean inLoop() {
        return Thread.currentThread() instanceof LoopThread;
    }

    /** For a new connection. */
    Executor next() {
        return loops.get(Math.floorMod(turn.getAndIncrement(), loops.size()));
    }

    boolean isBusy() {
        return smallWrites.get() >= BUSY_WRITES || NanoTime.isBefore(NanoTime.now(), busyUntil);
    }

    /** Whether a loop may read another request. */
    boolean hasRoom() {
        return requests.get() < REQUESTS_MAX;
    }

    /** Counts a request that a loop has read, until it is answered or has a thread of the pool. */
    void beginRequest() {
        requests.incrementAndGet();
    }

    void endRequest() {
        requests.decrementAndGet();
    }

    /** Counts a small write, whichever thread serves it. */
    void beginSmallWrite() {
        if (smallWrites.incrementAndGet() >= BUSY_WRITES) {
            busyUntil = NanoTime.now() + BUSY_NANOS;
        }
    }

    void endSmallWrite() {
        smallWrites.decrementAndGet();
    }

    /** Under load the system may give no more threads. */
    @Override
    protected void doStart() {
        loops.forEach(ThreadPoolExecutor::prestartCoreThread);
    }

    @Override
    protected void doStop() {
        loops.forEach(ExecutorService::shutdown);
    }
}
