package io.annealdb.storage.shard.read;

import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.digest.GridGeometry;
import io.annealdb.points.digest.SeriesCount;
import io.annealdb.points.digest.SeriesPass;
import io.annealdb.storage.merge.ColumnArrays;
import io.annealdb.storage.shard.state.Snapshot;
import java.util.Iterator;
import java.util.Optional;

/** Goes through keys and files in their order, so a pass over many series need not search. */
final class SnapshotPass implements SeriesPass {
    private static final Rows NO_ROWS = Rows.builder().build();

    private final Iterator<Candidate> candidates;
    private final SeriesPlaces places;
    private final SeriesCounter counter;
    private final VersionReader versions;
    private final long first;
    private final long last;

    private Candidate current; // null before the first
    private long from; // of its next page
    private boolean hasPages;

    SnapshotPass(Snapshot all, GridGeometry geometry, Scope scope, Candidates series) {
        this.first = geometry.windowStart(scope.firstWindow());
        this.last = geometry.windowLast(scope.lastWindow());
        Snapshot snapshot = all.between(first, last);
        this.candidates = series.iterator();
        this.places = SeriesPlaces.of(snapshot, series);
        SeriesReader reader = new SeriesReader(snapshot, true, ColumnArrays.usedAgain(), places);
        this.counter = new SeriesCounter(reader, first, last);
        this.versions = new VersionReader(reader, geometry);
    }

    @Override
    public boolean next() {
        if (!candidates.hasNext()) {
            return false;
        }
        current = candidates.next();
        places.find(current.id()); // also of one that is not read: they are followed
        from = first;
        hasPages = true;
        return true;
    }

    @Override
    public SeriesKey series() {
        return current.key();
    }

    @Override
    public Optional<SeriesCount> count() {
        return counter.count(current.key(), current.id());
    }

    @Override
    public Rows nextPage(int rowsMax, long textBytesMax) {
        if (!hasPages) {
            return NO_ROWS;
        }
        Rows page = versions.read(current.key(), current.id(), from, last, rowsMax, textBytesMax);
        hasPages = !page.isEmpty() && versions.mayHaveMoreUpTo(last);
        if (hasPages) {
            from = page.time(page.size() - 1) + 1;
        }
        return page;
    }
}
