package io.annealdb.meta.operator;

import com.codahale.metrics.Meter;
import io.annealdb.image.ClusterImage;
import io.annealdb.image.repair.RepairCodec;
import io.annealdb.meta.client.operator.OperatorGate;
import io.annealdb.meta.history.HistoryWatch;
import io.annealdb.meta.leader.AgreedTime;
import io.annealdb.meta.liveness.LivenessTable;
import io.annealdb.meta.log.NoLeaderException;
import io.annealdb.meta.log.RaftLog;
import io.annealdb.meta.log.RaftLog.Member;
import io.annealdb.meta.members.LeaderCalls;
import io.annealdb.meta.members.MembersAnywhere;
import io.annealdb.meta.repair.Promises;
import io.annealdb.points.NodeId;
import io.annealdb.proto.ChangeMembersReply;
import io.annealdb.proto.ChangeMembersRequest;
import io.annealdb.proto.DoubtProto;
import io.annealdb.proto.HeartbeatReply;
import io.annealdb.proto.HeartbeatRequest;
import io.annealdb.proto.ImageProto;
import io.annealdb.proto.ImageReply;
import io.annealdb.proto.ImageRequest;
import io.annealdb.proto.MetaCommand;
import io.annealdb.proto.MetaGrpc;
import io.annealdb.proto.MetaReply;
import io.annealdb.proto.PeerReply;
import io.annealdb.proto.PeerRequest;
import io.annealdb.proto.RemoveDataNode;
import io.annealdb.proto.RepairReply;
import io.annealdb.proto.RepairRequest;
import io.annealdb.proto.ShardPromiseProto;
import io.annealdb.proto.StatusReply;
import io.annealdb.proto.StatusRequest;
import io.annealdb.repair.compare.Sleeper;
import io.annealdb.repair.job.RepairJob;
import io.grpc.Context;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The Meta service: what data nodes and operators call at any meta node. */
public final class MetaEndpoint extends MetaGrpc.MetaImplBase {
    private static final Logger LOG = LoggerFactory.getLogger(MetaEndpoint.class);
    private static final Duration FORWARD = Duration.ofSeconds(3);

    /** Together as long as a client waits. */
    private static final int DOUBT_LOOKS = 30;

    private static final Duration DOUBT_LOOK = Duration.ofMillis(200);

    private final String name;
    private final RaftLog log;
    private final LivenessTable liveness;
    private final NamesInUse names;
    private final HistoryWatch history;
    private final AgreedTime time;
    private final ImageStreams streams;
    private final UnaryOperator<RepairJob> withLiveProgress;
    private final JobsAtRest jobsAtRest;
    private final Promises promises;
    private final LeaderCalls leader;
    private final MembersAnywhere changes;
    private final Supplier<PeerReply> self;
    private final boolean open;
    private final Meter failedBackups;
    private final InstantSource clock;
    private final RandomGenerator random;

    /**
     * @param self what this node says of itself to others
     * @param open whether other machines reach its ports without a certificate
     * @param failedBackups those that this node was notified of
     * @param withLiveProgress adds what a job that runs on this node has come to since its last
     *     record
     * @param jobsAtRest of this node, if it drives jobs
     * @param promises of this node, if it leads
     */
    public MetaEndpoint(
            String name,
            RaftLog log,
            LivenessTable liveness,
            HistoryWatch history,
            AgreedTime time,
            ImageStreams streams,
            UnaryOperator<RepairJob> withLiveProgress,
            JobsAtRest jobsAtRest,
            Promises promises,
            LeaderCalls leader,
            MembersAnywhere changes,
            Supplier<PeerReply> self,
            boolean open,
            Meter failedBackups,
            InstantSource clock,
            RandomGenerator random) {
        this.name = name;
        this.log = log;
        this.liveness = liveness;
        this.names = new NamesInUse(log::image, liveness, NamesInUse::listens, Sleeper.THREAD);
        this.history = history;
        this.time = time;
        this.streams = streams;
        this.withLiveProgress = withLiveProgress;
        this.jobsAtRest = jobsAtRest;
        this.promises = promises;
        this.leader = leader;
        this.changes = changes;
        this.self = self;
        this.open = open;
        this.failedBackups = failedBackups;
        this.clock = clock;
        this.random = random;
    }

    @Override
    public void execute(MetaCommand command, StreamObserver<MetaReply> answer) {
        answer(answer, () -> executed(command));
    }

    private MetaReply executed(MetaCommand command) throws NoLeaderException, InterruptedException {
        if (command.getNoteBackup().getFailed()) {
            failedBackups.mark();
            return MetaReply.getDefaultInstance();
        }
        if (command.hasRegisterDataNode()) {
            Optional<String> refusal = names.refusal(command.getRegisterDataNode());
            if (refusal.isPresent()) {
                return MetaReply.newBuilder().setError(refusal.get()).build();
            }
        }
        return mayStopJobs(command) ? stopJobs(command) : propose(command);
    }

