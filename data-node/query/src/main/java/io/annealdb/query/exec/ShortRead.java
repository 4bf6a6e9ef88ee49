package io.annealdb.query.exec;

import io.annealdb.points.ShardContent;

/** Makes a question for what little shards have to read, whose answer may have columns too. */
public interface ShortRead<A> {
    /** So many shards are asked in one message; an {@link Allowance} bounds what a node sends. */
    int SHARDS_MAX = 4_096;

    /**
     * @param measurement whose fields are wanted; "" for none
     * @param tags whether its tags are wanted too; the question says whether it has them
     */
    Question.OfColumns<A> with(String measurement, boolean tags, Allowance allowance);

    static ShortRead<Question.PlannedTotals> of(Question.Totals totals) {
        return (measurement, tags, allowance) ->
                new Question.Planned(measurement, totals, allowance);
    }

    static ShortRead<Question.PlannedRows> of(ShardContent.Scan scan) {
        return (measurement, tags, allowance) ->
                new Question.PlannedScan(measurement, tags, scan, allowance);
    }
}
