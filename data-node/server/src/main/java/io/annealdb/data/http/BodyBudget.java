package io.annealdb.data.http;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Bounds what request bodies hold in memory together, and keeps a few arrays for those to come:
 * bodies are large, and mostly of one size. Any thread may use it.
 */
final class BodyBudget {
    private final long bytesMax;

    /** More than that are not kept, nor any that is larger, nor smaller ones, which cost little. */
    private static final int SPARES_MAX = 4;

    private static final int SPARE_BYTES_MIN = 64 << 10;
    private static final int SPARE_BYTES_MAX = 4 << 20;

    private final AtomicLong taken = new AtomicLong();
    private final AtomicLong refusals = new AtomicLong();
    private final BlockingQueue<byte[]> spares = new ArrayBlockingQueue<>(SPARES_MAX);

    BodyBudget(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /**
     * @throws Refusal 503 if too much is held already
     */
    void take(long bytes) {
        if (taken.addAndGet(bytes) > bytesMax) {
            taken.addAndGet(-bytes);
            refusals.incrementAndGet();
            throw new Refusal(
                    503,
                    "requests in progress fill the "
                            + bytesMax
                            + " bytes that this node keeps for their bodies; try again");
        }
    }

    /** How often there was no room. */
    long refusals() {
        return refusals.get();
    }

    void giveBack(long bytes) {
        taken.addAndGet(-bytes);
    }

    /** An array of at least so many bytes, with anything in it. */
    byte[] array(int bytes) {
        if (bytes < SPARE_BYTES_MIN) {
            return new byte[bytes];
        }
        byte[] spare = spares.poll();
        if (spare != null && spare.length >= bytes) {
            return spare;
        }
        // Rounded up, so that it serves a next body that is a little longer.
        int extra = bytes > SPARE_BYTES_MAX ? 0 : Math.floorMod(-bytes, SPARE_BYTES_MIN);
        return new byte[bytes + extra];
    }

    /** Takes back an array that nobody looks at any more. */
    void keep(byte[] array) {
        if (array.length >= SPARE_BYTES_MIN && array.length <= SPARE_BYTES_MAX) {
            spares.offer(array);
        }
    }
}
