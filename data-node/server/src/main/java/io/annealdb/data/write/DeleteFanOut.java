package io.annealdb.data.write;

import com.google.common.collect.Sets;
import io.annealdb.data.hint.MissedWrites.Kept;
import io.annealdb.data.peer.PeerException;
import io.annealdb.data.peer.ReplicaReply;
import io.annealdb.data.peer.ShardDelete;
import io.annealdb.points.Delete;
import io.annealdb.points.Each;
import io.annealdb.points.NodeId;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.ShardId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * One delete on its way to all its targets, in one call a node and attempt. Each attempt waits for
 * every answer, which the peers' time-out bounds. Where an owner is shadowed, the owners of that
 * shard get the next attempt, under a higher stamp. What some target stored of a superseded
 * attempt, or may have stored, goes to the others too, so that owners end with the same records.
 * For one attempt after the other; not shared.
 */
final class DeleteFanOut {
    private static final int ATTEMPTS_MAX = 8;

    private final WriteMeans means;
    private final long databaseId;
    private final List<DeleteTarget> targets;
    private final SeriesPredicate series;
    private final long minTime;
    private final long maxTime;
    private final long shardsBelow;
    private int attempts;
    private final HeldStamps stamps; // all under way until the very end

    /** Later stamps are above all that these held when they answered. */
    private final Set<DeleteTarget> answered = new HashSet<>();

    private final List<Answer> finished = new ArrayList<>();
    private final Map<Delete, List<DeleteTarget>> toSpread = new LinkedHashMap<>();
    private final List<CompletableFuture<Void>> spreading = new ArrayList<>();

    /**
     * @param targets owners of shards below {@code shardsBelow}, and nodes for the rest
     */
    DeleteFanOut(
            WriteMeans means,
            long databaseId,
            List<DeleteTarget> targets,
            SeriesPredicate series,
            long minTime,
            long maxTime,
            long shardsBelow) {
        this.means = means;
        this.stamps = new HeldStamps(means.underWay());
        this.databaseId = databaseId;
        this.targets = targets;
        this.series = series;
        this.minTime = minTime;
        this.maxTime = maxTime;
        this.shardsBelow = shardsBelow;
    }

    private record Answer(DeleteTarget target, Delete delete, ReplicaReply reply, String trouble) {
        boolean shadowed() {
            return reply instanceof ReplicaReply.Shadowed;
        }

        boolean stored() {
            return reply instanceof ReplicaReply.Stored;
        }

        /**
         * A target that did not answer may have it all the same. One that keeps it for shards to
         * come does so even if a newer shard is shadowed, and other newer shards may have it.
         */
        boolean perhapsStored() {
            return stored() || reply == null || target.shard().isEmpty() && shadowed();
        }

        /** Whether nobody needs to have it there any more. */
        boolean gone() {
            return reply instanceof ReplicaReply.Dropped || reply instanceof ReplicaReply.NotOwner;
        }
    }

    /**
     * The future never fails; whatever is thrown, the stamps are over in the end.
     *
     * @param late whether the client has long given up, and may have written again what a new stamp
     *     would hide
     */
    CompletableFuture<DeleteOutcome> start(BooleanSupplier late) {
        CompletableFuture<DeleteOutcome> outcome;
        try {
            outcome = attempt(targets, late);
        } catch (RuntimeException | Error e) {
            outcome = CompletableFuture.failedFuture(e);
        }
        outcome.whenComplete((decided, failure) ->
                CompletableFuture.allOf(spreading.toArray(CompletableFuture[]::new))
                        .whenComplete((none, trouble) -> stamps.allOver()));
        return outcome.exceptionally(fault ->
                new DeleteOutcome.Failed(
                        "delete failed: "
                                + PeerException.wordsOf(fault)
                                + "; it may still happen. Repeat it."));
    }

    private CompletableFuture<DeleteOutcome> attempt(
            List<DeleteTarget> some, BooleanSupplier late) {
        attempts++;
        Delete delete = new Delete(stamps.begin(), series, minTime, maxTime);
        if (late.getAsBoolean()) { // after the stamp: a freeze may come at any line
            return giveUp("this node was frozen while it ran");
        }
        return send(some, delete, true).thenCompose(answers -> decide(delete, answers, late));
    }

    private CompletableFuture<DeleteOutcome> giveUp(String why) {
        conclude(); // for its hints
        return CompletableFuture.completedFuture(
                new DeleteOutcome.Failed("delete failed: " + why + ". Send it again."));
    }

