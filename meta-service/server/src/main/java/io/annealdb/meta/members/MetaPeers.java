package io.annealdb.meta.members;

import io.annealdb.proto.MetaGrpc;
import io.annealdb.proto.PeerReply;
import io.annealdb.proto.PeerRequest;
import io.annealdb.wire.Channels;
import io.grpc.Channel;
import io.grpc.Status;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What this meta node learns from the others: the rules their programs know, clocks, groups. */
public final class MetaPeers {
    private static final Logger LOG = LoggerFactory.getLogger(MetaPeers.class);
    private static final Duration ANSWER = Duration.ofSeconds(1);

    /** A program of before {@code Peer} was there: it knows the first rules, and tells no time. */
    private static final PeerReply FIRST_RELEASE = PeerReply.getDefaultInstance();

    private final Supplier<Map<String, String>> addresses;
    private final Channels channels;

    /**
     * @param addresses of the other meta nodes for operators, by name
     */
    public MetaPeers(Supplier<Map<String, String>> addresses, Channels channels) {
        this.addresses = addresses;
        this.channels = channels;
    }

    /** Who they are, whether they answer or not. */
    public Set<String> names() {
        return addresses.get().keySet();
    }

    /** Asks all at once; those that do not answer within a second are missing. */
    public Map<String, PeerReply> ask() {
        return ask(ANSWER);
    }

    /** The same with more patience. */
    public Map<String, PeerReply> ask(Duration atMost) {
        Map<String, Future<PeerReply>> calls = new LinkedHashMap<>();
        addresses
                .get()
                .forEach((name, address) ->
                        calls.put(name, call(channels.atMeta(name, address), atMost)));
        Map<String, PeerReply> answers = new LinkedHashMap<>();
        calls.forEach(
                (name, call) -> answer(call, name).ifPresent(reply -> answers.put(name, reply)));
        return answers;
    }

    /** Asks whoever listens at an address. */
    public Optional<PeerReply> ask(String address) {
        return answer(call(channels.at(address), ANSWER), address);
    }

    private static Future<PeerReply> call(Channel channel, Duration atMost) {
        return MetaGrpc.newFutureStub(channel)
                .withDeadlineAfter(atMost.toMillis(), TimeUnit.MILLISECONDS)
                .peer(PeerRequest.getDefaultInstance());
    }

    private static Optional<PeerReply> answer(Future<PeerReply> call, String who) {
        try {
            return Optional.of(call.get());
        } catch (ExecutionException e) {
            if (Status.fromThrowable(e.getCause()).getCode() == Status.Code.UNIMPLEMENTED) {
                return Optional.of(FIRST_RELEASE);
            }
            LOG.debug("The meta node {} does not say what it knows.", who, e);
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }
}
