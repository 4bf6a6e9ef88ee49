package io.annealdb.query.exec;

import io.annealdb.points.ScanCost;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.ShardContent;
import io.annealdb.query.Holding;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;

/**
 * What a shard can be asked for, beside its rows. Whatever stands between a statement and the copy
 * that answers hands a question on, or wraps it, and need not know which one it is. A new question
 * is a record, what {@link ShardContent} computes it from, and a form for its messages between
 * nodes.
 *
 * @param <A> the answer, which speaks of visible points alone
 */
public sealed interface Question<A>
        permits ColumnQuestion,
                NameQuestion,
                TotalsQuestion,
                Question.Merged,
                Question.InTime,
                Question.Cost,
                Question.FewRows {
    /**
     * What an answer may be computed with.
     *
     * @param helpers run parts of large answers, beside the thread that asks
     * @param threads how many may work on one answer
     * @param holding notified now and then, by several threads, how many more bytes of heap the
     *     answer takes, or fewer; ends the work by throwing
     */
    record Means(Executor helpers, int threads, Holding holding) {
        /** The thread that asks, and as much memory as there is. */
        public static final Means ALONE = new Means(work -> {}, 1, Holding.UNBOUNDED);

        /** The same without helpers. */
        Means alone() {
            return new Means(helpers, 1, holding);
        }
    }

    /** The answer of a copy. */
    A answer(ShardContent copy, Means means);

    /** The answer of a shard that holds nothing. */
    A ofNothing();

    /** The same of a node that can hold so much of an answer at once: more has to be asked for. */
    default Question<A> within(long bytesMax) {
        return this;
    }

    /**
     * For one who wants only the union. A node may give the union of its shards as the answer of
     * one of them, and an empty answer or none for the others.
     */
    record Merged<A>(NameQuestion<A> names) implements Question<A> {
        @Override
        public A answer(ShardContent copy, Means means) {
            return names.answer(copy);
        }

        @Override
        public A ofNothing() {
            return names.ofNothing();
        }

        @Override
        public Merged<A> within(long bytesMax) {
            return new Merged<>(names.within(bytesMax));
        }
    }

    /**
     * About the series that have a point in a range of time.
     *
     * @param minTime ns, included
     * @param maxTime ns, included
     * @param approximate whether other series may count too, so that no block has to be read
     */
    record InTime<A>(NameQuestion<A> names, long minTime, long maxTime, boolean approximate)
            implements Question<A> {
        public InTime(NameQuestion<A> names, long minTime, long maxTime) {
            this(names, minTime, maxTime, false);
        }

        @Override
        public A answer(ShardContent copy, Means means) {
            return names.answer(
                    approximate
                            ? copy.namesAround(minTime, maxTime)
                            : copy.namesBetween(minTime, maxTime));
        }

        @Override
        public A ofNothing() {
            return names.ofNothing();
        }

        @Override
        public InTime<A> within(long bytesMax) {
            return new InTime<>(names.within(bytesMax), minTime, maxTime, approximate);
        }
    }

    /** What a scan of so much time would read; reads nothing. */
    record Cost(SeriesPredicate series, long minTime, long maxTime) implements Question<ScanCost> {
        @Override
        public ScanCost answer(ShardContent copy, Means means) {
            return copy.cost(series, minTime, maxTime);
        }

        @Override
        public ScanCost ofNothing() {
            return ScanCost.NONE;
        }
    }

    /** The rows of a scan, if they are few; they need no stream then. */
    record FewRows(ShardContent.Scan scan) implements Question<Optional<List<SeriesColumns>>> {
        @Override
        public Optional<List<SeriesColumns>> answer(ShardContent copy, Means means) {
            return ShortReads.rows(copy, scan, Allowance.ofLittle(), means);
        }

        @Override
        public Optional<List<SeriesColumns>> ofNothing() {
            return Optional.of(List.of());
        }
    }
}
