package io.annealdb.cli.simulator;

import io.annealdb.data.peer.NodeCalls;
import io.annealdb.data.peer.PeerException;
import io.annealdb.data.peer.RefusedException;
import io.annealdb.image.ClusterImage;
import io.annealdb.meta.client.InMemoryMeta;
import io.annealdb.meta.client.MetaUnavailableException;
import io.annealdb.meta.repair.ImageOwners;
import io.annealdb.meta.repair.JobCommands;
import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.proto.DrainNode;
import io.annealdb.proto.MetaCommand;
import io.annealdb.proto.MetaReply;
import io.annealdb.proto.MoveShard;
import io.annealdb.proto.StartRepair;
import io.annealdb.repair.compare.HopMonitor;
import io.annealdb.repair.coordinator.CoordinatorTimes;
import io.annealdb.repair.coordinator.RepairCoordinator;
import io.annealdb.repair.job.HopPhase;
import io.annealdb.repair.job.HopReport;
import io.annealdb.repair.job.JobJournal;
import io.annealdb.repair.job.JobState;
import io.annealdb.repair.job.JournalUnavailableException;
import io.annealdb.repair.job.RepairJob;
import io.annealdb.repair.job.ShardCertificate;
import io.annealdb.repair.job.ShardRepair;
import io.annealdb.repair.owner.HopFailedException;
import io.annealdb.repair.owner.HopTask;
import io.annealdb.repair.owner.OwnerRoot;
import io.annealdb.repair.owner.OwnerRoots;
import io.annealdb.repair.owner.OwnerSet;
import io.annealdb.repair.owner.OwnerUnavailableException;
import io.annealdb.repair.owner.Owners;
import io.annealdb.repair.owner.PendingAnswer;
import io.annealdb.repair.owner.ResetReport;
import io.annealdb.repair.owner.ResetTask;
import io.annealdb.repair.owner.RingEnded;
import io.annealdb.repair.owner.RootsQuestion;
import io.annealdb.repair.owner.ShardOwners;
import io.annealdb.repair.owner.Watermark;
import io.annealdb.repair.ring.Hop;
import io.annealdb.storage.DamagedException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * The repair coordinator at a meta leader: its journal in meta's log, its calls over the simulated
 * weather. A call blocks; the world goes on meanwhile.
 */
final class SimulatedRepair implements Owners, ShardOwners, JobJournal {
    private static final int ROOT_BYTES = 64;

    private final World world;
    private final InMemoryMeta meta;
    private final Map<NodeId, SimulatedNode> nodes;
    private final Sabotage sabotage;

    /** Owners that have said their root of a shard, since the last job began. */
    private final Map<ShardId, Set<NodeId>> gathered = new HashMap<>();

    private boolean judgesHops;
    private boolean busy;

    SimulatedRepair(
            World world, InMemoryMeta meta, Map<NodeId, SimulatedNode> nodes, Sabotage sabotage) {
        this.world = world;
        this.meta = meta;
        this.nodes = nodes;
        this.sabotage = sabotage;
    }

    /** Writes a job for one shard into the log; empty if meta refuses, since one is under way. */
    Optional<Long> start(ShardId shard, long seed) {
        MetaCommand command =
                MetaCommand.newBuilder()
                        .setNow(nowMillis())
                        .setStartRepair(
                                StartRepair.newBuilder().setShardId(shard.value()).setSeed(seed))
                        .build();
        return job(command);
    }

    /** Writes a change of owners into the log, and its job; empty if meta refuses. */
    Optional<Long> move(ShardId shard, Optional<NodeId> from, Optional<NodeId> to, long seed) {
        MetaCommand command =
                MetaCommand.newBuilder()
                        .setNow(nowMillis())
                        .setMoveShard(
                                MoveShard.newBuilder()
                                        .setShardId(shard.value())
                                        .setFromNode(from.map(NodeId::value).orElse(0))
                                        .setToNode(to.map(NodeId::value).orElse(0))
                                        .setSeed(seed))
                        .build();
        return job(command);
    }

