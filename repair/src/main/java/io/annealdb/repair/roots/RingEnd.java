package io.annealdb.repair.roots;

import io.annealdb.points.NodeId;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/**
 * How the ring over one shard has ended.
 *
 * @param last the gathering that says so
 * @param whole owners that may be read again
 * @param debtsPaidBefore if all owners were equal
 */
public record RingEnd(Gathering last, Set<NodeId> whole, Optional<Instant> debtsPaidBefore) {}
