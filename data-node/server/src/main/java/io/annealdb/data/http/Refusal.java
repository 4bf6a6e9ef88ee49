package io.annealdb.data.http;

import java.util.Optional;
import java.util.concurrent.CompletionException;

/** A request that is answered with an error; the message is the text that the client sees. */
final class Refusal extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final int status;

    Refusal(int status, String message) {
        super(message, null, false, false);
        this.status = status;
    }

    /** The one that a call or a future has failed with, if any. */
    static Optional<Refusal> in(Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        return cause instanceof Refusal refusal ? Optional.of(refusal) : Optional.empty();
    }

    int status() {
        return status;
    }
}
