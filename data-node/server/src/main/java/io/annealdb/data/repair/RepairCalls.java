package io.annealdb.data.repair;

import com.codahale.metrics.Meter;
import com.codahale.metrics.MetricRegistry;
import io.annealdb.data.hint.DebtLedger;
import io.annealdb.data.image.ImageCache;
import io.annealdb.data.local.OwnedShards;
import io.annealdb.data.peer.AnsweredPoints;
import io.annealdb.data.peer.CopySession;
import io.annealdb.data.peer.Peers;
import io.annealdb.data.peer.RefusedException;
import io.annealdb.data.peer.VerifiedCopy;
import io.annealdb.points.Each;
import io.annealdb.points.NodeId;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.ShardId;
import io.annealdb.points.parallel.SharedWork;
import io.annealdb.repair.compare.DifferenceListener;
import io.annealdb.repair.compare.HopMonitor;
import io.annealdb.repair.compare.HopOutcome;
import io.annealdb.repair.compare.PushSession;
import io.annealdb.repair.compare.RateThrottle;
import io.annealdb.repair.compare.Sleeper;
import io.annealdb.repair.compare.Throttle;
import io.annealdb.repair.hop.HopSource;
import io.annealdb.repair.hop.HopSuccessors;
import io.annealdb.repair.job.HopReport;
import io.annealdb.repair.owner.HopTask;
import io.annealdb.repair.owner.OwnerRoot;
import io.annealdb.repair.owner.ResetReport;
import io.annealdb.repair.owner.ResetTask;
import io.annealdb.repair.owner.RingEnded;
import io.annealdb.repair.owner.RootsQuestion;
import io.annealdb.repair.ring.Batching;
import io.annealdb.storage.Engine;
import io.annealdb.storage.FileIntake;
import io.annealdb.storage.FirstFailure;
import io.annealdb.storage.PinnedFiles.PinnedFile;
import io.annealdb.storage.Settling;
import io.annealdb.storage.Shard;
import io.annealdb.storage.ShardHealth;
import io.annealdb.storage.ShardView;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What repair asks of this node: as an owner that shows its roots, as source, as successor. */
public final class RepairCalls implements Closeable {
    /** How nodes of all releases refuse files. */
    static final String TAKES_NO_FILES = " is not missing; compare it instead";

    private static final Logger LOG = LoggerFactory.getLogger(RepairCalls.class);

    /**
     * A source that has been silent so long has gone; it finds a fresh comparison when it returns.
     */
    public static final Duration SUCCESSOR_IDLE_MAX = Duration.ofSeconds(60);

    private final NodeId self;
    private final OwnCopies copies;
    private final Gatherings gatherings = new Gatherings();
    private final ResetGates resetGates = new ResetGates();
    private final OwnRoots roots;
    private final Admission admission;
    private final Engine engine;
    private final Adoption adoption;
    private final Peers peers;
    private final DebtLedger debts;
    private final InstantSource clock;
    private final Sleeper sleeper;
    private final Executor helpers;
    private final ForegroundGuard guard;
    private final Consumer<ShardId> filled;
    private final HopSuccessors successors;
    private final Meter hops;
    private final Meter pointsSent;
    private final Meter payloadBytes;
    private final Meter metadataBytes;
    private final Meter failures;
    private final SummingQueue summing;

