package io.annealdb.meta.log;

import com.codahale.metrics.MetricRegistry;
import io.annealdb.image.ClusterImage;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpcWithProxy;
import org.apache.ratis.server.storage.RaftStorage.StartupOption;
import org.apache.ratis.util.PeerProxyMap;

/**
 * One run of Ratis's server on the folder of the log. It ends with the node, or after a write to
 * the disk has failed: Ratis refuses every entry from then on, so {@link LogKeeper} begins another.
 */
final class RaftRun implements Closeable {
    /**
     * What all runs of a node have in common.
     *
     * @param newImage notified of each image, in order, on the thread that applies: it must not
     *     block
     * @param gate looks at each command before it enters the log
     * @param removed why the log may not be opened again, if this node is no member any more
     */
    record Setup(
            String name,
            RaftGroup group,
            Path dir,
            InetSocketAddress listen,
            RaftProperties settings,
            Parameters tls,
            Leadership leadership,
            Consumer<ClusterImage> newImage,
            CommandGate gate,
            Supplier<Optional<String>> removed,
            MetricRegistry metrics) {
        Path folder() {
            return dir.resolve(group.getGroupId().getUuid().toString());
        }
    }

    private final Setup setup;
    private final RaftServer server;
    private final ImageStateMachine machine;

    private RaftRun(Setup setup, RaftServer server, ImageStateMachine machine) {
        this.setup = setup;
        this.server = server;
        this.machine = machine;
    }

    /**
     * @param after images up to this version are known, and not passed on again
     * @param failed notified when the log can take no more entries, on a thread of Ratis
     * @throws IOException with a line for the operator
     */
    static RaftRun begin(Setup setup, long after, Consumer<Throwable> failed) throws IOException {
        refuseTakenPort(setup.listen());
        TornTail.cut(setup.folder());
        ImageStateMachine machine =
                new ImageStateMachine(
                        image -> {
                            if (image.version() > after) {
                                setup.newImage().accept(image);
                            }
                        },
                        setup.leadership(),
                        setup.gate(),
                        failed,
                        setup.metrics());
        RaftServer server =
                RaftServer.newBuilder()
                        .setServerId(RaftPeerId.valueOf(setup.name()))
                        .setGroup(setup.group())
                        .setProperties(setup.settings())
                        .setParameters(setup.tls())
                        .setStateMachine(machine)
                        .setOption(
                                Files.exists(setup.folder())
                                        ? StartupOption.RECOVER
                                        : StartupOption.FORMAT)
                        .build();
        try {
            server.start();
        } catch (IOException | RuntimeException | Error e) {
            server.close();
            throw new IOException(
                    "The log of " + setup.name() + " cannot be opened: " + rootOf(e), e);
        }
        return new RaftRun(setup, server, machine);
    }

    private static void refuseTakenPort(InetSocketAddress listen) throws IOException {
        InetAddress address = listen.getAddress();
        if (address == null) {
            throw new IOException(
                    "cannot listen on " + listen.getHostString() + ": no such host is known.");
        }
        try (ServerSocket probe = new ServerSocket()) {
            probe.setReuseAddress(true);
            probe.bind(listen);
        } catch (IOException e) {
            throw new IOException(
                    "cannot listen on "
                            + listen.getHostString()
                            + ":"
                            + listen.getPort()
                            + " for Raft: is the port taken, or the address not of this machine? ("
                            + e.getMessage()
                            + ")",
                    e);
        }
    }

    /** What is at the bottom of a chain of causes, in words. */
    static String rootOf(Throwable trouble) {
        Throwable root = trouble;
        while (root.getCause() != null && root.getCause() != root) {
            root = root.getCause();
        }
        return root.getMessage() == null ? root.toString() : root.getMessage();
    }

    RaftServer server() {
        return server;
    }

    ClusterImage image() {
        return machine.image();
    }

    /** Empty if the server has ended by itself. */
    Optional<DivisionInfo> info() {
        try {
            DivisionInfo info = server.getDivision(setup.group().getGroupId()).getInfo();
            return info.getLifeCycleState().isClosingOrClosed()
                    ? Optional.empty()
                    : Optional.of(info);
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Who votes by what this node knows; while members change, who will. */
    Collection<RaftPeer> peers() {
        try {
            return server.getDivision(setup.group().getGroupId()).getRaftConf().getCurrentPeers();
        } catch (IOException e) {
            return setup.group().getPeers();
        }
    }

    /** The next calls to a member resolve its name again. Ratis waits seconds for the old ones. */
    void reconnect(RaftPeer member) {
        PeerProxyMap<?> connections =
                ((RaftServerRpcWithProxy<?, ?>) server.getServerRpc()).getProxies();
        Thread closing = new Thread(() -> connections.resetProxy(member.getId()), "reconnect");
        closing.setDaemon(true);
        closing.start();
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
