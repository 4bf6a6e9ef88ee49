package io.annealdb.meta.client;

import com.google.common.util.concurrent.ListenableFuture;
import io.annealdb.image.MetaNodeInfo;
import io.annealdb.proto.MetaGrpc;
import io.annealdb.proto.PeerReply;
import io.annealdb.proto.PeerRequest;
import io.annealdb.wire.Channels;
import io.grpc.Status;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Asks all meta nodes at once how they are. */
public final class RollCall {
    private static final Duration ANSWER_MAX = Duration.ofSeconds(2);

    private final Channels channels;

    public RollCall(Channels channels) {
        this.channels = channels;
    }

    /** What each says of itself, by name; who does not answer is missing. */
    public Map<String, PeerReply> of(List<MetaNodeInfo> nodes) {
        return begin(nodes).get();
    }

    /**
     * Asks them while the caller does something else.
     *
     * @return waits for the answers, for 2 s at most since they were asked
     */
    public Supplier<Map<String, PeerReply>> begin(List<MetaNodeInfo> nodes) {
        Map<String, ListenableFuture<PeerReply>> calls = new LinkedHashMap<>();
        for (MetaNodeInfo node : nodes) {
            calls.put(
                    node.name(),
                    MetaGrpc.newFutureStub(channels.atMeta(node.name(), node.operatorAddress()))
                            .withDeadlineAfter(ANSWER_MAX.toMillis(), TimeUnit.MILLISECONDS)
                            .peer(PeerRequest.getDefaultInstance()));
        }
        return () -> answers(calls);
    }

    private static Map<String, PeerReply> answers(Map<String, ListenableFuture<PeerReply>> calls) {
        Map<String, PeerReply> answers = new LinkedHashMap<>();
        calls.forEach((name, call) -> {
            try {
                answers.put(name, call.get());
            } catch (ExecutionException e) {
                if (lives(Status.fromThrowable(e.getCause()))) {
                    answers.put(name, PeerReply.newBuilder().setName(name).build());
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        return answers;
    }

    /** Release 4fc5d1e9 does not know the call; others may refuse the caller. */
    private static boolean lives(Status refusal) {
        return switch (refusal.getCode()) {
            case UNIMPLEMENTED, UNAUTHENTICATED, PERMISSION_DENIED -> true;
            default -> false;
        };
    }
}
