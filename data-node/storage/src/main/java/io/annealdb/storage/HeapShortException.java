package io.annealdb.storage;

import java.io.IOException;

/**
 * A merge is given up, since the heap is nearly full. Nothing has changed; it may be tried again.
 */
public final class HeapShortException extends IOException {
    private static final long serialVersionUID = 1;

    /**
     * @param bytes of heap that it would take
     */
    public HeapShortException(long bytes) {
        super(
                "the node's heap is nearly full, and merging the shard's files takes "
                        + (bytes >> 20)
                        + " MiB of it. Try again later, or give the node a larger heap.");
    }
}
