package io.annealdb.image.decide;

import io.annealdb.image.ClusterImage;
import io.annealdb.image.DatabaseInfo;
import io.annealdb.image.MetaRecord;
import io.annealdb.image.Owner;
import io.annealdb.image.OwnerState;
import io.annealdb.image.ShardInfo;
import io.annealdb.image.ShardPlace;
import io.annealdb.image.placement.Relocation;
import io.annealdb.points.Each;
import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.proto.MoveShard;
import io.annealdb.repair.job.RepairJob;
import io.annealdb.repair.job.ShardRepair;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Decisions about who owns a shard (rules.md O1). A change begins with a record that adds the new
 * owner as filling and marks the old one as leaving, and a repair job that makes all of them equal.
 *
 * <pre>
 *   copy    A B      ─▶  A B D(filling)            ─ equal ─▶  A B D
 *   move    A B      ─▶  A(leaving) B D(filling)   ─ equal ─▶  A(filling) B D  ─ one more ring ─▶  B D
 *   remove  A B      ─▶  A(leaving) B              ─ equal ─▶  A(filling) B    ─ one more ring ─▶  B
 *                             └── the job ends otherwise ──▶  A B; in the last ring: all stay
 * </pre>
 *
 * A write may have been acknowledged by the owner that goes since its digest was taken, and have
 * missed others. So it is one that counts for nothing while a last ring brings them what it has.
 *
 * <p>While an owner is filling or leaving, exactly one job holds the shard ({@link HeldByJobs}).
 */
final class OwnerDecisions {
    private OwnerDecisions() {}

    static void move(DecisionDraft draft, MoveShard asked) {
        if (RepairDecisions.isRepeated(draft, asked.getSeed())) {
            return;
        }
        ClusterImage image = draft.image();
        ShardPlace place = RepairDecisions.shardOf(image, asked.getShardId());
        ShardInfo shard = place.shard();
        Optional<NodeId> to = node(image, asked.getToNode());
        Optional<NodeId> from = node(image, asked.getFromNode());
        if (to.isEmpty() && from.isEmpty()) {
            throw new IllegalArgumentException("a move of shard " + shard.id() + " to nowhere");
        }
        to.ifPresent(node -> refuseOwner(image, shard, node));
        from.ifPresent(node -> refuseUnlessOwner(image, shard, node));
        RepairDecisions.refuseIfRepaired(image, shard.id());
        if (to.isEmpty()
                && shard.ownersThatAre(OwnerState.SERVING).equals(from.stream().toList())) {
            throw Refusal.because(
                    "%s is the last owner of shard %s that serves. `anneal shard move %s --from %s --to NODE` gives it to another node."
                            .formatted(
                                    name(image, from.get()),
                                    shard.id(),
                                    shard.id(),
                                    name(image, from.get())));
        }
        if (asked.getAcceptLoss()) {
            removeAtOnce(draft, shard, to, from);
            return;
        }
        RepairDecisions.startMoves(
                draft,
                List.of(change(shard, to, from)),
                asked.getRate(),
                asked.getSeed(),
                describe(image, shard.id(), to, from));
    }

    /** Many shards in one job; each is moved, or stays where it is, by itself. */
    static void moveAll(
            DecisionDraft draft, List<Relocation.Move> moves, long rate, long seed, String what) {
        if (moves.isEmpty()) {
            return;
        }
        List<MetaRecord.OwnersChanged> changes = new ArrayList<>();
        for (Relocation.Move move : moves) {
            ShardInfo shard = RepairDecisions.shardOf(draft.image(), move.shard().value()).shard();
            changes.add(change(shard, move.to(), move.from()));
        }
        RepairDecisions.startMoves(draft, changes, rate, seed, what);
    }

    private static MetaRecord.OwnersChanged change(
            ShardInfo shard, Optional<NodeId> to, Optional<NodeId> from) {
        List<Owner> changing = new ArrayList<>();
        for (Owner owner : shard.owners()) {
            boolean leaves = from.filter(owner.node()::equals).isPresent();
            changing.add(leaves ? new Owner(owner.node(), OwnerState.LEAVING) : owner);
        }
        to.ifPresent(node -> changing.add(new Owner(node, OwnerState.FILLING)));
        return new MetaRecord.OwnersChanged(shard.id(), changing);
    }

