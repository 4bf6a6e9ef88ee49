package io.annealdb.query.rows;

import io.annealdb.points.SeriesColumns;
import io.annealdb.query.SeriesSource;
import io.annealdb.query.exec.Prefetch;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;

/**
 * The same scan of several sources, one source after the other; other nodes read theirs ahead. Each
 * scan is read to its end before the next is taken. Closed after use.
 */
public final class SourceScans implements Iterator<Iterator<SeriesColumns>>, AutoCloseable {
    private final Iterator<SeriesSource> sources;
    private final Function<SeriesSource, Iterator<SeriesColumns>> scan;
    private final Prefetch prefetch;

    SourceScans(
            List<SeriesSource> sources,
            Function<SeriesSource, Iterator<SeriesColumns>> scan,
            Prefetch prefetch) {
        this.sources = sources.iterator();
        this.scan = scan;
        this.prefetch = prefetch;
    }

    @Override
    public boolean hasNext() {
        return sources.hasNext();
    }

    @Override
    public Iterator<SeriesColumns> next() {
        return scan.apply(sources.next());
    }

    @Override
    public void close() {
        prefetch.close();
    }
}
