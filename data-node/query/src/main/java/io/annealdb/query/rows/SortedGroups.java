package io.annealdb.query.rows;

import io.annealdb.query.StoredRun;
import io.annealdb.query.exec.GroupKey;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/** Groups in the order of the answer, with the rows of the one that was given last. */
public interface SortedGroups extends Iterator<GroupKey> {
    /** From the first on, each time they are asked for. */
    OrderedRows rows();

    /** Run by run as they were read; empty if they are more rows than so many, or on disk. */
    Optional<List<StoredRun>> runs(long rowsMax);
}
