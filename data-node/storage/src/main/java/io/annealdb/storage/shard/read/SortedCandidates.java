package io.annealdb.storage.shard.read;

import io.annealdb.points.SeriesKey;

/** Series in the order of their keys, which is that of every block file. */
interface SortedCandidates extends Candidates {
    /** Above none of them, and above all before them; only to be compared. Null at the start. */
    SeriesKey begin();

    /** The key of any series of the shard. */
    SeriesKey key(int id);
}