    /** Writes one job for all shards of a database into the log; empty if meta refuses. */
    Optional<Long> start(String database, long seed) {
        StartRepair.Builder start = StartRepair.newBuilder().setDatabase(database).setSeed(seed);
        return job(MetaCommand.newBuilder().setNow(nowMillis()).setStartRepair(start).build());
    }

    /** Begins or stops a drain. Its job, 0 if it needs none; empty if meta refuses. */
    Optional<Long> drain(DrainNode.Builder drain) {
        return job(MetaCommand.newBuilder().setNow(nowMillis()).setDrainNode(drain).build());
    }

    private Optional<Long> job(MetaCommand command) {
        try {
            MetaReply reply = meta.execute(command);
            return reply.getError().isEmpty() ? Optional.of(reply.getRepairId()) : Optional.empty();
        } catch (MetaUnavailableException e) {
            if (e.answered()) {
                return Optional.empty();
            }
            throw world.bug("meta is in memory", e);
        }
    }

    /** Whether no meta node leads, or the one that does may not decide. */
    boolean leaderless() {
        return world.weather.metaAway() || !meta.doubt().isEmpty();
    }

    /** From now on nothing else happens, and each hop is held to what it may send. */
    void judgeHops() {
        judgesHops = true;
    }

    /** Runs a job as far as it goes; where meta goes away, it waits for the next leader. */
    void run(long job) {
        if (!meta.doubt().isEmpty()) {
            world.note("r-" + job + " waits until meta is recovered");
            return;
        }
        gathered.clear();
        Set<ShardId> before = certified(job);
        busy = true;
        try {
            new RepairCoordinator(
                            sabotage.owners(this),
                            this,
                            this,
                            (id, shard, index, report) -> {},
                            world.events::pass,
                            () -> Instant.ofEpochMilli(nowMillis()),
                            world.events::execute,
                            CoordinatorTimes.DEFAULT)
                    .run(job);
            // One that has found owners equal is not kept.
            leadersImage().repair(job).ifPresent(after -> checkCertified(after, before));
        } catch (JournalUnavailableException e) {
            world.note("r-" + job + " waits for the next leader");
        } catch (InterruptedException e) {
            throw world.bug("nobody interrupts", e);
        } finally {
            busy = false;
        }
    }

    /** Hops that an operator asks for without a job; the first that fails ends it. */
    void exchange(ShardId shard, List<Hop> hops) {
        try {
            for (Hop hop : hops) {
                HopTask order =
                        new HopTask("", shard, hop, 0, CoordinatorTimes.DEFAULT.hopTimeout());
                call(hop.from(), "hop " + hop, calls -> calls.runHop(order, HopMonitor.SILENT));
            }
        } catch (OwnerUnavailableException | HopFailedException e) {
            world.note("the exchange of shard " + shard + " ends: " + e.getMessage());
        }
    }

    /** Whether a job is being run: the world has one thread, so another one waits. */
    boolean busy() {
        return busy;
    }

    private Set<ShardId> certified(long job) {
        return leadersImage().repair(job).stream()
                .flatMap(each -> each.shards().stream())
                .filter(ShardRepair::certified)
                .map(ShardRepair::shard)
                .collect(Collectors.toSet());
    }

    /**
     * While an owner is away nothing is certified (rules.md O4).
     *
     * @param before what an earlier leader had certified
     */
    private void checkCertified(RepairJob job, Set<ShardId> before) {
        for (ShardRepair shard : job.shards()) {
            Set<NodeId> heard = gathered.getOrDefault(shard.shard(), Set.of());
            leadersImage()
                    .shard(shard.shard())
                    .filter(place -> shard.certified() && !before.contains(shard.shard()))
                    .filter(place -> !heard.containsAll(place.shard().ownerNodes()))
                    .ifPresent(place -> {
                        throw new BrokenInvariant(
                                "O4: %s has certified shard %s without all owners"
                                        .formatted(job.name(), shard.shard()));
                    });
        }
    }

    RepairJob report(long job) {
        return leadersImage().repair(job).orElseThrow();
    }

    private interface Call<T> {
        T ask(NodeCalls calls) throws IOException;
    }

