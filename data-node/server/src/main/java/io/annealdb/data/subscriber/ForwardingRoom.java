package io.annealdb.data.subscriber;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * What the writes that wait for all destinations of a node may take in memory together. Any thread
 * may use it.
 */
final class ForwardingRoom {
    private static final long BYTES_MAX = 64L << 20;
    private static final int HEAP_SHARE = 8;

    private final long bytesMax;
    private final AtomicLong taken = new AtomicLong();

    ForwardingRoom(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /** Of a node with so much heap. */
    static ForwardingRoom of(long heapBytes) {
        return new ForwardingRoom(Math.min(BYTES_MAX, heapBytes / HEAP_SHARE));
    }

    /** Room for one write, however many queues hold it; empty if there is not so much left. */
    Optional<Lease> tryTake(long bytes) {
        long before = taken.getAndUpdate(now -> now + bytes > bytesMax ? now : now + bytes);
        return before + bytes > bytesMax ? Optional.empty() : Optional.of(new Lease(bytes));
    }

    /** For what a write that was admitted needs besides: later ones find less room. */
    Lease take(long bytes) {
        taken.addAndGet(bytes);
        return new Lease(bytes);
    }

    long free() {
        return bytesMax - taken.get();
    }

    /** Given back when the last of its holders has released it; whoever took it is the first. */
    final class Lease {
        private final long bytes;
        private final AtomicInteger holders = new AtomicInteger(1);

        private Lease(long bytes) {
            this.bytes = bytes;
        }

        long bytes() {
            return bytes;
        }

        void retain() {
            holders.incrementAndGet();
        }

        void release() {
            if (holders.decrementAndGet() == 0) {
                taken.addAndGet(-bytes);
            }
        }
    }
}
