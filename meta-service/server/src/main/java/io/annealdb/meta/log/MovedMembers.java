package io.annealdb.meta.log;

import com.google.common.net.HostAndPort;
import com.google.common.util.concurrent.ThreadFactoryBuilder;
import java.io.Closeable;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.ratis.protocol.RaftPeer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices that the name of a member resolves to other IP addresses, as that of a container does
 * after each start. Ratis would try the old one for half a minute, or stay connected for good to
 * the member that has it by then. For one thread.
 */
final class MovedMembers {
    private static final Logger LOG = LoggerFactory.getLogger(MovedMembers.class);

    /** DNS. */
    interface Resolver {
        InetAddress[] resolve(String host) throws UnknownHostException;
    }

    private final Resolver resolver;
    private final Consumer<RaftPeer> reconnect;

    /** By the address in the configuration; empty for a name that has never been resolved. */
    private final Map<String, Set<InetAddress>> known = new HashMap<>();

    MovedMembers(Resolver resolver, Consumer<RaftPeer> reconnect) {
        this.resolver = resolver;
        this.reconnect = reconnect;
    }

    /**
     * Looks each second until it is closed, in a thread of its own: DNS may take long.
     *
     * @param self the name of this member
     */
    static Closeable watch(String self, Supplier<RaftRun> run) {
        ScheduledExecutorService thread =
                Executors.newSingleThreadScheduledExecutor(
                        new ThreadFactoryBuilder()
                                .setDaemon(true)
                                .setNameFormat("members-resolver")
                                .build());
        MovedMembers moved =
                new MovedMembers(InetAddress::getAllByName, member -> run.get().reconnect(member));
        thread.scheduleWithFixedDelay(
                () -> moved.lookAtOthers(self, run.get()), 0, 1, TimeUnit.SECONDS);
        return thread::shutdownNow;
    }

    private void lookAtOthers(String self, RaftRun run) {
        try {
            look(
                    run.peers().stream()
                            .filter(peer -> !peer.getId().toString().equals(self))
                            .toList());
        } catch (RuntimeException e) {
            LOG.debug("{}: the addresses of the members are looked at again later", self, e);
        }
    }

    /** Blocks as long as DNS does. */
    void look(Collection<RaftPeer> others) {
        for (RaftPeer member : others) {
            Set<InetAddress> before = known.get(member.getAddress());
            Set<InetAddress> found = resolve(member);
            if (before == null || !found.isEmpty()) {
                known.put(member.getAddress(), found);
            }
            if (before != null && !found.isEmpty() && Collections.disjoint(before, found)) {
                LOG.info(
                        "The meta node {} is at {}.",
                        member.getId(),
                        found.iterator().next().getHostAddress());
                reconnect.accept(member);
            }
        }
    }

    private Set<InetAddress> resolve(RaftPeer member) {
        try {
            return Set.copyOf(
                    List.of(
                            resolver.resolve(
                                    HostAndPort.fromString(member.getAddress()).getHost())));
        } catch (UnknownHostException e) {
            return Set.of(); // it is down, or DNS is: a connection that works is kept
        }
    }
}