    private <T> T call(NodeId owner, String what, Call<T> question)
            throws OwnerUnavailableException, HopFailedException {
        world.events.pass(world.soon());
        SimulatedNode node = nodes.get(owner);
        if (node == null || !node.up() || node.frozen()) {
            throw new OwnerUnavailableException(owner, nameOf(owner) + " does not answer");
        }
        Life life = node.life();
        T answer;
        try {
            answer = question.ask(life.calls);
        } catch (PeerException e) {
            throw failed(life, e);
        } catch (IOException | RefusedException | DamagedException e) {
            node.look();
            checkServes(life);
            throw new HopFailedException(node + ": " + e.getMessage(), e);
        } catch (RuntimeException e) {
            if (life.goesOn() && !node.excuses(e)) {
                throw world.bug(node + " " + what, e);
            }
            node.look();
            checkServes(life);
            throw new HopFailedException(node + ": " + e.getMessage(), e);
        }
        node.look();
        checkServes(life);
        switch (world.weather.next()) {
            case REQUEST_LOST, REPLY_LOST, ARRIVES_LATE -> {
                world.struck(Fault.REPLY_LOST, node + " to meta: " + what);
                throw new OwnerUnavailableException(owner, node + " does not answer in time");
            }
            default -> {
                return answer;
            }
        }
    }

    private static void checkServes(Life life) throws OwnerUnavailableException {
        if (!life.serves()) {
            throw new OwnerUnavailableException(life.node.id(), life.node + " is gone");
        }
    }

    /** As the source tells it: its successor is away, or the hop broke. */
    private HopFailedException failed(Life source, PeerException e)
            throws OwnerUnavailableException {
        source.node.look();
        checkServes(source);
        return switch (e.kind()) {
            case NOT_SENT, UNREACHABLE, TIMED_OUT, REROUTED ->
                    throw new OwnerUnavailableException(e.node(), e.getMessage());
            case REFUSED, TOO_COSTLY, NOT_OWNER, FAILED ->
                    new HopFailedException(e.getMessage(), e);
        };
    }

    @Override
    public PendingAnswer<OwnerRoots> askRoots(NodeId owner, RootsQuestion question) {
        return () -> roots(owner, question);
    }

    private OwnerRoots roots(NodeId owner, RootsQuestion question)
            throws OwnerUnavailableException {
        List<ShardId> shards = question.shards().stream().map(RootsQuestion.Asked::shard).toList();
        List<OwnerRoot> roots;
        try {
            roots = call(owner, "roots", calls -> calls.roots(question));
        } catch (HopFailedException e) {
            throw new OwnerUnavailableException(owner, e.getMessage(), e);
        }
        Map<ShardId, OwnerRoot> byShard = new HashMap<>();
        for (int i = 0; i < shards.size(); i++) {
            byShard.put(shards.get(i), roots.get(i));
            gathered.computeIfAbsent(shards.get(i), id -> new HashSet<>()).add(owner);
        }
        return new OwnerRoots(byShard, Set.of(), (long) ROOT_BYTES * shards.size());
    }

    @Override
    public HopReport runHop(HopTask order, HopMonitor monitor)
            throws OwnerUnavailableException, HopFailedException {
        Optional<HopJudge> judge =
                judgesHops
                        ? Optional.of(
                                new HopJudge(
                                        nodes.get(order.hop().from()),
                                        nodes.get(order.hop().to()),
                                        order.shard()))
                        : Optional.empty();
        HopReport report =
                call(
                        order.hop().from(),
                        "hop " + order.hop(),
                        calls -> calls.runHop(order, monitor));
        judge.ifPresent(each -> each.judge(report));
        world.note("hop " + report.hop() + " " + report.phase() + " " + report.pointsSent());
        if (!report.phase().finished() && report.phase() != HopPhase.ABANDONED) {
            throw new HopFailedException("the hop ended as " + report.phase());
        }
        return report;
    }