    /** A leader that has just started may have to hear from data nodes first. */
    private MetaReply propose(MetaCommand command) throws NoLeaderException, InterruptedException {
        MetaReply reply = proposeIfAwaited(command);
        for (int i = 0; i < DOUBT_LOOKS && reply.getDoubt() == DoubtProto.NOT_CONFIRMED_YET; i++) {
            Sleeper.THREAD.sleep(DOUBT_LOOK);
            reply = proposeIfAwaited(command);
        }
        return reply;
    }

    /** A caller that has gone may have had the command executed elsewhere, and others after it. */
    private MetaReply proposeIfAwaited(MetaCommand command) throws NoLeaderException {
        Context call = Context.current();
        if (call.isCancelled() || call.getDeadline() != null && call.getDeadline().isExpired()) {
            throw Status.CANCELLED.withDescription("Its caller has gone.").asRuntimeException();
        }
        return log.propose(completed(command));
    }

    private static boolean mayStopJobs(MetaCommand command) {
        return command.hasSetRepairConfig()
                || command.hasSetRepairState()
                || command.getDrainNode().getStop();
    }

    /**
     * Answered when the hops that it stops stand still, as far as the leader, who drives them, can
     * say.
     */
    private MetaReply stopJobs(MetaCommand command) throws NoLeaderException, InterruptedException {
        MetaCommand completed = completed(command);
        if (!command.getForwarded()) {
            MetaCommand forwarded = completed.toBuilder().setForwarded(true).build();
            Optional<MetaReply> fromLeader =
                    askLeader(stub -> stub.execute(forwarded), "a command that stops repairs");
            if (fromLeader.isPresent()) {
                return fromLeader.get();
            }
        }
        MetaReply reply = propose(completed);
        jobsAtRest.await();
        return reply;
    }

    /** Draws what the caller has left to this node, before the command enters the log. */
    private MetaCommand completed(MetaCommand command) {
        MetaCommand.Builder out = time.stamp(command.toBuilder());
        if (!OperatorGate.operator().isEmpty()) {
            out.setBy(OperatorGate.operator());
        }
        if (out.getNow() == 0) {
            out.setNow(clock.millis());
        }
        if (out.hasEnsureGroups()) {
            List<Integer> preferred =
                    liveness.forNewShards(log.image(), out.getEnsureGroups().getLivingList());
            out.getEnsureGroupsBuilder().clearLiving().addAllLiving(preferred);
        }
        if (out.hasClaimContinuousRuns()) {
            liveness.living(log.image())
                    .forEach(node -> out.getClaimContinuousRunsBuilder().addLiving(node.value()));
        }
        if (out.hasStartRepair() && out.getStartRepair().getSeed() == 0) {
            out.getStartRepairBuilder().setSeed(random.nextLong());
        }
        if (out.hasMoveShard() && out.getMoveShard().getSeed() == 0) {
            out.getMoveShardBuilder().setSeed(random.nextLong());
        }
        if (out.hasDrainNode()) {
            liveness.living(log.image())
                    .forEach(node -> out.getDrainNodeBuilder().addLiving(node.value()));
            out.getDrainNodeBuilder().addAllFull(liveness.full(log.image()));
        }
        if (out.hasRebalance()) {
            liveness.living(log.image())
                    .forEach(node -> out.getRebalanceBuilder().addLiving(node.value()));
            out.getRebalanceBuilder().addAllFull(liveness.full(log.image()));
        }
        if (out.hasCutGroups()) {
            out.getCutGroupsBuilder().addAllLiving(liveness.forNewShards(log.image(), List.of()));
            liveness.unableToReadCutGroups(log.image())
                    .forEach(node -> out.getCutGroupsBuilder().addUnable(node.value()));
        }
        if (out.hasRemoveDataNode()) {
            complete(out.getRemoveDataNodeBuilder());
        }
        return out.build();
    }

    private void complete(RemoveDataNode.Builder removal) {
        if (removal.getSeed() == 0) {
            removal.setSeed(random.nextLong());
        }
        if (removal.getLivingCount() == 0) {
            liveness.living(log.image()).forEach(node -> removal.addLiving(node.value()));
            removal.addAllHints(liveness.hintsAt(new NodeId(removal.getNodeId())));
        }
    }

    @Override
    public void image(ImageRequest request, StreamObserver<ImageReply> answer) {
        answer(
                answer,
                () -> {
                    ClusterImage image =
                            request.getLinearizable() ? log.readLinearizable() : log.image();
                    return streams.reply(image, request);
                });
    }

    @Override
    public void watchImage(ImageRequest request, StreamObserver<ImageReply> answer) {
        streams.add(request, (ServerCallStreamObserver<ImageReply>) answer);
    }

