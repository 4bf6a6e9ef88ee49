package io.annealdb.repair.roots;

import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.repair.owner.OwnerUnavailableException;
import io.annealdb.repair.owner.Owners;
import io.annealdb.repair.owner.PendingAnswer;
import io.annealdb.repair.owner.RingEnded;
import io.annealdb.repair.owner.RootsQuestion;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells owners how a job's rings ended, and remembers where its fences stand, so that none is left
 * behind on an owner that can be reached. One that cannot keeps its fence, which refuses only what
 * nobody sends, until the next repair's takes its place. For one thread.
 */
public final class RingEnds {
    private static final Logger log = LoggerFactory.getLogger(RingEnds.class);

    /** An owner opens each, and fsyncs twice, within the deadline of one call. */
    private static final int LIFTED_AT_ONCE = 256;

    private final String repairId;
    private final Owners owners;
    private final Map<ShardId, Set<NodeId>> fences = new HashMap<>();
    private final Set<NodeId> unnotified = new TreeSet<>();

    public RingEnds(String repairId, Owners owners) {
        this.repairId = repairId;
        this.owners = owners;
    }

    void fenced(NodeId owner, RootsQuestion question) {
        question.shards()
                .forEach(
                        asked ->
                                fences.computeIfAbsent(asked.shard(), shard -> new TreeSet<>())
                                        .add(owner));
    }

    /**
     * A ring has ended, with a last gathering.
     *
     * @param whole owners that may be read again
     * @param debtsPaidBefore if all owners were equal
     * @return those of the whole ones that have not confirmed it
     */
    public Set<NodeId> ended(
            ShardId shard, Gathering last, Set<NodeId> whole, Optional<Instant> debtsPaidBefore) {
        Set<NodeId> unconfirmed = new TreeSet<>();
        for (NodeId owner : last.live()) {
            boolean notified =
                    notifyOwner(
                            owner,
                            lossOf(shard, owner, last),
                            whole.contains(owner),
                            debtsPaidBefore);
            if (!notified && whole.contains(owner)) {
                unconfirmed.add(owner);
            }
        }
        liftElsewhere(shard, Set.copyOf(last.live()));
        return unconfirmed;
    }

    /** All owners of some shards were equal and whole at once: a message an owner. */
    public void allWhole(Map<ShardId, Gathering> equal, Optional<Instant> debtsPaidBefore) {
        SortedMap<NodeId, SortedMap<ShardId, Integer>> byOwner = new TreeMap<>();
        equal.forEach(
                (shard, gathering) ->
                        gathering
                                .live()
                                .forEach(
                                        owner ->
                                                byOwner.computeIfAbsent(
                                                                owner, id -> new TreeMap<>())
                                                        .putAll(lossOf(shard, owner, gathering))));
        SortedMap<NodeId, PendingAnswer<Void>> sent = new TreeMap<>();
        byOwner.forEach(
                (owner, shards) -> sent.put(owner, send(owner, shards, true, debtsPaidBefore)));
        sent.forEach(this::isNotified);
        equal.keySet().forEach(fences::remove);
    }

    private static SortedMap<ShardId, Integer> lossOf(ShardId shard, NodeId owner, Gathering last) {
        return new TreeMap<>(Map.of(shard, last.roots().get(owner).loss()));
    }

    /** The shard's repair is over, and no gathering has anything to tell. */
    public void lift(ShardId shard) {
        liftElsewhere(shard, Set.of());
    }

    private void liftElsewhere(ShardId shard, Set<NodeId> notified) {
        Set<NodeId> fenced = fences.remove(shard);
        if (fenced != null) {
            fenced.stream()
                    .filter(owner -> !notified.contains(owner))
                    .forEach(owner -> lift(owner, List.of(shard)));
        }
    }

    /** The job goes on no more, at least for now. */
    public void liftAll() {
        SortedMap<NodeId, List<ShardId>> byOwner = new TreeMap<>();
        fences.forEach(
                (shard, fenced) ->
                        fenced.forEach(
                                owner ->
                                        byOwner.computeIfAbsent(owner, id -> new ArrayList<>())
                                                .add(shard)));
        fences.clear();
        byOwner.forEach(
                (owner, shards) -> {
                    for (int from = 0; from < shards.size(); from += LIFTED_AT_ONCE) {
                        List<ShardId> some =
                                shards.subList(
                                        from, Math.min(shards.size(), from + LIFTED_AT_ONCE));
                        if (!lift(owner, some)) {
                            return; // it would not answer for the others either
                        }
                    }
                });
    }

    private boolean lift(NodeId owner, List<ShardId> shards) {
        SortedMap<ShardId, Integer> whateverWasLost = new TreeMap<>();
        shards.forEach(shard -> whateverWasLost.put(shard, 0));
        return notifyOwner(owner, whateverWasLost, false, Optional.empty());
    }

    private boolean notifyOwner(
            NodeId owner,
            SortedMap<ShardId, Integer> shards,
            boolean whole,
            Optional<Instant> debtsPaidBefore) {
        return isNotified(owner, send(owner, shards, whole, debtsPaidBefore));
    }

    private PendingAnswer<Void> send(
            NodeId owner,
            SortedMap<ShardId, Integer> shards,
            boolean whole,
            Optional<Instant> debtsPaidBefore) {
        return owners.sendRingEnded(owner, new RingEnded(repairId, shards, whole, debtsPaidBefore));
    }

    private boolean isNotified(NodeId owner, PendingAnswer<Void> answer) {
        try {
            answer.receive();
            return true;
        } catch (OwnerUnavailableException e) {
            // It has what the ring brought it. One warning for all shards of the job.
            if (unnotified.add(owner)) {
                log.warn(
                        "Node {} was not notified that rings of repair {} have ended: {}. The next repair does that.",
                        owner,
                        repairId,
                        e.getMessage());
            }
            return false;
        }
    }
}