    /**
     * @param filled is notified of each copy that was missing and is about to be whole
     */
    public RepairCalls(
            NodeId self,
            ImageCache images,
            OwnedShards shards,
            Engine engine,
            Adoption adoption,
            Peers peers,
            DebtLedger debts,
            InstantSource clock,
            Sleeper sleeper,
            Executor helpers,
            ForegroundGuard guard,
            Consumer<ShardId> filled,
            MetricRegistry metrics) {
        this.self = self;
        this.copies = new OwnCopies(self, images, shards, engine, adoption);
        this.roots = new OwnRoots(self, copies, images, gatherings, clock.instant());
        this.admission = new Admission(images, gatherings);
        this.engine = engine;
        this.adoption = adoption;
        this.peers = peers;
        this.debts = debts;
        this.clock = clock;
        this.sleeper = sleeper;
        this.helpers = helpers;
        this.guard = guard;
        this.filled = filled;
        this.summing =
                new SummingQueue(helpers, clock, SummingQueue.LARGE_BYTES, SummingQueue.WAIT_MAX);
        this.successors = new HopSuccessors(clock, SUCCESSOR_IDLE_MAX);
        this.hops = metrics.meter("repair.hops");
        this.pointsSent = metrics.meter("repair.points");
        this.payloadBytes = metrics.meter("repair.payload.bytes");
        this.metadataBytes = metrics.meter("repair.metadata.bytes");
        this.failures = metrics.meter("repair.failures");
    }

    /** Roots of some of this node's copies, behind a fence if a repair asks. */
    public List<OwnerRoot> roots(RootsQuestion question) {
        return question.fenced()
                ? fsyncing(question.shards(), asked -> roots.answer(question, asked))
                : Each.map(question.shards(), asked -> roots.answer(question, asked));
    }

    /** A question without the shards that are still being summed. */
    public RootsQuestion answerable(RootsQuestion question) {

        Set<ShardId> late =
                summing.unfinished(
                        question.shards().stream()
                                .flatMap(asked -> engine.shard(asked.shard()).stream())
                                .toList(),
                        question.isUrgent());
        return new RootsQuestion(
                Each.filter(question.shards(), asked -> !late.contains(asked.shard())),
                question.at(),
                question.repairId(),
                question.withSettledCells());
    }

    /** Work for each of several shards that mostly waits for the disk: a few at a time. */
    private <S, R> List<R> fsyncing(Collection<S> shards, Function<S, R> work) {
        List<Callable<R>> parts = Each.map(shards, shard -> () -> work.apply(shard));
        return new SharedWork<>(parts).finish(helpers, Batching.HOPS_AT_ONCE);
    }

    /** What this node says of a copy that it holds. */
    public OwnerRoot root(Shard shard) {
        return roots.of(shard);
    }

    private StorageReplica replica(Shard shard) {
        return new StorageReplica(engine, shard);
    }

    private Shard sourceOf(HopTask order) throws IOException {
        if (!order.hop().from().equals(self)) {
            throw new RefusedException("hop " + order.hop() + " does not start at node " + self);
        }
        return copies.owned(order.shard());
    }

    private HopSource source(Shard own, HopTask order, HopMonitor progress) {
        return new HopSource(
                order.hop(),
                replica(own),
                new RemoteSuccessor(peers.peer(order.hop().to()), order.repairId(), own),
                guarded(order.rate()),
                clock,
                progress);
    }

    public HopReport runHop(HopTask order, HopMonitor progress) throws IOException {
        Shard own = sourceOf(order);
        admission.check(own, order.repairId());
        admission.checkSource(own);
        int losses = own.losses();
        try {
            requireAsGathered(own, order);
            HopReport report =
                    source(own, order, admission.watched(progress, order.repairId(), own))
                            .run(sumsAwaited(own, order));
            if (report.phase().finished() && own.losses() != losses) {
                throw Gatherings.lostMeanwhile(own);
            }
            hops.mark();
            pointsSent.mark(report.pointsSent());
            payloadBytes.mark(report.payloadBytes());
            metadataBytes.mark(report.metadataBytes());
            return report;
        } catch (RefusedException e) {
            throw e;
        } catch (IOException | RuntimeException e) {
            failures.mark();
            throw e;
        }
    }

    private List<HopSource.Summing> sumsAwaited(Shard own, HopTask order) {
        return List.of(
                () -> !summing.unfinished(List.of(own), true).isEmpty(),
                () -> peers.peer(order.hop().to()).isSumming(order.shard()));
    }

