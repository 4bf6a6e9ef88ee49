package io.annealdb.query.rows;

import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesColumns;
import io.annealdb.query.StoredColumns;
import io.annealdb.query.StoredRun;
import java.util.List;

/**
 * What the runs of {@link GroupHeads} have, and how those of a group are merged. Immutable.
 *
 * @param columns what the answer shows of the rows; null where it computes something
 * @param types of the columns that are read; a run has its own where a field has several
 * @param groupsAscend the order of the groups, which may differ from that of their rows
 * @param rowsMax rows wanted of each group
 * @param ordered whether rows of one time stand in the order in which they were read: an answer's
 */
public record HeadForm(
        StoredColumns columns,
        FieldType[] types,
        RowOrder order,
        boolean groupsAscend,
        long rowsMax,
        boolean ordered) {
    /** The rows of some runs of one group, whose columns all have these types. */
    public OrderedRows merge(List<StoredRun> runs) {
        return merge(Runs.byColumn(runs, types), 0);
    }

    /**
     * @param before how many runs of the group were read before these
     */
    OrderedRows merge(List<SeriesColumns> runs, int before) {
        return CursorMerge.of(runs, order, ordered ? before + 1 : 0);
    }
}
