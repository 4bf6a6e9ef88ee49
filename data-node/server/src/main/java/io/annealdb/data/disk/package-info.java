/**
 * Whether this node's own disk answers, so that peers can do what it keeps this node from doing.
 *
 * <pre>
 *   engine, hints, image ─▶ {@link WatchedDirectory} ─▶ disk
 *                                   └─ each call ─▶ {@link OwnDisk} ─▶ writes, reads, status, {@link DiskMonitor}
 * </pre>
 */
package io.annealdb.data.disk;
