package io.annealdb.query.exec;

import java.util.List;

/** The names that some shards have together. */
final class AssumedUnion<A> implements Assumption {
    private final List<ShardSource> shards;
    private final NameQuestion<A> question;
    private final KnownUnions.Union<A> assumed;
    private KnownUnions.Union<A> current; // null before the check

    AssumedUnion(List<ShardSource> shards, NameQuestion<A> question, KnownUnions.Union<A> assumed) {
        this.shards = shards;
        this.question = question;
        this.assumed = assumed;
    }

    @Override
    public Inquiry<A> check() {
        KnownUnions.Union<A> answers = assumed.again();
        current = answers;
        return new Inquiry<>(
                shards, new Question.Merged<>(question), (shard, part) -> answers.add(part));
    }

    @Override
    public boolean holds() {
        boolean same = current.hasPartsOf(assumed);
        if (!same) {
            current.keep();
        }
        return same;
    }
}
