package io.annealdb.meta.repair;

import com.google.common.util.concurrent.ListenableFuture;
import io.annealdb.image.ClusterImage;
import io.annealdb.image.repair.OrderCodec;
import io.annealdb.image.repair.RepairCodec;
import io.annealdb.image.repair.RootsCodec;
import io.annealdb.meta.liveness.LivenessTable;
import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.points.codec.MalformedException;
import io.annealdb.proto.DataNodeGrpc;
import io.annealdb.proto.HopPhaseProto;
import io.annealdb.proto.HopProgress;
import io.annealdb.proto.HopReportProto;
import io.annealdb.proto.RootsReply;
import io.annealdb.proto.RootsRequest;
import io.annealdb.proto.StopHopRequest;
import io.annealdb.proto.VerifyReply;
import io.annealdb.proto.VerifyRequest;
import io.annealdb.repair.compare.HopMonitor;
import io.annealdb.repair.job.HopPhase;
import io.annealdb.repair.job.HopReport;
import io.annealdb.repair.owner.HopFailedException;
import io.annealdb.repair.owner.HopTask;
import io.annealdb.repair.owner.OwnerRoots;
import io.annealdb.repair.owner.OwnerUnavailableException;
import io.annealdb.repair.owner.Owners;
import io.annealdb.repair.owner.PendingAnswer;
import io.annealdb.repair.owner.ResetReport;
import io.annealdb.repair.owner.ResetTask;
import io.annealdb.repair.owner.RingEnded;
import io.annealdb.repair.owner.RootsQuestion;
import io.annealdb.wire.Channels;
import io.annealdb.wire.ReplyQueue;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.OptionalLong;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** The coordinator's calls to data nodes, over gRPC. */
final class DataNodeOwners implements Owners {
    /** The sums of a copy that has just been opened may have to be read from disk. */
    private static final long ROOTS_MILLIS_MAX = 60_000;

    private static final long RING_ENDED_MILLIS_MAX = 10_000;

    /** How often a silent hop is looked at: so soon is a cancelled one stopped. */
    private static final long LOOK_MILLIS = 100;

    /** So long a source that was told to stop a hop may take to tell what it has sent. */
    private static final long STOP_MILLIS_MAX = 5_000;

    private static final int LOOKS_AFTER_STOP_MAX = 50;

    private final Channels channels;
    private final Supplier<ClusterImage> image;
    private final InstantSource clock;
    private final DeadNodes dead;

    DataNodeOwners(
            Channels channels,
            Supplier<ClusterImage> image,
            LivenessTable liveness,
            InstantSource clock) {
        this.dead = new DeadNodes(liveness::isAbsent, clock);
        this.channels = channels;
        this.image = image;
        this.clock = clock;
    }

    @Override
    public PendingAnswer<OwnerRoots> askRoots(NodeId owner, RootsQuestion question) {
        RootsRequest request = RootsCodec.encode(question);
        PendingAnswer<RootsReply> reply =
                send(owner, ROOTS_MILLIS_MAX, stub -> stub.roots(request));
        return () -> decode(owner, request, reply.receive());
    }

    private <A> PendingAnswer<A> send(
            NodeId owner,
            long usualMillis,
            Function<DataNodeGrpc.DataNodeFutureStub, Future<A>> call) {
        try {
            long millis = deadlineUnlessDead(owner, usualMillis);
            Future<A> sent =
                    call.apply(
                            DataNodeGrpc.newFutureStub(channelTo(owner))
                                    .withDeadlineAfter(millis, TimeUnit.MILLISECONDS));
            return () -> await(owner, sent);
        } catch (OwnerUnavailableException e) {
            return () -> {
                throw e;
            };
        }
    }

    private <A> A await(NodeId owner, Future<A> call) throws OwnerUnavailableException {
        try {
            return call.get();
        } catch (ExecutionException e) {
            throw away(owner, Status.fromThrowable(e.getCause()), e.getCause());
        } catch (InterruptedException e) {
            call.cancel(true);
            Thread.currentThread().interrupt();
            throw away(owner, Status.CANCELLED, e);
        }
    }

    private OwnerRoots decode(NodeId owner, RootsRequest request, RootsReply reply)
            throws OwnerUnavailableException {
        try {
            return RootsCodec.decode(owner, request, reply);
        } catch (MalformedException e) {
            throw new OwnerUnavailableException(
                    owner, nameOf(owner) + " sent a root that cannot be read", e);
        }
    }

