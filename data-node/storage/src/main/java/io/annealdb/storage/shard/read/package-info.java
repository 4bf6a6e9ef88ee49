/**
 * Whatever reads a shard and changes nothing in it.
 *
 * <pre>
 *   Snapshot ─┬─▶ {@link LocalView} ─▶ {@link SnapshotPart}, {@link SnapshotScan} ─▶ {@link SeriesReader}: a series, merged
 *             │       ├─ {@link SnapshotSeries}: which series, of the files that the time of a scan reaches
 *             │       ├─ {@link GroupedScan}: many series in few groups, without their keys
 *             │       ├─ {@link RankedPart}, {@link RankedScan}: which series have the first rows of their group
 *             │       └─ {@link ScanLanes}: which types of a field; {@link BlockEdges}: without reading blocks
 *             ├─▶ {@link ShardDigest} ─▶ {@link ShardRoots}: sums to be compared, kept up to date
 *             │       └─ {@link RunningSums}: what was counted so far; {@link DirtyCells}: where that may be wrong
 *             │            corrected for deletes by {@link HiddenSums}, for overwrites by {@link TimeCollisions}, {@link SharedSums}
 *             ├─▶ {@link ShadowCheck}: would a fresh batch stay unseen
 *             └─▶ {@link LocalPins}: the files themselves, for a copy
 * </pre>
 */
package io.annealdb.storage.shard.read;
