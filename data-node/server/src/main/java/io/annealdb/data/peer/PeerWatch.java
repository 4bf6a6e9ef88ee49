package io.annealdb.data.peer;

import com.google.common.collect.Sets;
import io.annealdb.image.ClusterImage;
import io.annealdb.image.DataNodeInfo;
import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.points.time.Scheduler;
import java.io.Closeable;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Asks the peers what waits there for this node. So it learns whether this node is behind (rules.md
 * O3), which copies have debts, and which of the peers that were away are back.
 */
public final class PeerWatch implements Closeable {
    private static final Duration TICK = Duration.ofSeconds(1);

    /** How often a peer that has said "nothing waits" is asked again. */
    private static final Duration ASK_AGAIN = Duration.ofSeconds(5);

    /** Only a node that was frozen has an older confirmation: hints have piled up meanwhile. */
    private static final Duration CONFIRMED_MAX = Duration.ofSeconds(15);

    /** A confirmation counts if it was asked for in a later millisecond. */
    private static final Duration NEXT_MILLI = Duration.ofMillis(2);

    /** Enough for a peer that has come back to answer the call under way. */
    private static final Duration BRIEF_LOOK = Duration.ofMillis(200);

    private static final long NEVER = Long.MIN_VALUE;

    private static final class Asked {
        /** When it was last asked, if it has answered that nothing waits; else never. */
        long confirmedMillis = NEVER;

        /** Some call was made, answered or not. */
        boolean tried;

        /** Ends with the call that is under way, or has ended with the last. */
        CompletableFuture<Void> asking = CompletableFuture.completedFuture(null);

        long atMillis;

        /** Since when it has not answered; never, if it has the last time. */
        long silentSince = NEVER;

        /** Calls in a row that have timed out. */
        int timeouts;
    }

    /**
     * @param then the image as the peer named them: a later certificate has paid a debt
     */
    private record Debts(Set<OwedCopy> copies, ClusterImage then) {
        boolean has(ShardId shard, NodeId owner, ClusterImage now) {
            return copies.contains(new OwedCopy(shard, owner))
                    && now.certificate(shard)
                            .filter(last -> then.certificate(shard).map(last::isAfter).orElse(true))
                            .isEmpty();
        }
    }

    private final NodeId self;
    private final Supplier<ClusterImage> image;
    private final Function<NodeId, Set<NodeId>> hintTargets;
    private final Supplier<Set<NodeId>> livingByMeta;
    private final Peers peers;
    private final PeerHealth health;
    private final Scheduler scheduler;
    private final InstantSource clock;
    private final Map<NodeId, Asked> asked = new HashMap<>(); // guarded by itself

    /**
     * When shards were filled, until all peers have confirmed later that nothing waits: before,
     * writes were acknowledged without this node. Guarded as the above.
     */
    private final Map<ShardId, Long> filled = new HashMap<>();

    /** What each peer has named last, if anything; it stays while the peer is away. */
    private final Map<NodeId, Debts> debts = new ConcurrentHashMap<>();

    private final AtomicBoolean confirming = new AtomicBoolean();
    private Optional<Scheduler.Task> ticking = Optional.empty();

    /**
     * @param hintTargets for whom a peer keeps hints, as meta says; none if meta sees it dead
     */
    public PeerWatch(
            NodeId self,
            Supplier<ClusterImage> image,
            Function<NodeId, Set<NodeId>> hintTargets,
            Supplier<Set<NodeId>> livingByMeta,
            Peers peers,
            PeerHealth health,
            Scheduler scheduler,
            InstantSource clock) {
        this.self = self;
        this.image = image;
        this.hintTargets = hintTargets;
        this.livingByMeta = livingByMeta;
        this.peers = peers;
        this.health = health;
        this.scheduler = scheduler;
        this.clock = clock;
    }

    public synchronized void start() {
        tick();
        ticking = Optional.of(scheduler.every(TICK, this::tick));
    }

    private List<NodeId> others() {
        return image.get().dataNodes().stream()
                .map(DataNodeInfo::id)
                .filter(node -> !node.equals(self))
                .toList();
    }

    private void tick() {
        synchronized (asked) {
            filled.values()
                    .removeIf(at ->
                            others().stream()
                                    .map(asked::get)
                                    .allMatch(
                                            state -> state != null && state.confirmedMillis > at));
        }
        debts.keySet().retainAll(others());
        for (NodeId node : others()) {
            boolean due;
            synchronized (asked) {
                Asked state = asked.computeIfAbsent(node, n -> new Asked());
                long age = clock.millis() - state.atMillis;
                due =
                        state.confirmedMillis == NEVER
                                || !health.live(node)
                                || age >= ASK_AGAIN.toMillis()
                                || filled.values().stream()
                                        .anyMatch(at -> state.confirmedMillis <= at);
            }
            if (due) {
                ask(node);
            }
        }
        if (!health.live(self)) {
            ask(self); // a lost call to itself must not hold back its own hints for ever
        }
    }

    /** A peer that counted as away has called: look whether it can be called too. */
    public void heardFrom(NodeId node) {
        if (!health.live(node)) {
            ask(node);
        }
    }

