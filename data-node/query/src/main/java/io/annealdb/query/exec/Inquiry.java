package io.annealdb.query.exec;

import java.util.List;
import java.util.function.BiConsumer;

/**
 * One question to several shards.
 *
 * @param each takes the answer of each shard as it comes, in any order and on any thread, but one
 *     at a time
 */
public record Inquiry<A>(
        List<ShardSource> shards, Question<A> question, BiConsumer<ShardSource, A> each) {

    void askOneByOne() {
        shards.forEach(shard -> each.accept(shard, shard.ask(question)));
    }
}
