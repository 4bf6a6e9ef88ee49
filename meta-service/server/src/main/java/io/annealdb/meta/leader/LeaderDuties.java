package io.annealdb.meta.leader;

import io.annealdb.image.decide.Decisions;
import io.annealdb.image.decide.MetaRules;
import io.annealdb.image.repair.RepairCodec;
import io.annealdb.image.repair.RepairConfig;
import io.annealdb.meta.liveness.LivenessTable;
import io.annealdb.meta.log.Leadership;
import io.annealdb.meta.log.NoLeaderException;
import io.annealdb.meta.log.RaftLog;
import io.annealdb.meta.members.MemberChanges;
import io.annealdb.meta.members.MetaPeers;
import io.annealdb.points.time.Scheduler;
import io.annealdb.proto.CreateNextGroups;
import io.annealdb.proto.DropExpired;
import io.annealdb.proto.InitCluster;
import io.annealdb.proto.MetaCommand;
import io.annealdb.proto.PeerReply;
import io.annealdb.proto.RaiseRules;
import io.annealdb.proto.RegisterMetaNode;
import java.io.Closeable;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What the leader does unasked: names the cluster when there is none, keeps the list of meta nodes,
 * makes the next shard groups ahead of time, drops those that are past their retention by the
 * clocks of a majority. A command that would change nothing is not proposed.
 */
