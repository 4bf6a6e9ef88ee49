package io.annealdb.data.http;

import io.annealdb.meta.client.account.AccessRefusedException;
import io.annealdb.wire.ClientRequest;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** A small write that an {@link EventLoop} has begun without blocking. */
final class LoopWrite {
    private final CompletableFuture<Void> stored;

    private LoopWrite(CompletableFuture<Void> stored) {
        this.stored = stored;
    }

    /** Empty, and nothing is written, if a thread has to serve the request. */
    static Optional<LoopWrite> begin(Endpoint endpoint, Exchange exchange) {
        try (ClientRequest.Work work = ClientRequest.begin(exchange.id())) {
            return exchange.prefetchBody()
                    .flatMap(body -> endpoint.tryServe(exchange, body))
                    .map(LoopWrite::new);
        } catch (Refusal | AccessRefusedException e) {
            // A thread asks meta first, and finds which refusal comes first.
            return Optional.empty();
        } catch (RuntimeException | Error e) {
            return Optional.of(new LoopWrite(CompletableFuture.failedFuture(e)));
        }
    }

    /**
     * @param failed receives the endpoint that answers then, which needs a thread of the pool
     */
    void whenEnded(Runnable acknowledged, Consumer<Endpoint> failed) {
        stored.whenComplete((none, failure) -> {
            if (failure == null) {
                acknowledged.run();
            } else {
                failed.accept(exchange -> refuse(exchange, failure));
            }
        });
    }

    private static void refuse(Exchange exchange, Throwable failure) {
        exchange.refuse(Refusal.in(failure).orElseThrow(() -> new IllegalStateException(failure)));
    }
}
