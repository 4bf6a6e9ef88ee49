package io.annealdb.data.write;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import io.annealdb.data.peer.ReplicaReply;
import io.annealdb.data.write.OwnerProgress.At;
import io.annealdb.image.Owner;
import io.annealdb.image.ShardInfo;
import io.annealdb.points.Each;
import io.annealdb.points.NodeId;
import io.annealdb.storage.FreshOutcome.RefusedRow;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The owners to which one shard's rows go, which rows they took, and how many of them the
 * consistency level needs. They may be succeeded by those of a newer image. Guarded by its {@link
 * ShardFanOut}.
 */
final class FanOutOwners {
    private final Consistency level;
    private final BitSet rows = new BitSet(); // all of them
    private final BitSet taken = new BitSet(); // by an owner, under the present stamp
    private final BitSet dropped = new BitSet(); // refused for their type by whoever answered
    private final TreeMap<Integer, RefusedRow> conflicts = new TreeMap<>();
    private final Comparator<OwnerProgress> order;
    private ShardInfo shard;
    private List<OwnerProgress> all;

    /** The latest epoch that any of them knows; beyond that of these, others have come. */
    private long latestEpoch;

    private boolean withoutOthers;

    /** Whether one that is no owner any more may have taken rows that others refused. */
    private boolean formerInDoubt;

    /**
     * @param isSelf this node's own disk is waited for in the caller's thread: peers go first
     */
    FanOutOwners(ShardInfo shard, Consistency level, int rowCount, Predicate<NodeId> isSelf) {
        this.level = level;
        this.rows.set(0, rowCount);
        this.order = Comparator.comparing(owner -> isSelf.test(owner.node));
        this.shard = shard;
        this.all = ImmutableList.sortedCopyOf(order, Each.map(shard.owners(), this::progress));
    }

    private OwnerProgress progress(Owner owner) {
        return new OwnerProgress(owner, rows);
    }

    ShardInfo shard() {
        return shard;
    }

    /** Never changed, but replaced. */
    List<OwnerProgress> all() {
        return all;
    }

    /** How many acknowledgements the level needs; those that are being filled give none. */
    int needed() {
        return level.needed(Each.count(all, OwnerProgress::counts));
    }

    int acknowledgements() {
        return Each.count(all, owner -> owner.counts() && isComplete(owner));
    }

    /** Whether as many as the level needs are among those that can be reached. */
    boolean suffice(Predicate<NodeId> reachable) {
        return Each.count(all, owner -> owner.counts() && reachable.test(owner.node)) >= needed();
    }

    /** Whether it has every row that is not dropped. */
    boolean isComplete(OwnerProgress owner) {
        return owner.at() == At.STORED && without(owner.refused(), dropped).isEmpty();
    }

    private static BitSet without(BitSet some, BitSet others) {
        BitSet rest = (BitSet) some.clone();
        rest.andNot(others);
        return rest;
    }

    BitSet rows() {
        return rows;
    }

    void beginAnew() {
        all.forEach(OwnerProgress::beginAnew);
        taken.clear();
    }

    void stored(OwnerProgress owner, ReplicaReply.Stored reply) {
        owner.stored(reply.refused());
        reply.refused().forEach(conflict -> conflicts.putIfAbsent(conflict.row(), conflict));
        taken.or(without(rows, owner.refused()));
        latestEpoch = Math.max(latestEpoch, reply.laterEpoch());
    }

    void mended(OwnerProgress owner) {
        taken.or(owner.missing());
        owner.mended();
    }

    /** Rows that one refused for their type, and another took. */
    BitSet toMend(OwnerProgress owner) {
        BitSet wanted = new BitSet();
        if (owner.at() == At.STORED) {
            wanted.or(owner.refused());
            wanted.and(taken);
        }
        return wanted;
    }

    /** Nobody is left that might take what has been refused. */
    void dropWhatNobodyTook() {
        for (OwnerProgress owner : all) {
            if (owner.at() == At.STORED) {
                dropped.or(owner.refused());
            }
        }
    }

    boolean anyRefused() {
        return !conflicts.isEmpty();
    }

    List<RefusedRow> droppedRows() {
        return dropped.isEmpty() ? List.of() : dropped.stream().mapToObj(conflicts::get).toList();
    }

    /** What is to be written down for an owner that has missed it. */
    BitSet toKeep(OwnerProgress owner) {
        return without(owner.missing(), dropped);
    }

    /**
     * Whether it refused rows for their type, none is known to have taken them, and one may have:
     * its answer is lost. To send them as stored could bring in what all have refused; so whether
     * they are there is left to a repair (rules.md S5).
     */
    boolean mayLack(OwnerProgress owner) {
        return owner.at() == At.STORED && owner.refused().intersects(dropped) && inDoubt();
    }

    boolean settled() {
        return Iterables.all(all, OwnerProgress::settled);
    }

    boolean over() {
        return Iterables.all(all, OwnerProgress::over);
    }

    private boolean inDoubt() {
        return formerInDoubt || all.stream().anyMatch(OwnerProgress::inDoubt);
    }

    /** Whether one has said that it owns the shard no more, or that others have come. */
    boolean outdated() {
        return othersHaveCome() || Iterables.any(all, owner -> owner.at() == At.FORMER);
    }

    /** Whether there are owners that are not among these. */
    boolean othersHaveCome() {
        return latestEpoch > shard.ownerEpoch() && !withoutOthers;
    }

    /** Nobody can say who has come; a level that is less than all does without them. */
    void doWithoutOthers() {
        withoutOthers = level != Consistency.ALL;
    }

    /**
     * Goes on with the owners of a newer image; those that stay keep what is known of them.
     *
     * @return those that come
     */
    List<OwnerProgress> succeededBy(ShardInfo newer) {
        List<OwnerProgress> next = new ArrayList<>();
        List<OwnerProgress> come = new ArrayList<>();
        for (Owner owner : newer.owners()) {
            Optional<OwnerProgress> known =
                    all.stream()
                            .filter(each -> each.node.equals(owner.node()))
                            .filter(each -> each.at() != At.FORMER)
                            .findFirst();
            OwnerProgress progress = known.orElseGet(() -> progress(owner));
            progress.becomes(owner.state());
            next.add(progress);
            if (known.isEmpty()) {
                come.add(progress);
            }
        }
        formerInDoubt |=
                all.stream().anyMatch(former -> !next.contains(former) && former.inDoubt());
        next.sort(order);
        come.sort(order);
        shard = newer;
        all = List.copyOf(next);
        return come;
    }

    /** For the client; a retry can cure it, so it has none of the words that end a batch. */
    String shortfall() {
        Stream<String> unknown =
                othersHaveCome()
                        ? Stream.of("other owners have come, and meta does not tell which")
                        : Stream.of();
        String troubles =
                Stream.concat(all.stream().map(OwnerProgress::trouble), unknown)
                        .filter(trouble -> !trouble.isEmpty())
                        .collect(Collectors.joining(", "));
        return "write to shard %s reached %d of %d owners needed%s"
                .formatted(
                        shard.id(),
                        acknowledgements(),
                        needed(),
                        troubles.isEmpty() ? "" : ": " + troubles);
    }
}
