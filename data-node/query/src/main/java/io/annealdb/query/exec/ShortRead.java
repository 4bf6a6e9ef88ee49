package io.annealdb.query.exec;

import io.annealdb.points.Each;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.ShardContent;
import java.util.Objects;

/**
 * Makes a question for what little shards have to read, whose answer may have columns too. Those
 * that are equal have the same answers.
 */
public sealed interface ShortRead<A> {
    /** So many shards are asked in one message; an {@link Allowance} bounds what a node sends. */
    int SHARDS_MAX = 4_096;

    /**
     * @param columns that are wanted too; the result says whether it has their tags
     */
    ColumnQuestion<A> with(ColumnQuestion<?> columns, Allowance allowance);

    /** What an answer takes of the heap, about. */
    long heapBytes(A answer);

    /** False if the shard had too much to read. */
    boolean hasResult(A answer);

    /** Gives back the memory of an answer that nobody reads. */
    void discard(A answer);

    /** For what rows come to. */
    record OfTotals(TotalsQuestion totals) implements ShortRead<ColumnQuestion.PlannedTotals> {
        @Override
        public ColumnQuestion.Planned with(ColumnQuestion<?> columns, Allowance allowance) {
            return new ColumnQuestion.Planned(
                    columns.measurement(), columns.choice(), totals, allowance);
        }

        @Override
        public long heapBytes(ColumnQuestion.PlannedTotals answer) {
            return answer.totals()
                    .filter(some -> !some.isEmpty())
                    .map(GroupTotals::heapBytes)
                    .orElse(0L);
        }

        @Override
        public boolean hasResult(ColumnQuestion.PlannedTotals answer) {
            return answer.totals().isPresent();
        }

        @Override
        public void discard(ColumnQuestion.PlannedTotals answer) {
            answer.totals().ifPresent(GroupTotals::close);
        }

        /** Whatever their progress: what one shard leaves out for it, another has given. */
        @Override
        public boolean equals(Object other) {
            return other instanceof OfTotals that
                    && totals.what().equals(that.totals.what())
                    && totals.series().equals(that.totals.series());
        }

        @Override
        public int hashCode() {
            return Objects.hash(totals.what(), totals.series());
        }
    }

    /**
     * For rows.
     *
     * @param acrossShards as {@link ShardContent.Scan#limitedAcrossShards}
     */
    record OfRows(ShardContent.Scan scan, boolean acrossShards)
            implements ShortRead<ColumnQuestion.PlannedRows> {
        @Override
        public ColumnQuestion.PlannedScan with(ColumnQuestion<?> columns, Allowance allowance) {
            ShardContent.Scan asked = acrossShards ? scan.limitedAcrossShards() : scan;
            return new ColumnQuestion.PlannedScan(
                    new ColumnQuestion.Columns(columns.measurement(), columns.choice()),
                    columns.tags(),
                    asked,
                    allowance);
        }

        @Override
        public long heapBytes(ColumnQuestion.PlannedRows answer) {
            return answer.rows().map(runs -> Each.sum(runs, SeriesColumns::heapBytes)).orElse(0L);
        }

        @Override
        public boolean hasResult(ColumnQuestion.PlannedRows answer) {
            return answer.rows().isPresent();
        }

        @Override
        public void discard(ColumnQuestion.PlannedRows answer) {}
    }
}
