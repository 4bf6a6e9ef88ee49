package io.annealdb.data.monitor;

import com.codahale.metrics.MetricRegistry;
import io.annealdb.storage.Engine;
import io.annealdb.storage.Shard;
import io.annealdb.storage.ShardSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * This node's metrics as InfluxDB's statistics. What InfluxDB measures too has its name there; all
 * other metrics stand under the first part of their own. Any thread may use it.
 */
public final class NodeStatistics {
    /** By module: InfluxDB's field, and the metric that it is here. */
    private static final Map<String, Map<String, String>> KNOWN =
            Map.of(
                    "runtime",
                    Map.of(
                            "Alloc", "jvm.memory.heap.used",
                            "HeapAlloc", "jvm.memory.heap.used",
                            "HeapInUse", "jvm.memory.heap.used",
                            "HeapSys", "jvm.memory.heap.committed",
                            "Sys", "jvm.memory.total.committed",
                            "NumGoroutine", "jvm.threads.count"),
                    "queryExecutor",
                    Map.of(
                            "queriesActive", "query.running",
                            "queriesExecuted", "query.begun",
                            "queriesFinished", "query.finished",
                            "queryDurationNs", "query.finished" + MetricReader.SUM),
                    "write",
                    Map.of(
                            "req", "write.req",
                            "pointReq", "write.points",
                            "writeOk", "write.ok",
                            "writePartial", "write.partial",
                            "writeError", "write.error",
                            "writeTimeout", "write.timeouts"),
                    "cq",
                    Map.of("queryOk", "cq.ok", "queryFail", "cq.fail"),
                    "httpd",
                    Map.of(
                            "req", "http.requests",
                            "reqActive", "http.requests.active",
                            "clientError", "http.errors.client",
                            "serverError", "http.errors.server",
                            "queryReq", "http.query",
                            "queryReqDurationNs", "http.query" + MetricReader.SUM,
                            "writeReq", "http.write",
                            "writeReqDurationNs", "http.write" + MetricReader.SUM,
                            "writeReqBytes", "http.write.bytes"));

    /** Those parts of the registry that {@link #KNOWN} and {@link #shard} tell of. */
    private static final Pattern TOLD = Pattern.compile("(jvm|query|write|cq|http)\\..*");

    /** Metrics of one peer: {@code hh.2.bytes}. */
    private static final Pattern OF_PEER = Pattern.compile("(hh|peer)\\.([^.]+)\\.(.+)");

    private final MetricRegistry metrics;
    private final Engine engine;
    private final String httpAddress;

    /**
     * @param httpAddress where the API is bound
     */
    public NodeStatistics(MetricRegistry metrics, Engine engine, String httpAddress) {
        this.metrics = metrics;
        this.engine = engine;
        this.httpAddress = httpAddress;
    }

    /** All of them, as they are now; by name. */
    public List<Statistic> now() {
        MetricReader reader = new MetricReader(metrics);
        List<Statistic> all = new ArrayList<>();
        KNOWN.forEach((name, fields) -> all.add(known(name, fields, reader)));
        all.addAll(others(reader));
        engine.seriesCounts()
                .forEach((database, series) ->
                        all.add(
                                new Statistic(
                                        "database",
                                        new TreeMap<>(Map.of("database", database)),
                                        new TreeMap<>(Map.of("numSeries", (long) series)))));
        engine.loadedShards().forEach(shard -> all.add(shard(shard)));
        all.sort(java.util.Comparator.comparing(Statistic::name));
        return all;
    }

    private Statistic known(String name, Map<String, String> fields, MetricReader reader) {
        SortedMap<String, Object> values = new TreeMap<>();
        fields.forEach((field, metric) ->
                reader.value(metric).ifPresent(value -> values.put(field, value)));
        if (name.equals("runtime")) {
            values.put("NumGC", collections(reader, "count"));
            values.put("PauseTotalNs", 1_000_000 * collections(reader, "time"));
        }
        SortedMap<String, String> tags = new TreeMap<>();
        if (name.equals("httpd")) {
            tags.put("bind", httpAddress);
        }
        return new Statistic(name, tags, values);
    }

    /** Over all collectors: how many collections, or how many ms of them. */
    private static long collections(MetricReader reader, String what) {
        long sum = 0;
        for (String name : reader.names()) {
            if (name.startsWith("jvm.gc.") && name.endsWith("." + what)) {
                sum += reader.value(name).map(Number::longValue).orElse(0L);
            }
        }
        return sum;
    }

    private static List<Statistic> others(MetricReader reader) {
        Map<String, Map<String, SortedMap<String, Object>>> byNameAndPeer = new TreeMap<>();
        for (String name : reader.names()) {
            Optional<Number> value = reader.value(name);
            if (value.isEmpty() || TOLD.matcher(name).matches()) {
                continue;
            }
            Matcher ofPeer = OF_PEER.matcher(name);
            boolean peers = ofPeer.matches();
            int dot = name.indexOf('.');
            String module = dot < 0 ? name : name.substring(0, dot);
            String field = peers ? ofPeer.group(3) : dot < 0 ? "value" : name.substring(dot + 1);
            byNameAndPeer
                    .computeIfAbsent(module, m -> new TreeMap<>())
                    .computeIfAbsent(peers ? ofPeer.group(2) : "", p -> new TreeMap<>())
                    .put(field, value.get());
        }
        List<Statistic> out = new ArrayList<>();
        byNameAndPeer.forEach((module, peers) ->
                peers.forEach((peer, values) ->
                        out.add(
                                new Statistic(
                                        module,
                                        peer.isEmpty()
                                                ? new TreeMap<>()
                                                : new TreeMap<>(Map.of("node", peer)),
                                        values))));
        return out;
    }

    private static Statistic shard(Shard shard) {
        ShardSpec spec = shard.spec();
        return new Statistic(
                "shard",
                new TreeMap<>(
                        Map.of(
                                "database", spec.database(),
                                "retentionPolicy", spec.retentionPolicy(),
                                "id", spec.id().toString())),
                new TreeMap<>(Map.of("diskBytes", shard.bytes(), "rows", shard.rowCount())));
    }
}
