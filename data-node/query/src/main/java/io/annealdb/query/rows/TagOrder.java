package io.annealdb.query.rows;

import io.annealdb.points.SeriesKey;
import io.annealdb.points.TagFinder;
import java.util.List;

/**
 * Orders series by the values of some tags, one after the other; a missing tag is empty. {@code
 * SELECT *} names all tags of a measurement, of which a series may have few: so its sort key has
 * only those. For one thread.
 */
final class TagOrder {
    private static final int DIGIT_BITS = 7;
    private static final int DIGITS = 3;

    /** Follows a zero within a value; above all digits, which follow the zero that ends one. */
    private static final String ESCAPED_ZERO = "\0\u00FF";

    private final List<String> names;
    private final int number;
    private TagFinder finder; // null until it is needed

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

    /** For each tag that it has: how many follow it, then its value and a zero. */
    String sortKey(SeriesKey series) {
        if (finder == null) {
            finder = new TagFinder(names.toArray(String[]::new));
        }
        String[] values = finder.values(series);
        StringBuilder key = new StringBuilder();
        for (int tag = 0; tag < values.length; tag++) {
            if (!values[tag].isEmpty()) {
                int after = values.length - 1 - tag;
                for (int digit = DIGITS - 1; digit >= 0; digit--) {
                    key.append((char) (after >> DIGIT_BITS * digit & (1 << DIGIT_BITS) - 1));
                }
                key.append(values[tag].replace("\0", ESCAPED_ZERO)).append('\0');
            }
        }
        return key.toString();
    }
}
