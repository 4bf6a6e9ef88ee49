package io.annealdb.meta.log;

import com.codahale.metrics.Gauge;
import com.codahale.metrics.MetricRegistry;
import com.google.protobuf.InvalidProtocolBufferException;
import io.annealdb.image.ClusterImage;
import io.annealdb.proto.MetaCommand;
import io.annealdb.proto.MetaReply;
import io.annealdb.wire.tls.ClusterTls;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.stream.Collectors;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.protocol.exceptions.LeaderNotReadyException;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The replicated log of meta commands, and the image that it has led to here: Ratis behind the few
 * calls that we make. Any thread may call; what blocks does so for some seconds at most.
 */
public final class RaftLog implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(RaftLog.class);

    private static final long NOT_READY_MILLIS = 50;

    /** The shaded gRPC of Ratis logs past slf4j; held here, since its level lives as long as it. */
    private static final java.util.logging.Logger SHADED_GRPC =
            java.util.logging.Logger.getLogger("org.apache.ratis.thirdparty.io.grpc");

    /**
     * @param snapshotEntries a snapshot after so many entries
     * @param segmentBytesMax of a file of the log; only whole files that a snapshot covers are cut.
     *     Until then their entries are on the heap too, at seven times their size
     * @param patience how long a call waits for a leader: longer than an election takes
     */
    public record Tuning(long snapshotEntries, long segmentBytesMax, Duration patience) {
        public static final Tuning DEFAULT = new Tuning(5_000, 1 << 20, Duration.ofSeconds(6));
    }

    /** A member of the log: its name, and where the others reach it. */
    public record Member(String name, String address) {}

    private final String name;
    private final RaftGroup group;
    private final LogKeeper keeper;
    private final LeaderClient client;
    private final Leadership leadership;
    private final Duration patience;
    private final ClientId ownClient = ClientId.randomId();
    private final AtomicLong ownCalls = new AtomicLong();

    private RaftLog(
            String name,
            RaftGroup group,
            LogKeeper keeper,
            LeaderClient client,
            Leadership leadership,
            Duration patience) {
        this.name = name;
        this.group = group;
        this.keeper = keeper;
        this.client = client;
        this.leadership = leadership;
        this.patience = patience;
    }

    /**
     * Opens the log and takes part in it.
     *
     * @param members of the group when it was founded; none if this node waits to be added. Once
     *     there is a log, it alone knows them
     * @param groupId the same on all members, another for each cluster
     * @param tls how members talk; empty: in clear
     * @param newImage hears of each image, in order, on the thread that applies: it must not block
     * @param gate looks at each command before it enters the log
     * @param removed asked when Raft has ended by itself: why, if this node is no member any more
     * @throws IOException with a line for the operator
     */
    public static RaftLog open(
            String name,
            List<Member> members,
            UUID groupId,
            Path dir,
            InetSocketAddress listen,
            Optional<ClusterTls> tls,
            Tuning tuning,
            Consumer<ClusterImage> newImage,
            CommandGate gate,
            Supplier<Optional<String>> removed,
            MetricRegistry metrics)
            throws IOException {
        SHADED_GRPC.setLevel(Level.WARNING);
        RaftGroup group =
                RaftGroup.valueOf(
                        RaftGroupId.valueOf(groupId),
                        members.stream().map(RaftLog::peer).collect(Collectors.toList()));
        String bindHost = listen.getAddress().isAnyLocalAddress() ? "" : listen.getHostString();
        RaftProperties settings =
                RaftSettings.of(dir, bindHost, listen.getPort(), members.size(), tuning);
        Leadership leadership = new Leadership();
        LogKeeper keeper =
                new LogKeeper(
                        new RaftRun.Setup(
                                name,
                                group,
                                dir,
                                listen,
                                settings,
                                RaftTls.server(name, tls),
                                leadership,
                                newImage,
                                gate,
                                removed,
                                metrics));
        LeaderClient client = new LeaderClient(settings, tls, group, tuning.patience());
        RaftLog log = new RaftLog(name, group, keeper, client, leadership, tuning.patience());
        metrics.register("meta.leader", (Gauge<Integer>) () -> log.leads() ? 1 : 0);
        metrics.register("meta.image.version", (Gauge<Long>) () -> log.image().version());
        return log;
    }

    private static RaftPeer peer(Member member) {
        return RaftPeer.newBuilder().setId(member.name()).setAddress(member.address()).build();
    }

    /** Tells of changes of leadership from now on; call it before the node serves. */
    public void listen(Leadership.Listener listener) {
        leadership.listen(listener);
    }

    /** Looks whether this node may lead by its image; to be called now and then. */
    public void look() {
        leadership.look();
    }

    /** What has been applied here so far. */
    public ClusterImage image() {
        return keeper.image();
    }

    /** Why this node takes no part in the log for a while, in words; empty if it does. */
    public Optional<String> trouble() {
        return keeper.trouble();
    }

    /** Whether this node leads and has applied what earlier leaders committed. */
    public boolean leads() {
        return leadership.leads();
    }

    /** The member that leads, as far as this node knows. */
    public Optional<String> leader() {
        return keeper.run().info().map(DivisionInfo::getLeaderId).map(RaftPeerId::toString);
    }

    /**
     * Sends a command to whoever leads, and waits until it is committed and applied. A command that
     * is sent again after a change of leader counts once.
     *
     * @throws NoLeaderException if nobody led for some seconds; the command may yet take effect
     */
    public MetaReply propose(MetaCommand command) throws NoLeaderException {
        refuseIfStalled();
        try {
            return answer(client.send(peers(), leader(), message(command)));
        } catch (IOException e) {
            throw noMajority(e);
        }
    }

    /**
     * Appends a command only if this node leads, and waits until it is committed and applied. So a
     * leader that was replaced, and does not know it yet, changes nothing.
     *
     * @throws NoLeaderException if this node does not lead, or lost the lead meanwhile
     */
    public MetaReply proposeAsLeader(MetaCommand command)
            throws NoLeaderException, InterruptedException {
        try {
            return answer(
                    submit(
                            RaftClientRequest.writeRequestType(),
                            message(command),
                            patience.toMillis()));
        } catch (IOException e) {
            throw new NoLeaderException(name + " does not lead the meta nodes any more.", e);
        }
    }

    /**
     * The image with all that was acknowledged before this call, by any member.
     *
     * @throws NoLeaderException if nobody led for some seconds
     */
    public ClusterImage readLinearizable() throws NoLeaderException, InterruptedException {
        long deadline = System.nanoTime() + patience.toNanos();
        while (true) {
            if (peers().size() > 1) { // alone, it has applied all that was acknowledged
                refuseIfStalled();
            }
            long seen = leadership.changes();
            try {
                RaftClientReply reply =
                        submit(
                                RaftClientRequest.readRequestType(),
                                Message.EMPTY,
                                millisUntil(deadline));
                if (reply.isSuccess()) {
                    return keeper.image();
                }
                throw reply.getException();
            } catch (IOException e) {
                if (millisUntil(deadline) <= 0) {
                    throw noMajority(e);
                }
                LOG.debug("A read waits for a leader.", e);
                leadership.awaitChange(seen, Math.min(100, millisUntil(deadline)));
            }
        }
    }

    /** So that the caller goes to another member, or does without, at once. */
    private void refuseIfStalled() throws NoLeaderException {
        if (keeper.isStalled()) {
            throw noMajority(new IOException("the log is stalled"));
        }
    }

    private static long millisUntil(long deadline) {
        return TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime());
    }

    private RaftClientReply submit(RaftClientRequest.Type type, Message message, long millisMax)
            throws IOException, InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException("told to stop before it was sent");
        }
        RaftServer server = keeper.run().server();
        RaftClientRequest request =
                RaftClientRequest.newBuilder()
                        .setClientId(ownClient)
                        .setServerId(server.getId())
                        .setGroupId(group.getGroupId())
                        .setCallId(ownCalls.incrementAndGet())
                        .setMessage(message)
                        .setType(type)
                        .build();
        return awaited(server.submitClientRequestAsync(request), millisMax);
    }

    private static Message message(MetaCommand command) {
        return Message.valueOf(ByteString.copyFrom(command.toByteArray()));
    }

    private static MetaReply answer(RaftClientReply reply) throws IOException {
        if (!reply.isSuccess()) {
            throw reply.getException();
        }
        try {
            return MetaReply.parseFrom(reply.getMessage().getContent().asReadOnlyByteBuffer());
        } catch (InvalidProtocolBufferException e) {
            throw new IOException("a reply of the log cannot be read", e);
        }
    }

    private NoLeaderException noMajority(IOException cause) {
        return new NoLeaderException(
                keeper.trouble().map(this::outOf).orElseGet(this::leaderless), cause);
    }

    private String outOf(String trouble) {
        return "The meta node " + name + " takes no part: " + trouble + ".";
    }

    private String leaderless() {
        List<Member> members = members();
        if (members.isEmpty()) {
            return "The meta node " + name + " waits to be added to its cluster: anneal meta add.";
        }
        return members.size() == 1
                ? "The meta node " + name + " does not lead yet. Try again."
                : "No majority of the meta nodes "
                        + members.stream().map(Member::name).collect(Collectors.joining(", "))
                        + " answers. Start those that are down.";
    }

    /** Who votes, as far as this node knows; empty while it waits to be added. */
    public List<Member> members() {
        return peers().stream()
                .map(peer -> new Member(peer.getId().toString(), peer.getAddress()))
                .sorted(Comparator.comparing(Member::name))
                .toList();
    }

    private Collection<RaftPeer> peers() {
        return keeper.run().peers();
    }

    /**
     * Lets others vote from now on, if this node leads and {@code from} vote now. Who is new has
     * caught up first. Returns when a majority of the former and of the new ones know it.
     *
     * @throws IOException if it has not happened, or not been confirmed in time
     */
    public void changeMembers(List<Member> from, List<Member> to, Duration atMost)
            throws IOException, InterruptedException {
        RaftServer server = keeper.run().server();
        SetConfigurationRequest.Arguments wanted =
                SetConfigurationRequest.Arguments.newBuilder()
                        .setServersInCurrentConf(from.stream().map(RaftLog::peer).toList())
                        .setServersInNewConf(to.stream().map(RaftLog::peer).toList())
                        .setMode(SetConfigurationRequest.Mode.COMPARE_AND_SET)
                        .build();
        long deadline = System.nanoTime() + patience.toNanos();
        while (true) {
            try {
                confirm(
                        server.setConfigurationAsync(
                                new SetConfigurationRequest(
                                        ownClient,
                                        server.getId(),
                                        group.getGroupId(),
                                        ownCalls.incrementAndGet(),
                                        wanted)),
                        atMost);
                return;
            } catch (LeaderNotReadyException e) {
                // Elected a moment ago.
                if (millisUntil(deadline) <= 0) {
                    throw e;
                }
                Thread.sleep(NOT_READY_MILLIS);
            }
        }
    }

    /**
     * Lets another member lead.
     *
     * @throws IOException if it does not within that time
     */
    public void handOver(String to, Duration atMost) throws IOException, InterruptedException {
        RaftServer server = keeper.run().server();
        confirm(
                server.transferLeadershipAsync(
                        new TransferLeadershipRequest(
                                ownClient,
                                server.getId(),
                                group.getGroupId(),
                                ownCalls.incrementAndGet(),
                                RaftPeerId.valueOf(to),
                                atMost.toMillis())),
                atMost);
    }

    private static void confirm(CompletableFuture<RaftClientReply> answer, Duration atMost)
            throws IOException, InterruptedException {
        RaftClientReply reply = awaited(answer, atMost.toMillis());
        if (!reply.isSuccess()) {
            throw reply.getException();
        }
    }

    private static RaftClientReply awaited(
            CompletableFuture<RaftClientReply> answer, long millisMax)
            throws IOException, InterruptedException {
        try {
            return answer.get(Math.max(1, millisMax), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw new IOException(RaftRun.rootOf(e), e.getCause());
        } catch (TimeoutException e) {
            throw new IOException("no answer within " + millisMax + " ms", e);
        }
    }

    /** Leaves the log in order; what was acknowledged is on disk already. */
    @Override
    public void close() throws IOException {
        try {
            client.close();
        } finally {
            keeper.close();
        }
    }
}
