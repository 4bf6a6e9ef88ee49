package io.annealdb.wire;

import io.annealdb.proto.Envelope;
import io.annealdb.wire.tls.Role;
import io.grpc.Contexts;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.StatusRuntimeException;

/** Hears the envelope of each call, refuses what is foreign, and puts this node's on the answer. */
final class EnvelopeServerInterceptor implements ServerInterceptor {
    private final Identity identity;
    private final CallerCheck callers;

    EnvelopeServerInterceptor(Identity identity, CallerCheck callers) {
        this.identity = identity;
        this.callers = callers;
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        Envelope caller;
        Role role;
        try {
            caller = Envelopes.read(headers);
            role = callers.admit(call, caller);
            receive(caller, headers);
            Addressee.refuseIfForAnother(headers, identity);
        } catch (StatusRuntimeException refused) {
            Metadata trailers = refused.getTrailers();
            call.close(refused.getStatus(), trailers == null ? new Metadata() : trailers);
            return new ServerCall.Listener<>() {};
        }
        ServerCall<Q, A> answering =
                new SimpleForwardingServerCall<>(call) {
                    @Override
                    public void sendHeaders(Metadata answer) {
                        Envelope envelope =
                                identity.outgoing().toBuilder()
                                        .setRequestId(caller.getRequestId())
                                        .build();
                        answer.put(Envelopes.HEADER, envelope.toByteArray());
                        super.sendHeaders(answer);
                    }
                };
        ServerCall.Listener<Q> served =
                Contexts.interceptCall(Envelopes.with(caller, role), answering, headers, next);
        return caller.getForClient() ? new ForClient<>(served, caller) : served;
    }

    private void receive(Envelope caller, Metadata headers) {
        try {
            identity.incoming(caller);
        } catch (StatusRuntimeException refused) {
            Addressee.refuseIfForAnotherCluster(headers, caller, identity);
            throw refused;
        }
    }

    /** Where services work, they work for the request of a client. */
    private static final class ForClient<Q> extends SimpleForwardingServerCallListener<Q> {
        private final Envelope caller;

        ForClient(ServerCall.Listener<Q> served, Envelope caller) {
            super(served);
            this.caller = caller;
        }

        @Override
        public void onMessage(Q message) {
            try (ClientRequest.Work work = ClientRequest.begin(caller)) {
                super.onMessage(message);
            }
        }

        @Override
        public void onHalfClose() {
            try (ClientRequest.Work work = ClientRequest.begin(caller)) {
                super.onHalfClose();
            }
        }
    }
}
