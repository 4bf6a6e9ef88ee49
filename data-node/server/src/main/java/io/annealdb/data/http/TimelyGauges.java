package io.annealdb.data.http;

import com.codahale.metrics.Gauge;
import com.codahale.metrics.Metric;
import com.codahale.metrics.MetricRegistry;
import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the gauges of a registry on other threads, so that a scrape is answered while the disk
 * hangs: some of them take locks that are held across a call on it. One that does not answer has
 * its last value, and keeps one thread however often it is asked. Any thread may use it.
 */
final class TimelyGauges {
    private static final Logger LOG = LoggerFactory.getLogger(TimelyGauges.class);

    /** After so many gauges have not answered in time, a scrape waits for no more. */
    private static final int TIMEOUTS_MAX = 8;

    private final MetricRegistry metrics;
    private final Executor threads;
    private final Duration timeout;
    private final Map<String, CompletableFuture<Object>> readings = new HashMap<>();
    private final Map<String, Object> values = new HashMap<>();

    /**
     * @param timeout for each gauge
     */
    TimelyGauges(MetricRegistry metrics, Executor threads, Duration timeout) {
        this.metrics = metrics;
        this.threads = threads;
        this.timeout = timeout;
    }

    /** The same metrics, each gauge a constant; without those that have never answered. */
    synchronized MetricRegistry snapshot() {
        Map<String, Metric> all = metrics.getMetrics();
        readings.keySet().retainAll(all.keySet());
        values.keySet().retainAll(all.keySet());
        MetricRegistry snapshot = new MetricRegistry();
        int timeouts = 0;
        for (Map.Entry<String, Metric> named : all.entrySet()) {
            String name = named.getKey();
            if (!(named.getValue() instanceof Gauge<?> gauge)) {
                snapshot.register(name, named.getValue());
                continue;
            }
            if (timeouts < TIMEOUTS_MAX && !read(name, gauge)) {
                timeouts++;
            }
            Object value = values.get(name);
            if (value != null) {
                snapshot.register(name, (Gauge<Object>) () -> value);
            }
        }
        return snapshot;
    }

    /** False if it has been waited for in vain. */
    private boolean read(String name, Gauge<?> gauge) {
        CompletableFuture<Object> earlier = readings.get(name);
        if (earlier != null && !earlier.isDone()) {
            return true;
        }
        CompletableFuture<Object> reading = CompletableFuture.supplyAsync(gauge::getValue, threads);
        readings.put(name, reading);
        try {
            values.put(name, Uninterruptibles.getUninterruptibly(reading, timeout));
        } catch (TimeoutException e) {
            return false;
        } catch (ExecutionException e) {
            values.remove(name);
            LOG.warn("The metric {} cannot be read: {}", name, e.getCause().toString());
        }
        return true;
    }
}
