package io.annealdb.meta.client;

import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.ListenableFuture;
import com.google.common.util.concurrent.MoreExecutors;
import io.annealdb.image.ClusterImage;
import io.annealdb.image.MetaNodeInfo;
import io.annealdb.image.repair.RepairCodec;
import io.annealdb.proto.ChangeMembersReply;
import io.annealdb.proto.ChangeMembersRequest;
import io.annealdb.proto.HeartbeatReply;
import io.annealdb.proto.HeartbeatRequest;
import io.annealdb.proto.ImageReply;
import io.annealdb.proto.ImageRequest;
import io.annealdb.proto.MetaCommand;
import io.annealdb.proto.MetaGrpc;
import io.annealdb.proto.MetaReply;
import io.annealdb.proto.PeerReply;
import io.annealdb.proto.RepairRequest;
import io.annealdb.proto.StatusReply;
import io.annealdb.proto.StatusRequest;
import io.annealdb.repair.job.RepairJob;
import io.annealdb.wire.Channels;
import io.annealdb.wire.LivenessGuard;
import io.grpc.Channel;
import io.grpc.Context;
import io.grpc.Deadline;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The meta service over gRPC. A call goes to the meta node that answered last; if that one is away,
 * to the next. A meta node that knows no leader holds a call until it does, so nothing waits here.
 */
public final class MetaClient implements MetaService {
    /** For one attempt: longer than meta takes to elect a leader. */
    static final Duration ATTEMPT = Duration.ofSeconds(8);

    /** Longer than the attempts at seven meta nodes take. */
    private static final Duration SENT_WITHIN = Duration.ofMinutes(1);

    /** Longer than a new member takes to catch up, and its leader to answer another one. */
    private static final Duration CHANGE_OF_MEMBERS = Duration.ofSeconds(90);

    /** For a status that would be better than one that has come already. */
    private static final Duration SECOND_OPINION = Duration.ofSeconds(2);

    private static final Duration HEARTBEAT = Duration.ofMillis(900);

    private static final Duration PROBE_OF_CALL = Duration.ofMillis(500);
    private static final Duration PROBE_OF_WATCH = Duration.ofSeconds(5);

    private final Channels channels;
    private final MetaAddresses addresses;
    private final MetaGuards ofCalls;
    private final MetaGuards ofWatches;
    private final Deadline.Ticker ticker;

    /** The last image that was asked for, or one that a stream has made of it. */
    private final AtomicReference<HeldImage> held = new AtomicReference<>(HeldImage.NONE);

    /**
     * @param addresses {@code host:port} of each meta node's operator port; at least one
     */
    public MetaClient(Channels channels, List<String> addresses) {
        this(channels, addresses, Deadline.getSystemTicker());
    }

    MetaClient(Channels channels, List<String> addresses, Deadline.Ticker ticker) {
        this.ticker = ticker;
        this.channels = channels;
        this.ofCalls = new MetaGuards(channels, PROBE_OF_CALL);
        this.ofWatches = new MetaGuards(channels, PROBE_OF_WATCH);
        this.addresses = new MetaAddresses(addresses);
    }

    @Override
    public MetaReply execute(MetaCommand command) throws MetaUnavailableException {
        return MetaUnavailableException.orDecided(send(command));
    }

    private MetaReply send(MetaCommand command) throws MetaUnavailableException {
        Deadline wanted = Deadline.after(SENT_WITHIN.toSeconds(), TimeUnit.SECONDS, ticker);
        if (mayRepeat(command)) {
            return anyOf("change the cluster", stub -> execute(stub, command, wanted), true);
        }
        read(true, false); // so a meta node that has just reached a majority is called
        return once(command, wanted);
    }

    /** After a freeze of this process it could undo what was done elsewhere meanwhile. */
    private static MetaReply execute(
            MetaGrpc.MetaBlockingStub stub, MetaCommand command, Deadline wanted) {
        if (wanted.isExpired()) {
            throw Status.CANCELLED
                    .withDescription("not sent: the command is over a minute old")
                    .asRuntimeException();
        }
        return stub.execute(command);
    }

