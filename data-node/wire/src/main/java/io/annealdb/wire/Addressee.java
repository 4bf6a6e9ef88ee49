package io.annealdb.wire;

import io.annealdb.proto.Envelope;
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
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Keeps a call for one node from being answered by another (rules.md O6). An address proves
 * nothing: a container that is started again may get the IP address that another node had, while
 * callers still resolve that one's name to it.
 *
 * <p>The call names its node, and any other refuses it before it has an effect. Release 4fc5d1e9
 * does not look; the answer of its data nodes says who they are, and is dropped. Either way the
 * call fails as if the node could not be reached.
 */
final class Addressee implements ClientInterceptor {
    /** The node that a call is for, as {@link #dataNode} or {@link #metaNode} has it. */
    private static final Metadata.Key<byte[]> WANTED =
            Metadata.Key.of("anneal-node-bin", Metadata.BINARY_BYTE_MARSHALLER);

    /** Marks a refusal, in its trailers. */
    private static final Metadata.Key<String> REFUSED =
            Metadata.Key.of("anneal-other-node", Metadata.ASCII_STRING_MARSHALLER);

    private final String wanted;
    private final Consumer<String> misdirected;

    /**
     * @param misdirected is notified, in words, each time that another node has answered
     */
    Addressee(String wanted, Consumer<String> misdirected) {
        this.wanted = wanted;
        this.misdirected = misdirected;
    }

    /** Nodes of different releases compare this text, and that of {@link #metaNode}. */
    static String dataNode(int id) {
        return "data node " + id;
    }

    static String metaNode(String name) {
        return "meta node " + name;
    }

    /**
     * The side that is called.
     *
     * @throws StatusRuntimeException if the call is for another node
     */
    static void refuseIfForAnother(Metadata headers, Identity own) {
        byte[] wanted = headers.get(WANTED);
        Optional<Status> refusal =
                wanted == null
                        ? Optional.empty()
                        : refusal(new String(wanted, StandardCharsets.UTF_8), own.outgoing());
        if (refusal.isPresent()) {
            throw marked(refusal.get());
        }
    }

    /**
     * The side that is called, if it is a data node: that of another cluster may have the same
     * number. A meta node must receive such calls, since its own folder may have been lost.
     *
     * @throws StatusRuntimeException if the call is for a node of another cluster
     */
    static void refuseIfForAnotherCluster(Metadata headers, Envelope caller, Identity identity) {
        byte[] wanted = headers.get(WANTED);
        if (wanted == null || caller.getClusterId().isEmpty()) {
            return;
        }
        Envelope own = identity.outgoing();
        if (own.getNodeId() != 0
                && !own.getClusterId().isEmpty()
                && !own.getClusterId().equals(caller.getClusterId())) {
            throw marked(
                    Status.UNAVAILABLE.withDescription(
                            "a node of cluster "
                                    + own.getClusterId()
                                    + " is at the address of "
                                    + new String(wanted, StandardCharsets.UTF_8)));
        }
    }

    private static StatusRuntimeException marked(Status refusal) {
        Metadata trailers = new Metadata();
        trailers.put(REFUSED, "true");
        return refusal.asRuntimeException(trailers);
    }

    /** Empty if the sender of an envelope is the one that is wanted, or does not say who it is. */
    private static Optional<Status> refusal(String wanted, Envelope sender) {
        if (sender.getNodeId() == 0 && sender.getMetaNode().isEmpty()) {
            return Optional.empty();
        }
        String found =
                sender.getNodeId() == 0
                        ? metaNode(sender.getMetaNode())
                        : dataNode(sender.getNodeId());
        return found.equals(wanted)
                ? Optional.empty()
                : Optional.of(
                        Status.UNAVAILABLE.withDescription(
                                found + " is at the address of " + wanted));
    }

    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(
            MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
            @Override
            public void start(Listener<A> listener, Metadata headers) {
                headers.put(WANTED, wanted.getBytes(StandardCharsets.UTF_8));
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
            if (headers.containsKey(Envelopes.HEADER)) {
                refusal = refusal(wanted, Envelopes.read(headers)).orElse(null);
            }
            if (refusal == null) {
                super.onHeaders(headers);
            } else {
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
            if (refusal != null || trailers.containsKey(REFUSED)) {
                misdirected.accept(end.getDescription());
            }
            super.onClose(end, trailers);
        }
    }
}
