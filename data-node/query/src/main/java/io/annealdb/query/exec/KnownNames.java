package io.annealdb.query.exec;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;

/**
 * What shards have answered when earlier statements of this node were planned. It is never taken
 * for true: see {@link Assumptions}. Any thread may use it.
 */
public final class KnownNames {
    /** Of the heap, about: for the names of measurements with many tags, and for an entry. */
    private static final int MANY_TAGS_BYTES_MAX = 64 << 10;

    private static final int ENTRY_BYTES = 128;

    private final Cache<String, Boolean> withManyTags =
            CacheBuilder.newBuilder()
                    .maximumWeight(MANY_TAGS_BYTES_MAX)
                    .weigher((String name, Boolean _) -> ENTRY_BYTES + name.length())
                    .build();
    private final KnownFields columns;
    private final KnownUnions unions;

    /**
     * @param bytesMax of heap, about
     */
    public KnownNames(long bytesMax) {
        this.columns = new KnownFields(bytesMax / 3 * 2);
        this.unions = new KnownUnions(bytesMax / 3);
    }

    /** Whether that was noted; it decides only how tags are asked for. */
    public boolean hasManyTags(String measurement) {
        return withManyTags.getIfPresent(measurement) != null;
    }

    public void noteManyTags(String measurement) {
        withManyTags.put(measurement, true);
    }

    KnownFields columns() {
        return columns;
    }

    KnownUnions unions() {
        return unions;
    }
}
