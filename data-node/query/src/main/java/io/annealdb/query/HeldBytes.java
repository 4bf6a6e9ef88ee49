package io.annealdb.query;

import java.util.function.LongConsumer;

/**
 * What something takes in memory, reported to whoever counts it: not each byte, but as soon as it
 * is worth a notice. For one thread.
 */
public final class HeldBytes {
    private static final long NOTICED_BYTES = 64 << 10;

    private final LongConsumer holding;
    private long notified;

    /**
     * @param holding notified how many more bytes are held, or fewer; ends the work by throwing
     */
    public HeldBytes(LongConsumer holding) {
        this.holding = holding;
    }

    /** Whether it is worth a notice that so much is taken altogether. */
    public boolean isDue(long bytes) {
        return bytes - notified >= NOTICED_BYTES;
    }

    /** What was notified. */
    public long notified() {
        return notified;
    }

    /** It takes so much altogether. */
    public void are(long bytes) {
        if (isDue(bytes)) {
            long more = bytes - notified;
            notified = bytes;
            holding.accept(more);
        }
    }

    /** It takes so much altogether, which may be less than was notified. */
    public void shrinkTo(long bytes) {
        long fewer = notified - bytes;
        if (fewer >= NOTICED_BYTES) {
            notified = bytes;
            holding.accept(-fewer);
        }
    }

    /** It is garbage from here on. */
    public void release() {
        long bytes = notified;
        notified = 0;
        if (bytes > 0) { // a notice of 0 would ask whether to go on, and may throw
            holding.accept(-bytes);
        }
    }
}
