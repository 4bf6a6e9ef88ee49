package io.annealdb.query.rows;

import com.google.common.collect.Lists;
import io.annealdb.query.QueryContext;
import io.annealdb.query.SeriesSource;
import io.annealdb.query.exec.ShardSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.function.BiFunction;

/**
 * The rows of a measurement, read a few shard groups at a time in the order of the answer: a LIMIT
 * ends the work before the other groups are touched. Each batch has four times the groups of the
 * one before, so a statement that needs them all asks each node only a few times more.
 */
public final class TimeBatches implements OrderedRows {
    /** Up to so many groups are read at once: the exchange that is saved costs more. */
    private static final int GROUPS_AT_ONCE = 2;

    private static final int GROWTH = 4;

    private final MeasurementRead read;
    private final Iterator<List<ShardSource>> groups;
    private final BiFunction<MeasurementRead, QueryContext, OrderedRows> merge;
    private final QueryContext context;
    private QueryContext ofBatch;
    private OrderedRows rows; // null before the first batch
    private long batchGroups = 1;

    /**
     * @param read one for which {@link #areWorthIt} holds
     * @param merge reads the rows of a batch, and counts what it holds in the context given
     */
    public TimeBatches(
            MeasurementRead read,
            boolean ascending,
            BiFunction<MeasurementRead, QueryContext, OrderedRows> merge,
            QueryContext context) {
        List<List<ShardSource>> inTime = groups(read);
        this.read = read;
        this.groups = (ascending ? inTime : Lists.reverse(inTime)).iterator();
        this.merge = merge;
        this.context = context;
        this.ofBatch = context.part();
    }

    /** Whether a read spans enough shard groups. */
    public static boolean areWorthIt(MeasurementRead read) {
        return !read.ofSubquery() && groups(read).size() > GROUPS_AT_ONCE;
    }

    /** The shards by time; those whose times overlap stay together. */
    private static List<List<ShardSource>> groups(MeasurementRead read) {
        List<ShardSource> shards =
                read.sources().stream()
                        .map(ShardSource.class::cast)
                        .sorted(Comparator.comparingLong(shard -> shard.times().start()))
                        .toList();
        List<List<ShardSource>> groups = new ArrayList<>();
        long end = Long.MIN_VALUE;
        for (ShardSource shard : shards) {
            if (shard.times().start() >= end) {
                groups.add(new ArrayList<>());
            }
            groups.get(groups.size() - 1).add(shard);
            end = Math.max(end, shard.times().end());
        }
        return groups;
    }

    @Override
    public SeriesCursor head() {
        while ((rows == null || rows.head() == null) && groups.hasNext()) {
            List<SeriesSource> batch = new ArrayList<>();
            for (long group = 0; group < batchGroups && groups.hasNext(); group++) {
                batch.addAll(groups.next());
            }
            batchGroups *= GROWTH;
            ofBatch.room().close();
            ofBatch = context.part();
            rows = merge.apply(read.from(batch), ofBatch);
        }
        return rows.head();
    }

    @Override
    public void advance() {
        rows.advance();
    }
}
