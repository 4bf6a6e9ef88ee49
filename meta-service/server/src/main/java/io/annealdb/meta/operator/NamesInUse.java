package io.annealdb.meta.operator;

import com.google.common.net.HostAndPort;
import io.annealdb.image.ClusterImage;
import io.annealdb.image.DataNodeInfo;
import io.annealdb.meta.liveness.Liveness;
import io.annealdb.meta.liveness.LivenessTable;
import io.annealdb.points.NodeId;
import io.annealdb.proto.RegisterDataNode;
import io.annealdb.repair.compare.Sleeper;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Keeps a data node from taking the name of one that runs, as where a configuration or a machine
 * was copied: the running one would lose its shards to it. One that has moved to another address is
 * silent at the old one.
 */
final class NamesInUse {
    private static final Duration LOOK = Duration.ofMillis(200);
    private static final int CONNECT_MILLIS_MAX = 500;

    private final Supplier<ClusterImage> image;
    private final LivenessTable liveness;
    private final Predicate<String> listens;
    private final Sleeper sleeper;

    NamesInUse(
            Supplier<ClusterImage> image,
            LivenessTable liveness,
            Predicate<String> listens,
            Sleeper sleeper) {
        this.listens = listens;
        this.image = image;
        this.liveness = liveness;
        this.sleeper = sleeper;
    }

    /**
     * Why a node cannot be registered; empty if it can. Waits for the next heartbeat under its
     * name, or until there should have been some.
     */
    Optional<String> refusal(RegisterDataNode asked) throws InterruptedException {
        if (image.get()
                .dataNode(asked.getName())
                .filter(node -> isUnregisteredElsewhere(node, asked))
                .isPresent()) {
            sleeper.sleep(LivenessTable.SUSPECT_AFTER); // one at the known address registers first
        }
        Optional<DataNodeInfo> known =
                image.get().dataNode(asked.getName()).filter(node -> mayRun(node, asked));
        if (known.isEmpty()) {
            return Optional.empty();
        }
        NodeId id = known.get().id();
        long before = liveness.lastHeard(id);
        while (anotherRuns(known.get(), asked)) {
            if (liveness.lastHeard(id) != before) {
                return Optional.of(
                        asked.getName()
                                + " runs at "
                                + known.get().rpcAddress()
                                + " already. Stop it first, or give this node a name of its own:"
                                + " set [node] name.");
            }
            sleeper.sleep(LOOK);
        }
        return Optional.empty();
    }

    private boolean isUnregisteredElsewhere(DataNodeInfo known, RegisterDataNode asked) {
        return mayBeItsOwn(known, asked) && !known.rpcAddress().equals(asked.getRpcAddress());
    }

    /** A start binds its port after it has registered: who listens there may be its original. */
    private boolean mayRun(DataNodeInfo known, RegisterDataNode asked) {
        return !known.startId().equals(asked.getStartId())
                && anotherRuns(known, asked)
                && (!known.rpcAddress().equals(asked.getRpcAddress())
                        || listens.test(known.rpcAddress()));
    }

    private boolean anotherRuns(DataNodeInfo known, RegisterDataNode asked) {
        return liveness.stateOf(known.id()) == Liveness.ALIVE && !mayBeItsOwn(known, asked);
    }

    /**
     * Whether the heartbeats may be the caller's: a node that has started without meta sends them
     * while it asks. Only one with the known folder can start so.
     */
    private boolean mayBeItsOwn(DataNodeInfo known, RegisterDataNode asked) {
        return liveness.runsUnregistered(known.id())
                && known.folderId().equals(asked.getFolderId());
    }

    /** Whether anybody takes connections at {@code host:port}. */
    static boolean listens(String address) {
        try (Socket socket = new Socket()) {
            HostAndPort at = HostAndPort.fromString(address);
            socket.connect(new InetSocketAddress(at.getHost(), at.getPort()), CONNECT_MILLIS_MAX);
            return true;
        } catch (IOException | IllegalArgumentException | IllegalStateException e) {
            return false;
        }
    }
}