    @Override
    public HopReport runHop(HopTask order, HopMonitor monitor)
            throws OwnerUnavailableException, HopFailedException {
        NodeId source = order.hop().from();
        HopProgress end =
                followed(
                        source,
                        order.timeout(),
                        monitor::cancelled,
                        () -> stopHop(source, order),
                        report -> monitor.report(RepairCodec.decode(report)),
                        (stub, stream) -> stub.runHop(OrderCodec.encode(order), stream));
        if (!end.hasReport()) {
            return HopReport.planned(order.hop()).transitionTo(HopPhase.ABANDONED, "stopped");
        }
        HopReport last = RepairCodec.decode(end.getReport());
        boolean stopped = monitor.cancelled() && last.phase() == HopPhase.ABANDONED;
        if (end.getEnded() && !stopped) {
            return ended(last, end);
        }
        return last.phase().mayBecome(HopPhase.ABANDONED)
                ? last.transitionTo(HopPhase.ABANDONED, "stopped")
                : last;
    }

    /** Whether the source will say what it has sent; one that does not hear is just cancelled. */
    private boolean stopHop(NodeId source, HopTask order) {
        try {
            DataNodeGrpc.newBlockingStub(channelTo(source))
                    .withDeadlineAfter(STOP_MILLIS_MAX, TimeUnit.MILLISECONDS)
                    .stopHop(
                            StopHopRequest.newBuilder()
                                    .setRepairId(order.repairId())
                                    .setShardId(order.shard().value())
                                    .setTo(order.hop().to().value())
                                    .build());
            return true;
        } catch (StatusRuntimeException | OwnerUnavailableException e) {
            return false;
        }
    }

    @Override
    public ResetReport reset(ResetTask order, BooleanSupplier cancelled)
            throws OwnerUnavailableException, HopFailedException {
        HopProgress end =
                followed(
                        order.owner(),
                        order.timeout(),
                        cancelled,
                        () -> false,
                        report -> {},
                        (stub, stream) -> stub.reset(OrderCodec.encode(order), stream));
        if (!end.getEnded()) {
            throw new HopFailedException("the reset of " + nameOf(order.owner()) + " was stopped");
        }
        refuseAway(order.owner(), end);
        HopReportProto report = end.getReport();
        if (report.getPhase() == HopPhaseProto.ABANDONED) {
            throw new HopFailedException(report.getNote());
        }
        return new ResetReport(report.getPointsSent(), report.getMetadataBytes());
    }

    @Override
    public boolean verify(NodeId owner, ShardId shard, Duration timeout, BooleanSupplier cancelled)
            throws OwnerUnavailableException, HopFailedException {
        ListenableFuture<VerifyReply> reply =
                DataNodeGrpc.newFutureStub(channelTo(owner))
                        .withDeadlineAfter(timeout.toMillis(), TimeUnit.MILLISECONDS)
                        .verify(VerifyRequest.newBuilder().setShardId(shard.value()).build());
        try {
            while (!cancelled.getAsBoolean()) {
                try {
                    return reply.get(LOOK_MILLIS, TimeUnit.MILLISECONDS).getDamageCount() == 0;
                } catch (TimeoutException e) {
                    // it reads on
                }
            }
            throw new HopFailedException(nameOf(owner) + " was stopped while it read its copy.");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new HopFailedException("This meta node stops, or leads no more.", e);
        } catch (ExecutionException e) {
            throw away(owner, Status.fromThrowable(e.getCause()), e);
        } finally {
            reply.cancel(true);
        }
    }

    private interface Opened {
        void on(DataNodeGrpc.DataNodeStub stub, ReplyQueue<HopProgress> stream);
    }

    /**
     * Follows what a node reports of its work to the end, or until it is cancelled.
     *
     * @param stop tells the node that it is; whether it will then come to an end by itself
     * @return the last that it said; without a report if that was nothing
     */
    private HopProgress followed(
            NodeId node,
            Duration timeout,
            BooleanSupplier cancelled,
            BooleanSupplier stop,
            Consumer<HopReportProto> progress,
            Opened call)
            throws OwnerUnavailableException, HopFailedException {
        Channel channel = channelTo(node);
        ReplyQueue<HopProgress> stream = new ReplyQueue<>();
        stream.open(() -> call.on(DataNodeGrpc.newStub(channel), stream));
        try {
            return follow(node, timeout, cancelled, stop, progress, stream);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new HopFailedException("This meta node stops, or leads no more.", e);
        } finally {
            stream.cancel();
        }
    }

