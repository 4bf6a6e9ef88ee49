package io.annealdb.storage.cache;

/**
 * The size of one cache, or of several together, in bytes.
 *
 * @param heap all that is taken, filled or not
 * @param freed what a flush frees for good: rows, and series that are new to the shard. Other
 *     series are in the next cache at once
 * @param backlog how much speaks for a flush while there is room: new series, and rows beyond the
 *     first few of a series. These count as if they were not packed, since replaying and querying
 *     them takes as long
 */
public record CacheSize(long heap, long freed, long backlog) {
    public static final CacheSize NONE = new CacheSize(0, 0, 0);

    public CacheSize plus(CacheSize other) {
        return new CacheSize(heap + other.heap, freed + other.freed, backlog + other.backlog);
    }

    public CacheSize minus(CacheSize other) {
        return new CacheSize(heap - other.heap, freed - other.freed, backlog - other.backlog);
    }

    /** By which the largest is flushed first. */
    public long weight() {
        return Math.max(heap, backlog);
    }
}
