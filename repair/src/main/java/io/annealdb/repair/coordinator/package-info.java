/**
 * Drives repair jobs, at the meta leader: decides hop by hop, writes down what came of each, and
 * goes on where an earlier leader left off.
 *
 * <pre>
 *   {@link RepairCoordinator} ─▶ {@link JobRun}, a job ─▶ RingBatch, shards in step ─┬─▶ BatchRoots ─▶ {@code roots}: what owners hold
 *                                          │                        └─▶ {@code job}: the journal, after each step
 *                                          ▼
 *                                  ShardRing, a shard ─┬─▶ KnownCopies, RingPlan, RingRecord: what it knows
 *                                                      └─▶ OwnerWork ─▶ HopRunner ─▶ {@code owner}: the sources
 * </pre>
 *
 * Read ShardRing first; it has the picture of a shard's repair.
 */
package io.annealdb.repair.coordinator;