    /**
     * Not a drop by name, which could hit what another client has made since, nor what would fail
     * the second time because it has succeeded the first.
     */
    private static boolean mayRepeat(MetaCommand command) {
        return switch (command.getCommandCase()) {
            case DROP_DATABASE, DROP_RETENTION_POLICY, DROP_USER, DROP_CONTINUOUS_QUERY -> false;
            case CREATE_SUBSCRIPTION, DROP_SUBSCRIPTION, UNDROP -> false;
            default -> true;
        };
    }

    private MetaReply once(MetaCommand command, Deadline wanted) throws MetaUnavailableException {
        String address = addresses.preferred();
        try {
            return execute(stub(address, ATTEMPT), command, wanted);
        } catch (StatusRuntimeException e) {
            MetaUnavailableException.throwIfRefused(e);
            throw new MetaUnavailableException(
                    "The meta node at "
                            + address
                            + " did not say what came of the command ("
                            + reason(e)
                            + "). It may have happened: look, and repeat it if it has not.");
        }
    }

    @Override
    public ClusterImage image(boolean linearizable) throws MetaUnavailableException {
        return read(linearizable, false);
    }

    private ClusterImage read(boolean linearizable, boolean changes)
            throws MetaUnavailableException {
        HeldImage before = held.get();
        ImageRequest request = before.request().setLinearizable(linearizable).build();
        ImageReply reply = anyOf("read the image", stub -> stub.image(request), changes);
        HeldImage now = received(before, reply);
        held.set(now);
        return now.image();
    }

    /** Calls the meta nodes of this image too from now on. */
    public void learn(ClusterImage image) {
        addresses.learn(
                image.version(),
                image.metaNodes().stream()
                        .map(node -> new MetaAddresses.Named(node.name(), node.operatorAddress()))
                        .toList());
    }

    private HeldImage received(HeldImage before, ImageReply reply) {
        try {
            HeldImage now = before.after(reply);
            learn(now.image());
            return now;
        } catch (RuntimeException e) {
            held.set(HeldImage.NONE); // so the whole image comes next
            throw e;
        }
    }

    @Override
    public HeartbeatReply heartbeat(HeartbeatRequest request) throws MetaUnavailableException {
        List<String> called = addresses.all();
        List<Future<HeartbeatReply>> calls = new ArrayList<>();
        for (String address : called) {
            calls.add(
                    MetaGrpc.newFutureStub(toThatNode(address))
                            .withDeadlineAfter(HEARTBEAT.toMillis(), TimeUnit.MILLISECONDS)
                            .heartbeat(request));
        }
        LivenessMerge merge = new LivenessMerge();
        List<String> withLeader = new ArrayList<>();
        List<String> troubles = new ArrayList<>();
        for (int i = 0; i < calls.size(); i++) {
            try {
                HeartbeatReply reply = calls.get(i).get();
                merge.add(reply);
                if (!reply.getLeaderless()) {
                    withLeader.add(called.get(i));
                }
            } catch (ExecutionException e) {
                troubles.add(called.get(i) + " (" + reason(e.getCause()) + ")");
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new MetaUnavailableException("interrupted while telling meta of this node");
            }
        }
        addresses.preferOneOf(withLeader);
        return merge.result().orElseThrow(() -> nobody("hear the heartbeat", troubles, false));
    }

    /** Each meta node has to get heartbeats, whichever of them has taken over an IP address. */
    private Channel toThatNode(String address) {
        return addresses
                .nameAt(address)
                .map(name -> channels.toMeta(name, address))
                .orElseGet(() -> channels.to(address));
    }

