package io.annealdb.data.http;

import com.codahale.metrics.Counter;
import com.codahale.metrics.MetricRegistry;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Counts writes as their clients see them, so also those that reach no owner: of an unknown user or
 * database, too large, or refused under overload. A 400 is no failure here: the other lines of its
 * body are stored.
 */
final class CountedWrites implements Endpoint {
    private final Endpoint writes;
    private final Counter requests;
    private final Counter failures;

    CountedWrites(Endpoint writes, MetricRegistry metrics) {
        this.writes = writes;
        this.requests = metrics.counter("http.write.requests");
        this.failures = metrics.counter("http.write.failures");
    }

    @Override
    public void serve(Exchange exchange) throws IOException {
        requests.inc();
        try {
            writes.serve(exchange);
        } catch (RuntimeException e) {
            count(e);
            throw e;
        }
    }

    @Override
    public Optional<CompletableFuture<Void>> tryServe(Exchange exchange, byte[] body) {
        return writes.tryServe(exchange, body)
                .map(write -> {
                    requests.inc();
                    return write.whenComplete((none, failure) -> {
                        if (failure != null) {
                            count(failure);
                        }
                    });
                });
    }

    private void count(Throwable failure) {
        if (Refusal.in(failure).filter(refusal -> refusal.status() == 400).isEmpty()) {
            failures.inc();
        }
    }
}
