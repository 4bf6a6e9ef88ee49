package io.annealdb.storage.shard.read;

import java.util.List;
import org.roaringbitmap.RoaringBitmap;

/** Series of a scan. Each key is made when the scan comes to it: all together are tens of MB. */
interface Candidates extends Iterable<Candidate> {
    /** How many there are; of a part, about. */
    int size();

    /** Numbers of the series, and perhaps of others that come before or after these. */
    RoaringBitmap numbers();

    /** The same series in parts of about the same size, one after another. */
    List<Candidates> parts(int partsMax);
}
