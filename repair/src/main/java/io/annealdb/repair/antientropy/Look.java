package io.annealdb.repair.antientropy;

import io.annealdb.points.NodeId;
import io.annealdb.points.digest.CellDigest;
import io.annealdb.points.digest.ShardRoot;
import io.annealdb.repair.owner.OwnerRoot;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The roots of a shard's owners, asked for at about one moment.
 *
 * @param roots of those that answered, by owner
 * @param atR whether these are the roots of what is stamped at or below R, to which no write under
 *     way matters; else they are those of all
 * @param bytes of the largest copy
 */
record Look(Instant at, SortedMap<NodeId, ShardRoot> roots, boolean atR, long bytes) {
    /**
     * @param closed R, that the owners were asked for; 0 if it is not known
     */
    static Look of(Instant at, long closed, Map<NodeId, OwnerRoot> answers) {
        SortedMap<NodeId, ShardRoot> all = new TreeMap<>();
        SortedMap<NodeId, ShardRoot> atR = new TreeMap<>();
        long bytes = 0;
        for (OwnerRoot answer : answers.values()) {
            all.put(answer.owner(), answer.root());
            answer.atR().ifPresent(root -> atR.put(answer.owner(), root));
            bytes = Math.max(bytes, answer.bytes());
        }
        boolean known = closed != 0 && !areEqual(all) && atR.size() == all.size();
        return new Look(at, known ? atR : all, known, bytes);
    }

    Look without(Set<NodeId> owners) {
        SortedMap<NodeId, ShardRoot> others = new TreeMap<>(roots);
        others.keySet().removeAll(owners);
        return new Look(at, others, atR, bytes);
    }

    /** Whether all that answered had one root. */
    boolean equal() {
        return areEqual(roots);
    }

    private static boolean areEqual(Map<NodeId, ShardRoot> roots) {
        return roots.values().stream().distinct().count() <= 1;
    }

    /** The first owner's root; of equal owners the one that they have. */
    ShardRoot root() {
        return roots.isEmpty() ? ShardRoot.EMPTY : roots.get(roots.firstKey());
    }

    /**
     * Whether owners differ for the reason for which they did at an earlier look: no write under
     * way explains that. At R none can; else the same owners miss the same items, whatever was
     * written to all of them in between. Roots are sums, so what an owner misses is its root less
     * another's; and writes under way would have to be the very same ones at both moments.
     */
    boolean differsAs(Look earlier) {
        return !equal()
                && roots.keySet().equals(earlier.roots.keySet())
                && (atR && earlier.atR || missing().equals(earlier.missing()));
    }

    private Map<NodeId, ShardRoot> missing() {
        Map<NodeId, ShardRoot> missing = new TreeMap<>();
        roots.forEach((owner, root) -> missing.put(owner, less(root, root())));
        return missing;
    }

    private static ShardRoot less(ShardRoot one, ShardRoot other) {
        CellDigest content = one.content().minus(other.content());
        return new ShardRoot(content, one.deletes() - other.deletes());
    }
}
