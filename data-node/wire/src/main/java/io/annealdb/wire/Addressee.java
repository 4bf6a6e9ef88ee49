package io.annealdb.wire;

import io.annealdb.points.NodeId;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.function.Consumer;

/**
 * Keeps a call for one data node from being answered by another (rules.md O6). An address proves
 * nothing: a container that is started again may get the IP address that another node had, while
 * callers still resolve that one's name to it.
 *
 * <p>The call names its node, and any other refuses it before it has an effect. Release 4fc5d1e9
 * does not look; its answer says who it is, and is dropped. Either way the call fails as if the
 * node could not be reached.
 */
final class Addressee implements ClientInterceptor {
    /** The id of the node that a call is for. */
    private static final Metadata.Key<String> WANTED =
            Metadata.Key.of("anneal-node", Metadata.ASCII_STRING_MARSHALLER);

    /** In the trailers of a refusal: the id of the node that is there. */
    private static final Metadata.Key<String> FOUND =
            Metadata.Key.of("anneal-other-node", Metadata.ASCII_STRING_MARSHALLER);

    private final NodeId node;
    private final Consumer<String> misdirected;

    /**
     * @param misdirected is notified, in words, each time that another node has answered
     */
    Addressee(NodeId node, Consumer<String> misdirected) {
        this.node = node;
        this.misdirected = misdirected;
    }

    /**
     * The side that is called.
     *
     * @throws StatusRuntimeException if the call is for another data node
     */
    static void refuseIfForAnother(Metadata headers, Identity own) {
        String wanted = headers.get(WANTED);
        int self = wanted == null ? 0 : own.outgoing().getNodeId();
        if (self != 0 && !wanted.equals(Integer.toString(self))) {
            Metadata trailers = new Metadata();
            trailers.put(FOUND, Integer.toString(self));
            throw another(self, wanted).asRuntimeException(trailers);
        }
    }

    private static Status another(int found, String wanted) {
        return Status.UNAVAILABLE.withDescription(
                "the data node with ID "
                        + found
                        + " is at its address, not that with ID "
                        + wanted);
    }

    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(
            MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
            @Override
            public void start(Listener<A> listener, Metadata headers) {
                headers.put(WANTED, Integer.toString(node.value()));
                super.start(new Checked<>(listener, this), headers);
            }
        };
    }

    /** Passes on nothing of another node's answer. gRPC calls it from one thread at a time. */
    private final class Checked<A> extends SimpleForwardingClientCallListener<A> {
        private final ClientCall<?, A> call;
        private Status refusal; // null unless another node answers

        Checked(ClientCall.Listener<A> listener, ClientCall<?, A> call) {
            super(listener);
            this.call = call;
        }

        @Override
        public void onHeaders(Metadata headers) {
            int found =
                    headers.containsKey(Envelopes.HEADER) ? Envelopes.read(headers).getNodeId() : 0;
            if (found == 0 || found == node.value()) {
                super.onHeaders(headers);
            } else {
                refusal = another(found, Integer.toString(node.value()));
                call.cancel(refusal.getDescription(), null);
            }
        }

        @Override
        public void onMessage(A message) {
            if (refusal == null) {
                super.onMessage(message);
            }
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            Status end = refusal == null ? status : refusal;
            if (refusal != null || trailers.containsKey(FOUND)) {
                misdirected.accept(end.getDescription());
            }
            super.onClose(end, trailers);
        }
    }
}
