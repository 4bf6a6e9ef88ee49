package io.annealdb.data.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import com.codahale.metrics.Gauge;
import com.codahale.metrics.MetricRegistry;
import io.annealdb.storage.Engine;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class NodeStatisticsTest {
    private final MetricRegistry metrics = new MetricRegistry();

    /** Without shards; 7 series in one database. */
    private static Engine engine() {
        return (Engine)
                Proxy.newProxyInstance(
                        Engine.class.getClassLoader(),
                        new Class<?>[] {Engine.class},
                        (proxy, method, arguments) ->
                                method.getName().equals("loadedShards")
                                        ? List.of()
                                        : Map.of("db", 7));
    }

    private Statistic one(String name) {
        return new NodeStatistics(metrics, engine(), "here:8086")
                .now().stream().filter(each -> each.name().equals(name)).findFirst().orElseThrow();
    }

    @Test
    void whatInfluxDbMeasuresTooHasItsNameThere() {
        SummedTimer.in(metrics, "http.query").update(3, TimeUnit.MILLISECONDS);
        SummedTimer.in(metrics, "http.query").update(4, TimeUnit.MILLISECONDS);
        metrics.meter("write.points").mark(12);
        metrics.register("jvm.gc.a.time", (Gauge<Long>) () -> 2L);
        metrics.register("jvm.gc.b.time", (Gauge<Long>) () -> 3L);
        assertThat(one("httpd").tags()).containsExactly(Map.entry("bind", "here:8086"));
        assertThat(one("httpd").values())
                .containsEntry("queryReq", 2L)
                .containsEntry("queryReqDurationNs", 7_000_000L);
        assertThat(one("write").values()).containsExactly(Map.entry("pointReq", 12L));
        assertThat(one("runtime").values()).containsEntry("PauseTotalNs", 5_000_000L);
        assertThat(one("database").values()).containsExactly(Map.entry("numSeries", 7L));
    }

    @Test
    void allOtherMetricsStandUnderTheFirstPartOfTheirNames() {
        metrics.counter("repair.hops").inc(5);
        metrics.counter("hh.2.sent").inc(6);
        metrics.register("disk.free.ratio", (Gauge<Double>) () -> 0.5);
        metrics.register("disk.broken", (Gauge<Double>) () -> Double.NaN);
        assertThat(one("repair").values()).containsExactly(Map.entry("hops", 5L));
        assertThat(one("hh").tags()).containsExactly(Map.entry("node", "2"));
        assertThat(one("hh").values()).containsExactly(Map.entry("sent", 6L));
        assertThat(one("disk").values()).containsExactly(Map.entry("free.ratio", 0.5));
    }
}
