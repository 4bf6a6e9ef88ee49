package io.annealdb.query.exec;

import com.google.common.collect.Iterables;
import io.annealdb.points.Each;
import io.annealdb.points.Page;
import io.annealdb.points.SeriesKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Saves a statement the round trips of planning. What shards on other nodes have answered before
 * ({@link KnownNames}) is assumed, and checked at the time of the next question that has to be
 * asked: within its message if possible, else in one beside it. Nothing of the answer may be given
 * before all is checked. For one statement and one thread.
 *
 * <pre>
 *   plan with known names ─▶ first read ┬─ the names are the same ─▶ answer
 *                            and checks ┴─ {@link OutdatedPlanException} ─▶ plan without assumptions
 * </pre>
 */
public final class Assumptions {
    private final ShardCatalog catalog;
    private final List<Assumption> unchecked = new ArrayList<>();
    private Optional<KnownNames> known;

    private Assumptions(ShardCatalog catalog, Optional<KnownNames> known) {
        this.catalog = catalog;
        this.known = known;
    }

    /** Assumes what the catalog knows, until {@link #confirm}. */
    public static Assumptions of(ShardCatalog catalog) {
        return new Assumptions(catalog, catalog.knownNames());
    }

    /** Asks every question. */
    public static Assumptions none(ShardCatalog catalog) {
        return new Assumptions(catalog, Optional.empty());
    }

    /** Whether names may be assumed. */
    public boolean areAllowed() {
        return known.isPresent();
    }

    /** Whether something is assumed that is still to be checked. */
    public boolean anyUnchecked() {
        return !unchecked.isEmpty();
    }

    /** Where all copies are here, asking them costs less than finding out what has changed. */
    private boolean areWorthIt(List<ShardSource> shards) {
        return areAllowed() && Iterables.any(shards, catalog::isElsewhere);
    }

    /** Gives the columns of each shard. */
    <A> void columns(
            List<ShardSource> shards,
            ColumnQuestion<A> question,
            Consumer<ColumnQuestion.MeasurementColumns> each) {
        if (!areWorthIt(shards)) {
            ask(
                    new Inquiry<>(
                            shards,
                            question,
                            (shard, answer) -> each.accept(question.columns(answer))));
            return;
        }
        AssumedColumns columns = new AssumedColumns(known.orElseThrow().columns(), question);
        try {
            ask(columns.assume(shards, each));
        } finally {
            columns.keep();
        }
        if (!columns.isEmpty()) {
            unchecked.add(columns);
        }
    }

    /** Gives parts of the names that shards have together. */
    <A> void union(List<ShardSource> shards, NameQuestion<A> question, Consumer<A> each) {
        Question.Merged<A> merged = new Question.Merged<>(question);
        Optional<KnownUnions.Key<A>> key =
                areWorthIt(shards) ? KnownUnions.key(shards, question) : Optional.empty();
        if (key.isEmpty()) {
            ask(new Inquiry<>(shards, merged, (shard, part) -> each.accept(part)));
            return;
        }
        KnownUnions unions = known.orElseThrow().unions();
        Optional<KnownUnions.Union<A>> before = unions.find(key.get());
        if (before.isPresent()) {
            unchecked.add(new AssumedUnion<>(shards, question, before.get()));
            before.get().parts().forEach(each);
            return;
        }
        KnownUnions.Union<A> answers = unions.begin(key.get(), question.ofNothing());
        ask(
                new Inquiry<>(
                        shards,
                        merged,
                        (shard, part) -> {
                            answers.add(part);
                            each.accept(part);
                        }));
        answers.keep();
    }

    /** Gives the first page of the series that each shard has. */
    void firstPages(
            List<ShardSource> shards,
            NameQuestion.Series question,
            BiConsumer<ShardSource, Page<SeriesKey>> each) {
        Optional<KnownUnions.Key<Map<Long, Page<SeriesKey>>>> key =
                areWorthIt(shards)
                        ? KnownUnions.keyOfPages(shards, question.where())
                        : Optional.empty();
        if (key.isEmpty()) {
            ask(new Inquiry<>(shards, question, each));
            return;
        }
        KnownUnions unions = known.orElseThrow().unions();
        Optional<KnownUnions.Union<Map<Long, Page<SeriesKey>>>> before = unions.find(key.get());
        AssumedPages pages =
                new AssumedPages(
                        shards,
                        question,
                        before.orElseGet(() -> unions.begin(key.get(), Map.of())));
        if (before.isPresent()) {
            unchecked.add(pages);
            pages.assume(each);
        } else {
            ask(pages.check());
            pages.answered(each);
        }
    }

    /**
     * Asks, and checks what is assumed meanwhile.
     *
     * @throws OutdatedPlanException if that does not hold
     */
    void ask(Inquiry<?> inquiry) {
        ask(List.of(inquiry));
    }

    /** The same in one round trip for all. */
    void ask(List<Inquiry<?>> inquiries) {
        List<Inquiry<?>> asked = Each.filter(inquiries, one -> !one.shards().isEmpty());
        if (!asked.isEmpty()) {
            List<Inquiry<?>> all = withChecks(List.of());
            all.addAll(0, asked);
            catalog.ask(all);
            verify();
        }
    }

    /** As {@link #ask}, for reads whose answers may have columns. */
    void read(List<LittleRead<?>> reads) {
        catalog.ask(withChecks(reads));
        verify();
    }

    /** Some reads, and the checks of all that is assumed: within them as far as possible. */
    List<Inquiry<?>> withChecks(List<LittleRead<?>> reads) {
        List<Assumption> left = new ArrayList<>(unchecked);
        List<Inquiry<?>> all = new ArrayList<>();
        for (LittleRead<?> read : reads) {
            all.add(withCheck(read, left));
        }
        for (Assumption assumption : left) {
            all.add(assumption.check());
        }
        return all;
    }

    /**
     * @param left the one that is checked within the read is taken out
     */
    private static <A> Inquiry<A> withCheck(LittleRead<A> read, List<Assumption> left) {
        for (Assumption assumption : left) {
            Optional<Inquiry<A>> both =
                    assumption instanceof AssumedColumns columns && columns.isOfAny(read.shards())
                            ? columns.checkWithin(read)
                            : Optional.empty();
            if (both.isPresent()) {
                left.remove(assumption);
                return both.get();
            }
        }
        return read.alone();
    }

    /**
     * Checks what is still assumed, before work that would be too much to be done twice.
     *
     * @throws OutdatedPlanException if it does not hold
     */
    void check() {
        if (anyUnchecked()) {
            read(List.of());
        }
    }

    /** As {@link #check}; nothing is assumed from here on. */
    public void confirm() {
        known = Optional.empty();
        check();
    }

    /**
     * Once the inquiries of {@link #withChecks} are answered.
     *
     * @throws OutdatedPlanException if what was assumed does not hold
     */
    public void verify() {
        boolean hold = true;
        for (Assumption assumption : unchecked) {
            hold &= assumption.holds();
        }
        unchecked.clear();
        if (!hold) {
            throw new OutdatedPlanException();
        }
    }
}
