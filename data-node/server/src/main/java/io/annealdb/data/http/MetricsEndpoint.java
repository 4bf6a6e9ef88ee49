package io.annealdb.data.http;

import com.codahale.metrics.MetricRegistry;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.Executor;

/** {@code /metrics}: the node's registry as Prometheus text. */
final class MetricsEndpoint implements Endpoint {
    private static final Duration GAUGE_TIMEOUT = Duration.ofMillis(250);

    private final TimelyGauges gauges;

    MetricsEndpoint(MetricRegistry metrics, Executor threads) {
        this.gauges = new TimelyGauges(metrics, threads, GAUGE_TIMEOUT);
    }

    @Override
    public void serve(Exchange exchange) throws IOException {
        PrometheusText metrics = new PrometheusText(gauges.snapshot());
        byte[] text = metrics.now();
        try (OutputStream out = exchange.open(200, metrics.contentType(), text.length)) {
            out.write(text);
        }
    }
}
