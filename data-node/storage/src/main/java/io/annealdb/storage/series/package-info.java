/**
 * Series of a database in immutable files: what their names mean is answered from a few chunks, and
 * nothing of a file need be in memory but which numbers it holds.
 *
 * <pre>
 *   {@link SeriesFile} ─┬─▶ {@link SortedTable} of keys ─▶ number        ◀─ {@link KeyFilter}
 *                       └─▶ {@link SortedTable} of names ─▶ numbers ({@link FileNames})
 *   {@link SeriesFileWriter} ◀─ the newest series, or several files ({@link SeriesFileMerge})
 * </pre>
 *
 * <p>{@link SeriesSet} is what the newest series in memory and a file have in common; {@link
 * Selection} finds those of either that a predicate means, in the {@link IntersectionOrder}.
 */
package io.annealdb.storage.series;
