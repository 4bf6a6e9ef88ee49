package io.annealdb.data.write;

import io.annealdb.data.hint.MissedWrites;
import io.annealdb.data.hint.UnassignedResolver;
import io.annealdb.data.image.ImageCache;
import io.annealdb.data.peer.ReplicaReply;
import io.annealdb.data.peer.ShardWrite;
import io.annealdb.data.write.ShardMapper.Mapped;
import io.annealdb.data.write.ShardMapper.Part;
import io.annealdb.image.ClusterImage;
import io.annealdb.image.DatabaseInfo;
import io.annealdb.image.Owner;
import io.annealdb.image.OwnerState;
import io.annealdb.image.RetentionPolicyInfo;
import io.annealdb.meta.client.MetaUnavailableException;
import io.annealdb.points.NodeId;
import io.annealdb.points.Rows;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Points that were acknowledged at {@code any} before their shard group was known: once meta is
 * back, they go to all owners under their first stamp, or into the owners' hint queues.
 */
public final class UnassignedPoints implements UnassignedResolver {
    private final ImageCache images;
    private final OwnerLink link;
    private final MissedWrites missed;
    private final InstantSource clock;

    public UnassignedPoints(
            ImageCache images, OwnerLink link, MissedWrites missed, InstantSource clock) {
        this.images = images;
        this.link = link;
        this.missed = missed;
        this.clock = clock;
    }

    @Override
    public CompletableFuture<Resolved> resolve(long databaseId, String policy, Rows rows) {
        try {
            return deliver(databaseId, policy, rows);
        } catch (MetaUnavailableException e) {
            return CompletableFuture.completedFuture(Resolved.NOT_YET);
        }
    }

    private CompletableFuture<Resolved> deliver(long databaseId, String policyName, Rows rows)
            throws MetaUnavailableException {
        ClusterImage image = images.linearizable();
        Optional<DatabaseInfo> database = image.database(databaseId);
        Optional<RetentionPolicyInfo> policy = database.flatMap(db -> db.policy(policyName));
        long now = TimeUnit.MILLISECONDS.toNanos(clock.millis());
        if (policy.isEmpty()) {
            return image.policySetAside(databaseId, policyName)
                    .map(dropped -> intoDropped(databaseId, ShardMapper.map(dropped, rows, now)))
                    .orElse(CompletableFuture.completedFuture(Resolved.DROPPED));
        }
        Mapped mapped = ShardMapper.map(policy.get(), rows, now);
        if (!mapped.missing().isEmpty()) {
            List<NodeId> living =
                    image.dataNodes().stream().map(node -> node.id()).filter(link::live).toList();
            image =
                    images.ensureGroups(
                            database.get().name(), policyName, mapped.missing(), living);
            policy = image.database(databaseId).flatMap(db -> db.policy(policyName));
            if (policy.isEmpty()) {
                return CompletableFuture.completedFuture(Resolved.NOT_YET); // just dropped
            }
            mapped = ShardMapper.map(policy.get(), rows, now);
        }
        boolean everyTime = mapped.missing().isEmpty();
        return deliver(databaseId, mapped)
                .thenApply(all -> everyTime && all ? Resolved.DELIVERED : Resolved.NOT_YET);
    }

    /** What has a shard goes there, and comes back with it. */
    private CompletableFuture<Resolved> intoDropped(long databaseId, Mapped mapped) {
        Resolved rest = mapped.missing().isEmpty() ? Resolved.DELIVERED : Resolved.SET_ASIDE;
        return deliver(databaseId, mapped).thenApply(all -> all ? rest : Resolved.NOT_YET);
    }

    private CompletableFuture<Boolean> deliver(long databaseId, Mapped mapped) {
        List<CompletableFuture<Boolean>> parts =
                mapped.parts().stream().map(part -> deliver(databaseId, part)).toList();
        return CompletableFuture.allOf(parts.toArray(CompletableFuture[]::new))
                .thenApply(none -> parts.stream().allMatch(CompletableFuture::join));
    }

    /** What becomes of the points of one shard at one of its owners. */
    private enum Whereabouts {
        /** It has them, or needs them no more, or a hint for it holds them. */
        HELD,
        /**
         * It is seen to, but they depend on another owner: a debt says that it misses them, or it
         * does not count.
         */
        OWED,
        NOWHERE;

        /** A copy that is being filled may be given up, with all that it holds (rules.md O1). */
        Whereabouts at(Owner owner) {
            return this == HELD && owner.state() == OwnerState.FILLING ? OWED : this;
        }
    }

    /** True if nothing more is to be done: every owner is seen to, and somebody has the points. */
    private CompletableFuture<Boolean> deliver(long databaseId, Part part) {
        ShardWrite write =
                new ShardWrite(
                        part.shard().id(),
                        databaseId,
                        part.rows(),
                        false,
                        part.shard().ownerEpoch());
        List<CompletableFuture<Whereabouts>> owners = new ArrayList<>();
        for (Owner owner : part.shard().owners()) {
            owners.add(
                    link.send(owner.node(), write)
                            .handle((reply, failure) -> whereabouts(owner.node(), write, reply))
                            .thenApply(where -> where.at(owner)));
        }
        return CompletableFuture.allOf(owners.toArray(CompletableFuture[]::new))
                .thenApply(none -> {
                    Set<Whereabouts> all =
                            owners.stream()
                                    .map(CompletableFuture::join)
                                    .collect(Collectors.toSet());
                    return all.contains(Whereabouts.HELD) && !all.contains(Whereabouts.NOWHERE);
                });
    }

    /** An owner that must not store them any more, since it has settled, has them set aside. */
    private Whereabouts whereabouts(NodeId owner, ShardWrite write, ReplicaReply reply) {
        if (reply instanceof ReplicaReply.NotOwner) {
            return Whereabouts.NOWHERE; // the next attempt asks for the owners anew
        }
        if (reply != null && !(reply instanceof ReplicaReply.Shadowed)) {
            return Whereabouts.HELD;
        }
        try {
            MissedWrites.Kept kept = missed.keepAssigned(owner, write);
            boolean over = reply != null; // it takes nothing so old any more, and no hint may wait
            return kept == MissedWrites.Kept.HINT || over ? Whereabouts.HELD : Whereabouts.OWED;
        } catch (IOException e) {
            return Whereabouts.NOWHERE;
        }
    }
}
