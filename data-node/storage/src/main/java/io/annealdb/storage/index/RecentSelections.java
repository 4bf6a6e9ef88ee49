package io.annealdb.storage.index;

import io.annealdb.points.SeriesPredicate;
import java.lang.ref.WeakReference;
import org.roaringbitmap.RoaringBitmap;

/**
 * The predicates that were last looked up in an index. A statement gives the same one to each of
 * its shards; once a few have asked, it is looked up for the whole database, and the others
 * intersect that with their series. Predicates count by identity, so nothing is kept for another
 * statement. Guarded by the index.
 */
final class RecentSelections {
    /** Up to here a shard looks among its own series, which may be a small part of all. */
    private static final int SHARED_FROM_LOOKUP = 4;

    private static final int ENTRIES = 16;

    /** Of the series of one entry. */
    static final int BYTES_MAX = 16 << 10;

    private final SeriesNumbers numbers;
    private final Entry[] entries = new Entry[ENTRIES]; // the last used first

    RecentSelections(SeriesNumbers numbers) {
        this.numbers = numbers;
    }

    Entry of(SeriesPredicate predicate) {
        int at = 0;
        while (at < ENTRIES
                && (entries[at] == null || !entries[at].predicate.refersTo(predicate))) {
            at++;
        }
        Entry entry = at < ENTRIES ? entries[at] : new Entry(predicate);
        System.arraycopy(entries, 0, entries, 1, Math.min(at, ENTRIES - 1));
        entries[0] = entry;
        return entry;
    }

    final class Entry {
        private final WeakReference<SeriesPredicate> predicate;
        private long lookups;
        private RoaringBitmap matching; // null unless they are kept
        private int end; // above the numbers that were tried
        private long filesVersion;

        private Entry(SeriesPredicate predicate) {
            this.predicate = new WeakReference<>(predicate);
        }

        /**
         * Counts a lookup; true for the one caller who is to find all series and {@link #keep}
         * them.
         */
        boolean claim() {
            if (++lookups != SHARED_FROM_LOOKUP) {
                return false;
            }
            end = numbers.newest().end();
            filesVersion = numbers.filesVersion();
            return true;
        }

        /**
         * @param all that match, with those that are gone: these may come back
         */
        void keep(RoaringBitmap all) {
            matching = all.getSizeInBytes() <= BYTES_MAX ? all : null;
        }

        /**
         * A bitmap of the caller's own; null unless all the series were tried.
         *
         * @param series at least one; null for all of the index
         */
        RoaringBitmap among(RoaringBitmap series) {
            if (matching == null || filesVersion != numbers.filesVersion()) {
                return null; // other files may be without some of them
            }
            if (series == null) {
                return end == numbers.newest().end() ? matching.clone() : null;
            }
            return series.last() < end ? RoaringBitmap.and(matching, series) : null;
        }
    }
}
