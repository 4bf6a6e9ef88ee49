package io.annealdb.data.http;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** What answers a path. Called on a thread of the server's, which it may block. */
interface Endpoint {
    /**
     * @throws Refusal for an error reply, as long as no other has begun
     */
    void serve(Exchange exchange) throws IOException;

    /**
     * Begins to serve a request without blocking, for one of the {@link EventLoops}.
     *
     * @param body the whole of it, unpacked
     * @return completes when the reply is a 204, or fails as {@link #serve} does. Empty if that has
     *     to serve it: nothing is done or counted then, nor if this throws
     */
    default Optional<CompletableFuture<Void>> tryServe(Exchange exchange, byte[] body) {
        return Optional.empty();
    }
}
