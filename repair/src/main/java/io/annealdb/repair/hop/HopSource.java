package io.annealdb.repair.hop;

import io.annealdb.points.Delete;
import io.annealdb.points.digest.CellSet;
import io.annealdb.points.digest.DigestGrid;
import io.annealdb.points.digest.ItemHash;
import io.annealdb.points.digest.SeriesCount;
import io.annealdb.points.digest.SettledCells;
import io.annealdb.points.digest.ShardRoot;
import io.annealdb.repair.compare.DifferenceListener;
import io.annealdb.repair.compare.HopDifference;
import io.annealdb.repair.compare.HopMonitor;
import io.annealdb.repair.compare.HopOutcome;
import io.annealdb.repair.compare.ReplicaHealth;
import io.annealdb.repair.compare.ReplicaSnapshot;
import io.annealdb.repair.compare.ShardReplica;
import io.annealdb.repair.compare.Successor;
import io.annealdb.repair.compare.Throttle;
import io.annealdb.repair.hop.HopMeter.HopCancelledException;
import io.annealdb.repair.job.HopFound;
import io.annealdb.repair.job.HopPhase;
import io.annealdb.repair.job.HopReport;
import io.annealdb.repair.message.Answer;
import io.annealdb.repair.message.Capability;
import io.annealdb.repair.message.Question;
import io.annealdb.repair.owner.RootsQuestion;
import io.annealdb.repair.ring.Hop;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Runs one hop, at its source: compares with the successor, exchanges deletes, then sends exactly
 * the values that the successor lacks or holds under a lower stamp. Afterwards the successor holds
 * all that the source's snapshot shows. Once only, and for one thread.
 */
public final class HopSource {
    /** Deletes may be written while two owners exchange them; then points go all the same. */
    private static final int DELETE_ROUNDS_MAX = 3;

    /** So many may take minutes as rows, and seconds as files. */
    static final long MISSED_VALUES_FOR_FILES = 20_000_000;

    /** What is told of settled cells at once: a single R, as most shards have it. */
    private static final int SETTLED_BYTES_MAX = 16;

    /** Windows or buckets, a bit each. */
    private static final long ALL = -1;

    private static final int SALT_MASK = 0x3FFF; // two bytes in a message

    private final ShardReplica own;
    private final Successor successor;
    private final Throttle throttle;
    private final HopMeter meter;
    private final HopTalk talk;
    private final ItemHash hash;
    private final int salt;
    private final SliceExchange.Thresholds slicing;
    private final long orderedPointsMax;
    private SettledCells successorsSettled = SettledCells.NONE; // until it has told
    private ReplicaHealth successorsHealth = ReplicaHealth.UNKNOWN; // as of a dry run
    private boolean contentDiffers; // the same
    private boolean tellsSettled; // however many bytes it takes
    private boolean filesOffered;

    /** To be tried in turn, until the successor takes one; an empty one is of all files. */
    private final List<Optional<Predicate<DigestGrid>>> copies = new ArrayList<>();

    public HopSource(
            Hop hop,
            ShardReplica own,
            Successor successor,
            Throttle throttle,
            InstantSource clock,
            HopMonitor progress) {
        this(
                hop,
                own,
                successor,
                throttle,
                clock,
                progress,
                SliceExchange.Thresholds.DEFAULT,
                PayloadMeter.POINTS_MAX);
    }

    HopSource(
            Hop hop,
            ShardReplica own,
            Successor successor,
            Throttle throttle,
            InstantSource clock,
            HopMonitor progress,
            SliceExchange.Thresholds slicing,
            long orderedPointsMax) {
        this.slicing = slicing;
        this.orderedPointsMax = orderedPointsMax;
        this.own = own;
        this.successor = successor;
        this.throttle = throttle;
        this.meter = new HopMeter(hop, clock, progress);
        this.talk = new HopTalk(successor, meter);
        this.hash = new ItemHash(own.grid().key());
        this.salt = (int) ItemHash.mix(clock.millis()) & SALT_MASK;
    }

