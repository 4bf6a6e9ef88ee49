package io.annealdb.query;

import io.annealdb.points.SeriesKey;
import java.util.Iterator;

/**
 * Rows of an answer that shows fields and tags as they are stored. They can be read one by one, or
 * in blocks; a float that is no finite number stands for null in these.
 */
public interface StoredRows extends Iterator<Object[]> {
    /** The measurement, with the tags that the rows are grouped by. */
    SeriesKey series();

    /**
     * The rows that come next; fewer than wanted at the end, and where they are large.
     *
     * @param rowsMax at least 1
     */
    RowBlock nextBlock(int rowsMax);
}
