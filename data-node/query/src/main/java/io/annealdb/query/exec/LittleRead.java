package io.annealdb.query.exec;

import java.util.List;
import java.util.function.BiConsumer;

/**
 * A {@link ShortRead} of some shards.
 *
 * @param bytesMax of its {@link Allowance}
 * @param each as an {@link Inquiry} has it; it may take answers of other shards too
 */
record LittleRead<A>(
        List<ShardSource> shards,
        ShortRead<A> form,
        long bytesMax,
        BiConsumer<ShardSource, A> each) {
    /** Without any columns. */
    Inquiry<A> alone() {
        return new Inquiry<>(
                shards, form.with(ColumnQuestion.Fields.NONE, new Allowance(bytesMax)), each);
    }
}
