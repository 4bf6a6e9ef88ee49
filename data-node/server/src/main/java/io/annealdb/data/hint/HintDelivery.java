package io.annealdb.data.hint;

import io.annealdb.data.hint.HintCalls.Call;
import io.annealdb.data.hint.HintQueue.Batch;
import io.annealdb.data.peer.Peer;
import io.annealdb.data.peer.PeerException;
import io.annealdb.data.peer.PeerHealth;
import io.annealdb.data.peer.ReplicaReply;
import io.annealdb.points.Each;
import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.points.codec.MalformedException;
import io.annealdb.points.time.Scheduler;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Empties the queue of one node: batch by batch, the next one when the node has confirmed the last.
 *
 * <pre>
 *   IDLE ── a hint comes ─▶ BLOCKED ── pause over, or the node is heard ─▶ SENDING ─▶ IDLE, when empty
 *                              ▲                                              │
 *                              └──────── no answer: a longer pause ───────────┘
 * </pre>
 *
 * At most one step runs at a time; {@code this} guards state.
 */
final class HintDelivery {
    private static final Logger LOG = LoggerFactory.getLogger(HintDelivery.class);

    /** Of refused hints that one turn writes again, on its way to those after them. */
    private static final long REQUEUED_BYTES_MAX = 64L << 20;

    /** A node whose disk hangs keeps a delivery slot for so many write timeouts. */
    private static final int TIMEOUTS_MAX = 32;

    enum State {
        IDLE,
        SENDING,
        BLOCKED;

        String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** What becomes of hints that are not sent. */
    interface Unsent {
        /** Whether meta has dropped that shard, or the database, and does not remember it. */
        boolean dropped(Hint hint);

        /** Whether meta has removed the node: it never comes back. */
        boolean removed(NodeId node);

        /**
         * Keeps durably, for the other owners of now, what was meant for those of an earlier epoch:
         * it may be the only copy.
         *
         * @return for each hint the epoch of the owners under which the node itself is to have it,
         *     that of the hint if the image here knows no later one; empty if the node owns the
         *     shard no more
         * @throws IOException if it does not, and no queue has room for a hint that was the
         *     acknowledgement of a write
         */
        List<OptionalLong> sendOn(NodeId node, List<Hint> hints) throws IOException;

        /** Whether a repair can bring all that the hint would. */
        boolean canBecomeDebt(Hint hint);

        /** Notes durably that hints were given up. */
        void owed(NodeId node, List<Hint> hints, Debt.Why why) throws IOException;

        /** Keeps durably, and apart, a hint whose shard has settled above its stamp. */
        void settledAbove(NodeId node, Hint hint) throws IOException;
    }

    /**
     * @param bytesPerSecondMax 0 is unlimited
     */
    record Pace(
            Duration retry,
            Duration retryMax,
            Duration ageMax,
            long bytesPerSecondMax,
            long batchBytes) {}

    private final HintQueue queue;
    private final Supplier<Peer> peer;
    private final NodeId node;
    private final Supplier<String> name;
    private final PeerHealth health;
    private final Unsent unsent;
    private final Pace pace;
    private final InstantSource clock;
    private final RandomGenerator random;
    private final Scheduler scheduler;
    private final HintCounters counters;
    private final DeliverySlots slots;
    private final Map<ShardId, Long> settled = new HashMap<>(); // as the node says; one step's own
    private final LastingRefusals refusals; // one step's own
    private final List<Hint> refused = new ArrayList<>(); // of the batch; one step's own
    private long requeuedBytes; // of refused hints in this turn; one step's own

    /**
     * How many write timeouts a batch may take; doubles whenever one runs out, until the queue is
     * empty. Else a batch that a slow link cannot carry in time is sent for ever. One step's own.
     */
    private int timeouts = 1;

    private State state = State.IDLE;
    private Optional<Scheduler.Task> pause = Optional.empty();
    private int failures;
    private boolean closed;

    HintDelivery(
            HintQueue queue,
            Supplier<Peer> peer,
            NodeId node,
            Supplier<String> name,
            PeerHealth health,
            Unsent unsent,
            Pace pace,
            InstantSource clock,
            RandomGenerator random,
            Scheduler scheduler,
            HintCounters counters,
            DeliverySlots slots) {
        this.queue = queue;
        this.peer = peer;
        this.node = node;
        this.name = name;
        this.health = health;
        this.unsent = unsent;
        this.pace = pace;
        this.clock = clock;
        this.random = random;
        this.scheduler = scheduler;
        this.counters = counters;
        this.slots = slots;
        this.refusals = new LastingRefusals(name, clock, pace.retryMax);
    }

    synchronized State state() {
        return state;
    }

    /** Something was appended: it is tried after a pause, since the node has just failed. */
    synchronized void appended() {
        if (state == State.IDLE && !closed) {
            state = State.BLOCKED;
            pause = Optional.of(scheduler.after(pauseAfter(0), this::begin));
        }
    }

    /** The node answers again: no need to wait. */
    synchronized void returned() {
        failures = 0;
        if (state == State.BLOCKED && pause.isPresent() && !closed) {
            pause.get().cancel();
            pause = Optional.of(scheduler.after(Duration.ZERO, this::begin));
        }
    }

