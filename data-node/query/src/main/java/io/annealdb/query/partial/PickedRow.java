package io.annealdb.query.partial;

import io.annealdb.points.SeriesColumns;
import io.annealdb.query.plan.BoundSelect;
import io.annealdb.query.plan.ColumnRef;
import java.util.List;

/**
 * Reads the columns that stand beside a selector, at the row that it picks.
 *
 * @param missingTag what is shown where a series lacks a tag
 */
public record PickedRow(List<ColumnRef> columns, int firstColumn, String missingTag) {
    public static final PickedRow NONE = new PickedRow(List.of(), 0, null);

    public static PickedRow of(BoundSelect bound) {
        return new PickedRow(bound.columns(), bound.aggregates().size(), bound.missingTag());
    }

    public PickedRow {
        columns = List.copyOf(columns);
    }

    /** Whether the rows are those of subqueries. */
    public boolean ofSubquery() {
        return missingTag != null;
    }

    /**
     * Whether it shows which of two points of the same time and value is picked, and the keys of
     * their series decide that: so the answer does not depend on how series are spread over shards.
     */
    boolean breaksTiesByKey() {
        return !columns.isEmpty() && !ofSubquery();
    }

    /** Whether the values are the same at all rows of a run. */
    boolean ofTags() {
        return columns.stream().noneMatch(ColumnRef::field);
    }

    /** The values, in order of the columns; null if no column is wanted. */
    Object[] at(SeriesColumns run, int row) {
        if (columns.isEmpty()) {
            return null;
        }
        Object[] out = new Object[columns.size()];
        int column = firstColumn;
        for (int i = 0; i < out.length; i++) {
            ColumnRef ref = columns.get(i);
            if (ref.field()) {
                out[i] = Values.of(run.columns()[column++], row);
            } else if (ref.tag()) {
                String tag = run.series().tag(ref.name());
                out[i] = tag.isEmpty() ? missingTag : tag;
            }
        }
        return out;
    }
}
