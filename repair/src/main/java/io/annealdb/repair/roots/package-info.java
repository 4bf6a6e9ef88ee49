/**
 * What all owners of a shard say of their copies at one moment, and what follows from that.
 *
 * <pre>
 *   {@link GatherOrder} ─▶ {@link RootGatherer} ─▶ {@link Gathering} ─┬─▶ {@link Standing}: who is behind, and has to be reset
 *                      │ sets fences          ├─▶ {@link FilledOwners}: who holds all that was stored
 *                      ▼                      ├─▶ {@link PlannedRoots}: is all still as a plan found it?
 *                   {@link RingEnds}                  └─▶ {@link Certifier} ─▶ {@link Certification}, if all are equal
 *                     takes them down, and says to each owner how the ring ended: a {@link RingEnd}
 * </pre>
 *
 * Read {@link Gathering} first.
 */
package io.annealdb.repair.roots;
