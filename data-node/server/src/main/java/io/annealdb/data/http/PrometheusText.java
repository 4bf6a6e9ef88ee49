package io.annealdb.data.http;

import com.codahale.metrics.MetricRegistry;
import com.codahale.metrics.Timer;
import io.annealdb.data.monitor.SummedTimer;
import io.prometheus.metrics.config.EscapingScheme;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.instrumentation.dropwizard.DropwizardExports;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.MetricMetadata;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.prometheus.metrics.model.snapshots.PrometheusNaming;
import io.prometheus.metrics.model.snapshots.SummarySnapshot;
import io.prometheus.metrics.model.snapshots.SummarySnapshot.SummaryDataPointSnapshot;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A node's registry as Prometheus reads it: a metric {@code a.b} is called {@code a_b} there. */
public final class PrometheusText {
    private final MetricRegistry metrics;
    private final PrometheusRegistry registry = new PrometheusRegistry();
    private final PrometheusTextFormatWriter writer = PrometheusTextFormatWriter.create();

    public PrometheusText(MetricRegistry metrics) {
        this.metrics = metrics;
        DropwizardExports.builder().dropwizardRegistry(metrics).register(registry);
    }

    public String contentType() {
        return writer.getContentType();
    }

    /** What every metric is now. */
    public byte[] now() throws IOException {
        Map<String, Timer> timers = new HashMap<>();
        metrics.getTimers()
                .forEach((name, timer) ->
                        timers.put(PrometheusNaming.sanitizeMetricName(name), timer));
        List<MetricSnapshot> described =
                registry.scrape().stream().map(metric -> described(metric, timers)).toList();
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        writer.write(text, new MetricSnapshots(described), EscapingScheme.DEFAULT);
        return text.toByteArray();
    }

    /** The library's help names Java classes, and its timers have no sum. */
    private static MetricSnapshot described(MetricSnapshot metric, Map<String, Timer> timers) {
        String name = metric.getMetadata().getName();
        if (metric instanceof SummarySnapshot summary) {
            Timer timer = timers.get(name);
            return new SummarySnapshot(
                    helped(metric, timer == null ? "Distribution" : "Duration in seconds"),
                    timer instanceof SummedTimer summed
                            ? summary.getDataPoints().stream()
                                    .map(point -> withSum(point, summed))
                                    .toList()
                            : summary.getDataPoints());
        }
        if (metric instanceof CounterSnapshot counter) {
            return new CounterSnapshot(
                    helped(metric, "Count since the node's start"), counter.getDataPoints());
        }
        return metric instanceof GaugeSnapshot gauge
                ? new GaugeSnapshot(helped(metric, "Value at this moment"), gauge.getDataPoints())
                : metric;
    }

    private static MetricMetadata helped(MetricSnapshot metric, String help) {
        return new MetricMetadata(metric.getMetadata().getName(), help);
    }

    private static SummaryDataPointSnapshot withSum(
            SummaryDataPointSnapshot point, SummedTimer timer) {
        return new SummaryDataPointSnapshot(
                point.getCount(),
                timer.seconds(),
                point.getQuantiles(),
                point.getLabels(),
                point.getExemplars(),
                point.getCreatedTimestampMillis());
    }
}
