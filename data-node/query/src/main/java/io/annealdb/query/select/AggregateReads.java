package io.annealdb.query.select;

import com.google.common.collect.Iterables;
import io.annealdb.points.Each;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.query.Holding;
import io.annealdb.query.QueryContext;
import io.annealdb.query.SeriesSource;
import io.annealdb.query.exec.Aggregation;
import io.annealdb.query.exec.ColumnReader;
import io.annealdb.query.exec.GroupTotals;
import io.annealdb.query.exec.OpenShards;
import io.annealdb.query.exec.TotalsQuestion;
import io.annealdb.query.partial.PickedRow;
import io.annealdb.query.plan.BoundSelect;
import io.annealdb.query.plan.CallSpec;
import io.annealdb.query.plan.ColumnRef;
import io.annealdb.query.plan.CompiledSelect;
import io.annealdb.query.plan.Pushdown;
import io.annealdb.query.plan.ReadTimes;
import io.annealdb.query.rows.MeasurementRead;
import io.annealdb.query.rows.RowFetch;
import io.annealdb.query.rows.SeriesGroups;
import io.annealdb.query.rows.SourceScans;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Reads the totals of some aggregates of a statement: shards compute them where they can, else the
 * rows come here. For one thread.
 */
final class AggregateReads {
    private final BoundSelect bound;
    private final List<CallSpec.Aggregate> calls;
    private final List<MeasurementRead> reads;
    private final OpenShards shards;
    private final ShardTotals asked;
    private final boolean mayInline;
    private final QueryContext context;

    /**
     * @param shards in which the reads are, those of subqueries aside
     * @param mayInline false if subqueries are run anyway, for their series or their values
     */
    AggregateReads(
            BoundSelect bound,
            List<CallSpec.Aggregate> calls,
            List<MeasurementRead> reads,
            OpenShards shards,
            boolean mayInline,
            QueryContext context) {
        this.bound = bound;
        this.calls = calls;
        this.shards = shards;
        this.asked = new ShardTotals(shards);
        this.mayInline = mayInline;
        this.context = context;
        List<ColumnReader.Wanted> wanted = new ArrayList<>();
        for (CallSpec.Aggregate call : calls) {
            wanted.add(ColumnReader.Wanted.of(call.argument()));
        }
        for (ColumnRef column : bound.columns()) {
            if (column.field()) {
                wanted.add(ColumnReader.Wanted.of(column));
            }
        }
        this.reads = MeasurementRead.each(reads, read -> read.wanting(wanted), context);
    }

    /** The same out of other reads. */
    AggregateReads of(List<MeasurementRead> others) {
        return new AggregateReads(bound, calls, others, shards, mayInline, context);
    }

    /** They give the arguments of the calls, then the fields beside these. */
    List<MeasurementRead> reads() {
        return reads;
    }

    /** The reads that have any of the columns, in as few as possible. */
    List<MeasurementRead> withValues() {
        return MeasurementRead.together(Each.filter(reads, MeasurementRead::hasAny));
    }

    /** Whether shards can say what their rows come to, so that no row is looked at here. */
    boolean isComputedThere(MeasurementRead read, Aggregation what) {
        Aggregation sent = sent(what, read);
        boolean besideSubquery = bound.missingTag() != null;
        return read.rereadable() && (besideSubquery ? sent.isBasic() : sent.canBeSent());
    }

    Aggregation sent(Aggregation what, MeasurementRead read) {
        return what.with(bound.columns(), read.rowFilter());
    }

    /** Announces a call of {@link #totals}. */
    void expect(Aggregation what, RowFetch fetch) {
        GroupTotals nothing = new GroupTotals(what, Holding.UNBOUNDED);
        for (MeasurementRead read : withValues()) {
            ShardSequence sequence = ShardSequence.of(what, read, reads, nothing);
            if (isComputedThere(read, what)) {
                asked.expect(sequence, new TotalsQuestion(read.series(), sent(what, read)));
            } else if (read.ofSubquery()) {
                inlined(read, what)
                        .filter(InlinedSubquery::isAlwaysBetter)
                        .ifPresent(subquery -> subquery.expect(reads, nothing));
            } else {
                fetch.expect(List.of(read.from(sequence.sources())), Long.MAX_VALUE);
            }
        }
    }

