package io.annealdb.data.http;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Where writes wait for their turn when too many come at once; one line for all ways to write. */
final class WriteLine {
    private final HttpLimits limits;
    private final Semaphore turns;
    private final AtomicInteger waiting = new AtomicInteger();

    WriteLine(HttpLimits limits) {
        this.limits = limits;
        this.turns = new Semaphore(limits.writesAtOnceMax(), true);
    }

    /** The same endpoint, one request at a time of those that may be served at once. */
    Endpoint before(Endpoint endpoint) {
        if (limits.writesAtOnceMax() == 0) {
            return endpoint;
        }
        return new Endpoint() {
            @Override
            public void serve(Exchange exchange) throws IOException {
                await();
                try {
                    endpoint.serve(exchange);
                } finally {
                    turns.release();
                }
            }

            @Override
            public Optional<CompletableFuture<Void>> tryServe(Exchange exchange, byte[] body) {
                if (turns.hasQueuedThreads() || !turns.tryAcquire()) {
                    return Optional.empty();
                }
                Optional<CompletableFuture<Void>> write = Optional.empty();
                try {
                    write = endpoint.tryServe(exchange, body);
                } finally {
                    if (write.isEmpty()) {
                        turns.release();
                    }
                }
                return write.map(begun -> begun.whenComplete((none, failure) -> turns.release()));
            }
        };
    }

    /** The words are InfluxDB's. */
    private void await() {
        if (turns.tryAcquire()) {
            return;
        }
        try {
            int max = limits.writesWaitingMax();
            if (waiting.incrementAndGet() > max && max > 0) {
                throw new Refusal(503, "request throttled, queue full");
            }
            if (limits.writeWait().isZero()) {
                turns.acquire();
            } else if (!turns.tryAcquire(limits.writeWait().toNanos(), TimeUnit.NANOSECONDS)) {
                throw new Refusal(503, "request throttled, exceeds timeout");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Refusal(503, "this node is stopping");
        } finally {
            waiting.decrementAndGet();
        }
    }
}
