package io.annealdb.storage.shard.read;

import io.annealdb.points.SeriesKey;
import java.util.Set;

/** Sorted series that come under their own keys. */
interface KeyedCandidates extends SortedCandidates {
    /** Of the series. */
    Set<String> measurements();

    /**
     * Some of these; any thread may ask.
     *
     * @param ids in the order of their keys
     */
    Candidates among(int[] ids);

    /** Those with a higher key; not to be asked of a part. */
    KeyedCandidates after(SeriesKey key);
}