    private static void removeAtOnce(
            DecisionDraft draft, ShardInfo shard, Optional<NodeId> to, Optional<NodeId> from) {
        if (to.isPresent()) {
            throw new IllegalArgumentException("a loss is accepted of an owner that goes, alone");
        }
        RepairDecisions.takeOver(draft, shard.id(), "a removal of an owner");
        List<Owner> left =
                shard.owners().stream()
                        .filter(owner -> !owner.node().equals(from.orElseThrow()))
                        .toList();
        draft.add(new MetaRecord.OwnersChanged(shard.id(), left, isSafe(draft)));
    }

    private static Optional<NodeId> node(ClusterImage image, int id) {
        if (id == 0) {
            return Optional.empty();
        }
        NodeId node = new NodeId(id);
        if (image.dataNode(node).isEmpty()) {
            throw Refusal.because(
                    "node not found: " + id + ". `anneal nodes` lists the data nodes.");
        }
        return Optional.of(node);
    }

    private static void refuseOwner(ClusterImage image, ShardInfo shard, NodeId node) {
        if (shard.owner(node).isPresent()) {
            throw Refusal.because(
                    "%s owns shard %s already. `anneal shards` shows the owners."
                            .formatted(name(image, node), shard.id()));
        }
    }

    private static void refuseUnlessOwner(ClusterImage image, ShardInfo shard, NodeId node) {
        if (shard.owner(node).isEmpty()) {
            throw Refusal.because(
                    "%s does not own shard %s; its owners are %s."
                            .formatted(
                                    name(image, node),
                                    shard.id(),
                                    shard.ownerNodes().stream()
                                            .map(owner -> name(image, owner))
                                            .collect(Collectors.joining(", "))));
        }
    }

    private static String describe(
            ClusterImage image, ShardId shard, Optional<NodeId> to, Optional<NodeId> from) {
        String source = from.map(node -> " from " + name(image, node)).orElse("");
        String target = to.map(node -> " to " + name(image, node)).orElse("");
        String what = to.isEmpty() ? "remove" : from.isEmpty() ? "copy" : "move";
        return what + " shard " + shard + source + target;
    }

    private static String name(ClusterImage image, NodeId node) {
        return RepairDecisions.nameOf(image, node);
    }

    /**
     * The owners of a shard had one digest, some of them. An owner that comes must have that of one
     * that has served, and so must one that goes. Where one goes and nobody comes instead, all that
     * stay must have it: else a copy less might be the last one that is whole.
     *
     * @param before what was recorded of this shard last
     */
    static void conclude(DecisionDraft draft, ShardRepair before, ShardRepair ended) {
        Optional<ShardInfo> known = draft.image().shard(ended.shard()).map(ShardPlace::shard);
        if (known.isEmpty() || !known.get().changesOwners()) {
            return;
        }
        ShardInfo shard = known.get();
        boolean inTwoSteps = draft.image().rules() >= MetaRules.LAST_RING && !before.finished();
        if (inTwoSteps && isInLastRing(shard, before)) {
            if (ended.finished()) {
                boolean stays = mayHoldMore(draft.image().rules(), shard, ended);
                boolean unseen =
                        isSafe(draft)
                                && ended.absent()
                                        .containsAll(shard.ownersThatAre(OwnerState.FILLING));
                List<Owner> owners = stays ? leavingAgain(shard) : withoutFilling(shard);
                draft.add(new MetaRecord.OwnersChanged(shard.id(), owners, unseen));
            }
            return;
        }
        List<Owner> after =
                shard.owners().stream()
                        .filter(owner -> owner.state() != OwnerState.LEAVING)
                        .map(owner -> new Owner(owner.node(), OwnerState.SERVING))
                        .toList();
        boolean fewer = shard.ownersThatAre(OwnerState.FILLING).isEmpty();
        boolean moved =
                shard.owners().stream()
                        .filter(owner -> fewer || owner.state() != OwnerState.SERVING)
                        .allMatch(owner -> ended.equal().contains(owner.node()));
        boolean servedBefore =
                shard.owners().stream()
                        .filter(owner -> owner.state() != OwnerState.FILLING)
                        .anyMatch(owner -> ended.equal().contains(owner.node()));
        if (moved && servedBefore) {
            boolean first = inTwoSteps && !ended.finished();
            draft.add(new MetaRecord.OwnersChanged(shard.id(), first ? steppedBack(shard) : after));
        }
    }