    synchronized void close() {
        closed = true;
        pause.ifPresent(Scheduler.Task::cancel);
        pause = Optional.empty();
    }

    private void begin() {
        synchronized (this) {
            if (closed || state != State.BLOCKED || pause.isEmpty()) {
                return;
            }
            pause = Optional.empty();
        }
        slots.take(() -> {
            synchronized (this) {
                state = State.SENDING;
            }
            step();
        });
    }

    /** One of the things that a turn consists of. */
    private interface Part {
        void run() throws IOException;
    }

    /**
     * All that a turn does, on whatever thread, runs in here: whatever it throws, the slot is given
     * back, and the hints are tried again after a pause.
     */
    private void guarded(Part part) {
        try {
            part.run();
        } catch (IOException | RuntimeException | Error e) {
            LOG.warn("Hints for {} cannot be delivered just now: {}", name.get(), e.toString());
            failed(e.toString());
        }
    }

    /** Sends one batch; what comes of it schedules the next step. */
    private void step() {
        guarded(() -> {
            if (over()) {
                return;
            }
            long now = clock.millis();
            Batch batch = queue.next(pace.batchBytes, expiredBefore(now));
            if (batch.isEmpty()) {
                emptied();
                return;
            }
            expire(wanted(batch.expired()), now);
            send(batch, batch.hints());
        });
    }

    /**
     * Old hints are delivered to a node that takes them: it is this node that was away, and debts
     * would put healthy copies on a level with its own stale ones.
     */
    private long expiredBefore(long now) {
        boolean live = health.live(node);
        synchronized (this) {
            return live && failures == 0 ? Long.MIN_VALUE : now - pace.ageMax.toMillis();
        }
    }

    /**
     * A delete for shards to come waits on: the node may hold points without a shard that it hides,
     * and these never expire (rules.md D2).
     */
    private void expire(List<Hint> hints, long now) throws IOException {
        unsent.owed(node, Each.filter(hints, hint -> hint.shard() != 0), Debt.Why.EXPIRED);
        queue.appendAgain(
                Each.map(Each.filter(hints, hint -> hint.shard() == 0), hint -> hint.renewed(now)));
    }

    private synchronized boolean over() {
        if (closed) {
            endTurn();
        }
        return closed;
    }

    /** Under the lock. */
    private void endTurn() {
        state = State.BLOCKED;
        settled.clear();
        refused.clear();
        requeuedBytes = 0;
        slots.release();
    }

    /** Without those that nobody needs any more, and those that must not be stored any more. */
    private List<Hint> wanted(List<Hint> hints) throws IOException {
        boolean removed = unsent.removed(node);
        List<Hint> wanted = new ArrayList<>();
        List<Hint> forOthers = new ArrayList<>();
        for (Hint hint : hints) {
            if (unsent.dropped(hint)) {
                counters.discarded.mark();
            } else if (removed && hint.shard() == 0) {
                counters.discarded.mark(); // kept for shards that it will never get
            } else if (removed) {
                forOthers.add(hint);
            } else if (hint.shard() != 0
                    && atOrBelow(hint, settled.get(new ShardId(hint.shard())))) {
                unsent.settledAbove(node, hint);
                counters.aside.mark();
            } else {
                wanted.add(hint);
            }
        }
        counters.discarded.mark(
                unsent.sendOn(node, forOthers).stream().filter(OptionalLong::isPresent).count());
        return wanted;
    }

    private static boolean atOrBelow(Hint hint, Long hlc) {
        return hlc != null && Long.compareUnsigned(hint.hlc(), hlc) <= 0;
    }

    /**
     * @param left hints of the batch that nobody has taken yet
     */
    private void send(Batch batch, List<Hint> left) throws IOException {
        List<Hint> hints = wanted(left);
        if (hints.isEmpty()) {
            done(batch, Duration.ZERO);
            return;
        }
        if (!health.live(node)) {
            failed(health.trouble(node));
            return;
        }
        if (cut(batch)) {
            scheduler.execute(this::step);
            return;
        }
        Duration atRate = atRate(batch.bytes());
        List<Call> calls =
                slots.alone(() -> HintCalls.send(peer.get(), hints, timeouts, this::unreadable));
        CompletableFuture.allOf(calls.stream().map(Call::reply).toArray(CompletableFuture[]::new))
                .whenComplete((none, failure) -> guarded(() -> ended(batch, calls, atRate)));
    }

    private void ended(Batch batch, List<Call> calls, Duration atRate) throws IOException {
        List<Call> answered = new ArrayList<>();
        Set<Long> failing = new HashSet<>();
        Optional<Throwable> passing = Optional.empty();
        for (Call call : calls) {
            Throwable failure = call.reply().handle((reply, thrown) -> thrown).join();
            if (failure == null) {
                answered.add(call);
                continue;
            }
            failing.add(call.shard());
            if (refusals.isLasting(call.shard(), failure)) {
                refused.addAll(call.hints());
            } else if (passing.isEmpty()) {
                passing = Optional.of(failure);
            }
        }
        answered.stream()
                .map(Call::shard)
                .filter(shard -> !failing.contains(shard))
                .forEach(refusals::answered);
        if (passing.isPresent()) {
            callFailed(passing.get());
        } else {
            answered(batch, answered, atRate);
        }
    }