    @Override
    public StatusReply status() throws MetaUnavailableException {
        StatusReply status =
                anyOf(
                        "tell the status",
                        stub -> stub.status(StatusRequest.getDefaultInstance()),
                        false);
        addresses.learn(
                status.getImage().getVersion(),
                status.getImage().getMetaNodesList().stream()
                        .map(node ->
                                new MetaAddresses.Named(node.getName(), node.getOperatorAddress()))
                        .toList());
        return status.getLeader().isEmpty() ? statusWithLeader().orElse(status) : status;
    }

    /** Asks all at once, so a dead machine costs no time; later calls go to the one that knew. */
    @Override
    public boolean hasLeader(ClusterImage known) {
        learn(known);
        List<ListenableFuture<Optional<String>>> calls =
                addresses.all().stream().map(this::probe).toList();
        for (Future<Optional<String>> call : Futures.inCompletionOrder(calls)) {
            try {
                Optional<String> address = call.get();
                if (address.isPresent()) {
                    addresses.answered(address.get());
                    return true;
                }
            } catch (ExecutionException away) {
                continue; // another one may answer
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                break;
            }
        }
        return false;
    }

    /** Completes with the address if that meta node knows a leader. */
    private ListenableFuture<Optional<String>> probe(String address) {
        return Futures.transform(
                MetaGrpc.newFutureStub(channels.to(address))
                        .withDeadlineAfter(ATTEMPT.toMillis(), TimeUnit.MILLISECONDS)
                        .heartbeat(HeartbeatRequest.getDefaultInstance()),
                reply -> reply.getLeaderless() ? Optional.empty() : Optional.of(address),
                MoreExecutors.directExecutor());
    }

    /** A meta node that takes no part knows no leader, and no new image, while others may. */
    private Optional<StatusReply> statusWithLeader() {
        String asked = addresses.preferred();
        for (String address : addresses.all()) {
            if (address.equals(asked)) {
                continue;
            }
            try {
                StatusReply status =
                        stub(address, SECOND_OPINION).status(StatusRequest.getDefaultInstance());
                if (!status.getLeader().isEmpty()) {
                    addresses.answered(address);
                    return Optional.of(status);
                }
            } catch (StatusRuntimeException away) {
                continue; // the status names those that do not answer
            }
        }
        return Optional.empty();
    }

    @Override
    public Map<String, PeerReply> metaNodes(List<MetaNodeInfo> nodes) {
        return new RollCall(channels).of(nodes);
    }

    /**
     * Adds or removes a meta node. Asked once, since an answer may take a minute; it may be
     * repeated.
     */
    public ChangeMembersReply changeMembers(ChangeMembersRequest asked)
            throws MetaUnavailableException {
        read(false, true); // so a meta node that has just answered is called
        String address = addresses.preferred();
        try {
            return stub(address, CHANGE_OF_MEMBERS).changeMembers(asked);
        } catch (StatusRuntimeException e) {
            MetaUnavailableException.throwIfRefused(e);
            throw new MetaUnavailableException(
                    e.getStatus().getCode() == Status.Code.UNIMPLEMENTED
                            ? "The meta node at "
                                    + address
                                    + " runs an older release. Run one release on all of them."
                            : "The meta node at "
                                    + address
                                    + " did not say what came of it ("
                                    + reason(e)
                                    + "). Look with anneal nodes, and try again.");
        }
    }

    @Override
    public Optional<RepairJob> repair(long id) throws MetaUnavailableException {
        RepairRequest request = RepairRequest.newBuilder().setId(id).build();
        return anyOf(
                "show the repair",
                stub -> {
                    try {
                        return Optional.of(RepairCodec.decode(stub.repair(request).getJob()));
                    } catch (StatusRuntimeException e) {
                        if (e.getStatus().getCode() == Status.Code.NOT_FOUND) {
                            return Optional.empty();
                        }
                        throw e;
                    }
                },
                false);
    }

