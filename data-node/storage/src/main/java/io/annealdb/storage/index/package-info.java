/**
 * The series of a database: a number for each key, and which series a predicate means.
 *
 * <pre>
 *   {@link SeriesIndex} ─┬─▶ {@link SeriesNumbers}: key ─▶ number
 *               │     newest: {@link SeriesHead} and {@link SeriesLog}
 *               │     others: {@link StoredLookup}: {@link AskedNumbers} ─▶ {@link SeriesMap} ─▶ series files
 *               ├─▶ {@link SeriesCatalog}: predicate ─▶ numbers ─▶ names, {@link SeriesListing}
 *               ├─▶ {@link SeriesPacker}: newest ─▶ file, files ─▶ file; {@link SeriesFolder} says which count
 *               └─▶ {@link SeriesAdmission}: whether one more may come; {@link GoneSeries}: what no shard holds
 * </pre>
 *
 * <p>What all this takes is counted in {@link SeriesHeap}, which says when no more may be taken.
 *
 * <p>A number never leaves the node. Losing all of this loses nothing: block files and shard logs
 * name series by key, and are given new numbers.
 */
package io.annealdb.storage.index;
