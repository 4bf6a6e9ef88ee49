/**
 * One shard's copy on this node, open or at rest.
 *
 * <pre>
 *   {@link HeldShard} ─▶ {@link LocalShard} while it is in use ─▶ {@code state.ShardState}: what it has, and the locks
 *                            │                                        ▲                ▲
 *                            ├─ write, delete, copy, flush, merge ─▶ {@code write} ────┘                │
 *                            └─ query, compare ────────────────────▶ {@code read} ─────────────────────┘
 *   start  ─▶ {@link ShardOpening}: manifest, files, deletes, log; what is gone or damaged is said
 *             {@link RestReader}: what is known of a shard that the start leaves closed
 *             {@link ShardFolders}: where they lie; {@link FoundFiles}: what lies there that no manifest names
 *   names  ─▶ {@link MergedNames}: of several shards, by one pass over the series index
 *   settle ─▶ {@link LocalSettling} ─▶ file "settled" ─▶ {@code write.Upkeep}: settled deletes go
 * </pre>
 *
 * {@code write} may use {@code read}, and both use {@code state}, which says what each lock guards.
 */
package io.annealdb.storage.shard;
