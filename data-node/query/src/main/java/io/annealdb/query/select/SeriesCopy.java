package io.annealdb.query.select;

import com.google.common.collect.Iterables;
import io.annealdb.points.SeriesColumns;
import io.annealdb.query.QueryContext;
import io.annealdb.query.ResultSeries;
import io.annealdb.query.ast.Expr;
import io.annealdb.query.ast.Fill;
import io.annealdb.query.exec.OpenShards;
import io.annealdb.query.plan.BoundSelect;
import io.annealdb.query.plan.ColumnRef;
import io.annealdb.query.plan.CompiledSelect;
import io.annealdb.query.plan.RowExpr;
import io.annealdb.query.rows.MeasurementRead;
import io.annealdb.query.rows.RowFetch;
import io.annealdb.query.rows.SeriesLimits;
import io.annealdb.query.rows.SourceScans;
import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Set;

/**
 * The rows of a SELECT of fields INTO series with the same tags. No two become the same point, so
 * they need neither groups nor an order: each run passes as its shard gives it, as a series of the
 * answer with the columns that it has. For one thread.
 */
final class SeriesCopy implements SelectResult {
    private final List<MeasurementRead> reads;
    private final OpenShards shards;
    private final QueryContext context;
    private final Runnable release;
    private final CopiedRuns copied;
    private Iterator<MeasurementRead> unread; // null until it has begun
    private SourceScans scans; // of the read under way; null before the first
    private Iterator<SeriesColumns> runs = Collections.emptyIterator();

    /**
     * @param bound one that {@link #fits}
     * @param release gives back the shards; run once
     */
    SeriesCopy(
            BoundSelect bound,
            List<MeasurementRead> reads,
            OpenShards shards,
            QueryContext context,
            Runnable release) {
        this.reads =
                MeasurementRead.together(MeasurementRead.giving(reads, bound.columns(), context));
        this.shards = shards;
        this.context = context.part();
        this.release = release;
        this.copied = new CopiedRuns(bound);
    }

    /**
     * @param reads of measurements that are not written into the same one
     */
    static boolean fits(BoundSelect bound, List<MeasurementRead> reads, QueryContext context) {
        CompiledSelect select = bound.select();
        Set<String> names = new HashSet<>();
        return select.into()
                && Iterables.any(select.dimensions(), Expr.Wildcard.class::isInstance)
                && bound.calls().isEmpty()
                && Iterables.all(bound.outputs(), RowExpr.Place.class::isInstance)
                && Iterables.all(bound.columns(), ColumnRef::field)
                && (select.fill() instanceof Fill.Null || select.fill() instanceof Fill.None)
                && select.limit() == 0
                && select.rowOffset() == 0
                && !SeriesLimits.of(bound, context).any()
                && Iterables.all(
                        reads, read -> !read.ofSubquery() && names.add(read.measurement()));
    }

    @Override
    public void expectReads() {
        new RowFetch(shards, context).expect(reads, Long.MAX_VALUE);
    }

    @Override
    public void readAhead() {
        if (unread == null) {
            unread = new RowFetch(shards, context).of(reads, Long.MAX_VALUE).iterator();
        }
    }

    @Override
    public boolean hasNext() {
        readAhead();
        while (!runs.hasNext()) {
            if (scans != null && scans.hasNext()) {
                runs = scans.next();
            } else if (unread.hasNext()) {
                closeScans();
                MeasurementRead read = unread.next();
                scans = read.scans(read.sources(), Long.MAX_VALUE, context);
            } else {
                return false;
            }
        }
        return true;
    }

    @Override
    public ResultSeries next() {
        if (!hasNext()) {
            throw new NoSuchElementException("no more series");
        }
        return copied.of(runs.next());
    }

    private void closeScans() {
        if (scans != null) {
            scans.close();
            scans = null;
        }
    }

    @Override
    public void close() {
        closeScans();
        context.room().close();
        release.run();
    }
}
