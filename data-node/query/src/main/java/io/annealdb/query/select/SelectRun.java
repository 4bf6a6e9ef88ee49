package io.annealdb.query.select;

import com.google.common.collect.AbstractIterator;
import com.google.common.collect.Iterators;
import com.google.common.collect.PeekingIterator;
import io.annealdb.query.QueryContext;
import io.annealdb.query.QueryException;
import io.annealdb.query.ResultSeries;
import io.annealdb.query.SeriesBlock;
import io.annealdb.query.exec.GroupKey;
import io.annealdb.query.exec.OpenShards;
import io.annealdb.query.plan.BoundSelect;
import io.annealdb.query.plan.CompiledSelect;
import io.annealdb.query.rows.GroupChoice;
import io.annealdb.query.rows.MeasurementRead;
import io.annealdb.query.rows.SeriesGroups;
import io.annealdb.query.rows.SeriesLimits;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;

/** One SELECT under way: groups in the order of the answer, each with its rows. */
abstract class SelectRun implements SelectResult {
    protected final QueryContext context;
    private final BoundSelect asked;
    private final List<String> columns;
    private final Runnable release;
    private final SeriesLimits seriesLimits;
    private PeekingIterator<GroupKey> groups;
    private QueryContext ofGroup;
    private ResultSeries next;
    private boolean given;

    protected SelectRun(BoundSelect bound, QueryContext context, Runnable release) {
        this.asked = bound;
        this.context = context.part();
        this.ofGroup = this.context.part();
        this.release = release;
        this.seriesLimits = SeriesLimits.of(bound, context);
        this.columns = bound.header();
        refuseTooManyBuckets(bound.select(), context);
    }

    static void refuseTooManyBuckets(CompiledSelect select, QueryContext context) {
        long max = context.limits().maxSelectBuckets();
        if (select.interval() == 0 || max == 0 || !select.lowerBound()) {
            return;
        }
        long buckets =
                FilledPoints.count(
                        select.bucket(select.minTime()),
                        select.bucket(select.maxTime() - 1), // as InfluxDB counts
                        select.interval());
        if (buckets > max) {
            throw QueryException.overLimit(
                    "max-select-buckets limit exceeded: (" + buckets + "/" + max + ")");
        }
    }

    @Override
    public final void readAhead() {
        groups();
    }

    /** Reads what must be known before the first row; the groups in the order of the answer. */
    protected abstract Iterator<GroupKey> begin();

    /**
     * The rows of the group that was asked for last; none if it is not to be shown.
     *
     * @param ofGroup what is held for that group alone counts there
     */
    protected abstract Iterator<Object[]> rows(GroupKey group, QueryContext ofGroup);

    /** The names of the columns of the {@link #rows} that were given last. */
    protected List<String> header() {
        return columns;
    }

    /** Whether series are counted or sliced, also those that have no rows to show. */
    protected final boolean limitsSeries() {
        return seriesLimits.any();
    }

    /**
     * The groups that are left where series are counted or sliced.
     *
     * @param shards in which the reads are, those of subqueries aside
     */
    protected final GroupChoice choose(List<MeasurementRead> reads, OpenShards shards) {
        return limitsSeries() ? GroupChoice.of(reads, asked, shards, context) : GroupChoice.ALL;
    }

    /** Whether the answer is being read series by series already. */
    protected final boolean begun() {
        return given;
    }

    /** Begins, if nobody has. */
    protected final PeekingIterator<GroupKey> groups() {
        if (groups == null) {
            groups = Iterators.peekingIterator(begin());
        }
        return groups;
    }

    protected final SeriesBlockBuilder blockBuilder() {
        return new SeriesBlockBuilder(
                SeriesGroups.sortedDimensions(asked), columns, asked.select().buckets().zone());
    }

    /** The first series, as long as they are short {@link ComputedRows}. */
    protected final Iterator<SeriesBlock> computedBlocks() {
        SeriesBlockBuilder block = blockBuilder();
        return new AbstractIterator<>() {
            @Override
            protected SeriesBlock computeNext() {
                if (!hasShortSeries()) {
                    return endOfData();
                }
                block.begin();
                do {
                    block.add(
                            ((ComputedRows) SelectRun.this.next().rows())
                                    .nextBlock(Integer.MAX_VALUE));
                } while (!block.isFull() && hasShortSeries());
                return block.build();
            }
        };
    }

    private boolean hasShortSeries() {
        return hasNext() && next.rows() instanceof ComputedRows rows && rows.fitOneBlock();
    }

    @Override
    public final boolean hasNext() {
        given = true;
        while (next == null && groups().hasNext()) {
            context.checkCancelled();
            GroupKey key = groups.next();
            ofGroup.room().close();
            ofGroup = context.part();
            Iterator<Object[]> rows = rows(key, ofGroup);
            if (rows.hasNext()) {
                next =
                        new ResultSeries(
                                key.measurement(),
                                key.tagMap(),
                                header(),
                                asked.pointTags(),
                                true,
                                asked.select().buckets().zone(),
                                rows);
            }
        }
        return next != null;
    }

    @Override
    public final ResultSeries next() {
        if (!hasNext()) {
            throw new NoSuchElementException("no more series");
        }
        ResultSeries series = next;
        next = null;
        return series;
    }

    @Override
    public final void close() {
        ofGroup.room().close();
        context.room().close();
        release.run();
    }
}
