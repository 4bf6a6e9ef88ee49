package io.annealdb.query.plan;

import java.util.Set;

/**
 * Those columns of a statement's subqueries that wildcards do not take as they take fields.
 *
 * @param shownTags those that only show a tag: wildcards take them for one
 * @param empty those that have no value anywhere: a wildcard shows them, functions skip them
 * @param implied those that only top() or bottom() adds, for a tag: they have to be named
 */
public record SubqueryColumns(Set<String> shownTags, Set<String> empty, Set<String> implied) {
    /** Of a statement without subqueries. */
    public static final SubqueryColumns NONE = new SubqueryColumns(Set.of(), Set.of(), Set.of());

    public SubqueryColumns {
        shownTags = Set.copyOf(shownTags);
        empty = Set.copyOf(empty);
        implied = Set.copyOf(implied);
    }
}
