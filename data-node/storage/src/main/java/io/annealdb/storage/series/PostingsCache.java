package io.annealdb.storage.series;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import java.util.function.IntFunction;

/**
 * Large chunks of the name tables of all series files of a node, verified, the least recently used
 * evicted. The postings of a measurement or of a common tag value have one checksum, and each query
 * wants a few bits of them. For any thread.
 */
public final class PostingsCache {
    /** Of a key and its place in the table. */
    private static final int ENTRY_BYTES = 128;

    private final Cache<Key, byte[]> chunks;

    /**
     * @param table an identity that holds nothing: chunks of a closed file stay until they are
     *     evicted
     */
    private record Key(Object table, int chunk) {}

    public PostingsCache(long bytesMax) {
        chunks =
                CacheBuilder.newBuilder()
                        .concurrencyLevel(1)
                        .maximumWeight(bytesMax)
                        .weigher((Key key, byte[] bytes) -> ENTRY_BYTES + bytes.length)
                        .build();
    }

    /** Puts the cache in front of what reads the chunks of one table. */
    IntFunction<byte[]> inFrontOf(IntFunction<byte[]> reader) {
        Object table = new Object();
        return chunk -> {
            Key key = new Key(table, chunk);
            byte[] bytes = chunks.getIfPresent(key);
            if (bytes == null) {
                bytes = reader.apply(chunk);
                chunks.put(key, bytes);
            }
            return bytes;
        };
    }

    /** Gives back its heap. */
    public void clear() {
        chunks.invalidateAll();
    }
}
