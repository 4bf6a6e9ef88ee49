package io.annealdb.storage.series;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.annealdb.points.SeriesPredicate;
import org.roaringbitmap.RoaringBitmap;

/**
 * Which series of a database a regular expression, or a long list of names, was tried on, and which
 * of them it matches. A statement gives the same predicate to each of its shards: so it tries no
 * name twice. Predicates count by identity, and nothing is kept for another statement. For any
 * thread.
 */
public final class PatternMatches {
    private static final int BYTES_MAX = 8 << 20;

    /** What is known of a predicate counts as so much at least. */
    private static final int BYTES_MIN = BYTES_MAX / 2_048;

    /** Neither is ever changed. */
    record Known(RoaringBitmap tried, RoaringBitmap matching) {
        private static final Known NOTHING = new Known(new RoaringBitmap(), new RoaringBitmap());

        Known and(RoaringBitmap moreTried, RoaringBitmap moreMatching) {
            RoaringBitmap all = RoaringBitmap.or(tried, moreTried);
            all.runOptimize();
            return new Known(all, RoaringBitmap.or(matching, moreMatching));
        }

        private int weight() {
            return Math.max(BYTES_MIN, tried.getSizeInBytes() + matching.getSizeInBytes());
        }
    }

    private Cache<SeriesPredicate, Known> known; // null until it is needed

    private synchronized Cache<SeriesPredicate, Known> known() {
        if (known == null) {
            known =
                    CacheBuilder.newBuilder()
                            .weakKeys()
                            .concurrencyLevel(1)
                            .maximumWeight(BYTES_MAX)
                            .weigher((SeriesPredicate predicate, Known what) -> what.weight())
                            .build();
        }
        return known;
    }

    Known of(SeriesPredicate predicate) {
        Known found = known().getIfPresent(predicate);
        return found == null ? Known.NOTHING : found;
    }

    /** Of two threads that do so at once, one's work is lost. */
    void keep(SeriesPredicate predicate, Known more) {
        known().put(predicate, more);
    }
}
