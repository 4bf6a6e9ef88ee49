package io.annealdb.data.http;

import java.util.List;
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
 */
final class EventLoops extends AbstractLifeCycle {
    /** So many small writes at once put the loops to use, for {@link #BUSY_NANOS} at least. */
    static final int BUSY_WRITES = 4;

    private static final long BUSY_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Each has a buffer of Jetty's, and no thread that would bound their number. */
    static final int REQUESTS_MAX = 256;

    private final List<EventLoop> loops;
    private final AtomicInteger turn = new AtomicInteger();
    private final AtomicInteger smallWrites = new AtomicInteger();
    private final AtomicInteger requests = new AtomicInteger();
    private volatile long busyUntil = NanoTime.now();

    EventLoops(int count) {
        this.loops = Stream.generate(EventLoop::new).limit(count).toList();
    }

    /** A connection stays with the loop that has opened it. */
    EventLoop currentOrNext() {
        return EventLoop.current().orElseGet(this::next);
    }

    private EventLoop next() {
        return loops.get(Math.floorMod(turn.getAndIncrement(), loops.size()));
    }

    boolean isBusy() {
        return smallWrites.get() >= BUSY_WRITES || NanoTime.isBefore(NanoTime.now(), busyUntil);
    }

    /** Whether a loop may read another request. */
    boolean hasRoom() {
        return requests.get() < REQUESTS_MAX;
    }

    /** Counts a request that has a buffer while no thread works for it. */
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

    @Override
    protected void doStart() {
        loops.forEach(EventLoop::start);
    }

    @Override
    protected void doStop() {
        loops.forEach(EventLoop::stop);
    }
}
