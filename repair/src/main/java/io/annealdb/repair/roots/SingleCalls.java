package io.annealdb.repair.roots;

import io.annealdb.points.NodeId;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;

/**
 * One copy that an owner cannot answer for may fail its call about many. So such a call is made
 * again for each shard alone, unless it is the owner that fails. For one thread.
 */
final class SingleCalls {
    /** In a row: each may have cost a timeout. */
    private static final int FAILURES_MAX = 2;

    /** Owners for which that has not helped, and that have not answered since. */
    private final Set<NodeId> silent = new HashSet<>();

    void answered(NodeId owner) {
        silent.remove(owner);
    }

    /**
     * @param shards of the call that has failed
     * @param call for one of them; returns whether it was answered
     */
    <S> void repeat(NodeId owner, Collection<S> shards, Predicate<S> call) {
        if (shards.size() < 2 || silent.contains(owner)) {
            return;
        }
        int failures = 0;
        Deque<S> left = new ArrayDeque<>(shards);
        while (!left.isEmpty()) {
            // From both ends: what has harmed one shard may have harmed its neighbours.
            S shard = left.size() % 2 == 0 ? left.removeFirst() : left.removeLast();
            failures = call.test(shard) ? 0 : failures + 1;
            if (failures == FAILURES_MAX) {
                silent.add(owner);
                return;
            }
        }
    }
}
