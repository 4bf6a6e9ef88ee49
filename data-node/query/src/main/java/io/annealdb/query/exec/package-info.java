/**
 * What is asked of a shard, and what the calls of a SELECT come to there.
 *
 * <pre>
 *   {@link ShardCatalog} ─▶ {@link ShardSource}, one a shard
 *                        └─ an {@link Aggregation} ─▶ {@link GroupTotals}: of each group, and of each of its {@link Buckets}
 *                                                └─ GroupStates: a PartialAggregate a call; mergeable
 * </pre>
 *
 * Where {@link Aggregation#canBeSent}, the shard's owner makes the totals; else they are made of
 * its rows where the statement runs. Those of all shards are merged. They keep groups and buckets
 * in memory, not the points, but for the calls that need these.
 *
 * <p>Read {@link ShardSource} first, then {@link GroupTotals}.
 */
package io.annealdb.query.exec;
