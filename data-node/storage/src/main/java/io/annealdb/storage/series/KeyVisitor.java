package io.annealdb.storage.series;

import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesSketch;

/** Is notified of series. */
public interface KeyVisitor {
    /**
     * @return false if no key above this one is wanted; some may come all the same
     */
    boolean series(SeriesKey key, int number);

    /** One that adds every series to a sketch. */
    static KeyVisitor adding(SeriesSketch sketch) {
        return (key, number) -> {
            sketch.add(key);
            return true;
        };
    }
}
