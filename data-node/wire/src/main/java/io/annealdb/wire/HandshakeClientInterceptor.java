package io.annealdb.wire;

import io.annealdb.wire.tls.HandshakeWords;
import io.annealdb.wire.tls.RefusalLog;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;

/** Has a call that failed for a certificate say so: gRPC speaks of an "io exception". */
final class HandshakeClientInterceptor implements ClientInterceptor {
    private final RefusalLog refusals = new RefusalLog("gRPC");

    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(
            MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
            @Override
            public void start(Listener<A> listener, Metadata headers) {
                super.start(
                        new SimpleForwardingClientCallListener<>(listener) {
                            @Override
                            public void onClose(Status status, Metadata trailers) {
                                String refusal = trailers.get(CallerCheck.REFUSED);
                                if (refusal != null) {
                                    refusals.failed(next.authority(), refusal);
                                }
                                super.onClose(explained(status, next.authority()), trailers);
                            }
                        },
                        headers);
            }
        };
    }

    private Status explained(Status status, String address) {
        return status.getCause() == null
                ? status
                : HandshakeWords.of(status.getCause())
                        .map(words -> {
                            refusals.failed(address, words);
                            return status.withDescription("no TLS: " + words);
                        })
                        .orElse(status);
    }
}
