package io.annealdb.meta.log;

import io.annealdb.wire.tls.ClusterTls;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.retry.RetryPolicy;
import org.apache.ratis.util.NetUtils;
import org.apache.ratis.util.TimeDuration;

/**
 * Sends to whoever leads. A client of Ratis looks for the leader among the members that it was made
 * with: when others have taken their place, another client takes its own.
 */
final class LeaderClient implements Closeable {
    private static final TimeDuration BETWEEN_ATTEMPTS =
            TimeDuration.valueOf(100, TimeUnit.MILLISECONDS);

    private final RaftProperties settings;
    private final Optional<ClusterTls> tls;
    private final RaftGroup group;
    private final Duration patience;

    /** Of the call under way: Ratis asks its policy on the caller's thread. */
    private final ThreadLocal<Long> deadline = new ThreadLocal<>();

    // Under this object's lock. Calls may be under way through each; members change rarely.
    private final Deque<RaftClient> made = new ArrayDeque<>();
    private Set<String> members = Set.of(); // as name@host:port
    private Optional<String> leader = Optional.empty();
    private boolean secured;

    /**
     * @param patience how long a call waits for a leader
     */
    LeaderClient(
            RaftProperties settings, Optional<ClusterTls> tls, RaftGroup group, Duration patience) {
        this.settings = settings;
        this.tls = tls;
        this.secured = tls.isPresent();
        this.group = group;
        this.patience = patience;
    }

    /**
     * @param current who votes
     * @param leads who leads, if that is known
     * @throws IOException if nobody led for some seconds
     */
    RaftClientReply send(Collection<RaftPeer> current, Optional<String> leads, Message message)
            throws IOException {
        if (current.isEmpty()) {
            throw new IOException("no member of the group is known");
        }
        deadline.set(System.nanoTime() + patience.toNanos());
        try {
            return among(current, leads).io().send(message);
        } catch (IOException e) {
            forgetLeader();
            throw e;
        } finally {
            deadline.remove();
        }
    }

    /**
     * Goes by time, not by attempts, which take seconds each where packets are dropped: a command
     * must not take effect long after its caller has given up, and has done something else.
     */
    private RetryPolicy.Action afterFailure(RetryPolicy.Event attempt) {
        return System.nanoTime() - deadline.get() < 0
                ? () -> BETWEEN_ATTEMPTS
                : RetryPolicy.NO_RETRY_ACTION;
    }

    /** It may have been started again meanwhile, and speak otherwise. */
    private synchronized void forgetLeader() {
        leader = Optional.empty();
    }

    private synchronized RaftClient among(Collection<RaftPeer> current, Optional<String> leads) {
        Set<String> wanted = new HashSet<>();
        current.forEach(peer -> wanted.add(peer.getId() + "@" + peer.getAddress()));
        boolean secure = secure(current, leads);
        if (!wanted.equals(members) || secure != secured) {
            members = wanted;
            secured = secure;
            made.push(
                    RaftClient.newBuilder()
                            .setProperties(settings)
                            .setParameters(secure ? RaftTls.client(tls.get()) : new Parameters())
                            .setRaftGroup(RaftGroup.valueOf(group.getGroupId(), current))
                            .setRetryPolicy(this::afterFailure)
                            .build());
        }
        return made.element();
    }

    /** Ratis calls all members in one way: it has to be that of the leader. */
    private boolean secure(Collection<RaftPeer> current, Optional<String> leads) {
        if (tls.isEmpty() || leads.isEmpty() || leads.equals(leader)) {
            return secured;
        }
        leader = leads;
        return current.stream()
                .filter(peer -> peer.getId().toString().equals(leads.get()))
                .map(peer -> NetUtils.createSocketAddr(peer.getAddress()))
                .allMatch(tls.get()::speaksTo);
    }

    @Override
    public synchronized void close() throws IOException {
        while (!made.isEmpty()) {
            made.pop().close();
        }
    }
}
