/**
 * The engine over one data folder: which shards there are, and what they share.
 *
 * <pre>
 *   {@link LocalEngine} ─┬─▶ {@link HeldShards} ─▶ shard.HeldShard, one each ─▶ shard.LocalShard while it is in use
 *               ├─▶ {@link ShardRemoval}: dropped, not owned, or gone with its database
 *               ├─▶ {@link Databases} ─▶ {@link DatabaseStore}: series, deletes for shards to come
 *               ├─▶ {@link ShardList}, {@link FolderIdentity}: what was here is known, also when its folder is gone
 *               ├─▶ {@link ShardOwner}: what shards ask for ─▶ {@link WriteGate}, {@link CacheRelief}: room on disk and on the heap
 *               └─▶ {@link IdleFlush}, {@link ColdMerges}, {@link SeriesSweep}, {@link ShardChecks}, {@link PendingIndexes}: in the background
 * </pre>
 */
package io.annealdb.storage.engine;
