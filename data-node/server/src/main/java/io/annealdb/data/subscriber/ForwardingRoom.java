package io.annealdb.data.subscriber;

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

    Share newShare() {
        return new Share();
    }

    /**
     * What one queue holds. It grows only while it is smaller than what would stay free, so queues
     * that are stuck leave room for the others.
     */
    final class Share {
        private final AtomicLong own = new AtomicLong();

        /**
         * @return false if there is no room; then nothing is taken
         */
        boolean tryTake(long bytes) {
            if (own.getAndAdd(bytes) > bytesMax - taken.addAndGet(bytes)) {
                giveBack(bytes);
                return false;
            }
            return true;
        }

        /** For what a write that was admitted needs besides: later ones find less room. */
        void take(long bytes) {
            own.addAndGet(bytes);
            taken.addAndGet(bytes);
        }

        void giveBack(long bytes) {
            take(-bytes);
        }
    }
}