    /** Makes debts of hints that the node keeps refusing; the rest goes to the end of the queue. */
    private void takeRefusedOutOfTheWay() throws IOException {
        Map<Boolean, List<Hint>> asDebt =
                refused.stream().collect(Collectors.partitioningBy(unsent::canBecomeDebt));
        unsent.owed(node, asDebt.get(true), Debt.Why.NOT_HINTED);
        requeuedBytes += queue.appendAgain(asDebt.get(false));
        refused.clear();
    }

    /** One that is no hint is sent as it is, and noted there. */
    private boolean cut(Batch batch) throws IOException {
        try {
            return slots.alone(() -> queue.cut(batch));
        } catch (MalformedException e) {
            return false;
        }
    }

    private void unreadable(Hint hint, String why) throws IOException {
        LOG.error("A hint for {} is no hint: {}", name.get(), why);
        unsent.owed(node, List.of(hint), Debt.Why.CORRUPT);
    }

    private void answered(Batch batch, List<Call> calls, Duration atRate) throws IOException {
        health.answered(node);
        List<Hint> left = new ArrayList<>();
        long discarded = 0;
        for (Call call : calls) {
            ReplicaReply reply = call.reply().join();
            if (reply instanceof ReplicaReply.Shadowed by) {
                if (call.hints().stream().noneMatch(hint -> atOrBelow(hint, by.clock()))) {
                    failed("it refuses what is stamped above " + by.clock());
                    return;
                }
                settled.put(new ShardId(call.shard()), by.clock());
                left.addAll(call.hints());
            } else if (reply instanceof ReplicaReply.NotOwner) {
                Iterator<OptionalLong> epochs = unsent.sendOn(node, call.hints()).iterator();
                for (Hint hint : call.hints()) {
                    OptionalLong epoch = epochs.next();
                    if (epoch.isEmpty()) {
                        continue;
                    }
                    if (epoch.getAsLong() <= hint.ownerEpoch()) {
                        failed("a newer image has other owners of shard " + hint.shard());
                        return;
                    }
                    left.add(hint.forOwners(hint.atMillis(), epoch.getAsLong()));
                }
            } else if (!(reply instanceof ReplicaReply.Stored)) {
                discarded++;
            }
        }
        if (!left.isEmpty()) {
            scheduler.execute(() -> guarded(() -> sendLeft(batch, left)));
            return;
        }
        if (refused.isEmpty() && requeuedBytes == 0) {
            synchronized (this) {
                failures = 0;
            }
        }
        counters.discarded.mark(discarded);
        counters.sent.mark(batch.points() - Each.sum(refused, Hint::points));
        done(batch, atRate);
    }

    /** Under the epoch of now, and without what has to be set aside. */
    private void sendLeft(Batch batch, List<Hint> left) throws IOException {
        if (!over()) {
            send(batch, left);
        }
    }

    private void callFailed(Throwable failure) {
        if (PeerException.causeOf(failure) instanceof PeerException peerFailure) {
            if (peerFailure.kind() == PeerException.Kind.TIMED_OUT) {
                timeouts = Math.min(TIMEOUTS_MAX, 2 * timeouts);
            }
            health.failed(peerFailure);
        }
        failed(PeerException.wordsOf(failure));
    }

    private Duration atRate(long bytes) {
        return pace.bytesPerSecondMax == 0
                ? Duration.ZERO
                : Duration.ofNanos((long) (bytes * 1e9 / pace.bytesPerSecondMax));
    }

    private void done(Batch batch, Duration wait) throws IOException {
        takeRefusedOutOfTheWay();
        queue.confirm(batch);
        if (requeuedBytes > 0 && requeuedBytes >= Math.min(queue.bytes(), REQUEUED_BYTES_MAX)) {
            failed("it cannot store what waits"); // a pause, or the queue would go round and round
            return;
        }
        scheduler.after(wait, this::step);
    }

    private synchronized void emptied() {
        endTurn();
        failures = 0;
        timeouts = 1;
        state = State.IDLE;
        if (queue.bytes() > 0) {
            appended();
        }
    }

    /** The turn is over; the next one comes after a longer pause. */
    private synchronized void failed(String why) {
        if (state != State.SENDING) {
            return; // it was over before
        }
        counters.failed.mark();
        LOG.debug("hints for node {} wait: {}", node, why);
        endTurn();
        if (!closed) {
            pause = Optional.of(scheduler.after(pauseAfter(failures++), this::begin));
        }
    }

    /** Doubles with each failure up to the longest pause; a quarter is left to chance. */
    private Duration pauseAfter(int failed) {
        long full =
                Math.min(
                        pace.retryMax.toNanos(),
                        pace.retry.toNanos() << Math.min(failed, 20) & Long.MAX_VALUE);
        return Duration.ofNanos((long) (full * (0.75 + random.nextDouble() * 0.25)));
    }
}