    /**
     * Looks now whether a peer that counts as away is back; for a caller that cannot do without it.
     *
     * @return ends when the peer has answered or its time for that is over; {@link PeerHealth} then
     *     has the result
     */
    public CompletableFuture<Void> look(NodeId node) {
        return ask(node);
    }

    /**
     * As {@link #look}, for the many writes that need a peer: one whose calls time out again and
     * again is waited for a moment only.
     */
    public CompletableFuture<Void> lookBriefly(NodeId node) {
        CompletableFuture<Void> looked = ask(node).copy();
        synchronized (asked) {
            if (asked.get(node).timeouts > 1) {
                scheduler.after(BRIEF_LOOK, () -> looked.complete(null));
            }
        }
        return looked;
    }

    /**
     * This node's copy of a shard is whole from now on, and may be read once the peers have
     * confirmed. They are asked at once: the owner that it replaces is about to step back.
     */
    public void filled(ShardId shard) {
        synchronized (asked) {
            filled.put(shard, clock.millis());
        }
        if (confirming.compareAndSet(false, true)) {
            scheduler.after(
                    NEXT_MILLI,
                    () -> {
                        confirming.set(false);
                        others().forEach(this::ask);
                    });
        }
    }

    /** As {@link #behind()}, for the copy of a shard. */
    public List<NodeId> behind(ShardId shard) {
        synchronized (asked) {
            return notConfirmedAfter(filled.getOrDefault(shard, NEVER));
        }
    }

    /** Whether a peer has a debt for a copy, as of some seconds ago. */
    public boolean isOwed(ShardId shard, NodeId owner) {
        return !debts.isEmpty()
                && debts.values().stream().anyMatch(owed -> owed.has(shard, owner, image.get()));
    }

    private CompletableFuture<Void> ask(NodeId node) {
        CompletableFuture<Void> ended = new CompletableFuture<>();
        long began = clock.millis();
        synchronized (asked) {
            Asked state = asked.computeIfAbsent(node, n -> new Asked());
            if (!state.asking.isDone()) {
                return state.asking;
            }
            state.asking = ended;
            state.atMillis = clock.millis();
        }
        scheduler.execute(() -> {
            try {
                call(node, began);
            } finally {
                ended.complete(null);
            }
        });
        return ended;
    }

    /**
     * A peer is noted as confirmed before it counts as live, and as away before it is unconfirmed:
     * a query in between would take this node's copies for behind.
     */
    private void call(NodeId node, long began) {
        HintsWaiting waiting;
        try {
            waiting = peers.peer(node).hintsForMe();
        } catch (PeerException e) {
            health.failed(e);
            noteUnanswered(node, began, e.kind() == PeerException.Kind.TIMED_OUT);
            return;
        }
        if (waiting.debts().isEmpty()) {
            debts.remove(node);
        } else {
            debts.put(node, new Debts(waiting.debts(), image.get()));
        }
        synchronized (asked) {
            Asked state = asked.get(node);
            state.tried = true;
            state.timeouts = 0;
            state.silentSince = NEVER;
            state.confirmedMillis = waiting.none() ? began : NEVER;
        }
        health.answered(node);
    }

    private void noteUnanswered(NodeId node, long began, boolean timedOut) {
        synchronized (asked) {
            Asked state = asked.get(node);
            state.tried = true;
            state.timeouts = timedOut ? state.timeouts + 1 : 0;
            state.silentSince = state.silentSince == NEVER ? began : state.silentSince;
            state.confirmedMillis = NEVER;
        }
    }

    /**
     * The live peers that have not said that nothing waits there for this node; while there is one,
     * this node's copies may lack acknowledged points.
     */
    public List<NodeId> behind() {
        synchronized (asked) {
            return notConfirmedAfter(NEVER);
        }
    }

    private List<NodeId> notConfirmedAfter(long millis) {
        long after = Math.max(millis, clock.millis() - CONFIRMED_MAX.toMillis());
        List<NodeId> unconfirmed = new ArrayList<>();
        for (DataNodeInfo node : image.get().dataNodes()) {
            Asked state = asked.get(node.id());
            boolean confirmed =
                    state != null
                            && state.tried
                            && (state.confirmedMillis > after || isGone(node.id(), state));
            if (!confirmed && !node.id().equals(self)) {
                unconfirmed.add(node.id());
            }
        }
        return unconfirmed;
    }

    /** A peer that does not answer, unless a cut in the network keeps its hints from this node. */
    private boolean isGone(NodeId node, Asked state) {
        boolean longSilent =
                state.silentSince != NEVER
                        && clock.millis() - state.silentSince > CONFIRMED_MAX.toMillis();
        return !health.live(node) && !(longSilent && isCutOffFromHints(node));
    }

    /**
     * For the majority a peer that reaches hardly anybody is as a dead one: it must not make all
     * their answers incomplete.
     */
    private boolean isCutOffFromHints(NodeId holder) {
        Set<NodeId> targets = hintTargets.apply(holder);
        Set<NodeId> living = livingByMeta.get();
        boolean isolated = 2 * Sets.intersection(targets, living).size() > living.size() - 1;
        return targets.contains(self) && !(isolated && health.isInMajority(self, living));
    }

    @Override
    public synchronized void close() {
        ticking.ifPresent(Scheduler.Task::cancel);
    }
}
