package io.annealdb.query.show;

import com.google.common.math.LongMath;
import io.annealdb.points.Page;
import io.annealdb.query.QueryContext;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;

/**
 * Names that some shards hold, sorted, each once. There may be more than the heap has room for, so
 * they are read page by page. For one thread.
 */
final class PagedNames<T extends Page.Name<T>> implements Iterator<T> {
    /** While its names are picked, a page takes twice its size. */
    private static final int PICKED = 2;

    /** The first page is small: a LIMIT mostly wants no more. */
    private static final long FIRST_BYTES = 256 << 10;

    /** Of the first of large pages, where the query's share of memory has room for it. */
    private static final long LARGE_BYTES = 8 << 20;

    /** Of a first page, for each name that is read: shards share it, and names may be long. */
    private static final long NAME_BYTES = 4 << 10;

    private static final int GROWTH = 16;

    /** What one shard holds of them. */
    interface Source<T extends Page.Name<T>> {
        Page<T> page(Page.Wanted<T> wanted);
    }

    private final List<Source<T>> sources;
    private final QueryContext context;
    private Page<T> page;
    private long pageBytes;
    private int next;

    /** Reads the first page. */
    PagedNames(List<Source<T>> sources, QueryContext context) {
        this(sources, FIRST_BYTES, context);
    }

    /**
     * @param expected how many names will be read; more may be
     */
    static <T extends Page.Name<T>> PagedNames<T> first(
            List<Source<T>> sources, long expected, QueryContext context) {
        long bytes = Math.min(FIRST_BYTES, LongMath.saturatedMultiply(expected, NAME_BYTES));
        return new PagedNames<>(sources, bytes, context);
    }

    /**
     * For sources that apply a limit themselves, and pass over much of their index for each page.
     */
    static <T extends Page.Name<T>> PagedNames<T> inLargePages(
            List<Source<T>> sources, QueryContext context) {
        return new PagedNames<>(sources, LARGE_BYTES, context);
    }

    private PagedNames(List<Source<T>> sources, long firstBytes, QueryContext context) {
        this.pageBytes = firstBytes / GROWTH;
        this.sources = List.copyOf(sources);
        this.context = context;
        read(null);
    }

    private void read(T after) {
        int pages = sources.size() == 1 ? 1 : 2; // that of all shards, and one that is added to it
        pageBytes = Math.min(GROWTH * pageBytes, context.room().share() / (PICKED * pages));
        Page.Wanted<T> wanted = new Page.Wanted<>(after, Math.max(1, pageBytes));
        page = null; // garbage from here on
        next = 0;
        if (sources.size() == 1) {
            context.checkCancelled();
            page = sources.get(0).page(wanted);
            return;
        }
        Page.Builder<T> merged = new Page.Builder<>(wanted);
        for (Source<T> source : sources) {
            context.checkCancelled();
            merged.add(source.page(wanted));
        }
        page = merged.build();
    }

    @Override
    public boolean hasNext() {
        if (next == page.names().size() && page.more()) {
            read(page.names().get(next - 1));
        }
        return next < page.names().size();
    }

    /** What {@link #next} gives then. */
    T peek() {
        if (!hasNext()) {
            throw new NoSuchElementException("no more names");
        }
        return page.names().get(next);
    }

    @Override
    public T next() {
        T name = peek();
        next++;
        return name;
    }

    /** Passes over all names up to one, that one included; it need not be there. */
    void skip(T last) {
        List<T> names = page.names();
        if (page.more() && names.getLast().compareTo(last) <= 0) {
            read(last);
            return;
        }
        while (next < names.size() && names.get(next).compareTo(last) <= 0) {
            next++;
        }
    }
}