    /**
     * @param listed the groups of the answer; null if they are those that have rows
     * @param ascending the order in which groups will be asked for
     */
    GroupTotals totals(Aggregation what, SeriesGroups listed, boolean ascending) {
        if (!what.mayTakeTwoPasses() && !what.countsDistinctValues()
                || !Iterables.all(withValues(), read -> isComputedThere(read, what))) {
            return totals(what, listed, ascending, asked);
        }
        return QuantilePasses.totals(
                what,
                bound.aggregates(),
                withValues(),
                true,
                shards.budget(),
                pass -> totals(what, listed, ascending, new ShardTotals(shards, pass)));
    }

    private GroupTotals totals(
            Aggregation what, SeriesGroups listed, boolean ascending, ShardTotals ofShards) {
        GroupTotals out =
                new GroupTotals(
                        what,
                        PickedRow.of(bound),
                        listed == null ? null : listed.keys(),
                        ascending,
                        context.holding());
        try {
            aggregate(listed, what, ofShards, out);
            out.makeRoomForResults(bound.aggregates().size());
            return out;
        } catch (RuntimeException e) {
            out.close();
            throw e;
        }
    }

    /**
     * By lookback, the totals of calls that read less time than the statement; they take the place
     * of those in {@link #totals}. Empty unless a subquery {@link SubquerySource#dependsOnRange}.
     */
    Map<Long, GroupTotals> shorterTotals(
            List<String> tags, SeriesGroups listed, boolean ascending) {
        ReadTimes times = bound.select().times();
        if (!times.readsLess(0) || !Iterables.any(reads, SubquerySource::dependsOnRange)) {
            return Map.of();
        }
        Map<Long, GroupTotals> totals = new TreeMap<>();
        for (CallSpec.Aggregate call : calls) {
            if (times.readsLess(call.lookback()) && !totals.containsKey(call.lookback())) {
                AggregateReads some = withLookback(call.lookback());
                Aggregation what = new Aggregation(tags, some.calls, some.bound.select().times());
                totals.put(call.lookback(), some.totals(what, listed, ascending));
            }
        }
        return totals;
    }

    private AggregateReads withLookback(long lookback) {
        CompiledSelect select = bound.select().withLookback(lookback);
        return new AggregateReads(
                bound.with(select),
                Each.filter(calls, call -> call.lookback() == lookback),
                new ShorterReads().of(reads, select),
                shards,
                mayInline,
                context);
    }

    private void aggregate(
            SeriesGroups listed, Aggregation what, ShardTotals ofShards, GroupTotals out) {
        for (MeasurementRead read : withValues()) {
            ShardSequence sequence = ShardSequence.of(what, read, reads, out);
            if (isComputedThere(read, what)) {
                SeriesPredicate series =
                        listed == null ? read.series() : listed.among(read.series());
                ofShards.merge(sequence, new TotalsQuestion(series, sent(what, read)), out);
            } else {
                inlined(read, what)
                        .filter(subquery ->
                                subquery.isAlwaysBetter() || subquery.isBetterForItsSize(context))
                        .ifPresentOrElse(
                                subquery -> subquery.merge(reads, out),
                                () ->
                                        addRows(
                                                listed == null ? read : listed.narrowed(read),
                                                sequence,
                                                out));
            }
        }
    }

    private Optional<InlinedSubquery> inlined(MeasurementRead read, Aggregation what) {
        if (!read.ofSubquery() || !mayInline) {
            return Optional.empty();
        }
        boolean addsSources = what.roundsByOrder() && withValues().size() > 1;
        return addsSources || !Pushdown.fits(bound.select().condition(), Map.of())
                ? Optional.empty()
                : InlinedSubquery.of(read, sent(what, read), context);
    }

    private void addRows(MeasurementRead read, ShardSequence sequence, GroupTotals out) {
        MeasurementRead fetched =
                new RowFetch(shards, context)
                        .of(List.of(read.from(sequence.sources())), Long.MAX_VALUE)
                        .get(0);
        try (SourceScans scans = fetched.scans(fetched.sources(), Long.MAX_VALUE, context)) {
            for (SeriesSource source : sequence.sources()) {
                if (sequence.endsBefore(source)) {
                    return;
                }
                scans.next().forEachRemaining(out::add);
            }
        }
    }
}
