package io.annealdb.storage.block;

import io.annealdb.points.SeriesKey;
import java.io.IOException;
import org.roaringbitmap.RoaringBitmap;

/** Gives the series of a file the numbers that they have on this node. */
public interface SeriesNumbering {
    /**
     * @param keys in their order; may be gone through more than once
     */
    int[] of(int count, Iterable<SeriesKey> keys);

    /**
     * Whether numbers that were written down are still those of the same series.
     *
     * @param meaning what {@link #store} or {@link #storeProvisionally} said when they were
     */
    default boolean holds(long meaning, RoaringBitmap numbers) {
        return false;
    }

    /** Series with lower numbers keep them over the next start as it is. */
    default int storedEnd() {
        return 0;
    }

    /**
     * Has series keep their numbers over the next start, however this process ends.
     *
     * @return what numbers mean on this node: another once some may stand for other series; 0 if
     *     they cannot be kept
     */
    default long store(RoaringBitmap numbers) throws IOException {
        return 0;
    }

    /**
     * As {@link #store}, but moves no series into a file. The result holds until they are moved, or
     * until a crash has given one of them another number.
     */
    default long storeProvisionally(RoaringBitmap numbers) throws IOException {
        return 0;
    }
}