    @Override
    public boolean verify(NodeId owner, ShardId shard, Duration timeout, BooleanSupplier cancelled)
            throws OwnerUnavailableException, HopFailedException {
        return call(
                owner,
                "reading of shard " + shard,
                calls -> calls.verify(shard, cancelled).damage().isEmpty());
    }

    @Override
    public ResetReport reset(ResetTask order, BooleanSupplier cancelled)
            throws OwnerUnavailableException, HopFailedException {
        ResetReport report =
                call(
                        order.owner(),
                        "reset of shard " + order.shard(),
                        calls -> calls.reset(order, watched(cancelled)));
        world.struck(Fault.OWNER_RESET, order.owner() + ", dropped " + report.pointsDropped());
        ResetJudge.judge(order, nodes.get(order.owner()), nodes.get(order.upToDate().get(0)));
        return report;
    }

    private static HopMonitor watched(BooleanSupplier cancelled) {
        return new HopMonitor() {
            @Override
            public void report(HopReport report) {}

            @Override
            public boolean cancelled() {
                return cancelled.getAsBoolean();
            }
        };
    }

    @Override
    public PendingAnswer<Void> sendRingEnded(NodeId owner, RingEnded ended) {
        return () -> {
            ringEnded(owner, ended);
            return null;
        };
    }

    private void ringEnded(NodeId owner, RingEnded ended) throws OwnerUnavailableException {
        try {
            call(
                    owner,
                    "ring ended",
                    calls -> {
                        calls.ringEnded(ended);
                        return true;
                    });
        } catch (HopFailedException e) {
            throw new OwnerUnavailableException(owner, e.getMessage(), e);
        }
    }

    private ClusterImage leadersImage() {
        try {
            return meta.image(true);
        } catch (MetaUnavailableException e) {
            throw world.bug("the log is in memory", e);
        }
    }

    private long nowMillis() {
        return SimulatedNode.DAWN.toEpochMilli() + world.events.now() / 1_000_000;
    }

    private void propose(MetaCommand.Builder command) throws JournalUnavailableException {
        if (world.weather.metaAway()) {
            throw new JournalUnavailableException("the leader has no majority", null);
        }
        try {
            meta.execute(command.setNow(nowMillis()).build());
        } catch (MetaUnavailableException e) {
            throw new JournalUnavailableException(e.getMessage(), e);
        }
    }

    private ImageOwners image() {
        return new ImageOwners(this::leadersImage, meta.closed());
    }

    @Override
    public Optional<OwnerSet> ownersOf(ShardId shard) {
        return image().ownersOf(shard)
                .map(set ->
                        new OwnerSet(
                                set.epoch(),
                                sabotage.owners(set.owners(), id -> nodes.get(id).up()),
                                set.coming(),
                                set.leaving()));
    }

    @Override
    public Optional<ShardCertificate> certificateOf(ShardId shard) {
        return image().certificateOf(shard);
    }

    @Override
    public Watermark watermark() {
        return new ImageOwners(
                        () -> sabotage.registered(leadersImage(), id -> nodes.get(id).up()),
                        meta.closed())
                .watermark();
    }

    @Override
    public String nameOf(NodeId node) {
        return "data-" + node;
    }

    @Override
    public Optional<RepairJob> job(long id) {
        return leadersImage().repair(id);
    }

    @Override
    public void record(long id, List<ShardRepair> shards, long totalGatherBytes)
            throws JournalUnavailableException {
        propose(JobCommands.record(id, shards, totalGatherBytes));
    }

    @Override
    public void promise(long id, Duration within, List<NodeId> away, String restated)
            throws JournalUnavailableException {
        propose(JobCommands.promise(id, within, away, restated));
    }

    @Override
    public void commit(List<ShardCertificate> certificates) throws JournalUnavailableException {
        propose(JobCommands.commit(certificates));
    }

    @Override
    public void changeState(long id, JobState target, String failure)
            throws JournalUnavailableException {
        propose(JobCommands.changeState(id, target, failure));
    }

    @Override
    public void acceptLoss(List<ShardId> shards) throws JournalUnavailableException {
        for (MetaCommand.Builder command : JobCommands.acceptLoss(shards, leadersImage())) {
            propose(command);
        }
    }
}
