package io.annealdb.wire;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.SettableFuture;
import io.annealdb.proto.DataNodeGrpc;
import io.annealdb.proto.RootsRequest;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

class LivenessGuardTest {
    private final Queue<Runnable> pauses = new ArrayDeque<>();
    private final Queue<SettableFuture<Object>> probes = new ArrayDeque<>();
    private final List<Unanswered<?, ?>> sent = new ArrayList<>();
    private long received;
    private final LivenessGuard guard =
            new LivenessGuard(
                    pauses::add,
                    () -> {
                        SettableFuture<Object> probe = SettableFuture.create();
                        probes.add(probe);
                        return probe;
                    },
                    () -> this.received);
    private final Channel node =
            new Channel() {
                @Override
                public <Q, R> ClientCall<Q, R> newCall(
                        MethodDescriptor<Q, R> method, CallOptions options) {
                    Unanswered<Q, R> call = new Unanswered<>();
                    sent.add(call);
                    return call;
                }

                @Override
                public String authority() {
                    return "node";
                }
            };

    private static final class Unanswered<Q, R> extends ClientCall<Q, R> {
        private Listener<R> listener;

        @Override
        public void start(Listener<R> responses, Metadata headers) {
            listener = responses;
        }

        @Override
        public void cancel(String message, Throwable cause) {
            listener.onClose(Status.CANCELLED, new Metadata());
        }

        @Override
        public void request(int messages) {}

        @Override
        public void halfClose() {}

        @Override
        public void sendMessage(Q message) {}
    }

    private Future<?> call() {
        return DataNodeGrpc.newFutureStub(node)
                .withInterceptors(guard)
                .roots(RootsRequest.getDefaultInstance());
    }

    private void failProbe(Status why) {
        probes.remove().setException(why.asRuntimeException());
    }

    private static void assertEndedByGuard(Future<?> call) {
        assertThat(call)
                .failsWithin(Duration.ZERO)
                .withThrowableThat()
                .matches(LivenessGuard::hasEnded);
    }

    @Test
    void callsEndAfterTwoProbesInARowAndLaterOnesAreNotSentUntilOneIsAnswered() {
        Future<?> first = call();
        pauses.remove().run();
        failProbe(Status.DEADLINE_EXCEEDED);
        assertThat(first).isNotDone();
        failProbe(Status.DEADLINE_EXCEEDED);
        assertEndedByGuard(first);

        failProbe(Status.DEADLINE_EXCEEDED);
        assertEndedByGuard(call());
        assertThat(sent).hasSize(1);

        probes.remove().set("back");
        assertThat(call()).isNotDone();
        assertThat(sent).hasSize(2);
    }

    @Test
    void anyAnswerAndAnyByteShowThatTheNodeResponds() {
        Future<?> call = call();
        for (int round = 0; round < 3; round++) {
            pauses.remove().run();
            failProbe(Status.DEADLINE_EXCEEDED);
            failProbe(Status.UNIMPLEMENTED);

            pauses.remove().run();
            failProbe(Status.DEADLINE_EXCEEDED);
            received++;
            failProbe(Status.DEADLINE_EXCEEDED);
        }
        assertThat(call).isNotDone();
    }

    @Test
    void aCallThatEndsBeforeThePauseCostsNoProbe() {
        call().cancel(true);
        pauses.remove().run();
        assertThat(probes).isEmpty();
        assertThat(pauses).isEmpty();
    }

    @Test
    void aNodeThatRefusesConnectionsIsForgottenOnceNobodyCallsIt() {
        call();
        pauses.remove().run();
        for (int probe = 0; probe < 3; probe++) {
            failProbe(Status.UNAVAILABLE);
        }
        assertThat(probes).isEmpty();
        assertThat(call()).isNotDone();
    }
}
