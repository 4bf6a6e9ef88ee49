/**
 * What has been written and is not in block files yet.
 *
 * <pre>
 *   rows ─▶ {@link RowCache} ─▶ {@link RowChunks}: longs, in order of arrival; the rows of a series are linked
 *             └─▶ {@link CachedSeries} ─▶ {@link RowWalk} ─▶ {@link CacheRuns} (sorted, by shape) ─▶ merge, flush, digest
 *                                     └─ {@link LongSeries}: keeps what is walked again and again, sorted
 * </pre>
 *
 * A reader's snapshot is one number, the place up to which the cache was filled: see {@link
 * RowCache}.
 */
package io.annealdb.storage.cache;