    /** A coordinator takes the successor for filled by what it has gathered of the source. */
    private void requireAsGathered(Shard own, HopTask order) throws IOException {
        if (order.sourceLoss().isPresent()) {
            if (own.health() != ShardHealth.WHOLE
                    && roots.loss(own.losses()) != order.sourceLoss().getAsInt()) {
                throw Gatherings.lostMeanwhile(own);
            }
        } else if (!order.repairId().equals(Admission.NO_JOB)) {
            gatherings.requireAsGathered(own);
        }
    }

    public HopOutcome dryRun(HopTask order, HopMonitor progress, DifferenceListener listener)
            throws IOException {
        return source(sourceOf(order), order, progress).dryRun(listener);
    }

    public AnsweredPoints versions(ShardId shard, SortedMap<SeriesKey, long[]> points)
            throws IOException {
        Shard own = copies.owned(shard);
        try (ShardView view = own.view()) {
            return new PointVersions(view, own.spec().grid()).of(points);
        }
    }

    public VerifiedCopy verify(ShardId shard, BooleanSupplier cancelled) throws IOException {
        return new CopyVerification(guarded(0)).of(copies.owned(shard).scrub(), cancelled);
    }

    /** Holds to a job's rate, and to what this node's writes leave of it. */
    private Throttle guarded(long rate) {
        return new GuardedThrottle(RateThrottle.of(rate, clock, sleeper), rate, guard, sleeper);
    }

    /**
     * Drops what the owners that are up to date have deleted, and takes over what they have
     * settled.
     *
     * @throws IOException if one of the nodes could not go on; again is harmless
     */
    public ResetReport reset(ResetTask order, HopMonitor progress) throws IOException {
        if (!order.owner().equals(self)) {
            throw new RefusedException("the reset of node " + order.owner() + " came to " + self);
        }
        Shard own = copies.owned(order.shard());
        admission.check(own, order.repairId());
        ResetGates.Gate gate = resetGates.of(order.shard());
        gate.beginReset();
        try {
            own.endIntake(); // of a copy without a job: its whole files are compared too
            return new OwnerReset(
                            order,
                            own,
                            replica(own),
                            peers,
                            clock,
                            admission.watched(progress, order.repairId(), own),
                            guarded(order.rate()),
                            OwnerReset.BATCH_VALUES_MAX)
                    .run(adoption.missed(own).isPresent());
        } finally {
            gate.endReset();
        }
    }

    public void ringEnded(RingEnded ended) {
        try {
            for (FirstFailure failure :
                    fsyncing(ended.shards().keySet(), shard -> tryRingEnded(shard, ended))) {
                failure.rethrow();
            }
            payDebts(ended);
        } catch (IOException e) {
            throw new RefusedException("the end of the ring cannot be noted: " + e);
        }
    }

    private FirstFailure tryRingEnded(ShardId id, RingEnded ended) {
        FirstFailure failure = new FirstFailure();
        failure.of(() -> ringEnded(id, ended));
        return failure;
    }

    private void ringEnded(ShardId id, RingEnded ended) throws IOException {
        successors.close(ended.repairId(), id);
        Optional<Shard> shard = engine.shard(id);
        if (shard.isPresent()) {
            Settling settling = shard.get().settling();
            boolean certifiable = ended.debtsPaidBefore().isPresent(); // all owners were equal
            if (certifiable) {
                settling.liftFence(ended.repairId());
            } else {
                settling.liftUncertified(ended.repairId());
            }
        }
        if (ended.whole() && shard.isPresent() && heal(shard.get(), ended)) {
            LOG.info("Shard {} is whole again after repair {}.", id, ended.repairId());
        }
    }

    private void payDebts(RingEnded ended) throws IOException {
        if (ended.debtsPaidBefore().isPresent()) {
            Instant before = ended.debtsPaidBefore().get();
            int paid = debts.pay(ended.shards().keySet(), before.toEpochMilli());
            if (paid > 0) {
                LOG.info("Repair {} has paid {} debts.", ended.repairId(), paid);
            }
        }
    }

