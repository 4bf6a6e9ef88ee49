package io.annealdb.meta.members;

import io.annealdb.meta.log.RaftLog;
import io.annealdb.proto.MetaGrpc;
import io.annealdb.wire.Channels;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes on to the leader what it alone can answer. */
public final class LeaderCalls {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderCalls.class);

    private final String self;
    private final RaftLog log;
    private final MetaMembers members;
    private final Channels channels;

    /**
     * @param self the name of this meta node
     */
    public LeaderCalls(String self, RaftLog log, MetaMembers members, Channels channels) {
        this.self = self;
        this.log = log;
        this.members = members;
        this.channels = channels;
    }

    /**
     * What the leader says; empty if this node leads, or the leader does not answer.
     *
     * @param what the call is about, for the log
     * @throws StatusRuntimeException if the leader does not know what was asked for
     */
    public <A> Optional<A> ask(
            Function<MetaGrpc.MetaBlockingStub, A> call, Duration atMost, String what) {
        String leader = log.leader().orElse(self);
        String address = members.addresses().get(leader);
        if (leader.equals(self) || address == null) {
            return Optional.empty();
        }
        try {
            return Optional.of(
                    call.apply(
                            MetaGrpc.newBlockingStub(channels.toMeta(leader, address))
                                    .withDeadlineAfter(atMost.toMillis(), TimeUnit.MILLISECONDS)));
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() == Status.Code.NOT_FOUND) {
                throw e;
            }
            LOG.debug("The leader {} does not answer for {}.", leader, what, e);
            return Optional.empty();
        }
    }
}
