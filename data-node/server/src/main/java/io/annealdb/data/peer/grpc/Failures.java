package io.annealdb.data.peer.grpc;

import io.annealdb.data.peer.NotOwnerException;
import io.annealdb.data.peer.PeerException;
import io.annealdb.data.peer.PeerException.Kind;
import io.annealdb.data.peer.RefusedException;
import io.annealdb.points.NodeId;
import io.annealdb.points.codec.MalformedException;
import io.annealdb.query.QueryException;
import io.annealdb.query.exec.TooManyValuesException;
import io.grpc.Status;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Failures of calls, as gRPC's status and back. */
final class Failures {
    private static final Logger LOG = LoggerFactory.getLogger(Failures.class);

    private Failures() {}

    /** What the caller is told of what went wrong here. */
    static Status status(Throwable failure) {
        if (failure instanceof NotOwnerException) {
            return Status.NOT_FOUND.withDescription(failure.getMessage());
        }
        if (failure instanceof RefusedException) {
            return Status.FAILED_PRECONDITION.withDescription(failure.getMessage());
        }
        if (failure instanceof MalformedException
                || failure instanceof IllegalArgumentException
                || failure instanceof TooManyValuesException) {
            return Status.INVALID_ARGUMENT.withDescription(failure.getMessage());
        }
        if (failure instanceof QueryException query && query.isTooCostly()) {
            return Status.RESOURCE_EXHAUSTED.withDescription(failure.getMessage());
        }
        if (failure instanceof PeerException) {
            return Status.ABORTED.withDescription(failure.getMessage());
        }
        if (failure instanceof Error) {
            LOG.error("a call of another node failed by a fault of ours", failure);
        }
        return Status.INTERNAL.withDescription(failure.toString());
    }

    /**
     * Why there is no answer for one of several shards.
     *
     * @param code gRPC's
     */
    static PeerException peer(NodeId node, int code, String why) {
        return peer(node, Status.fromCodeValue(code).withDescription(why).asRuntimeException());
    }

    /** What this node makes of a call that failed. */
    static PeerException peer(NodeId node, Throwable failure) {
        if (failure instanceof PeerException already) {
            return already;
        }
        Status status = Status.fromThrowable(failure);
        if (status.getCause() instanceof PeerException ofCancellation) {
            return ofCancellation;
        }
        Kind kind =
                switch (status.getCode()) {
                    case UNAVAILABLE -> Kind.UNREACHABLE;
                    case DEADLINE_EXCEEDED -> Kind.TIMED_OUT;
                    case FAILED_PRECONDITION -> Kind.REFUSED;
                    case RESOURCE_EXHAUSTED -> Kind.TOO_COSTLY;
                    case NOT_FOUND -> Kind.NOT_OWNER;
                    default -> Kind.FAILED;
                };
        String why =
                switch (kind) {
                    case UNREACHABLE -> "cannot be reached";
                    case TIMED_OUT -> "no answer in time";
                    default ->
                            status.getDescription() == null
                                    ? status.getCode().toString()
                                    : status.getDescription();
                };
        PeerException told = new PeerException(node, kind, why);
        told.initCause(failure);
        return told;
    }
}
