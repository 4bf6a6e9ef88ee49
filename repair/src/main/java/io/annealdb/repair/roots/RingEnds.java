package io.annealdb.repair.roots;

import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.repair.owner.OwnerRoot;
import io.annealdb.repair.owner.OwnerUnavailableException;
import io.annealdb.repair.owner.Owners;
import io.annealdb.repair.owner.PendingAnswer;
import io.annealdb.repair.owner.RingEnded;
import io.annealdb.repair.owner.RootsQuestion;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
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
 * Notifies owners how a job's rings ended, and remembers where its fences stand, so that none is
 * left on an owner that can be reached. One that cannot keeps its fence, which refuses only what
 * nobody sends, until the next repair's takes its place. For one thread.
 */
public final class RingEnds {
    private static final Logger log = LoggerFactory.getLogger(RingEnds.class);

    /** An owner opens each, and fsyncs twice, within the deadline of one call. */
    private static final int LIFTED_AT_ONCE = 256;

    /** What one message says of all its shards. */
    private record Notice(NodeId owner, boolean whole, Optional<Instant> debtsPaidBefore) {
        static final Comparator<Notice> ORDER =
                Comparator.comparing(Notice::owner)
                        .thenComparing(Notice::whole)
                        .thenComparing(notice -> notice.debtsPaidBefore().orElse(Instant.MIN));
    }

    private final String repairId;
    private final Owners owners;
    private final Map<ShardId, Set<NodeId>> fences = new HashMap<>();
    private final Set<NodeId> unnotified = new TreeSet<>();
    private final SingleCalls singly = new SingleCalls();

    public RingEnds(String repairId, Owners owners) {
        this.repairId = repairId;
        this.owners = owners;
    }

    void fenced(NodeId owner, RootsQuestion question) {
        question.shards()
                .forEach(asked ->
                        fences.computeIfAbsent(asked.shard(), shard -> new TreeSet<>()).add(owner));
    }

    /**
     * Rings have ended. An owner gets one message for all that have ended alike for it, and all
     * owners at the same time.
     *
     * @return for each shard, those of its whole owners that have not confirmed it
     */
    public Map<ShardId, Set<NodeId>> ended(Map<ShardId, RingEnd> rings) {
        Map<Notice, SortedMap<ShardId, Integer>> notices = new TreeMap<>(Notice.ORDER);
        Map<ShardId, Set<NodeId>> unconfirmed = new HashMap<>();
        rings.forEach((shard, end) -> {
            unconfirmed.put(shard, new TreeSet<>());
            for (OwnerRoot root : end.last().roots().values()) {
                Notice notice =
                        new Notice(
                                root.owner(),
                                end.whole().contains(root.owner()),
                                end.debtsPaidBefore());
                notices.computeIfAbsent(notice, first -> new TreeMap<>()).put(shard, root.loss());
            }
            fences.getOrDefault(shard, new TreeSet<>()).removeAll(end.last().live());
        });
        Map<Notice, PendingAnswer<Void>> sent = new LinkedHashMap<>();
        notices.forEach((notice, shards) -> sent.put(notice, send(notice, shards)));
        sent.forEach((notice, answer) -> {
            Set<ShardId> left = unconfirmed(notice, notices.get(notice), answer);
            if (notice.whole()) {
                left.forEach(shard -> unconfirmed.get(shard).add(notice.owner()));
            }
        });
        lift(rings.keySet());
        return unconfirmed;
    }

    private Set<ShardId> unconfirmed(
            Notice notice, SortedMap<ShardId, Integer> losses, PendingAnswer<Void> answer) {
        if (isNotified(notice.owner(), answer)) {
            singly.answered(notice.owner());
            return Set.of();
        }
        Set<ShardId> left = new TreeSet<>(losses.keySet());
        singly.repeat(
                notice.owner(),
                losses.keySet(),
                shard ->
                        isNotified(
                                        notice.owner(),
                                        send(
                                                notice,
                                                new TreeMap<>(Map.of(shard, losses.get(shard)))))
                                && left.remove(shard));
        return left;
    }

    /** The job goes on no more, at least for now. */
    public void liftAll() {
        lift(List.copyOf(fences.keySet()));
    }

    /** The repair of these shards is over, and no gathering has anything to say. */
    public void lift(Collection<ShardId> over) {
        SortedMap<NodeId, List<ShardId>> byOwner = new TreeMap<>();
        for (ShardId shard : over) {
            for (NodeId owner : fences.getOrDefault(shard, Set.of())) {
                byOwner.computeIfAbsent(owner, id -> new ArrayList<>()).add(shard);
            }
            fences.remove(shard);
        }
        byOwner.forEach((owner, shards) -> {
            for (int from = 0; from < shards.size(); from += LIFTED_AT_ONCE) {
                List<ShardId> some =
                        shards.subList(from, Math.min(shards.size(), from + LIFTED_AT_ONCE));
                if (!lift(owner, some)) {
                    return; // it would not answer for the others either
                }
            }
        });
    }

    private boolean lift(NodeId owner, List<ShardId> shards) {
        SortedMap<ShardId, Integer> whateverWasLost = new TreeMap<>();
        shards.forEach(shard -> whateverWasLost.put(shard, 0));
        return isNotified(owner, send(new Notice(owner, false, Optional.empty()), whateverWasLost));
    }

    private PendingAnswer<Void> send(Notice notice, SortedMap<ShardId, Integer> losses) {
        return owners.sendRingEnded(
                notice.owner(),
                new RingEnded(repairId, losses, notice.whole(), notice.debtsPaidBefore()));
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
