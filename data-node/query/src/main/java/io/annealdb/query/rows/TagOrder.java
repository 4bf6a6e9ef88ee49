package io.annealdb.query.rows;

import io.annealdb.points.SeriesKey;
import io.annealdb.points.TagSortKeys;
import java.util.List;

/** Tags that follow one another in a {@link RowOrder}. For one thread. */
final class TagOrder {
    private final List<String> names;
    private final int number;
    private TagSortKeys sortKeys; // null until it is needed

    /**
     * @param number among those of a statement, from 0
     */
    TagOrder(List<String> names, int number) {
        this.names = List.copyOf(names);
        this.number = number;
    }

    List<String> names() {
        return names;
    }

    int number() {
        return number;
    }

    String sortKey(SeriesKey series) {
        if (sortKeys == null) {
            sortKeys = new TagSortKeys(names);
        }
        return sortKeys.of(series);
    }
}
