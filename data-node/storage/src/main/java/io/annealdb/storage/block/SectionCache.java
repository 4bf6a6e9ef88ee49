package io.annealdb.storage.block;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.primitives.Ints;
import java.lang.ref.Reference;
import java.lang.ref.WeakReference;

/**
 * Holds decoded sections of block files, up to a number of bytes; the oldest are evicted first.
 * Soft references alone would not do: they fill the heap, and a node ends queries when that is
 * nearly full.
 *
 * <p>A file reaches its section through a weak reference, without a lock. So one that was evicted,
 * or is larger than the whole cache, is still shared while a reader holds it. For any thread.
 */
final class SectionCache {
    private static final int HEAP_SHARE = 8;

    /** For all files, as the heap is. */
    static final SectionCache OF_PROCESS =
            new SectionCache(Runtime.getRuntime().maxMemory() / HEAP_SHARE);

    /** Of an entry, its references and the objects around a section's arrays. */
    private static final int ENTRY_BYTES = 300;

    private record Entry(Object section, int bytes) {}

    private final Cache<Reference<?>, Entry> entries;

    SectionCache(long bytesMax) {
        entries =
                CacheBuilder.newBuilder()
                        .concurrencyLevel(1)
                        .softValues()
                        .maximumWeight(bytesMax)
                        .weigher((Reference<?> reference, Entry entry) -> entry.bytes())
                        .build();
    }

    /** Adds a section, and returns the reference that has it for as long as it is in the heap. */
    <T> Reference<T> add(T section, long bytes) {
        Reference<T> reference = new WeakReference<>(section);
        entries.put(reference, new Entry(section, Ints.saturatedCast(ENTRY_BYTES + bytes)));
        return reference;
    }

    /** The section, which counts as the newest from here on; null if it was evicted. */
    <T> T use(Reference<T> reference) {
        T section = reference.get();
        return entries.getIfPresent(reference) == null ? null : section;
    }

    /**
     * @param reference as {@link #add} returned it; null for none
     */
    void remove(Reference<?> reference) {
        if (reference != null) {
            entries.invalidate(reference);
            reference.clear();
        }
    }
}
