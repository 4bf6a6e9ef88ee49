package io.annealdb.points.regex;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.primitives.Ints;
import java.util.function.Function;

/**
 * Compiles a long list of texts, as {@code ^(a|b|c)$}, once: a dashboard sends that of a variable
 * with each panel and each refresh, whatever the range of time. Other expressions are not kept,
 * since their automata grow. For any thread.
 */
public final class ListCache {
    /** A shorter expression is compiled in about the time that keeping it takes. */
    private static final int CHARACTERS_MIN = 64;

    private static final int HEAP_SHARE = 128;

    private final Function<String, TextPattern> compiler;
    private final Cache<String, TextPattern> lists;

    public ListCache(Function<String, TextPattern> compiler) {
        this(compiler, Runtime.getRuntime().maxMemory() / HEAP_SHARE);
    }

    ListCache(Function<String, TextPattern> compiler, long heapBytesMax) {
        this.compiler = compiler;
        this.lists =
                CacheBuilder.newBuilder()
                        .concurrencyLevel(1)
                        .maximumWeight(heapBytesMax)
                        .weigher(ListCache::heapBytes)
                        .build();
    }

    private static int heapBytes(String text, TextPattern list) {
        return Ints.saturatedCast((long) Character.BYTES * text.length() + list.listBytes());
    }

    /** As the compiler's. */
    public TextPattern compile(String text) {
        if (text.length() < CHARACTERS_MIN) {
            return compiler.apply(text);
        }
        TextPattern pattern = lists.getIfPresent(text);
        if (pattern == null) {
            pattern = compiler.apply(text);
            if (pattern.isList()) {
                lists.put(text, pattern);
            }
        }
        return pattern;
    }
}
