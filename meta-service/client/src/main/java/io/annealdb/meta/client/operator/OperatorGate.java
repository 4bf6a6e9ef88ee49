package io.annealdb.meta.client.operator;

import com.google.protobuf.Message;
import io.annealdb.image.account.UserInfo;
import io.annealdb.meta.client.account.AccessRefusedException;
import io.annealdb.proto.Envelope;
import io.annealdb.wire.Envelopes;
import io.annealdb.wire.tls.Role;
import io.grpc.Context;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * Stands before the calls of a node. Those of other nodes pass as they are; of an operator it finds
 * out who they are and whether they may, where the cluster wants that, and notes what they do.
 */
public final class OperatorGate implements ServerInterceptor {
    private static final Context.Key<String> OPERATOR = Context.key("anneal-operator");
    private static final String NODES_ALONE =
            "Only nodes make this call, and the caller shows an operator's certificate.";

    /** Brings the image that a call is judged by up to date. */
    public interface CatchUp {
        /** A node that must answer without meta judges by the image that it has. */
        CatchUp NEVER = (needed, message) -> Optional.empty();

        /**
         * @return why the call ends, if that cannot be done
         */
        Optional<Status> before(Needed needed, Optional<Message> message);
    }

    private final Operators operators;
    private final CatchUp catchUp;
    private final BiFunction<String, Optional<Message>, Needed> rules;
    private final boolean notesActs;

    /**
     * @param rules what a call needs, by its name and its message; a stream from the caller is
     *     judged without one
     * @param notesActs whether acts go into this node's log; else the service sees to that
     */
    public OperatorGate(
            Operators operators,
            CatchUp catchUp,
            BiFunction<String, Optional<Message>, Needed> rules,
            boolean notesActs) {
        this.operators = operators;
        this.catchUp = catchUp;
        this.rules = rules;
        this.notesActs = notesActs;
    }

    /** Who makes the call that this thread serves, and from where; empty: a node. */
    public static String operator() {
        String operator = OPERATOR.get();
        return operator == null ? "" : operator;
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        Envelope caller = Envelopes.ofCaller();
        if (Envelopes.isNode(caller)) {
            return next.startCall(call, headers);
        }
        Judged<Q, A> judged =
                new Judged<>(call, caller.getAuthorization(), Envelopes.roleOfCaller());
        if (!call.getMethodDescriptor().getType().clientSendsOneMessage()
                && !judged.admits(Optional.empty())) {
            return new ServerCall.Listener<>() {};
        }
        return new SimpleForwardingServerCallListener<>(next.startCall(judged, headers)) {
            private boolean refused;

            @Override
            public void onMessage(Q message) {
                if (call.getMethodDescriptor().getType().clientSendsOneMessage()) {
                    refused = !judged.admits(Optional.of((Message) message));
                }
                if (!refused) {
                    super.onMessage(message);
                }
            }

            /** Here the service does what was asked. */
            @Override
            public void onHalfClose() {
                if (!refused) {
                    Context.current()
                            .withValue(OPERATOR, judged.operator())
                            .run(super::onHalfClose);
                }
            }
        };
    }

    /** A call of an operator. One thread at a time uses it. */
    private final class Judged<Q, A> extends SimpleForwardingServerCall<Q, A> {
        private final String authorization;
        private final Role role;
        private final String address;
        private String operator;
        private String act = "";
        private boolean hidesPasswords;

        Judged(ServerCall<Q, A> call, String authorization, Role role) {
            super(call);
            this.authorization = authorization;
            this.role = role;
            SocketAddress remote = call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR);
            this.address =
                    remote instanceof InetSocketAddress inet
                            ? inet.getAddress().getHostAddress()
                            : String.valueOf(remote);
            this.operator = AuditLog.at("somebody who need not log in", address);
        }

        String operator() {
            return operator;
        }

        /** Ends the call if it may not go on. */
        boolean admits(Optional<Message> message) {
            String method = getMethodDescriptor().getBareMethodName();
            Needed needed = rules.apply(method, message);
            Optional<Status> outdated = catchUp.before(needed, message);
            if (outdated.isPresent()) {
                super.close(outdated.get(), new Metadata());
                return false;
            }
            Optional<Status> refusal =
                    needed.nodes() && role == Role.OPERATOR
                            ? Optional.of(Status.PERMISSION_DENIED.withDescription(NODES_ALONE))
                            : needed.always() || operators.mustLogIn()
                                    ? refusal(needed)
                                    : Optional.empty();
            if (refusal.isPresent()) {
                AuditLog.note(
                        operator, described(message), "refused: " + refusal.get().getDescription());
                super.close(refusal.get(), new Metadata());
                return false;
            }
            if (notesActs && needed.admin()) {
                act = described(message);
            }
            return true;
        }

        private String described(Optional<Message> message) {
            return getMethodDescriptor().getBareMethodName()
                    + message.map(AuditLog::describe)
                            .filter(text -> !text.isEmpty())
                            .map(" "::concat)
                            .orElse("");
        }

        private Optional<Status> refusal(Needed needed) {
            UserInfo user;
            try {
                user = operators.of(authorization, address);
            } catch (AccessRefusedException e) {
                operator = AuditLog.at("somebody unknown", address);
                return Optional.of(
                        (e.reason() == AccessRefusedException.Reason.CANNOT_TELL
                                        ? Status.RESOURCE_EXHAUSTED
                                        : Status.UNAUTHENTICATED)
                                .withDescription(e.getMessage()));
            }
            operator = AuditLog.at(user.name(), address);
            hidesPasswords = !user.admin();
            return needed.refusalOf(user).map(Status.PERMISSION_DENIED::withDescription);
        }

        @Override
        public void sendMessage(A answer) {
            super.sendMessage(hidesPasswords ? HiddenPasswords.in(answer) : answer);
        }

        @Override
        public void close(Status status, Metadata trailers) {
            if (!act.isEmpty()) {
                AuditLog.note(
                        operator,
                        act,
                        status.isOk() ? "done" : "failed: " + status.getDescription());
            }
            super.close(status, trailers);
        }
    }
}
