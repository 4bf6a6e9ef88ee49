package io.annealdb.data.http;

import com.codahale.metrics.Gauge;
import com.codahale.metrics.MetricRegistry;
import java.util.function.IntSupplier;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.handler.StatisticsHandler;

/** Counts requests, whatever they ask for and however they end. */
final class RequestCounts {
    private RequestCounts() {}

    static Handler around(Handler inner, MetricRegistry metrics) {
        StatisticsHandler counted = new StatisticsHandler(inner);
        metrics.registerGauge("http.requests", unsigned(counted::getRequestTotal));
        metrics.registerGauge("http.requests.active", (Gauge<Integer>) counted::getRequestsActive);
        metrics.registerGauge("http.errors.client", unsigned(counted::getResponses4xx));
        metrics.registerGauge("http.errors.server", unsigned(counted::getResponses5xx));
        return counted;
    }

    /**
     * Jetty gives 32 bits, which a fleet fills in weeks: they begin at 0 again, as after a restart.
     */
    private static Gauge<Long> unsigned(IntSupplier count) {
        return () -> Integer.toUnsignedLong(count.getAsInt());
    }
}
