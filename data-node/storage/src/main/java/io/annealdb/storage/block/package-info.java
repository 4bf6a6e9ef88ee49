/**
 * Immutable files of compressed columns.
 *
 * <pre>
 *   merged rows ─▶ {@link BlockFileWriter} ─▶ {@link BlockEncoder} ─▶ block of ≤ 1024 rows, one series, one shape
 *                        │                      times, stamps: {@link TimeColumn}, {@link IntColumn}
 *                        │                      values: {@link IntColumn}, {@link FloatColumn}, {@link TextColumn}
 *                        └─▶ footer: series, index, statistics, stamps, digest
 *   blocks of a merge: {@link SeriesBlocks} ─▶ {@link BlockTransfer} ─▶ the same writer, without hashing
 *   {@link BlockFile} ─▶ {@link SeriesTable}, {@link BlockTable}, {@link FileStamps}: in the heap, or in a {@link PageFile}
 *   {@link FileKeys} ─▶ {@link KeyPages}: the keys of the footer, for a scan
 *   {@link BlockCursor} ─▶ the blocks of a series and a time
 *   {@link BlockReader} ─▶ blocks, some at once ─▶ {@link BlockRun}: one block, the columns asked for ─▶ merge
 * </pre>
 *
 * The format page is docs/format/block-file.md. A file speaks of series by key and of stamps by
 * value, so it may be copied to another node as it is. Read {@link BlockFile} first.
 */
package io.annealdb.storage.block;
