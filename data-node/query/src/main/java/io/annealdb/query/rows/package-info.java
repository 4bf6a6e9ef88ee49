/**
 * The rows of measurements: read from shards and subqueries, cast, held to the condition, merged by
 * time.
 *
 * <pre>
 *   {@link FoundMeasurement}: where it is, and its fields
 *        ▼
 *   {@link MeasurementRead}: cast, the condition
 *        ▼
 *   {@link RowFetch}: shards with few rows send them at once, one exchange a node
 *        ▼
 *   {@link SeriesGroups}, by a {@link GroupListing}: which series make a group;
 *   {@link GroupChoice}: those that SLIMIT leaves
 *        ▼                                      ▼
 *   {@link MergedSeries}, a group's series by time      {@link GroupHeads}, many groups that have few rows
 * </pre>
 *
 * Read {@link MeasurementRead} first, then {@link MergedSeries}. A group's rows are streamed, or
 * gathered where it has many series: all at once if memory has room, else in TimeSlices, and
 * through an ExternalSort where they cannot be sliced. {@link TimeBatches} bounds the streams that
 * are open at once; {@link GroupWindows} fetches several groups from other nodes in one call.
 */
package io.annealdb.query.rows;
