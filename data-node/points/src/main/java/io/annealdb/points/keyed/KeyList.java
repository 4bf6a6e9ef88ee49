package io.annealdb.points.keyed;

import io.annealdb.points.SeriesKey;

/** Distinct series keys in any order, which can be looked up by their bytes. */
public interface KeyList {
    int size();

    SeriesKey key(int index);

    /** Of the key in the first {@code length} bytes; -1 if the list does not have it. */
    int indexOf(byte[] key, int length);
}
