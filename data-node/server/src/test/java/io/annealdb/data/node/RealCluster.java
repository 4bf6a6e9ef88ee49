package io.annealdb.data.node;

import static org.awaitility.Awaitility.await;

import io.annealdb.data.http.console.ClusterRepairs;
import io.annealdb.data.peer.ColumnStream;
import io.annealdb.data.write.Consistency;
import io.annealdb.data.write.WriteOutcome;
import io.annealdb.image.ShardPlace;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.line.LineProtocol;
import io.annealdb.points.line.Precision;
import io.annealdb.points.parallel.SharedWork;
import io.annealdb.proto.CreateDatabase;
import io.annealdb.proto.MetaCommand;
import io.annealdb.storage.Shard;
import io.annealdb.storage.ShardView;
import io.annealdb.wire.FreePorts;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URL;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;

/** Data nodes with real disks, threads and gRPC in one process, and a meta service in memory. */
public final class RealCluster implements Closeable {
    static final long T0 = 1_700_000_000_000_000_000L;

    final ServedMeta meta;
    private final Path root;
    private final Map<String, String> settings = new HashMap<>();
    private final Map<Integer, Map<String, String>> ports = new HashMap<>();
    private final Map<Integer, DataNode> nodes = new TreeMap<>();
    private final Map<Integer, FaultyDisk> disks = new HashMap<>();

    public RealCluster(Path root, int replication) throws IOException {
        this(root, replication, "c-1");
    }

    RealCluster(Path root, int replication, String clusterId) throws IOException {
        this.root = root;
        this.meta = new ServedMeta(clusterId, replication);
        settings.put("hinted-handoff.retry-interval", "50ms");
        settings.put("hinted-handoff.retry-max-interval", "200ms");
        settings.put("monitor.store-enabled", "false");
        settings.put("cluster.warm-up-queries", "false");
    }

    public RealCluster with(String key, String value) {
        settings.put(key, value);
        return this;
    }

    public RealCluster start(int... numbers) throws Exception {
        for (int number : numbers) {
            DataNodeConfig config = config(number, "data-" + number);
            nodes.put(number, DataNode.start(config, ClusterRepairs.NONE, disk(number)::around));
        }
        return this;
    }

    /**
     * Until then a node that has just started may answer with a warning, or leave reads to others.
     */
    public RealCluster awaitCaughtUp() throws IOException {
        for (DataNode node : nodes.values()) {
            DataNodeParts parts = node.parts();
            parts.images().linearizable();
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> parts.hintHolders().isEmpty() && parts.health().away().isEmpty());
        }
        return this;
    }

    DataNodeConfig config(int number, String name) {
        Map<String, String> given = new HashMap<>(settings);
        given.put("node.name", name);
        given.put("data.dir", folder(number).toString());
        given.put("meta.servers", meta.address());
        given.putAll(ports.computeIfAbsent(number, n -> freePorts()));
        return DataNodeConfig.of(given);
    }

    /**
     * From its next start on a node has the port of another, as a container may get its IP address.
     */
    void giveAddress(int of, int to) {
        String address = ports.get(of).get("node.rpc-bind-address");
        Map<String, String> changed = new HashMap<>(ports.get(to));
        changed.put("node.rpc-bind-address", address);
        changed.put("node.rpc-advertise-address", address.replace("127.0.0.1", "localhost"));
        ports.put(to, changed);
    }

    FaultyDisk disk(int number) {
        return disks.computeIfAbsent(number, n -> new FaultyDisk());
    }

    /** The body of the answer to a GET. */
    String get(int number, String path) throws IOException {
        URL url =
                URI.create("http://127.0.0.1:" + node(number).httpAddress().getPort() + path)
                        .toURL();
        HttpURLConnection call = (HttpURLConnection) url.openConnection();
        call.setReadTimeout((int) Duration.ofSeconds(25).toMillis());
        try (InputStream body =
                call.getResponseCode() < 400 ? call.getInputStream() : call.getErrorStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    String query(int number, String statement) throws IOException {
        return get(
                number, "/query?db=db&q=" + URLEncoder.encode(statement, StandardCharsets.UTF_8));
    }

    Path folder(int number) {
        return root.resolve("data-" + number);
    }

    private static Map<String, String> freePorts() {
        FreePorts ports = new FreePorts(new Random(), Set.of());
        return Map.of(
                "node.rpc-bind-address", "127.0.0.1:" + ports.next(),
                "gossip.bind-address", "127.0.0.1:" + ports.next(),
                "http.bind-address", "127.0.0.1:" + ports.next());
    }

    public DataNode node(int number) {
        return nodes.get(number);
    }

    DataNodeParts parts(int number) {
        return nodes.get(number).parts();
    }

    void stop(int number) throws IOException {
        nodes.remove(number).close();
    }

    public void restart(int number) throws Exception {
        stop(number);
        start(number);
    }

    /** The copies that a node holds. */
    public List<Shard> copies(int number) {
        return parts(number).engine().shards();
    }

    void createDatabase(String name) throws IOException {
        execute(
                MetaCommand.newBuilder()
                        .setCreateDatabase(CreateDatabase.newBuilder().setName(name)));
    }

    void execute(MetaCommand.Builder command) throws IOException {
        String error =
                meta.meta().execute(command.setNow(System.currentTimeMillis()).build()).getError();
        if (!error.isEmpty()) {
            throw new IOException(error);
        }
    }

    WriteOutcome write(int number, Consistency level, String... lines) {
        return parts(number).points().write("db", null, rows(lines), level);
    }

    static Rows rows(String... lines) {
        byte[] body = String.join("\n", lines).getBytes(StandardCharsets.UTF_8);
        return LineProtocol.parse(body, body.length, Precision.NANOSECOND, T0).rows();
    }

    List<ShardPlace> shards() throws IOException {
        return List.copyOf(meta.image().shards());
    }

    /** Every value of field {@code v} on one node's own copies, by series and time. */
    Map<String, String> values(int number) throws IOException {
        Map<String, String> found = new TreeMap<>();
        for (ShardPlace place : shards()) {
            ShardView.Scan scan =
                    new ShardView.Scan(
                            new SeriesPredicate.Every(),
                            List.of("v"),
                            Long.MIN_VALUE,
                            Long.MAX_VALUE,
                            true);
            try (ColumnStream runs = parts(number).calls().scan(place.shard().id(), scan, true)) {
                while (runs.hasNext()) {
                    SeriesColumns run = runs.next();
                    for (int row = 0; row < run.size(); row++) {
                        found.put(
                                run.series() + " " + (run.times()[row] - T0),
                                run.columns()[0].value(row).toString());
                    }
                }
            }
        }
        return found;
    }

    @Override
    public void close() throws IOException {
        disks.values().forEach(FaultyDisk::recover);
        // Together: each waits for its good-bye to spread.
        SharedWork<DataNode> closing =
                new SharedWork<>(nodes.values().stream().map(RealCluster::closing).toList());
        nodes.values().stream().skip(1).forEach(node -> new Thread(closing::help).start());
        closing.finish();
        meta.close();
    }

    private static Callable<DataNode> closing(DataNode node) {
        return () -> {
            node.close();
            return node;
        };
    }
}
