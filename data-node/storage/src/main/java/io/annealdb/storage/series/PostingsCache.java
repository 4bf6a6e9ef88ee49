package io.annealdb.storage.series;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.primitives.Ints;
import java.util.Optional;
import java.util.function.IntFunction;

/**
 * Large chunks of the name tables of all series files of a node, verified, and what is derived from
 * postings; the least recently used are evicted. The postings of a measurement or of a common tag
 * value have one checksum, and each query wants a few bits of them. For any thread.
 */
public final class PostingsCache {
    /** Of a key and its place in the table. */
    private static final int ENTRY_BYTES = 128;

    private final long bytesMax;
    private final Cache<Object, Sized> entries;

    /**
     * @param table an identity that holds nothing: chunks of a closed file stay until they are
     *     evicted
     */
    private record Chunk(Object table, int chunk) {}

    private record Sized(Object value, long bytes) {}

    public PostingsCache(long bytesMax) {
        this.bytesMax = bytesMax;
        this.entries =
                CacheBuilder.newBuilder()
                        .concurrencyLevel(1)
                        .maximumWeight(bytesMax)
                        .weigher((Object _, Sized sized) ->
                                Ints.saturatedCast(ENTRY_BYTES + sized.bytes))
                        .build();
    }

    public long bytesMax() {
        return bytesMax;
    }

    /** Puts the cache in front of what reads the chunks of one table. */
    IntFunction<byte[]> inFrontOf(IntFunction<byte[]> reader) {
        Object table = new Object();
        return chunk -> {
            Chunk key = new Chunk(table, chunk);
            return find(key, byte[].class)
                    .orElseGet(() -> {
                        byte[] bytes = reader.apply(chunk);
                        put(key, bytes, bytes.length);
                        return bytes;
                    });
        };
    }

    public <V> Optional<V> find(Object key, Class<V> type) {
        return Optional.ofNullable(entries.getIfPresent(key)).map(sized -> type.cast(sized.value));
    }

    /**
     * @param key small: it stays until it is evicted
     * @param bytes heap of the value
     */
    public void put(Object key, Object value, long bytes) {
        entries.put(key, new Sized(value, bytes));
    }

    /** Gives back its heap. */
    public void clear() {
        entries.invalidateAll();
    }
}
