package io.annealdb.points.line;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The sets of fields of earlier bodies, by their hashes: an agent's body has few lines of each. Any
 * thread may use it.
 */
final class KnownFieldNames {
    private static final int REFUSED_TIMES = 16;

    private final long seed;
    private final long bytesMax;
    private final Map<Long, FieldNames> byHash = new ConcurrentHashMap<>();
    private final AtomicLong bytes = new AtomicLong();

    /**
     * @param bytesMax of heap; it takes no set beyond that
     */
    KnownFieldNames(long seed, long bytesMax) {
        this.seed = seed;
        this.bytesMax = bytesMax;
    }

    long seed() {
        return seed;
    }

    /** Null if there is none. */
    FieldNames get(long hash) {
        return byHash.get(hash);
    }

    void put(long hash, FieldNames names) {
        if (bytes.addAndGet(names.heapBytes()) <= bytesMax) {
            byHash.put(hash, names);
        }
    }

    /** Whether it has had no room for many times what it holds, which may be out of use by then. */
    boolean isStale() {
        return bytes.get() / REFUSED_TIMES > bytesMax;
    }
}
