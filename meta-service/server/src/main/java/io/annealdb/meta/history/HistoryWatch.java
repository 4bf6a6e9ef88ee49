package io.annealdb.meta.history;

import io.annealdb.image.ClusterImage;
import io.annealdb.image.decide.LeaderGate;
import io.annealdb.image.decide.Witnesses;
import io.annealdb.image.decide.Witnesses.Standing;
import io.annealdb.image.history.HistoryCodec;
import io.annealdb.image.history.HistoryPoint;
import io.annealdb.meta.log.CommandGate;
import io.annealdb.points.NodeId;
import io.annealdb.proto.DoubtProto;
import io.annealdb.proto.HeartbeatRequest;
import io.annealdb.proto.MetaCommand;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Receives from data nodes which metadata they know, and so whether this meta node may decide by
 * its own. Any thread may use it.
 */
public final class HistoryWatch implements CommandGate {
    private static final Logger LOG = LoggerFactory.getLogger(HistoryWatch.class);

    private static final Duration STRANGER_GONE_AFTER = Duration.ofSeconds(10);

    private record Stranger(NodeId node, String clusterId, long atMillis) {
        String describe(ClusterImage image) {
            return "Data node %s of cluster %s calls, and is refused: these meta nodes are of cluster %s. Look at its [meta] servers. If they are right, the folders of the meta nodes were lost, and can be recovered from the address of that node: anneal meta recover --data HOST:8088"
                    .formatted(node, clusterId, image.clusterId());
        }
    }

    private final InstantSource clock;
    private final RandomGenerator random;
    private final LeaderGate gate;
    private volatile Optional<Stranger> stranger = Optional.empty();
    private Witnesses.State last = Witnesses.State.WAITING; // guarded by this

    public HistoryWatch(InstantSource clock, RandomGenerator random) {
        this.clock = clock;
        this.random = random;
        this.gate = new LeaderGate(clock.millis(), drawReign());
    }

    private long drawReign() {
        return random.nextLong() | 1; // never 0
    }

    /** A data node's heartbeat; one of release 4fc5d1e9 tells of a version alone. */
    public void reported(HeartbeatRequest request, ClusterImage image) {
        HistoryPoint known =
                request.hasKnown()
                        ? HistoryCodec.decode(request.getKnown())
                        : new HistoryPoint(0, 0, request.getImageVersion());
        gate.reported(new NodeId(request.getNodeId()), known, image);
    }

    /** A data node of another cluster calls: perhaps this node's folder was lost. */
    public void refused(NodeId node, String clusterId) {
        stranger = Optional.of(new Stranger(node, clusterId, clock.millis()));
    }

    /** Why the operator must act before this node may decide by an image; {@code ""} if it may. */
    public String doubt(ClusterImage image) {
        String doubt = gate.peek(image, clock.millis()).why();
        return doubt.isEmpty()
                ? stranger.filter(caller -> isStillThere(caller, image))
                        .map(s -> s.describe(image))
                        .orElse("")
                : doubt;
    }

    /** Not once the metadata is that of its cluster again. */
    private boolean isStillThere(Stranger caller, ClusterImage image) {
        return !caller.clusterId().equals(image.clusterId())
                && clock.millis() - caller.atMillis() < STRANGER_GONE_AFTER.toMillis();
    }

    @Override
    public void elected() {
        gate.elected(drawReign());
    }

    @Override
    public MetaCommand admit(MetaCommand command, ClusterImage image) {
        Optional<Stranger> caller = stranger.filter(known -> isStillThere(known, image));
        if (command.hasRegisterDataNode() && image.dataNodes().isEmpty() && caller.isPresent()) {
            // With a data node of its own this cluster could not be recovered into.
            return LeaderGate.undecided(
                    command,
                    caller.get().describe(image) + ". For a new cluster instead, stop that node.",
                    DoubtProto.FROM_THE_PAST);
        }
        return gate.admit(command, image, clock.millis());
    }

    @Override
    public boolean mayLead(ClusterImage image) {
        Standing standing = gate.standing(image, clock.millis());
        say(standing);
        return standing.state() == Witnesses.State.TRUSTED;
    }

    private synchronized void say(Standing standing) {
        if (standing.state() == last) {
            return;
        }
        if (standing.state() == Witnesses.State.PAST) {
            LOG.error(standing.why());
        } else if (last == Witnesses.State.PAST) {
            LOG.info("The metadata is up to date again.");
        }
        last = standing.state();
    }
}
