package io.annealdb.query.select;

import io.annealdb.query.QueryContext;
import io.annealdb.query.RowBlock;
import io.annealdb.query.SeriesBlock;
import io.annealdb.query.StoredRun;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;

/**
 * The series of an answer with few rows of each, as many at a time as are worth a piece of work.
 */
final class HeadBlocks implements Iterator<SeriesBlock> {
    private final Iterator<List<StoredRun>> groups;
    private final Function<List<StoredRun>, RowBlock> merge;
    private final SeriesBlockBuilder block;
    private final QueryContext context;

    /**
     * @param groups the runs of each
     * @param merge gives the rows of several runs in their order
     */
    HeadBlocks(
            Iterator<List<StoredRun>> groups,
            Function<List<StoredRun>, RowBlock> merge,
            SeriesBlockBuilder block,
            QueryContext context) {
        this.groups = groups;
        this.merge = merge;
        this.block = block;
        this.context = context;
    }

    @Override
    public boolean hasNext() {
        return groups.hasNext();
    }

    @Override
    public SeriesBlock next() {
        context.checkCancelled();
        block.begin();
        do {
            List<StoredRun> group = groups.next();
            if (group.size() == 1) {
                block.add(group.get(0));
            } else {
                block.add(merge.apply(group));
            }
        } while (!block.isFull() && hasNext());
        return block.build();
    }
}