public final class LeaderDuties implements Leadership.Listener, Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderDuties.class);

    private static final Duration TICK = Duration.ofSeconds(5);

    /** How long a cluster without data nodes waits for all its founders. */
    private static final int FOUNDER_TICKS = 2;

    /** As each answered last. */
    private final Map<String, Integer> rulesByPeer = new ConcurrentHashMap<>();

    private final AtomicLong ticks = new AtomicLong();
    private final RaftLog log;
    private final LivenessTable liveness;
    private final MetaPeers peers;
    private final AgreedTime time;
    private final List<RegisterMetaNode> founders;
    private final MemberChanges members;
    private final int defaultReplication;
    private final RepairConfig antiEntropy;
    private final Duration groupsAhead;
    private final InstantSource clock;
    private final RandomGenerator random;
    private final Scheduler scheduler;
    // Under this object's lock.
    private Scheduler.Task ticking;
    private boolean closed;

    /**
     * @param founders the meta nodes that the configuration names
     */
    public LeaderDuties(
            RaftLog log,
            LivenessTable liveness,
            MetaPeers peers,
            AgreedTime time,
            List<RegisterMetaNode> founders,
            MemberChanges members,
            int defaultReplication,
            RepairConfig antiEntropy,
            Duration groupsAhead,
            InstantSource clock,
            RandomGenerator random,
            Scheduler scheduler) {
        this.log = log;
        this.liveness = liveness;
        this.peers = peers;
        this.time = time;
        this.founders = List.copyOf(founders);
        this.members = members;
        this.defaultReplication = defaultReplication;
        this.antiEntropy = antiEntropy;
        this.groupsAhead = groupsAhead;
        this.clock = clock;
        this.random = random;
        this.scheduler = scheduler;
    }

    @Override
    public synchronized void gained() {
        if (closed) {
            return;
        }
        scheduler.execute(this::takeOffice);
        ticking = scheduler.every(TICK, this::tick);
    }

    @Override
    public synchronized void lost() {
        if (ticking != null) {
            ticking.cancel();
            ticking = null;
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        lost();
    }

    private void takeOffice() {
        attempt(() -> {
            if (log.image().clusterId().isEmpty() && peersHaveACluster()) {
                return;
            }
            propose(
                    command()
                            .setInitCluster(
                                    InitCluster.newBuilder()
                                            .setClusterId(drawClusterId())
                                            .setHashKeyLow(random.nextLong())
                                            .setHashKeyHigh(random.nextLong())
                                            .setDefaultReplication(defaultReplication)
                                            .setRepairConfig(RepairCodec.encode(antiEntropy))));
            registerFounders();
            raiseRules();
        });
    }

    /** Nodes with new folders may have reached no member of the cluster when they started. */
    private boolean peersHaveACluster() {
        Optional<PeerReply> member =
                peers.ask().values().stream()
                        .filter(peer -> !peer.getClusterId().isEmpty())
                        .findFirst();
        member.ifPresent(peer ->
                LOG.error(
                        "{} is of cluster {} already: no other one is founded beside it. {}",
                        peer.getName(),
                        peer.getClusterId(),
                        members.isOfAnotherGroup(peer)
                                ? "Start this meta node again, and add it: anneal meta add."
                                : "Start all meta nodes on empty folders, and run: anneal"
                                        + " meta recover."));
        return member.isPresent();
    }

    /** Later the log knows the members, and each one its addresses. */
    private void registerFounders() throws NoLeaderException, InterruptedException {
        if (log.image().rules() < MetaRules.MEMBERS) {
            for (RegisterMetaNode node : founders) {
                propose(command().setRegisterMetaNode(node));
            }
        }
    }

    /**
     * Commands are decided by newer rules once every meta node runs a program that knows them. A
     * cluster that stays without data nodes does not wait for a founder that never answered: it may
     * be there to be recovered, after that founder's machine was lost.
     */
    private void raiseRules() throws NoLeaderException, InterruptedException {
        if (log.image().rules() >= MetaRules.KNOWN) {
            return;
        }
        Map<String, PeerReply> answers = peers.ask();
        answers.forEach((name, answer) -> rulesByPeer.put(name, answer.getRules()));
        boolean waitedEnough = log.image().dataNodes().isEmpty() && ticks.get() >= FOUNDER_TICKS;
        if (waitedEnough || answers.keySet().containsAll(peers.names())) {
            int known =
                    peers.names().stream()
                            .mapToInt(name -> rulesByPeer.getOrDefault(name, MetaRules.KNOWN))
                            .reduce(MetaRules.KNOWN, Math::min);
            propose(command().setRaiseRules(RaiseRules.newBuilder().setTo(known)));
        }
    }

    private String drawClusterId() {
        byte[] bytes = new byte[8];
        random.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    /** Also finishes taking office, should that have failed half-way. */
    private void tick() {
        if (!log.leads()) {
            return;
        }
        if (log.image().clusterId().isEmpty()) {
            takeOffice();
            return;
        }
        ticks.incrementAndGet();
        attempt(() -> {
            raiseRules();
            members.tidy();
            dropExpired();
            propose(
                    command()
                            .setCreateNextGroups(
                                    CreateNextGroups.newBuilder()
                                            .setAhead(groupsAhead.toNanos())
                                            .addAllLiving(
                                                    liveness.forNewShards(
                                                            log.image(), List.of()))));
        });
    }

    /** Nothing is old before a majority of all nodes says so, whatever this node's clock does. */
    private void dropExpired() throws NoLeaderException, InterruptedException {
        OptionalLong now = time.now();
        if (now.isPresent()) {
            DropExpired.Builder asked = DropExpired.newBuilder();
            time.steady().ifPresent(asked::setSteady);
            propose(command().setNow(now.getAsLong()).setDropExpired(asked));
        }
    }

    private MetaCommand.Builder command() {
        return time.stamp(MetaCommand.newBuilder().setNow(clock.millis()));
    }

    private void propose(MetaCommand.Builder builder)
            throws NoLeaderException, InterruptedException {
        MetaCommand command = builder.build();
        if (!Decisions.decide(log.image(), command).records().isEmpty()) {
            log.proposeAsLeader(command);
        }
    }

    private interface Duty {
        void run() throws NoLeaderException, InterruptedException;
    }

    private void attempt(Duty duty) {
        try {
            duty.run();
        } catch (NoLeaderException e) {
            LOG.debug("A duty of the leader waits for the next one.", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
