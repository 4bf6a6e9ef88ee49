package io.annealdb.cli.dev;

import io.annealdb.cli.connect.ClusterConnection;
import io.annealdb.cli.connect.HostPort;
import io.annealdb.cli.context.CommandFailure;
import io.annealdb.image.ClusterImage;
import io.annealdb.proto.StatusReply;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Waits until the nodes of a dev cluster serve. */
public final class Readiness {
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(50);
    private static final Duration PATIENCE = Duration.ofSeconds(180);
    private static final Duration CONNECT_MAX = Duration.ofSeconds(2);

    private final ClusterConnection connection;
    private final DevNodes nodes;
    private final InstantSource clock;

    public Readiness(ClusterConnection connection, DevNodes nodes, InstantSource clock) {
        this.connection = connection;
        this.nodes = nodes;
        this.clock = clock;
    }

    /** Meta has a leader. */
    public void awaitLeader(List<DevNode> metas) throws IOException {
        await("the meta nodes", () -> leader(metas).isPresent());
    }

    /** Meta has given the data node its number. */
    public void awaitRegistered(DevNode node, List<DevNode> metas) throws IOException {
        await(node.name(), () -> isRegistered(node, metas));
    }

    private boolean isRegistered(DevNode node, List<DevNode> metas) {
        return leader(metas)
                .map(status -> ClusterImage.fromProto(status.getImage()))
                .flatMap(image -> image.dataNode(node.name()))
                .isPresent();
    }

    /** The data node answers clients, and meta takes it for alive. */
    public void awaitServing(DevNode node, List<DevNode> metas) throws IOException {
        await(node.name(), () -> listens(node) && isAlive(node, metas));
    }

    private Optional<StatusReply> leader(List<DevNode> metas) {
        return metas.stream()
                .flatMap(meta -> connection.meta().status(meta.address()).stream())
                .filter(status -> !status.getLeader().isEmpty())
                .findFirst();
    }

    private boolean isAlive(DevNode node, List<DevNode> metas) {
        return leader(metas)
                .filter(status ->
                        ClusterImage.fromProto(status.getImage())
                                .dataNode(node.name())
                                .filter(known ->
                                        status.getNodesList().stream()
                                                .anyMatch(heard ->
                                                        heard.getNodeId() == known.id().value()
                                                                && heard.getState()
                                                                        .equals("alive")))
                                .isPresent())
                .isPresent();
    }

    /** The HTTP port is a node's last; whatever is asked there, and of whom, may be set. */
    static boolean listens(DevNode node) {
        HostPort address = HostPort.parse(node.address());
        try (Socket socket = new Socket()) {
            socket.connect(
                    new InetSocketAddress(address.host(), address.port()),
                    (int) CONNECT_MAX.toMillis());
            return true;
        } catch (IOException notYet) {
            return false;
        }
    }

    private void await(String who, BooleanSupplier condition) throws IOException {
        Instant deadline = clock.instant().plus(PATIENCE);
        while (!condition.getAsBoolean()) {
            nodes.requireLiving();
            if (clock.instant().isAfter(deadline)) {
                throw CommandFailure.failed(
                        who + " did not serve within " + PATIENCE.toSeconds() + " s; see its log.");
            }
            try {
                Thread.sleep(BETWEEN_LOOKS.toMillis());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw CommandFailure.failed("interrupted while " + who + " was starting.");
            }
        }
    }
}
