package io.annealdb.repair.roots;

import io.annealdb.points.Each;
import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.repair.compare.Sleeper;
import io.annealdb.repair.owner.OwnerRoot;
import io.annealdb.repair.owner.OwnerRoots;
import io.annealdb.repair.owner.OwnerSet;
import io.annealdb.repair.owner.OwnerUnavailableException;
import io.annealdb.repair.owner.Owners;
import io.annealdb.repair.owner.PendingAnswer;
import io.annealdb.repair.owner.RootsQuestion;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks owners for their roots. An owner that does not answer is asked once more after a pause, for
 * it may just be starting; a job does so once, and not for each of the owner's shards. For one
 * thread.
 */
public final class RootGatherer {
    private static final Logger log = LoggerFactory.getLogger(RootGatherer.class);

    private final Owners owners;
    private final RingEnds ends;
    private final Sleeper sleeper;
    private final Duration pause;
    private final SingleCalls singly = new SingleCalls();
    private long bytes;

    /** Those that did not answer after the pause, and have not since. */
    private final Set<NodeId> away = new HashSet<>();

    /**
     * @param ends is notified of each fence that is set
     */
    public RootGatherer(
            Owners owners, RingEnds ends, Sleeper sleeper, Duration pause, long bytesBefore) {
        this.owners = owners;
        this.ends = ends;
        this.sleeper = sleeper;
        this.pause = pause;
        this.bytes = bytesBefore;
    }

    /** Bytes of all messages so far, with those of earlier leaders. */
    public long bytes() {
        return bytes;
    }

    /** Roots of several shards, a call an owner, all at once. */
    public Map<ShardId, Gathering> gather(GatherOrder order) throws InterruptedException {
        return gatherings(order, answers(order));
    }

    /** The same, where an owner's silence ends the repair of a shard: see {@link SingleCalls}. */
    public Map<ShardId, Gathering> gatherForRings(GatherOrder order) throws InterruptedException {
        Map<NodeId, OwnerRoots> answers = answers(order);
        answers.keySet().forEach(singly::answered);
        order.questions()
                .forEach((owner, question) ->
                        answers.computeIfAbsent(owner, failed -> askSingly(failed, question)));
        return gatherings(order, answers);
    }

    private OwnerRoots askSingly(NodeId owner, RootsQuestion all) {
        Map<ShardId, OwnerRoot> roots = new HashMap<>();
        Set<ShardId> summing = new HashSet<>();
        singly.repeat(
                owner,
                all.shards(),
                shard -> {
                    RootsQuestion one =
                            new RootsQuestion(
                                    List.of(shard),
                                    all.at(),
                                    all.repairId(),
                                    all.withSettledCells());
                    OwnerRoots answer = ask(Map.of(owner, one)).get(owner);
                    if (answer != null) {
                        roots.putAll(answer.byShard());
                        summing.addAll(answer.summing());
                    }
                    return answer != null;
                });
        return new OwnerRoots(roots, summing, 0);
    }

    private Map<NodeId, OwnerRoots> answers(GatherOrder order) throws InterruptedException {
        SortedMap<NodeId, RootsQuestion> asked = order.questions();
        Map<NodeId, OwnerRoots> answers = ask(asked);
        asked.keySet().removeIf(owner -> answers.containsKey(owner) || away.contains(owner));
        if (!asked.isEmpty()) {
            sleeper.sleep(pause);
            answers.putAll(ask(asked));
            away.addAll(asked.keySet());
        }
        away.removeAll(answers.keySet());
        return answers;
    }

    private static Map<ShardId, Gathering> gatherings(
            GatherOrder order, Map<NodeId, OwnerRoots> answers) {
        Map<ShardId, Gathering> gathered = new LinkedHashMap<>();
        order.shards()
                .keySet()
                .forEach(shard -> gathered.put(shard, gathering(order, shard, answers)));
        return gathered;
    }

    private static Gathering gathering(
            GatherOrder order, ShardId shard, Map<NodeId, OwnerRoots> answers) {
        OwnerSet owners = order.shards().get(shard);
        SortedMap<NodeId, OwnerRoot> roots = new TreeMap<>();
        Set<NodeId> summing = new TreeSet<>();
        for (NodeId owner : Each.filter(owners.owners(), answers::containsKey)) {
            OwnerRoots answer = answers.get(owner);
            if (answer.byShard().containsKey(shard)) {
                roots.put(owner, answer.byShard().get(shard));
            } else if (answer.summing().contains(shard)) {
                summing.add(owner);
            }
        }
        return new Gathering(owners, order.at(), order.leftOut(shard), roots, summing);
    }

    private Map<NodeId, OwnerRoots> ask(Map<NodeId, RootsQuestion> asked) {
        Map<NodeId, PendingAnswer<OwnerRoots>> pending = new HashMap<>();
        asked.forEach((owner, question) -> pending.put(owner, owners.askRoots(owner, question)));
        Map<NodeId, OwnerRoots> answers = new HashMap<>();
        asked.forEach((owner, question) -> {
            try {
                OwnerRoots answer = pending.get(owner).receive();
                bytes += answer.messageBytes();
                answers.put(owner, answer);
            } catch (OwnerUnavailableException e) {
                if (!away.contains(owner)) {
                    log.info("node {} does not answer for its roots: {}", owner, e.getMessage());
                }
            }
            if (question.fenced()) {
                ends.fenced(owner, question); // also if its answer was lost
            }
        });
        return answers;
    }
}