    @Override
    public void heartbeat(HeartbeatRequest request, StreamObserver<HeartbeatReply> answer) {
        answer(
                answer,
                () -> {
                    ClusterImage image = log.image();
                    HeartbeatReply.Builder reply = HeartbeatReply.newBuilder();
                    if (request.getNodeId() > 0) {
                        liveness.heard(request);
                        history.reported(request, image);
                        NodeId node = new NodeId(request.getNodeId());
                        reply.setPromised(liveness.closed().of(node));
                    }
                    return reply.setImageVersion(image.version())
                            .addAllNodes(liveness.nodes(image))
                            .setClosed(liveness.closed().least(image).orElse(0))
                            .setLeaderless(log.leader().isEmpty())
                            .build();
                });
    }

    @Override
    public void status(StatusRequest request, StreamObserver<StatusReply> answer) {
        answer(
                answer,
                () -> {
                    ClusterImage image = log.image();
                    Optional<StatusReply> fromLeader = statusOfLeader(request);
                    return StatusReply.newBuilder()
                            .addAllDiffering(
                                    fromLeader
                                            .map(StatusReply::getDifferingList)
                                            .orElseGet(this::differing))
                            .setDoubt(
                                    fromLeader
                                            .map(StatusReply::getDoubt)
                                            .orElseGet(() -> history.doubt(image)))
                            .setName(name)
                            .setLeader(log.leader().orElse(""))
                            .addAllPeers(log.members().stream().map(Member::name).toList())
                            .addAllNodes(liveness.nodes(image))
                            .addAllQueues(liveness.queues(image))
                            .setClosed(liveness.closed().least(image).orElse(0))
                            .setImage(
                                    request.getForwarded()
                                            ? ImageProto.getDefaultInstance()
                                            : image.toProto())
                            .setTrouble(log.trouble().orElse(""))
                            .setOpenToNodes(open)
                            .build();
                });
    }

    /** Empty if this node leads, or the leader does not answer. */
    private Optional<StatusReply> statusOfLeader(StatusRequest request) {
        return request.getForwarded()
                ? Optional.empty()
                : askLeader(
                        stub -> stub.status(request.toBuilder().setForwarded(true).build()),
                        "what it alone knows");
    }

    /** Only the leader compares owners. */
    private List<ShardPromiseProto> differing() {
        return promises.ofShards().entrySet().stream()
                .map(entry ->
                        ShardPromiseProto.newBuilder()
                                .setShardId(entry.getKey().value())
                                .setEqualBy(entry.getValue().toEpochMilli())
                                .build())
                .toList();
    }

    @Override
    public void peer(PeerRequest request, StreamObserver<PeerReply> answer) {
        answer(answer, self::get);
    }

    @Override
    public void repair(RepairRequest request, StreamObserver<RepairReply> answer) {
        answer(
                answer,
                () -> {
                    Optional<RepairReply> fromLeader =
                            request.getForwarded()
                                    ? Optional.empty()
                                    : askLeader(
                                            stub ->
                                                    stub.repair(
                                                            request.toBuilder()
                                                                    .setForwarded(true)
                                                                    .build()),
                                            "repair r-" + request.getId());
                    return fromLeader.isPresent() ? fromLeader.get() : ownView(request.getId());
                });
    }

    private RepairReply ownView(long id) {
        RepairJob job =
                log.image()
                        .repair(id)
                        .orElseThrow(() ->
                                Status.NOT_FOUND
                                        .withDescription("repair not found: r-" + id)
                                        .asRuntimeException());
        return RepairReply.newBuilder()
                .setJob(RepairCodec.encode(withLiveProgress.apply(job)))
                .build();
    }

    private <A> Optional<A> askLeader(Function<MetaGrpc.MetaBlockingStub, A> call, String what) {
        return leader.ask(call, FORWARD, what);
    }

    @Override
    public void changeMembers(
            ChangeMembersRequest request, StreamObserver<ChangeMembersReply> answer) {
        String operator = OperatorGate.operator();
        ChangeMembersRequest asked =
                operator.isEmpty() ? request : request.toBuilder().setBy(operator).build();
        answer(answer, () -> changes.change(asked));
    }

    private interface Call<A> {
        A run() throws NoLeaderException, InterruptedException;
    }

    private <A> void answer(StreamObserver<A> observer, Call<A> call) {
        A reply;
        try {
            reply = call.run();
        } catch (NoLeaderException e) {
            LOG.debug("A call finds no leader.", e);
            observer.onError(
                    Status.UNAVAILABLE.withDescription(e.getMessage()).asRuntimeException());
            return;
        } catch (StatusRuntimeException e) {
            observer.onError(e);
            return;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            observer.onError(
                    Status.UNAVAILABLE
                            .withDescription("The meta node " + name + " stops.")
                            .asRuntimeException());
            return;
        } catch (RuntimeException e) {
            LOG.error("A call failed on this meta node; this is a bug.", e);
            observer.onError(Status.INTERNAL.withDescription(e.toString()).asRuntimeException());
            return;
        }
        observer.onNext(reply);
        observer.onCompleted();
    }
}