    /** Whether the owner that is to go has answered the last ring, which has not succeeded. */
    private static boolean mayHoldMore(int rules, ShardInfo shard, ShardRepair ended) {
        List<NodeId> staying = shard.ownersThatAre(OwnerState.SERVING);
        if (rules >= MetaRules.SAFE_MOVES) {
            return !ended.absent().containsAll(shard.ownersThatAre(OwnerState.FILLING))
                    && staying.stream().noneMatch(ended.equal()::contains);
        }
        return rules >= MetaRules.LAST_COPIES
                && ended.absent().containsAll(staying)
                && !ended.absent().containsAll(shard.ownerNodes());
    }

    /** It counts again, and stays an owner when the job ends, which then has failed. */
    private static List<Owner> leavingAgain(ShardInfo shard) {
        return shard.owners().stream()
                .map(owner ->
                        owner.state() == OwnerState.FILLING
                                ? new Owner(owner.node(), OwnerState.LEAVING)
                                : owner)
                .toList();
    }

    /** Who was to come serves; who is to go gets all that is written, and counts for nothing. */
    private static List<Owner> steppedBack(ShardInfo shard) {
        return shard.owners().stream()
                .map(owner ->
                        new Owner(
                                owner.node(),
                                owner.state() == OwnerState.LEAVING
                                        ? OwnerState.FILLING
                                        : OwnerState.SERVING))
                .toList();
    }

    private static boolean isSafe(DecisionDraft draft) {
        return draft.image().rules() >= MetaRules.SAFE_MOVES;
    }

    /**
     * A database as it is to be set aside: an owner whose last ring has not ended serves again, or
     * it would count as one that was yet to be filled.
     */
    static DatabaseInfo withoutLastRings(DecisionDraft draft, DatabaseInfo database) {
        List<RepairJob> jobs = Each.filter(draft.image().repairs(), job -> !job.state().ended());
        if (!isSafe(draft) || jobs.isEmpty()) {
            return database;
        }
        UnaryOperator<ShardInfo> back =
                shard ->
                        shard.changesOwners()
                                        && jobs.stream()
                                                .flatMap(job -> job.shard(shard.id()).stream())
                                                .anyMatch(repair -> isInLastRing(shard, repair))
                                ? shard.ownedBy(allServing(shard))
                                : shard;
        return database.with(
                Each.map(
                        database.policies(),
                        policy ->
                                policy.withGroups(
                                        Each.map(
                                                policy.groups(),
                                                group ->
                                                        group.withShards(
                                                                Each.map(group.shards(), back))))));
    }

    /** Whether the owner that is filling is one that is to go. */
    private static boolean isInLastRing(ShardInfo shard, ShardRepair repair) {
        return !repair.finished()
                && !repair.equal().isEmpty()
                && shard.ownersThatAre(OwnerState.LEAVING).isEmpty();
    }

    private static List<Owner> allServing(ShardInfo shard) {
        return shard.ownerNodes().stream()
                .map(node -> new Owner(node, OwnerState.SERVING))
                .toList();
    }

    private static List<Owner> withoutFilling(ShardInfo shard) {
        return shard.owners().stream()
                .filter(owner -> owner.state() != OwnerState.FILLING)
                .map(owner -> new Owner(owner.node(), OwnerState.SERVING))
                .toList();
    }

    /**
     * The job ends. Where owners were not made equal, they are what they were; an owner whose last
     * ring has not ended stays beside the new one.
     *
     * @return of how many shards
     */
    static int undo(DecisionDraft draft, RepairJob job) {
        int undone = 0;
        for (ShardRepair repair : job.shards()) {
            Optional<ShardInfo> shard = draft.image().shard(repair.shard()).map(ShardPlace::shard);
            if (shard.isPresent() && shard.get().changesOwners()) {
                boolean stays = isSafe(draft) && isInLastRing(shard.get(), repair);
                List<Owner> owners = stays ? allServing(shard.get()) : withoutFilling(shard.get());
                draft.add(new MetaRecord.OwnersChanged(repair.shard(), owners));
                undone++;
            }
        }
        return undone;
    }
}
