package io.annealdb.meta.log;

import com.codahale.metrics.MetricRegistry;
import com.google.common.base.CharMatcher;
import com.google.common.base.Throwables;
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
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpcWithProxy;
import org.apache.ratis.server.storage.RaftStorage.StartupOption;
import org.apache.ratis.util.PeerProxyMap;

/**
 * One run of Ratis's server on the folder of the log. It ends with the node, after a write to the
 * disk has failed (Ratis refuses every entry from then on), or after one of its threads has died;
 * {@link LogKeeper} then begins another.
 */
final class RaftRun implements Closeable {
    /** What to do with a folder that cannot be read; follows "set". */
    static final String START_WITHOUT_FOLDER =
            "this node's meta folder aside, and start the node without it: it gets the state of"
                    + " the other meta nodes if a majority of them is well. Else, or if there is"
                    + " no other, start all without their folders, and run: anneal meta recover.";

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

    /**
     * Indexes of the last entry of the log.
     *
     * @param flushed of those that are on disk
     */
    record Progress(long appended, long flushed) {}

    private static final long STEP_DOWN_MILLIS_MAX = 1_000;

    private final Setup setup;
    private final RaftServer server;
    private final ImageStateMachine machine;
    private final RaftThreads threads;

    private RaftRun(
            Setup setup, RaftServer server, ImageStateMachine machine, RaftThreads threads) {
        this.setup = setup;
        this.server = server;
        this.machine = machine;
        this.threads = threads;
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
        RaftThreads threads = new RaftThreads(setup.name(), failed);
        RaftServer server =
                RaftServer.newBuilder()
                        .setServerId(RaftPeerId.valueOf(setup.name()))
                        .setGroup(setup.group())
                        .setProperties(setup.settings())
                        .setParameters(setup.tls())
                        .setStateMachine(machine)
                        .setThreadGroup(threads)
                        .setOption(
                                Files.exists(setup.folder())
                                        ? StartupOption.RECOVER
                                        : StartupOption.FORMAT)
                        .build();
        try {
            server.start();
        } catch (IOException | RuntimeException | Error e) {
            threads.closing();
            server.close();
            String advice =
                    Throwables.getRootCause(e) instanceof SnapshotFile.UnusableException
                            ? ""
                            : " If " + setup.folder() + " is damaged, set " + START_WITHOUT_FOLDER;
            String why = CharMatcher.is('.').trimTrailingFrom(rootOf(e));
            throw new IOException(
                    "The log of " + setup.name() + " cannot be opened: " + why + "." + advice, e);
        }
        return new RaftRun(setup, server, machine, threads);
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

    /** Of a server that has ended, nothing waits for the disk. */
    Progress progress() {
        try {
            RaftServer.Division own = server.getDivision(setup.group().getGroupId());
            long appended = own.getRaftLog().getNextIndex() - 1;
            return new Progress(appended, own.getRaftLog().getFlushIndex());
        } catch (IOException | IllegalStateException e) {
            return new Progress(0, 0);
        }
    }

    /** Has the others elect, if this node leads; does not wait for that. */
    void stepDown() throws IOException {
        if (info().filter(DivisionInfo::isLeader).isPresent()) {
            server.transferLeadershipAsync(
                    new TransferLeadershipRequest(
                            ClientId.randomId(),
                            server.getId(),
                            setup.group().getGroupId(),
                            0,
                            null,
                            STEP_DOWN_MILLIS_MAX));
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
        threads.closing();
        server.close();
    }
}
