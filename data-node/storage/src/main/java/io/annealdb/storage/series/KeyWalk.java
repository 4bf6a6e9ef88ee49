package io.annealdb.storage.series;

import io.annealdb.points.SeriesKey;

/** Walks over some series in the order of their keys. For one thread. */
public interface KeyWalk {
    /** Goes to the next series; false after the last. */
    boolean next();

    /** In whose first {@link #length} bytes the key stands; changed by the next step. */
    byte[] key();

    int length();

    int number();

    /** The key, made for the caller. */
    default SeriesKey series() {
        return SeriesKey.ofCanonical(key(), 0, length());
    }
}
