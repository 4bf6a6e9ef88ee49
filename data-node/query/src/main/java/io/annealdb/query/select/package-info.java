/**
 * SELECT under way: answers made of totals or of rows, group by group.
 *
 * <pre>
 *   {@link SelectStart} ─▶ SelectPlan, subqueries first
 *        │ calls                                              │ rows as stored
 *        ▼                                                    ▼
 *   CallSelect: totals of groups                         StoredSelect: rows merged by time
 *        ▼                                                    │                  │ values of fields
 *   CallResults: FilledPoints, TransformedPoints              ▼                  ▼
 *        ▼                                                 RawRows          TransformationPass
 *   AggregateRows: LIMIT, calls side by side ◀────────────────│──────────────────┘
 *        └──────────────────▶ SelectRun ◀─────────────────────┘
 *                                 groups in the order of the answer
 * </pre>
 *
 * Read {@link SelectStart} first, then SelectPlan, CallSelect and StoredSelect. A SubquerySource is
 * the source as which a plan's answer is scanned by the statement around it. Rows of which nothing
 * is computed leave in blocks: PlainRows, and HeadBlocks of many groups; so do results of
 * aggregates: TotalBlocks.
 *
 * <p>Totals come from {@code exec}, rows from {@code rows}. A group with more buckets of time than
 * memory has room for comes in TimeParts if it is the only one, its calls are portable, and they
 * are few enough for long parts; else its totals lie on disk.
 */
package io.annealdb.query.select;
