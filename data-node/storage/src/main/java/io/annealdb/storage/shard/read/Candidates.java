package io.annealdb.storage.shard.read;

import io.annealdb.points.SeriesKey;
import java.util.List;
import org.roaringbitmap.RoaringBitmap;

/**
 * Series of a scan, in the order of their keys. Each key is made when the scan comes to it: all
 * together are tens of MB.
 */
interface Candidates extends Iterable<Candidate> {
    /** How many there are; of a part, about. */
    int size();

    /** Above none of them, and above all before them; only to be compared. Null at the start. */
    SeriesKey begin();

    /** Numbers of the series, and perhaps of others that come before or after these. */
    RoaringBitmap numbers();

    /** The key of any series of the shard. */
    SeriesKey key(int id);

    /** The same series in parts of about the same size, one after another. */
    List<Candidates> parts(int partsMax);
}
