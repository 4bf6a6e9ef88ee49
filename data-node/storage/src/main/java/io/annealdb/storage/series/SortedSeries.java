package io.annealdb.storage.series;

import java.util.List;

/** Some series that can be walked in the order of their keys. For any thread. */
public interface SortedSeries {
    int size();

    /**
     * Keys, or prefixes of keys, that cut these series into parts of about the same size.
     *
     * @param countMax fewer if the series lie close together
     */
    List<byte[]> cuts(int countMax);

    /** Over those whose keys are in a range. */
    KeyWalk walk(KeyRange range);
}