    /**
     * Compares and sends what the successor lacks.
     *
     * @return the report: verified, skipped if both were equal, or abandoned if it was cancelled
     * @throws IOException if one of the two nodes could not go on; what was sent stays
     */
    public HopReport run() throws IOException {
        return run(List.of());
    }

    /** A large copy, which may be summed for minutes after it has received files or a delete. */
    @FunctionalInterface
    public interface Summing {
        /** Waits for less than the deadline of a call; false once the copy is summed. */
        boolean continues();
    }

    /** The same, and these sums are awaited before the copies are compared again. */
    public HopReport run(List<Summing> sums) throws IOException {
        meter.enter(HopPhase.COMPARING);
        try {
            for (int round = 0; !compareAndSend(round >= DELETE_ROUNDS_MAX); round++) {
                copyFiles();
                for (Summing sum : sums) {
                    await(sum);
                }
            }
        } catch (HopCancelledException e) {
            meter.enter(HopPhase.ABANDONED);
            return meter.report().noted("cancelled");
        }
        return meter.report();
    }

    /** A full wait counts as a round trip, which shows the coordinator that the hop lives. */
    private void await(Summing sum) throws HopCancelledException {
        for (int calls = 0; calls < RootsQuestion.SUMMING_CALLS_MAX && sum.continues(); calls++) {
            meter.checkCancelled();
            meter.roundTrip(0, 0);
        }
    }

    /** Whether the hop is over; else the replicas are compared anew, after the planned copies. */
    private boolean compareAndSend(boolean contentOnly) throws IOException {
        try (ReplicaSnapshot snapshot = own.snapshot()) {
            Answer answer = compare(snapshot, contentOnly);
            if (answer instanceof Answer.Equal) {
                boolean sent =
                        meter.phase() == HopPhase.STREAMING || meter.report().payloadBytes() > 0;
                meter.enter(sent ? HopPhase.VERIFIED : HopPhase.SKIPPED);
                return true;
            } else if (answer instanceof Answer.DeletesDiffer differ) {
                planCopies(snapshot, differ.health(), differ.values(), false);
                if (copies.isEmpty()) {
                    successorsSettled = differ.settled();
                    exchangeDeletes(snapshot.deletes(successorsSettled), differ.page());
                }
                return false;
            } else if (answer instanceof Answer.ContentDiffers differ) {
                planCopies(snapshot, differ.health(), differ.values(), !contentOnly);
                if (!copies.isEmpty()) {
                    return false;
                }
                try (RowSender sender = new RowSender(successor, throttle, meter)) {
                    exchange(snapshot, differ, CellSet.ALL, sender, false, List.of(), List.of());
                    sender.finish();
                }
                meter.enter(HopPhase.VERIFIED);
                return true;
            }
            throw new IOException("the successor answered " + answer + " to a comparison");
        }
    }

    private Answer compare(ReplicaSnapshot snapshot, boolean contentOnly) throws IOException {
        Answer answer = talk.ask(question(snapshot, contentOnly));
        if (answer instanceof Answer.SettledDiffers differ) {
            successorsSettled = differ.settled();
            tellsSettled = true;
            answer = talk.ask(question(snapshot, contentOnly));
        }
        return answer;
    }

    /** With the deletes above the higher settled values, once the successor has told its own. */
    private Question.Compare question(ReplicaSnapshot snapshot, boolean contentOnly)
            throws IOException {
        ShardRoot root = snapshot.root(successorsSettled);
        SettledCells settled = snapshot.settled();
        return tellsSettled || settled.encode().length <= SETTLED_BYTES_MAX
                ? new Question.Compare(salt, root, contentOnly, settled)
                : new Question.Compare(salt, root, contentOnly, SettledCells.NONE, settled.hash());
    }

    private long values(ReplicaSnapshot snapshot) throws IOException {
        return snapshot.root(successorsSettled).content().values();
    }

