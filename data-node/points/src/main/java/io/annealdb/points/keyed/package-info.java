/**
 * Collections that any thread reads without a lock: {@link KeyedList}, which is succeeded instead
 * of changed, and {@link AppendOnlyTable}.
 */
package io.annealdb.points.keyed;

import io.annealdb.points.AppendOnlyTable;
