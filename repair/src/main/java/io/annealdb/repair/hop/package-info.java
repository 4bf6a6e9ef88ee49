/**
 * One hop: finds where a source and its successor differ, and sends that alone.
 *
 * <pre>
 *   source                                                         successor
 *   {@link HopSource} ─ questions ─▶ Successor ══ wire ══▶ {@link HopSuccessors} ─▶ {@link HopSuccessor}
 *     │ DeleteExchange      deletes of both, first                   │
 *     │ ContentExchange     windows and buckets, cells               │
 *     │   SliceExchange     the slices of time in which they differ  │
 *     │   StampExchange     the writes in these, after an outage     │
 *     │   WindowRanges      windows that it compares in one pass     │
 *     │   SumsAhead         has the successor sum cells meanwhile    │
 *     │   CellBatches       a batch of cells at a time               │
 *     │   SeriesExchange    the series of cells: a list or a sketch  │ LeafStore
 *     │   LeafExchange      leaves, many at a time, large ones cut   │ LeafReader
 *     │     LeafInquiry     a series in a window, value by value     │ LeafWitness
 *     ▼                                                              ▼
 *   RowSender ── rows ─▶ PushSession                               ShardReplica
 *   DifferenceCount, in a dry run
 * </pre>
 *
 * Both look at one snapshot of their own copy. Read {@link HopSource} first, then ContentExchange,
 * then SeriesExchange, LeafExchange and LeafInquiry. Successor, PushSession and ShardReplica are
 * those of {@code compare}; what is asked and answered stands in {@code message}.
 */
package io.annealdb.repair.hop;