    private HopProgress follow(
            NodeId node,
            Duration timeout,
            BooleanSupplier cancelled,
            BooleanSupplier stop,
            Consumer<HopReportProto> progress,
            ReplyQueue<HopProgress> stream)
            throws InterruptedException, OwnerUnavailableException, HopFailedException {
        HopProgress last = HopProgress.getDefaultInstance();
        long lastMoved = clock.millis();
        boolean stopping = false;
        int looksLeft = LOOKS_AFTER_STOP_MAX;
        while (true) {
            ReplyQueue.Event<HopProgress> event = stream.next(LOOK_MILLIS);
            if (event != null && event.end() != null) {
                throw broken(node, event.end());
            }
            if (event != null) {
                if (moved(last.getReport(), event.reply().getReport())) {
                    lastMoved = clock.millis();
                }
                last = event.reply();
                if (stopping || !last.getEnded()) {
                    progress.accept(last.getReport());
                }
                if (last.getEnded()) {
                    return last;
                }
            }
            if (stopping && event == null && --looksLeft == 0) {
                return last;
            }
            if (!stopping && cancelled.getAsBoolean()) {
                if (!stop.getAsBoolean()) {
                    return last;
                }
                stopping = true;
            }
            if (clock.millis() - lastMoved > timeout.toMillis()) {
                throw new HopFailedException(
                        nameOf(node) + " made no progress for " + timeout.toSeconds() + " s.");
            }
        }
    }

    private static boolean moved(HopReportProto before, HopReportProto now) {
        return before.getPhase() != now.getPhase()
                || before.getRoundTrips() != now.getRoundTrips()
                || before.getMetadataBytes() != now.getMetadataBytes()
                || before.getPayloadBytes() != now.getPayloadBytes();
    }

    private HopReport ended(HopReport report, HopProgress progress)
            throws OwnerUnavailableException, HopFailedException {
        refuseAway(report.from(), progress);
        if (report.phase() == HopPhase.VERIFIED || report.phase() == HopPhase.SKIPPED) {
            return report;
        }
        throw new HopFailedException(
                report.note().isEmpty()
                        ? nameOf(report.from()) + " gave the hop up."
                        : report.note());
    }

    private void refuseAway(NodeId by, HopProgress progress) throws OwnerUnavailableException {
        if (progress.getAway() != 0) {
            NodeId away = new NodeId(progress.getAway());
            throw new OwnerUnavailableException(
                    away, nameOf(away) + " does not answer " + nameOf(by));
        }
    }

    private HopFailedException broken(NodeId source, Status status)
            throws OwnerUnavailableException {
        return switch (status.getCode()) {
            case UNAVAILABLE, DEADLINE_EXCEEDED, UNIMPLEMENTED ->
                    throw away(source, status, status.asRuntimeException());
            case OK ->
                    new HopFailedException(
                            nameOf(source) + " ended the hop without saying what it came to.");
            default ->
                    new HopFailedException(
                            nameOf(source) + " could not run the hop: " + describe(status) + ".");
        };
    }

    @Override
    public PendingAnswer<Void> sendRingEnded(NodeId owner, RingEnded ended) {
        PendingAnswer<?> reply =
                send(
                        owner,
                        RING_ENDED_MILLIS_MAX,
                        stub -> stub.ringEnded(OrderCodec.encode(ended)));
        return () -> {
            reply.receive();
            return null;
        };
    }

    private long deadlineUnlessDead(NodeId node, long usualMillis)
            throws OwnerUnavailableException {
        OptionalLong millis = dead.deadline(node, usualMillis);
        if (millis.isEmpty()) {
            throw new OwnerUnavailableException(
                    node,
                    nameOf(node)
                            + " does not answer, and sends no heartbeats or has a disk that hangs");
        }
        return millis.getAsLong();
    }

    private Channel channelTo(NodeId node) throws OwnerUnavailableException {
        return image.get()
                .dataNode(node)
                .map(known -> channels.to(node, known.rpcAddress()))
                .orElseThrow(() ->
                        new OwnerUnavailableException(node, "node " + node + " is not registered"));
    }

    private OwnerUnavailableException away(NodeId node, Status status, Throwable cause) {
        dead.failed(node);
        return new OwnerUnavailableException(
                node, nameOf(node) + " does not answer: " + describe(status), cause);
    }

    private static String describe(Status status) {
        return status.getDescription() == null
                ? status.getCode().toString()
                : status.getDescription();
    }

    private String nameOf(NodeId node) {
        return image.get().nameOf(node);
    }
}
