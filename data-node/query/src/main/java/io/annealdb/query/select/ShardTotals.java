package io.annealdb.query.select;

import com.google.common.collect.Iterables;
import io.annealdb.points.Each;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.query.Holding;
import io.annealdb.query.QueryException;
import io.annealdb.query.SeriesSource;
import io.annealdb.query.exec.Aggregation;
import io.annealdb.query.exec.GroupTotals;
import io.annealdb.query.exec.OpenShards;
import io.annealdb.query.exec.Prefetch;
import io.annealdb.query.exec.QuantilePass;
import io.annealdb.query.exec.ShardSource;
import io.annealdb.query.exec.ShortRead;
import io.annealdb.query.exec.TotalsQuestion;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Has shards say what their rows come to, and merges that. For one thread. */
final class ShardTotals {
    /** From one batch of a search to the next. */
    private static final int GROWTH = 8;

    private final OpenShards shards;
    private final QuantilePass pass;

    ShardTotals(OpenShards shards) {
        this(shards, QuantilePass.WHOLE);
    }

    /**
     * @param pass of the shards that have much to read
     */
    ShardTotals(OpenShards shards, QuantilePass pass) {
        this.shards = shards;
        this.pass = pass;
    }

    /** What some series come to, of shards that may have rows in that time. */
    GroupTotals of(
            List<SeriesSource> all, SeriesPredicate series, Aggregation what, Holding holding) {
        long min = what.firstTime();
        long max = what.lastTime();
        List<SeriesSource> sources =
                Each.filter(
                        ShardSequence.firstThenLast(all),
                        source -> !((ShardSource) source).isOutside(min, max));
        GroupTotals out = new GroupTotals(what, holding);
        merge(ShardSequence.all(sources), new TotalsQuestion(series, what), out);
        return out;
    }

    /** Announces a call of {@link #merge}. */
    void expect(ShardSequence sequence, TotalsQuestion ofEach) {
        List<ShardSource> stored = Each.map(sequence.sources(), ShardSource.class::cast);
        shards.expect(
                stored.subList(0, Math.min(stored.size(), firstBatch(sequence))),
                new ShortRead.OfTotals(across(stored, ofEach)));
    }

    private static int firstBatch(ShardSequence sequence) {
        return Math.min(sequence.first(), ShortRead.SHARDS_MAX);
    }

    private TotalsQuestion across(List<ShardSource> stored, TotalsQuestion ofEach) {
        TotalsQuestion counting = shards.budget().counting(ofEach);
        return stored.size() > 1 ? counting.acrossShards() : counting;
    }

    /**
     * In the order of the shards, whichever answers first; in any where that makes no difference.
     */
    void merge(ShardSequence sequence, TotalsQuestion ofEach, GroupTotals out) {
        List<ShardSource> stored = Each.map(sequence.sources(), ShardSource.class::cast);
        TotalsQuestion question = across(stored, ofEach);
        Map<ShardSource, GroupTotals> totals = new HashMap<>();
        int done = 0;
        int batch = firstBatch(sequence);
        long counted = shards.budget().mark();
        try {
            while (done < stored.size() && !sequence.endsBefore(stored.get(done))) {
                int end = Math.min(stored.size(), done + batch);
                List<ShardSource> several = stored.subList(done, end);
                if (pass.ranges().isEmpty()) {
                    askForLittle(several, question, totals);
                }
                boolean merged = question.what().isMergedByOwners();
                mergeInOrder(
                        merged ? ownFirst(several) : several,
                        sequence,
                        question.in(pass),
                        totals,
                        out);
                done = end;
                batch = Math.min(GROWTH * batch, ShortRead.SHARDS_MAX);
            }
        } catch (QueryException e) {
            shards.budget().rewind(counted); // the statement may try another way
            throw e;
        } finally {
            totals.values().forEach(GroupTotals::close);
        }
    }

    /**
     * Other nodes answer only once they have read many shards: this one reads its own meanwhile.
     */
    private List<ShardSource> ownFirst(List<ShardSource> several) {
        List<ShardSource> order = new ArrayList<>(several);
        order.sort(Comparator.comparing(shards::isElsewhere));
        return order;
    }

    /**
     * @param totals of the shards that have answered already; those that are merged are taken out
     */
    private void mergeInOrder(
            List<ShardSource> several,
            ShardSequence sequence,
            TotalsQuestion question,
            Map<ShardSource, GroupTotals> totals,
            GroupTotals out) {
        List<ShardSource> large = Each.filter(several, shard -> !totals.containsKey(shard));
        Prefetch prefetch = shards.prefetch(large, question);
        try (prefetch) {
            for (ShardSource shard : several) {
                GroupTotals known = totals.remove(shard);
                if (known != null) {
                    countAndMerge(known, out);
                } else if (!sequence.endsBefore(shard)) {
                    countAndMerge(shards.ask(shard, question), out);
                }
            }
        }
    }

    private void countAndMerge(GroupTotals ofShard, GroupTotals out) {
        long rows = ofShard.rows();
        out.merge(ofShard);
        shards.budget().add(rows);
    }

    /**
     * @param totals gets those of the shards that answer; who is in it is not asked
     */
    private void askForLittle(
            List<ShardSource> some, TotalsQuestion question, Map<ShardSource, GroupTotals> totals) {
        boolean saves = some.size() > 1 && Iterables.any(some, shards::isElsewhere);
        if (saves || shards.prefersShortReads()) {
            shards.readLittle(
                    Each.filter(some, shard -> !totals.containsKey(shard)),
                    new ShortRead.OfTotals(question),
                    (shard, answer) ->
                            answer.totals().ifPresent(found -> totals.put(shard, found)));
        }
    }
}
