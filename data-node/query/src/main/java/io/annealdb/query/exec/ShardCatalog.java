package io.annealdb.query.exec;

import io.annealdb.points.ShardContent;
import io.annealdb.query.QueryException;
import java.util.List;
import java.util.Optional;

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
     * Asks shards that it has opened, and waits for all answers. A node may be asked each question
     * once for all its shards, and all questions at the same time.
     */
    default void ask(List<Inquiry<?>> inquiries) {
        inquiries.forEach(Inquiry::askOneByOne);
    }

    /**
     * Announces that these shards will be asked for the same totals, in this order, so that each
     * node is called once for all its shards.
     */
    default Prefetch prefetch(List<ShardSource> inOrder, TotalsQuestion question) {
        return Prefetch.NONE;
    }

    /** The same for a scan; each is read to its end before the next is begun. */
    default Prefetch prefetch(List<ShardSource> inOrder, ShardContent.Scan scan) {
        return Prefetch.NONE;
    }

    /** Where plans keep what shards have answered; empty if they are to ask each time. */
    default Optional<KnownNames> knownNames() {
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
