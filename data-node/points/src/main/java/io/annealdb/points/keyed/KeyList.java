package io.annealdb.points.keyed;

import io.annealdb.points.SeriesKey;

/** Distinct series keys in any order, which can be looked up by their bytes. */
public interface KeyList {
    int size();

    SeriesKey key(int index);

    /**
     * Looks up some keys.
     *
     * @param indexes receives the index of each; -1 if the list does not have it
     */
    void indexesOf(KeyBatch keys, int[] indexes);
}
