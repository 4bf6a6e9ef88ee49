package io.annealdb.repair.owner;

import io.annealdb.points.NodeId;
import java.util.List;
import java.util.Set;

/**
 * Who owns a shard by the newest image.
 *
 * @param epoch counts changes of the owners
 * @param owners sorted, at least one
 * @param coming those of them that are to serve once all are equal
 * @param leaving those that are to go then
 */
public record OwnerSet(long epoch, List<NodeId> owners, Set<NodeId> coming, Set<NodeId> leaving) {
    public OwnerSet {
        owners = owners.stream().sorted().toList();
        if (owners.isEmpty()) {
            throw new IllegalArgumentException("a shard without owners");
        }
        coming = Set.copyOf(coming);
        leaving = Set.copyOf(leaving);
    }

    /** Whether it serves, and is to serve on. */
    public boolean stays(NodeId owner) {
        return owners.contains(owner) && !coming.contains(owner) && !leaving.contains(owner);
    }

    /** Whether an owner is to come or to go. */
    public boolean changes() {
        return !coming.isEmpty() || !leaving.isEmpty();
    }

    /** Those that have served so far; all of them if none has. */
    public OwnerSet withoutComing() {
        List<NodeId> served = owners.stream().filter(owner -> !coming.contains(owner)).toList();
        return served.isEmpty() ? this : new OwnerSet(epoch, served, Set.of(), leaving);
    }
}
