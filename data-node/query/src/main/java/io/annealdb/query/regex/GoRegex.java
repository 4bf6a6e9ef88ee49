package io.annealdb.query.regex;

import io.annealdb.points.regex.ListCache;
import io.annealdb.points.regex.TextPattern;

/**
 * Regular expressions in Go's syntax, which InfluxQL has. What Go lacks (look-around, back
 * references, possessive quantifiers) is refused as Go refuses it.
 */
public final class GoRegex {
    private static final ListCache LISTS = new ListCache(GoParser::parse);

    private GoRegex() {}

    /**
     * @throws IllegalArgumentException with Go's text, beginning with {@code error parsing regexp:}
     */
    public static TextPattern compile(String go) {
        return LISTS.compile(go);
    }
}
