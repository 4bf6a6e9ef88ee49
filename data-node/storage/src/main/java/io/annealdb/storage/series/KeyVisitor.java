package io.annealdb.storage.series;

import io.annealdb.points.SeriesKey;

/** Is notified of series. */
public interface KeyVisitor {
    /**
     * @return false if no key above this one is wanted; some may come all the same
     */
    boolean series(SeriesKey key, int number);
}
