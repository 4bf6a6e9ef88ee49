/** Lists that any thread reads without a lock: a {@link KeyedList} is replaced, not changed. */
package io.annealdb.points.keyed;