    /** Unless the copy has lost something since the ring compared it. */
    private boolean heal(Shard shard, RingEnded ended) throws IOException {
        int loss = ended.shards().get(shard.spec().id());
        int losses = shard.losses();
        if (shard.health() == ShardHealth.WHOLE || roots.loss(losses) != loss) {
            return false;
        }
        if (shard.health() == ShardHealth.MISSING) {
            filled.accept(shard.spec().id());
        }
        if (mayHaveGaps(shard, ended)) {
            // Else an owner that returns with what it misses would be reset against it.
            shard.settling().forget();
            adoption.adoptAgain(shard);
        }
        return shard.markWhole(losses);
    }

    /** Whether it was filled, if at all, from a copy that is not known to hold what has settled. */
    private boolean mayHaveGaps(Shard shard, RingEnded ended) {
        boolean allOwnersEqual = ended.debtsPaidBefore().isPresent();
        return !allOwnersEqual
                && (ended.repairId().equals(Admission.NO_JOB)
                        || admission.acceptsLoss(shard.spec().id(), ended.repairId()));
    }

    public byte[] ask(NodeId source, String repairId, ShardId shard, byte[] question)
            throws IOException {
        Shard own = copies.owned(shard);
        admission.check(own, repairId);
        return successors.answer(source, repairId, shard, replica(own), question);
    }

    public PushSession push(String repairId, ShardId shard) {
        try {
            Shard own = copies.owned(shard);
            return new RowIntake(
                    own, admission.admitted(own, repairId), gateOf(repairId, shard), guarded(0));
        } catch (IOException e) {
            throw new RefusedException("shard " + shard + " cannot be opened: " + e);
        }
    }

    /** Empty for a job, whose hops and resets take turns. */
    private Optional<ResetGates.Gate> gateOf(String repairId, ShardId shard) {
        return repairId.equals(Admission.NO_JOB)
                ? Optional.of(resetGates.of(shard))
                : Optional.empty();
    }

    /**
     * The copy here, if it may be filled with files. One that is not missing may only in a job,
     * whose source is known not to be behind (rules.md R5).
     */
    private Shard toFill(String repairId, ShardId id) throws IOException {
        Shard shard = copies.owned(id);
        boolean inJob = !repairId.equals(Admission.NO_JOB);
        if (shard.health() != ShardHealth.MISSING && !inJob) {
            throw new RefusedException("shard " + id + " on node " + self + TAKES_NO_FILES);
        }
        if (!inJob && shard.settling().settled().highest() != 0) {
            shard.settling().forget(); // the files may hold what its reset has not seen
        }
        return shard;
    }

    /** Of each file of a copy to come, how many bytes are here already. */
    public List<Long> filesHere(String repairId, ShardId id, List<PinnedFile> files)
            throws IOException {
        Shard shard = toFill(repairId, id);
        admission.check(shard, repairId);
        try (FileIntake intake = shard.receiveFiles()) {
            return intake.here(files);
        }
    }

    private CopySession intake(String repairId, ShardId id) throws IOException {
        Shard shard = toFill(repairId, id);
        return new ShardIntake(
                shard, replica(shard), admission.admitted(shard, repairId), guarded(0));
    }

    public CopySession copyShard(String repairId, ShardId id) {
        try {
            Optional<ResetGates.Gate> gate = gateOf(repairId, id);
            return gate.isPresent()
                    ? gate.get().pass(() -> intake(repairId, id))
                    : intake(repairId, id);
        } catch (IOException e) {
            throw new RefusedException("shard " + id + " cannot be opened: " + e);
        }
    }

    /** To be called now and then. */
    public void closeIdle() {
        successors.closeIdle();
    }

    @Override
    public void close() {
        successors.close();
    }
}
