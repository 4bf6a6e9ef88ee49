package io.annealdb.data.peer;

import io.annealdb.points.NodeId;
import java.util.concurrent.CompletionException;

/**
 * A call to a peer that brought no answer. Whether the peer did what it was asked is not known, but
 * of {@link Kind#NOT_SENT}.
 */
public final class PeerException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** What went wrong. */
    public enum Kind {
        /** This node did not try: the peer counts as away, or has too much before it. */
        NOT_SENT,
        /** Nobody listens, or the connection broke. */
        UNREACHABLE,
        TIMED_OUT,
        /** The peer has been silent for a moment, and another owner can answer instead. */
        REROUTED,
        /** The peer answered that it cannot, and why. */
        REFUSED,
        /** The peer has ended what it was asked, which took too much of it. */
        TOO_COSTLY,
        /** By the peer's image, which may be the newer one, it does not own the shard. */
        NOT_OWNER,
        /** The peer failed while it tried. */
        FAILED
    }

    private final NodeId node;
    private final Kind kind;

    public PeerException(NodeId node, Kind kind, String message) {
        super("node " + node + ": " + message);
        this.node = node;
        this.kind = kind;
    }

    /** Why a call's future has failed, without what futures wrap around it. */
    public static Throwable causeOf(Throwable failure) {
        return failure instanceof CompletionException ? failure.getCause() : failure;
    }

    /** The same in words; never empty. */
    public static String wordsOf(Throwable failure) {
        Throwable cause = causeOf(failure);
        return cause.getMessage() == null ? cause.toString() : cause.getMessage();
    }

    public NodeId node() {
        return node;
    }

    public Kind kind() {
        return kind;
    }

    /** Whether the peer has said nothing: then it need not be asked about anything else either. */
    public boolean isSilence() {
        return kind == Kind.UNREACHABLE || kind == Kind.TIMED_OUT;
    }
}
