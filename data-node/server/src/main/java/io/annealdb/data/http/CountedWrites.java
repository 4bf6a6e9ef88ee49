package io.annealdb.data.http;

import com.codahale.metrics.Counter;
import com.codahale.metrics.MetricRegistry;
import java.io.IOException;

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
            if (!(e instanceof Refusal refusal && refusal.status() == 400)) {
                failures.inc();
            }
            throw e;
        }
    }
}
