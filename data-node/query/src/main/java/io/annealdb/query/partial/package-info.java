/**
 * What one call has come to so far: parts of series and shards are merged in any order.
 *
 * <pre>
 *   runs of a column ─▶ {@link PartialAggregate} ─┬─ {@link SumPartial}, {@link MeanPartial}, … a number or two
 *                                          ├─ {@link SelectorPartial}: first, last, min, max, and the {@link PickedRow} beside
 *                                          └─ {@link QuantilePartial}, {@link SamplePartial}, …: the points themselves
 * </pre>
 *
 * Those of a fixed size are {@link PortablePartial}s. Read {@link PartialAggregate} first.
 */
package io.annealdb.query.partial;
