package io.annealdb.points.line;

/**
 * The series that bodies have told, so that the next body need not read their keys again: clients
 * send the same series in the same order over and over. Shared by all parses of a node, for any
 * thread.
 */
public final class KnownSeries {
    /** Sets of fields take this part of the heap for series, on top of it. */
    private static final int FIELDS_PART = 8;

    private final long bytesMax;
    private volatile KeyMemory keys;
    private volatile KnownFieldNames fields;

    /**
     * @param bytesMax heap that it may take before it forgets all and begins anew; a parse that is
     *     under way may add its own series to that
     */
    public KnownSeries(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /**
     * What a parse looks into, and adds to, from its first line to its last.
     *
     * @param seed of the hashes, should it begin anew
     */
    KeyMemory keys(long seed) {
        KeyMemory known = keys;
        if (known == null || known.bytes() > bytesMax) {
            known = new KeyMemory(seed);
            keys = known; // two parses may both begin anew: one of them is forgotten
        }
        return known;
    }

    /** As {@link #keys}. */
    KnownFieldNames fields(long seed) {
        KnownFieldNames known = fields;
        if (known == null || known.isStale()) {
            known = new KnownFieldNames(seed, bytesMax / FIELDS_PART);
            fields = known;
        }
        return known;
    }
}