    /** To this node last: the others work while it waits for its own disk. */
    private CompletableFuture<List<Answer>> send(
            List<DeleteTarget> some, Delete delete, boolean fresh) {
        Map<NodeId, List<DeleteTarget>> byNode =
                new TreeMap<>(
                        Comparator.comparing(means.link()::isSelf)
                                .thenComparing(Comparator.naturalOrder()));
        some.forEach(target ->
                byNode.computeIfAbsent(target.node(), node -> new ArrayList<>()).add(target));
        List<CompletableFuture<Answer>> answers = new ArrayList<>();
        byNode.forEach((node, there) -> {
            Iterator<CompletableFuture<ReplicaReply>> replies =
                    means.link()
                            .send(node, Each.map(there, target -> message(target, delete, fresh)))
                            .iterator();
            there.forEach(target -> answers.add(answer(target, delete, replies.next())));
        });
        return CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new))
                .thenApply(none -> Each.map(answers, CompletableFuture::join));
    }

    private static CompletableFuture<Answer> answer(
            DeleteTarget target, Delete delete, CompletableFuture<ReplicaReply> reply) {
        return reply.handle((given, failure) ->
                new Answer(
                        target,
                        delete,
                        given,
                        failure == null ? "" : PeerException.wordsOf(failure)));
    }

    private ShardDelete message(DeleteTarget target, Delete delete, boolean fresh) {
        return new ShardDelete(
                target.shard(),
                databaseId,
                delete,
                fresh,
                fresh && answered.contains(target),
                target.shard().isPresent() ? 0 : shardsBelow,
                target.ownerEpoch());
    }

    private CompletableFuture<DeleteOutcome> decide(
            Delete delete, List<Answer> answers, BooleanSupplier late) {
        answers.forEach(this::noteClock);
        Predicate<Answer> isSuperseded = superseded(answers);
        List<Answer> superseded = Each.filter(answers, isSuperseded);
        finished.addAll(Each.filter(answers, isSuperseded.negate()));
        if (superseded.isEmpty()) {
            return CompletableFuture.completedFuture(conclude());
        }
        if (answers.stream().anyMatch(Answer::perhapsStored)) {
            toSpread.put(
                    delete,
                    Each.map(Each.filter(superseded, answer -> !answer.stored()), Answer::target));
        }
        return attempts < ATTEMPTS_MAX
                ? attempt(Each.map(superseded, Answer::target), late)
                : giveUp("owners stored newer points each time it was sent");
    }

    private void noteClock(Answer answer) {
        if (answer.reply() instanceof ReplicaReply.Shadowed by) {
            means.stamper().pass(by.clock());
        } else if (answer.reply() instanceof ReplicaReply.ClockAhead) {
            means.stamper().refused();
        }
        if (answer.stored() || answer.shadowed()) {
            answered.add(answer.target());
        }
    }

    /**
     * Those of the shards with a shadowed owner; all, if a node is shadowed for shards to come: any
     * shard that it meets late begins with the next record that it keeps.
     */
    private static Predicate<Answer> superseded(List<Answer> answers) {
        Set<Optional<ShardId>> shards = new HashSet<>();
        Each.filter(answers, Answer::shadowed)
                .forEach(answer -> shards.add(answer.target().shard()));
        return answer ->
                shards.contains(Optional.empty()) || shards.contains(answer.target().shard());
    }

    private DeleteOutcome conclude() {
        Set<ShardId> shards = shardsOf(answer -> true);
        Set<ShardId> reached = shardsOf(answer -> answer.stored() && answer.target().counts());
        reached.addAll(shardsOf(answer -> answer.reply() instanceof ReplicaReply.Dropped));
        // Where an owner has gone, one that was being filled counts in its place.
        Set<ShardId> moved = shardsOf(answer -> answer.reply() instanceof ReplicaReply.NotOwner);
        reached.addAll(Sets.intersection(moved, shardsOf(Answer::stored)));
        Set<String> troubles = new LinkedHashSet<>(); // a node is away for all of its shards alike
        keepMissed(finished).forEach(unkept -> troubles.add(unkept.trouble()));
        spread();
        shards.removeAll(reached);
        if (!shards.isEmpty()) {
            ShardId missed = shards.iterator().next();
            return new DeleteOutcome.Failed(
                    !shardsOf(answer -> !answer.gone()).contains(missed)
                            ? "delete failed: shard " + missed + " has moved meanwhile. Repeat it."
                            : "delete failed: no owner of shard "
                                    + missed
                                    + " answers; it may still happen. Repeat it when one is back.");
        }
        return troubles.isEmpty()
                ? new DeleteOutcome.Deleted(reached.size())
                : new DeleteOutcome.Failed(
                        "delete failed where no hint could be kept: "
                                + String.join(", ", troubles)
                                + "; it may still happen. Repeat it when all are back.");
    }

    private Set<ShardId> shardsOf(Predicate<Answer> which) {
        Set<ShardId> shards = new HashSet<>();
        Each.filter(finished, which)
                .forEach(answer -> answer.target().shard().ifPresent(shards::add));
        return shards;
    }

    /**
     * Keeps hints for the targets that have not stored a delete, with one fsync for all shards of a
     * node.
     *
     * @return those for which no durable hint holds it
     */
    private List<Answer> keepMissed(List<Answer> answers) {
        List<Answer> unkept = new ArrayList<>();
        Map<NodeId, List<Answer>> ofShards = new TreeMap<>();
        for (Answer answer : Each.filter(answers, each -> !each.stored() && !each.gone())) {
            if (answer.target().shard().isPresent()) {
                ofShards.computeIfAbsent(answer.target().node(), node -> new ArrayList<>())
                        .add(answer);
            } else if (!keepForLaterShards(answer)) {
                unkept.add(answer);
            }
        }
        ofShards.forEach((node, missed) -> unkept.addAll(keepForShards(node, missed)));
        return unkept;
    }

    /** It matters only if hints exist. */
    private boolean keepForLaterShards(Answer missed) {
        try {
            means.missed().keep(missed.target().node(), lateMessage(missed));
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * @return as {@link #keepMissed}
     */
    private List<Answer> keepForShards(NodeId node, List<Answer> missed) {
        try {
            Iterator<Kept> kept =
                    means.missed()
                            .keepForShards(node, Each.map(missed, this::lateMessage))
                            .iterator();
            return Each.filter(missed, answer -> kept.next() != Kept.HINT);
        } catch (IOException e) {
            return missed;
        }
    }

    private ShardDelete lateMessage(Answer missed) {
        return message(missed.target(), missed.delete(), false);
    }

    /**
     * Sends records that perhaps only some targets stored to the rest, as they are. To all of the
     * rest: a node that keeps one for shards to come begins with it any shard that it meets late.
     */
    private void spread() {
        toSpread.forEach((delete, rest) ->
                spreading.add(send(rest, delete, false).thenAccept(this::keepMissed)));
    }
}
