package io.annealdb.meta;

import com.codahale.metrics.Gauge;
import com.google.common.util.concurrent.Uninterruptibles;
import io.annealdb.image.ClusterImage;
import io.annealdb.image.MetaNodeInfo;
import io.annealdb.image.decide.MetaRules;
import io.annealdb.meta.client.operator.OperatorGate;
import io.annealdb.meta.client.operator.Operators;
import io.annealdb.meta.history.HistoryWatch;
import io.annealdb.meta.leader.AgreedTime;
import io.annealdb.meta.leader.LeaderDuties;
import io.annealdb.meta.liveness.LivenessTable;
import io.annealdb.meta.log.RaftLog;
import io.annealdb.meta.members.LeaderCalls;
import io.annealdb.meta.members.MemberChanges;
import io.annealdb.meta.members.MembersAnywhere;
import io.annealdb.meta.members.MetaMembers;
import io.annealdb.meta.members.MetaPeers;
import io.annealdb.meta.members.OwnAddress;
import io.annealdb.meta.operator.ImageStreams;
import io.annealdb.meta.operator.LeaderCatchUp;
import io.annealdb.meta.operator.MetaEndpoint;
import io.annealdb.meta.operator.MetaIdentity;
import io.annealdb.meta.operator.OperatorCalls;
import io.annealdb.meta.repair.BackgroundRepair;
import io.annealdb.meta.repair.CertificateAges;
import io.annealdb.meta.repair.LiveProgress;
import io.annealdb.meta.repair.RepairRunner;
import io.annealdb.points.time.FrozenTime;
import io.annealdb.points.time.Scheduler;
import io.annealdb.proto.PeerReply;
import io.annealdb.proto.RegisterMetaNode;
import io.annealdb.wire.BuildVersion;
import io.annealdb.wire.Channels;
import io.annealdb.wire.WireServer;
import io.grpc.ServerInterceptors;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A meta node: its parts, wired. */
public final class MetaNode implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(MetaNode.class);

    /** So often this node looks whether it may lead by its image. */
    private static final Duration LOOK = Duration.ofMillis(500);

    /** The first call of a JVM takes a second or two; who is away refuses at once. */
    private static final Duration FIRST_CALL = Duration.ofSeconds(5);

    /** Meta nodes that can have a leader have one after so long. */
    private static final Duration ELECTION = Duration.ofSeconds(3);

    private static final Duration LOOK_AT_ADDRESS = Duration.ofSeconds(2);

    private final MetaNodeConfig config;
    private final Seams seams;
    private final Deque<Closeable> parts = new ArrayDeque<>(); // the last opened first
    private RaftLog log;
    private WireServer server;

    private MetaNode(MetaNodeConfig config, Seams seams) {
        this.config = config;
        this.seams = seams;
    }

    /**
     * Starts a meta node: it serves when this returns, and has a leader soon after, once a majority
     * of its peers run.
     *
     * @throws IOException if it cannot start: the folder is another node's or cannot be written, a
     *     port is taken. The message is one line for the operator
     */
    public static MetaNode start(MetaNodeConfig config, Seams seams) throws IOException {
        MetaNode node = new MetaNode(config, seams);
        try {
            node.open();
            return node;
        } catch (IOException | RuntimeException e) {
            node.close();
            throw e;
        }
    }

    private void open() throws IOException {
        AtomicReference<ClusterImage> newest = new AtomicReference<>(ClusterImage.EMPTY);
        HistoryWatch history = new HistoryWatch(seams.steady(), seams.random());
        MetaIdentity identity =
                new MetaIdentity(config.name(), seams.clock(), newest::get, history);
        MetaFolder folder = opened(MetaFolder.open(config.dir()));
        MetaPorts ports = MetaPorts.of(config, seams.security());
        Channels channels = opened(new Channels(seams.security(), identity, this::requestId));
        MetaMembers members = new MetaMembers(config.name(), operatorAddresses(), newest::get);
        MetaPeers peers = new MetaPeers(members::others, channels);
        GroupSearch found = findGroup(folder, peers);
        FolderMark mark = found.mark();
        if (!folder.mark().equals(Optional.of(mark))) {
            folder.mark(mark);
        }

        ExecutorService threads = threads();
        ClusterMark clusterMark = new ClusterMark(folder, mark, threads);
        ImageStreams streams =
                new ImageStreams(threads, seams.random().nextLong(1, Long.MAX_VALUE));
        log =
                opened(
                        RaftLog.open(
                                config.name(),
                                found.members(),
                                mark.group(),
                                folder.raft(),
                                ports.raft(),
                                seams.security().tls(),
                                RaftLog.Tuning.DEFAULT,
                                image -> {
                                    newest.set(image);
                                    clusterMark.heard(image);
                                    streams.publish(image);
                                },
                                history,
                                () -> removed(newest.get(), clusterMark, mark.group(), peers),
                                seams.metrics()));
        clusterMark.refuseForeign();

        FrozenTime frozen = new FrozenTime(seams.steady());
        parts.push(seams.scheduler().every(FrozenTime.TICK, frozen::millis)::cancel);
        LivenessTable liveness = new LivenessTable(seams.steady(), frozen::millis);
        CertificateAges ages = new CertificateAges(log::image, seams.clock(), seams.metrics());
        LiveProgress progress = new LiveProgress(seams.metrics(), ages);
        RepairRunner repairs =
                opened(
                        new RepairRunner(
                                log,
                                progress,
                                liveness,
                                channels,
                                seams.clock(),
                                seams.scheduler(),
                                threads,
                                seams.metrics(),
                                config.name()));
        streams.listen(repairs::heard);
        MemberChanges changes =
                new MemberChanges(
                        config.name(), mark.group().toString(), log, peers, seams.clock());
        LeaderCalls leader = new LeaderCalls(config.name(), log, members, channels);
        MembersAnywhere anywhere =
                new MembersAnywhere(config.name(), log, changes, peers, leader, seams.steady());
        AgreedTime time =
                opened(
                        new AgreedTime(
                                newest::get,
                                liveness,
                                peers,
                                config.dropGrace(),
                                seams.clock(),
                                seams.scheduler()));
        seams.metrics().register("meta.nodes.away", (Gauge<Integer>) time::away);
        LeaderDuties duties = opened(leaderDuties(liveness, peers, changes, time));
        BackgroundRepair background =
                opened(
                        new BackgroundRepair(
                                log,
                                liveness,
                                ages,
                                channels,
                                seams.clock(),
                                seams.random(),
                                seams.metrics(),
                                config.name()));
        log.listen(repairs);
        log.listen(background);
        log.listen(duties);
        Scheduler.Task looking = seams.scheduler().every(LOOK, log::look);
        parts.push(looking::cancel);
        OwnAddress own = new OwnAddress(ownEntry(), log, anywhere);
        Scheduler.Task keepingAddress = seams.scheduler().every(LOOK_AT_ADDRESS, own::look);
        parts.push(keepingAddress::cancel);

        MetaEndpoint endpoint =
                new MetaEndpoint(
                        config.name(),
                        log,
                        liveness,
                        history,
                        time,
                        streams,
                        progress::on,
                        repairs::awaitStopped,
                        background.promises(),
                        leader,
                        anywhere,
                        () -> ofItself(clusterMark, mark.group()),
                        ports.open(),
                        seams.metrics().meter("backup.failures"),
                        seams.clock(),
                        seams.random());
        OperatorGate gate =
                new OperatorGate(
                        new Operators(
                                log::image, config.sharedSecret(), seams.clock(), seams.random()),
                        new LeaderCatchUp(log),
                        OperatorCalls::needed,
                        false);
        server =
                opened(
                        WireServer.start(
                                ports.operators(),
                                seams.security(),
                                identity,
                                threads,
                                List.of(() -> ServerInterceptors.intercept(endpoint, gate))));
        parts.push(streams::close);
        ports.log(config.name());
    }

    private GroupSearch findGroup(MetaFolder folder, MetaPeers peers) throws IOException {
        try {
            return askForGroup(folder, peers);
        } catch (NoMajorityException perhapsElecting) {
            Uninterruptibles.sleepUninterruptibly(ELECTION);
            return askForGroup(folder, peers);
        }
    }

    private GroupSearch askForGroup(MetaFolder folder, MetaPeers peers) throws IOException {
        Collection<PeerReply> answers = peers.ask(FIRST_CALL).values();
        Optional<FolderMark> mark = folder.mark();
        if (mark.isPresent()) {
            LogOrigin.refuseOthers(mark.get(), folder.raft(), answers);
        }
        return GroupSearch.of(config, mark, answers);
    }

    private <P extends Closeable> P opened(P part) {
        parts.push(part);
        return part;
    }

    /**
     * Raft has ended here: perhaps since others have removed this node. One that still waits to be
     * added is no member either, and was not removed.
     */
    private Optional<String> removed(
            ClusterImage known, ClusterMark mark, UUID group, MetaPeers peers) {
        boolean wasMember =
                known.metaNodes().stream().anyMatch(node -> node.name().equals(config.name()));
        if (!wasMember || !GroupSearch.isRemoved(config, group, peers.ask().values())) {
            return Optional.empty();
        }
        mark.removed();
        seams.scheduler().execute(seams.removed());
        return Optional.of(GroupSearch.removed(config, known.clusterId()));
    }

    private PeerReply ofItself(ClusterMark mark, UUID group) {
        LogOrigin origin = mark.origin(log.image());
        return PeerReply.newBuilder()
                .setName(config.name())
                .setRules(MetaRules.KNOWN)
                .setNow(seams.clock().millis())
                .setOperatorAddress(config.self().operatorAddress())
                .setRaftAddress(config.self().raftAddress())
                .setGroup(group.toString())
                .setClusterId(origin.cluster())
                .setFormerCluster(origin.former())
                .addAllMembers(MemberChanges.described(log))
                .setLeaderless(log.leader().isEmpty())
                .setVersion(BuildVersion.text())
                .setTrouble(log.trouble().orElse(""))
                .build();
    }

    private MetaNodeInfo ownEntry() {
        MetaPeer self = config.self();
        return new MetaNodeInfo(self.name(), self.operatorAddress(), self.raftAddress());
    }

    /** Runs the calls of others, which may wait for the log. */
    private ExecutorService threads() {
        ExecutorService threads =
                Executors.newCachedThreadPool(work -> {
                    Thread thread = new Thread(work, config.name() + "-calls");
                    thread.setDaemon(true);
                    return thread;
                });
        parts.push(threads::shutdownNow);
        return threads;
    }

    private String requestId() {
        return Long.toHexString(seams.random().nextLong());
    }

    private Map<String, String> operatorAddresses() {
        Map<String, String> addresses = new LinkedHashMap<>();
        config.peers().forEach(peer -> addresses.put(peer.name(), peer.operatorAddress()));
        return addresses;
    }

    private LeaderDuties leaderDuties(
            LivenessTable liveness, MetaPeers peers, MemberChanges changes, AgreedTime time) {
        List<RegisterMetaNode> founders =
                config.peers().stream()
                        .map(peer ->
                                RegisterMetaNode.newBuilder()
                                        .setName(peer.name())
                                        .setOperatorAddress(peer.operatorAddress())
                                        .setRaftAddress(peer.raftAddress())
                                        .build())
                        .toList();
        return new LeaderDuties(
                log,
                liveness,
                peers,
                time,
                founders,
                changes,
                config.defaultReplication(),
                config.antiEntropy(),
                config.groupsAhead(),
                seams.clock(),
                seams.random(),
                seams.scheduler());
    }

    /**
     * Whether a leader is known and has named the cluster, so that commands are answered at once.
     */
    public boolean ready() {
        return log.leader().isPresent() && !log.image().clusterId().isEmpty();
    }

    /** Whether this node leads. */
    public boolean leads() {
        return log.leads();
    }

    /** Stops within some seconds; what was acknowledged is on disk already. */
    @Override
    public void close() {
        while (!parts.isEmpty()) {
            try {
                parts.pop().close();
            } catch (IOException | RuntimeException e) {
                LOG.warn("A part of {} did not stop in order.", config.name(), e);
            }
        }
    }
}