    /**
     * Which files to offer, if any: those that a successor misses much of, else all if it has lost
     * the shard and little of it since.
     *
     * @param sameDeletes whether both have counted their values under the same
     */
    private void planCopies(
            ReplicaSnapshot snapshot, ReplicaHealth theirs, long theirValues, boolean sameDeletes)
            throws IOException {
        if (filesOffered) {
            return;
        }
        long ownValues = values(snapshot);
        if (sameDeletes && isFarBehind(own.health(), theirs, ownValues, theirValues)) {
            Answer.Cells cells = talk.ask(new Question.Cells(salt, ALL, ALL), Answer.Cells.class);
            copies.add(Optional.of(new MissingShare(snapshot.digest(), cells.cells())::wants));
        }
        if (copiesFiles(own.health(), theirs, ownValues, theirValues)) {
            copies.add(Optional.empty());
        }
    }

    /** Between two snapshots: one would keep its caches in the heap for as long as this takes. */
    private void copyFiles() throws IOException {
        for (Optional<Predicate<DigestGrid>> wanted : copies) {
            filesOffered = true;
            meter.enter(HopPhase.STREAMING);
            successor.copyFiles(
                    wanted, new CancellableThrottle(throttle, meter), meter::fileBytesSent);
            if (meter.report().shardCopied()) {
                wanted.ifPresent(some -> meter.copiedMissingFiles());
                break;
            }
        }
        copies.clear();
    }

    /** Whether a hop gives files instead of rows: to one that has lost the most of it. */
    public static boolean copiesFiles(
            ReplicaHealth own, ReplicaHealth theirs, long ownValues, long theirValues) {
        return theirs == ReplicaHealth.MISSING
                && own != ReplicaHealth.DAMAGED
                && theirValues < ownValues / 2;
    }

    /**
     * Whether it gives a copy those files of which it is missing much. The values must be counted
     * under the same deletes: else it may be the source that has missed one.
     */
    static boolean isFarBehind(
            ReplicaHealth own, ReplicaHealth theirs, long ownValues, long theirValues) {
        return theirs != ReplicaHealth.UNKNOWN
                && (theirs != ReplicaHealth.MISSING || theirValues >= MISSED_VALUES_FOR_FILES)
                && own == ReplicaHealth.WHOLE
                && ownValues - theirValues >= MISSED_VALUES_FOR_FILES;
    }

    private void exchangeDeletes(List<Delete> deletes, Answer.DeleteIds page) throws IOException {
        DeleteExchange exchange = new DeleteExchange(talk, deletes, hash, page);
        List<Long> missing = exchange.missingThere();
        exchange.give(missing);
        List<Delete> taken = exchange.take();
        for (Delete delete : taken) {
            own.store(delete);
        }
        meter.found(deletes(missing.size() + taken.size()));
        meter.deletesCrossed(missing.size() + taken.size());
    }

    private static HopFound deletes(long count) {
        return new HopFound(0, 0, 0, count);
    }

    private void exchange(
            ReplicaSnapshot snapshot,
            Answer.ContentDiffers sums,
            CellSet cells,
            Findings findings,
            boolean exact,
            List<Delete> ownOnly,
            List<Delete> theirsOnly)
            throws IOException {
        Findings counted =
                new Findings() {
                    @Override
                    public void found(Leaf leaf, LeafDecision decision) throws IOException {
                        meter.found(decision.counted(leaf));
                        findings.found(leaf, decision);
                    }

                    @Override
                    public boolean takesCounts() {
                        return findings.takesCounts() && theirsOnly.isEmpty();
                    }

                    @Override
                    public void missing(SeriesCount count) {
                        meter.found(new HopFound(count.points(), count.values(), 0, 0));
                        findings.missing(count);
                    }

                    @Override
                    public void hidden(Leaf leaf) throws IOException {
                        findings.hidden(leaf);
                    }
                };
        new ContentExchange(
                        snapshot,
                        own.grid(),
                        hash,
                        talk,
                        meter,
                        counted,
                        exact,
                        salt,
                        ownOnly,
                        theirsOnly)
                .run(
                        sums,
                        cells,
                        slicing(sums, ownOnly.isEmpty() && theirsOnly.isEmpty()),
                        orderedPointsMax);
    }

