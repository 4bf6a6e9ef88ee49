package io.annealdb.points.digest;

import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import java.util.Optional;

/**
 * One pass over the series of some cells, in the order of their keys. Of each either its count or
 * its pages may be asked for. For one thread, while its snapshot is open.
 */
public interface SeriesPass {
    /**
     * Some buckets over windows that follow one another.
     *
     * @param lastWindow included
     * @param buckets a bit for each
     */
    record Scope(int firstWindow, int lastWindow, long buckets) {
        public static Scope ofCell(int window, int bucket) {
            return new Scope(window, window, 1L << bucket);
        }

        public boolean contains(int bucket) {
            return (buckets >>> bucket & 1) != 0;
        }
    }

    /** Goes to the next series, which may have no visible point in the scope; false at the end. */
    boolean next();

    SeriesKey series();

    /** Empty without a point; cheaper than its pages. */
    Optional<SeriesCount> count();

    /**
     * The next of its visible values, each under its winner's stamp, in order of time and stamp;
     * empty once all were given.
     *
     * @param rowsMax a page may end after a point with which it has so many rows
     * @param textBytesMax or so many bytes of strings
     */
    Rows nextPage(int rowsMax, long textBytesMax);
}
