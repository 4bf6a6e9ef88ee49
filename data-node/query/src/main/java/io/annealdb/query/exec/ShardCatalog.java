package io.annealdb.query.exec;

import io.annealdb.points.FieldType;
import io.annealdb.points.ShardContent;
import io.annealdb.query.QueryException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;

/** Finds the shards of a query and opens each at one owner. */
public interface ShardCatalog {
    /**
     * The shards whose groups overlap a time range, in any order. Groups are disjoint in time, and
     * a series is in exactly one shard of a group. The caller closes them.
     *
     * @param retentionPolicy null for the database's default
     * @param minTime first time in ns, included
     * @param maxTime last time in ns, included
     * @throws QueryException {@code database not found: …} or {@code retention policy not found: …}
     */
    List<ShardSource> open(String database, String retentionPolicy, long minTime, long maxTime);

    /**
     * Asks several shards that it has opened the same. A node that some of them are read from may
     * be asked once for all.
     *
     * @param each takes the answer of each shard as it comes, in any order
     */
    default <A> void ask(
            List<ShardSource> shards, Question<A> question, BiConsumer<ShardSource, A> each) {
        shards.forEach(shard -> each.accept(shard, shard.ask(question)));
    }

    /**
     * Announces that these shards will be asked for the same totals, in this order, so that each
     * node is called once for all its shards.
     */
    default Prefetch prefetch(List<ShardSource> inOrder, Question.Totals question) {
        return Prefetch.NONE;
    }

    /** The same for a scan; each is read to its end before the next is begun. */
    default Prefetch prefetch(List<ShardSource> inOrder, ShardContent.Scan scan) {
        return Prefetch.NONE;
    }

    /**
     * The fields that a shard had of a measurement when it was asked last, for one who finds out
     * whether they have changed; empty if it has to be asked.
     */
    default Optional<Map<String, Set<FieldType>>> fieldsBefore(
            ShardSource shard, String measurement) {
        return Optional.empty();
    }

    /** As {@link #fieldsBefore}, with the tags. */
    default Optional<Question.MeasurementColumns> columnsBefore(
            ShardSource shard, String measurement) {
        return Optional.empty();
    }

    /** Whether one node is likely to answer for all of these shards together. */
    default boolean areOnOneNode(List<ShardSource> shards) {
        return shards.size() < 2;
    }

    /** Whether a shard is read on another node, so that each question takes a while. */
    default boolean isElsewhere(ShardSource shard) {
        return false;
    }
}