    /**
     * @param sameDeletes whether both sides sum what they will show after the hop
     */
    private SliceExchange.Thresholds slicing(Answer.ContentDiffers sums, boolean sameDeletes) {
        if (!sums.capabilities().contains(Capability.SLICES)) {
            return SliceExchange.Thresholds.NEVER;
        }
        return sameDeletes && sums.capabilities().contains(Capability.STAMPS)
                ? slicing
                : slicing.withoutStamps();
    }

    /**
     * Compares and counts; nothing is stored on either side.
     *
     * @param listener told each value that a hop would send as a row; nothing of what would go over
     *     with the files
     * @throws IOException if one of the two nodes could not go on, or if it was cancelled
     */
    public HopOutcome dryRun(DifferenceListener listener) throws IOException {
        return dryRun(listener, CellSet.ALL);
    }

    /** The same for the values of some cells alone; roots and deletes are compared as a whole. */
    public HopOutcome dryRun(DifferenceListener listener, CellSet cells) throws IOException {
        meter.enter(HopPhase.COMPARING);
        DifferenceCount count = new DifferenceCount(DifferenceListener.NONE);
        try (ReplicaSnapshot snapshot = own.snapshot()) {
            Answer answer = compare(snapshot, false);
            List<Delete> ownOnly = List.of();
            List<Delete> theirsOnly = List.of();
            if (answer instanceof Answer.DeletesDiffer differ) {
                successorsSettled = differ.settled();
                List<Delete> deletes = snapshot.deletes(successorsSettled);
                DeleteExchange exchange = new DeleteExchange(talk, deletes, hash, differ.page());
                ownOnly = exchange.missingThere().stream().map(exchange::own).toList();
                theirsOnly = exchange.take();
                meter.found(deletes(ownOnly.size() + theirsOnly.size()));
                listener.deletesDiffer(ownOnly, theirsOnly);
                answer = compare(snapshot, true);
            }
            if (answer instanceof Answer.Equal equal) {
                successorsHealth = equal.health();
            } else if (answer instanceof Answer.ContentDiffers differ) {
                successorsHealth = differ.health();
                contentDiffers = true;
                if (!copiesFiles(
                        own.health(), differ.health(), values(snapshot), differ.values())) {
                    count = new DifferenceCount(listener);
                }
                exchange(snapshot, differ, cells, count, true, ownOnly, theirsOnly);
            } else {
                throw new IOException("the successor answered " + answer + " to a comparison");
            }
            boolean missing = successorsHealth == ReplicaHealth.MISSING;
            HopDifference difference = count.difference(missing, ownOnly.size());
            meter.enter(difference.isEmpty() ? HopPhase.SKIPPED : HopPhase.VERIFIED);
            return new HopOutcome(meter.report(), difference);
        }
    }

    /** What the successor said of the copy that the {@link #dryRun} was compared with. */
    public ReplicaHealth successorsHealth() {
        return successorsHealth;
    }

    /** Compares the roots once more after a {@link #dryRun}, for what the successor says now. */
    public ReplicaHealth askSuccessorsHealth() throws IOException {
        try (ReplicaSnapshot snapshot = own.snapshot()) {
            Answer answer = compare(snapshot, true);
            if (answer instanceof Answer.Equal equal) {
                return equal.health();
            } else if (answer instanceof Answer.ContentDiffers differ) {
                return differ.health();
            }
            throw new IOException("the successor answered " + answer + " to a comparison");
        }
    }

    /**
     * Whether the {@link #dryRun} has found that either copy has a value which the other misses.
     */
    public boolean contentDiffers() {
        return contentDiffers;
    }

    /**
     * Holds a hop's payload back as another throttle does, and ends it there if it is cancelled.
     */
    private record CancellableThrottle(Throttle throttle, HopMeter meter) implements Throttle {
        @Override
        public int chunkBytesMax(int wanted) {
            return throttle.chunkBytesMax(wanted);
        }

        @Override
        public void beforeSending(long bytes) throws IOException {
            throttle.beforeSending(bytes);
            meter.checkCancelled();
        }
    }
}
