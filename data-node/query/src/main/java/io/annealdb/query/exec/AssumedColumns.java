package io.annealdb.query.exec;

import com.google.common.collect.Iterables;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** The fields, and perhaps the tags, that each of some shards has of one measurement. */
final class AssumedColumns implements Assumption {
    /** Of the shards that have answered with all their fields: those serve any statement. */
    private final KnownFields.OfMeasurement whole;

    /** Of those that have answered with the question's choice; the same if that is of all. */
    private final KnownFields.OfMeasurement chosen;

    private final ColumnQuestion<?> question;
    private final Map<ShardSource, ColumnQuestion.MeasurementColumns> assumed =
            new LinkedHashMap<>();

    /** Never reset: a helper of a question that has failed may still take answers. */
    private volatile boolean changed;

    /**
     * @param question for the columns alone
     */
    AssumedColumns(KnownFields known, ColumnQuestion<?> question) {
        this.whole = known.of(question.measurement(), FieldChoice.ALL);
        this.chosen =
                question.choice() == FieldChoice.ALL
                        ? whole
                        : known.of(question.measurement(), question.choice());
        this.question = question;
    }

    /**
     * Gives the columns of the shards that were asked before.
     *
     * @return asks the other shards
     */
    Inquiry<?> assume(List<ShardSource> shards, Consumer<ColumnQuestion.MeasurementColumns> each) {
        List<ShardSource> unknown = new ArrayList<>();
        for (ShardSource shard : shards) {
            Optional<ColumnQuestion.MeasurementColumns> before = known(chosen, shard.shard());
            if (before.isEmpty()) {
                before = known(whole, shard.shard()).map(this::chosenOf);
            }
            if (before.isPresent()) {
                assumed.put(shard, before.get());
                each.accept(before.get());
            } else {
                unknown.add(shard);
            }
        }
        return columnsOf(unknown, question, each);
    }

    private Optional<ColumnQuestion.MeasurementColumns> known(
            KnownFields.OfMeasurement in, long shard) {
        return question.tags()
                ? in.columns(shard)
                : in.fields(shard).map(ColumnQuestion.MeasurementColumns::of);
    }

    private ColumnQuestion.MeasurementColumns chosenOf(ColumnQuestion.MeasurementColumns columns) {
        return new ColumnQuestion.MeasurementColumns(
                question.choice().applyTo(columns.fields()), columns.tags());
    }

    /** The choice is applied here too, for peers of earlier releases. */
    private <A> A note(long shard, ColumnQuestion<A> asked, A answer) {
        ColumnQuestion.MeasurementColumns columns = chosenOf(asked.columns(answer));
        boolean partial =
                question.choice().leftOutOf(columns.fields()) || chosen.fields(shard).isPresent();
        return asked.withColumns(
                answer, (partial ? chosen : whole).note(shard, columns, asked.tags()));
    }

    private <A> Inquiry<A> columnsOf(
            List<ShardSource> shards,
            ColumnQuestion<A> asked,
            Consumer<ColumnQuestion.MeasurementColumns> each) {
        return comparing(shards, asked, (shard, answer) -> each.accept(asked.columns(answer)));
    }

    /** Keeps what shards have answered so far for later statements. */
    void keep() {
        whole.keep();
        chosen.keep();
    }

    boolean isEmpty() {
        return assumed.isEmpty();
    }

    boolean isOfAny(List<ShardSource> shards) {
        return Iterables.any(shards, assumed::containsKey);
    }

    @Override
    public Inquiry<?> check() {
        return columnsOf(List.copyOf(assumed.keySet()), question, columns -> {});
    }

    /**
     * The check as a part of a read, which saves a message. Shards that are not read are asked for
     * their columns alone, and the read takes their answers too.
     *
     * @return empty if the shards are too many, or the answer has no place for the columns
     */
    <A> Optional<Inquiry<A>> checkWithin(LittleRead<A> little) {
        List<ShardSource> read = little.shards();
        Set<ShardSource> among = new HashSet<>(read);
        // Those that are read come first: a peer of an earlier release reads all, until its
        // allowance is used up.
        List<ShardSource> all = new ArrayList<>(read);
        for (ShardSource shard : assumed.keySet()) {
            if (!among.contains(shard)) {
                all.add(shard);
            }
        }
        boolean alone = all.size() == read.size();
        ColumnQuestion<A> both =
                little.form()
                        .with(
                                question,
                                alone
                                        ? new Allowance(little.bytesMax())
                                        : Allowance.spanning(read, little.bytesMax()));
        return both.tags() == question.tags() && all.size() <= ShortRead.SHARDS_MAX
                ? Optional.of(comparing(all, both, little.each()))
                : Optional.empty();
    }

    private <A> Inquiry<A> comparing(
            List<ShardSource> shards, ColumnQuestion<A> asked, BiConsumer<ShardSource, A> each) {
        return new Inquiry<>(
                shards,
                asked,
                (shard, answer) -> {
                    A kept = note(shard.shard(), asked, answer);
                    ColumnQuestion.MeasurementColumns before = assumed.get(shard);
                    if (before != null && !before.equals(asked.columns(kept))) {
                        changed = true;
                    }
                    each.accept(shard, kept);
                });
    }

    @Override
    public boolean holds() {
        keep();
        return !changed;
    }
}
