/**
 * Queries that a node asks itself after its start, so that those of its users are fast from the
 * first on.
 *
 * <pre>
 *   {@link io.annealdb.data.warmup.WarmUp} ── the node is idle ─▶ Example, asked over HTTP, as clients ask a node
 *                                              ├─ two shards in memory
 *                                              └─ two more; in a cluster through short calls (ExampleWay), as on a peer
 * </pre>
 *
 * Nothing of it is seen from outside: no database, no running query, no metric, and its port is one
 * of the loopback interface, for as long as it asks.
 */
package io.annealdb.data.warmup;
