package io.annealdb.query;

import java.time.ZoneId;
import java.util.List;

/**
 * Some whole series of an answer, one after another, with rows as they are stored: no series costs
 * an object. Immutable: any thread may read it.
 *
 * @param tags by which they are grouped, sorted: any row's series has the values, and the name
 * @param columns names, the time first
 * @param zone in which times are shown where they are written as text
 * @param rows of all the series
 * @param size how many series there are
 * @param ends by series: after its last row; longer than needed
 */
public record SeriesBlock(
        List<String> tags,
        List<String> columns,
        ZoneId zone,
        RowBlock rows,
        int size,
        int[] ends) {}