    @Override
    public Watch watch(long newerThan, Consumer<ClusterImage> listener, Consumer<String> lost) {
        String address = addresses.preferred();
        AtomicBoolean over = new AtomicBoolean();
        Context.CancellableContext context = Context.ROOT.withCancellation();
        HeldImage known = held.get();
        StreamObserver<ImageReply> images =
                new StreamObserver<>() {
                    private HeldImage last = known; // one call at a time

                    @Override
                    public void onNext(ImageReply reply) {
                        if (!over.get()) {
                            last = received(last, reply);
                            held.updateAndGet(other -> other.orNewer(last));
                            listener.accept(last.image());
                        }
                    }

                    @Override
                    public void onError(Throwable trouble) {
                        end(reason(trouble));
                    }

                    @Override
                    public void onCompleted() {
                        end("it stopped");
                    }

                    private void end(String why) {
                        if (over.compareAndSet(false, true)) {
                            context.close();
                            addresses.failed(address);
                            lost.accept(address + ": " + why);
                        }
                    }
                };
        ImageRequest request = known.request().setNewerThan(newerThan).build();
        // No wait for a lost node: the caller holds a lock, or starts a node, and tries again.
        Channel channel = addresses.all().size() > 1 ? ofWatches.at(address) : channels.at(address);
        context.run(() -> MetaGrpc.newStub(channel).watchImage(request, images));
        return () -> {
            if (over.compareAndSet(false, true)) {
                context.cancel(null);
            }
        };
    }

    /**
     * Asks one meta node after the other. One that seems frozen is left for the next; if none
     * answers, the first of those gets all its time.
     */
    private <A> A anyOf(String what, Function<MetaGrpc.MetaBlockingStub, A> call, boolean changes)
            throws MetaUnavailableException {
        Map<String, String> troubles = new LinkedHashMap<>();
        boolean perhapsDone = false;
        List<String> order = new ArrayList<>(addresses.inOrder());
        int nodes = order.size();
        for (int at = 0; at < order.size(); at++) {
            String address = order.get(at);
            Channel channel = nodes > 1 && at < nodes ? ofCalls.to(address) : channels.to(address);
            try {
                A answer = call.apply(stub(channel, ATTEMPT));
                addresses.answered(address);
                return answer;
            } catch (StatusRuntimeException e) {
                MetaUnavailableException.throwIfRefused(e);
                troubles.put(address, address + " (" + reason(e) + ")");
                perhapsDone |= changes && mayHaveReached(e);
                if (LivenessGuard.hasEnded(e) && order.size() == nodes) {
                    order.add(address);
                }
            }
        }
        throw nobody(what, List.copyOf(troubles.values()), perhapsDone);
    }

    private MetaGrpc.MetaBlockingStub stub(String address, Duration deadline) {
        return stub(channels.to(address), deadline);
    }

    private static MetaGrpc.MetaBlockingStub stub(Channel channel, Duration deadline) {
        return MetaGrpc.newBlockingStub(channel)
                .withDeadlineAfter(deadline.toMillis(), TimeUnit.MILLISECONDS);
    }

    private static boolean mayHaveReached(StatusRuntimeException e) {
        return switch (e.getStatus().getCode()) {
            case UNIMPLEMENTED, FAILED_PRECONDITION, UNAUTHENTICATED, PERMISSION_DENIED -> false;
            default -> !reason(e).startsWith("no connection");
        };
    }

    private static MetaUnavailableException nobody(
            String what, List<String> troubles, boolean perhapsDone) {
        return new MetaUnavailableException(
                "No meta node could "
                        + what
                        + ": "
                        + String.join(", ", troubles)
                        + ". "
                        + (perhapsDone ? "It may have happened all the same. " : "")
                        + "Start a meta node, or look at the addresses.");
    }

    private static String reason(Throwable trouble) {
        Status status = Status.fromThrowable(trouble);
        if (status.getCode() == Status.Code.UNAVAILABLE
                && status.getCause() instanceof java.net.ConnectException) {
            return "no connection";
        }
        if (status.getCode() == Status.Code.DEADLINE_EXCEEDED) {
            return "no answer in time";
        }
        return status.getDescription() == null
                ? status.getCode().toString()
                : status.getDescription();
    }
}
