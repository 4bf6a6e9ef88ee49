package io.annealdb.query;

import io.annealdb.points.ShardContent;
import io.annealdb.query.exec.Aggregation;
import io.annealdb.query.exec.GroupTotals;
import io.annealdb.query.exec.QuantilePass;
import io.annealdb.query.exec.QuantileRanges;
import io.annealdb.query.exec.Question;
import io.annealdb.query.exec.TotalsQuestion;

/** Computes the totals of a {@link FakeShard} as another node would: both ways are encoded. */
final class FakePeer {
    private static final int PART_BYTES = 64;

    private int totals;
    private int subqueries;
    private long sentBytes;
    private boolean busy;
    private boolean ignoresPasses;
    private QueryMemory memory; // null: there is no bound

    GroupTotals answer(TotalsQuestion asked, ShardContent shard) {
        totals++;
        subqueries += asked.what().subquery().isPresent() ? 1 : 0;
        Aggregation there = Aggregation.decode(asked.what().encode());
        QuantilePass pass = ignoresPasses ? QuantilePass.WHOLE : sent(asked.pass());
        TotalsQuestion received = new TotalsQuestion(asked.series(), there).in(pass);
        busy = true;
        try {
            return memory == null
                    ? sent(asked.what(), received.answer(shard, Question.Means.ALONE))
                    : withinMemory(asked.what(), received, shard);
        } finally {
            busy = false;
        }
    }

    private GroupTotals withinMemory(
            Aggregation what, TotalsQuestion question, ShardContent shard) {
        try (QueryMemory.Room room = memory.enter()) {
            Question.Means means =
                    new Question.Means(work -> {}, 1, Holding.of(room::take, room::spill));
            return sent(what, question.within(room.share()).answer(shard, means));
        }
    }

    private static QuantilePass sent(QuantilePass pass) {
        return pass == QuantilePass.WHOLE
                ? pass
                : new QuantilePass(
                        pass.sampled(),
                        pass.tails(),
                        pass.ranges().map(some -> QuantileRanges.decode(some.encode())),
                        pass.picked(),
                        pass.picksDistinct(),
                        pass.shardBuckets());
    }

    private GroupTotals sent(Aggregation what, GroupTotals computed) {
        GroupTotals arrived = new GroupTotals(what, bytes -> {});
        computed.encode(PART_BYTES)
                .forEachRemaining(part -> {
                    sentBytes += part.length;
                    arrived.merge(GroupTotals.decode(what, part));
                });
        computed.close();
        return arrived;
    }

    /** From here on too many values are an exception. */
    void serveIn(QueryMemory bound) {
        memory = bound;
    }

    /** As a node of an earlier release. */
    void ignoreQuantilePasses() {
        ignoresPasses = true;
    }

    /** How often it has computed totals. */
    int totals() {
        return totals;
    }

    /** How often these were of the rows of a subquery. */
    int subqueries() {
        return subqueries;
    }

    long sentBytes() {
        return sentBytes;
    }

    boolean isBusy() {
        return busy;
    }
}
