package io.annealdb.cli.dev;

import io.annealdb.cli.config.ConfigFile;
import io.annealdb.cli.context.CommandContext;
import io.annealdb.cli.node.NodeLogs;
import io.annealdb.cli.node.NodeStarter;
import io.annealdb.data.node.ThreadScheduler;
import io.annealdb.data.warmup.WarmUp;
import io.annealdb.wire.FreePorts;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.net.URL;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * Runs a small cluster for a moment, in a folder that is removed afterwards: first new, with writes
 * and queries, then again on what they have left, with an operator's commands. The classes that
 * this loads are the ones that the launcher archives.
 */
public final class Rehearsal {
    /** What an operator runs in between. */
    @FunctionalInterface
    public interface Commands {
        /**
         * @param meta the address of a meta node
         * @param certificates the folder with an operator's, if the cluster uses TLS
         */
        void run(String meta, Optional<Path> certificates) throws IOException;
    }

    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final int FEW_LINES = 20;

    /** Go into a log of the shard's own, and fill the small cache: files are written and merged. */
    private static final int MANY_LINES = 4_000;

    private static final int LARGE_BATCHES = 10;
    private static final Map<String, String> SMALL_CACHE =
            Map.of("data.cache-max-memory-size", "256k");

    private static final String WRITE = "/write?db=rehearsal";

    /** Beside those of the warm-up. */
    private static final List<String> STATEMENTS =
            List.of(
                    "SHOW DATABASES",
                    "SHOW RETENTION POLICIES",
                    "SHOW TAG KEYS",
                    "SHOW TAG VALUES WITH KEY = host",
                    "SELECT count(f), mean(i) FROM m WHERE host = 'h1' AND time < 100s GROUP BY"
                            + " time(10s), host",
                    "SELECT non_negative_derivative(max(i), 1s) * 8 FROM m WHERE host =~ /^(h1|h2)$/"
                            + " AND time < now() - 1h AND time < 100s GROUP BY time(10s) fill(none)",
                    "SELECT count(f), min(f), percentile(i, 95) FROM m",
                    "SELECT * FROM m LIMIT 5",
                    "SELECT last(f) FROM m GROUP BY *");

    private final CommandContext context;
    private final DevFolder folder;
    private final DevPlan plan;
    private final Commands commands;

    private Rehearsal(CommandContext context, Path dir, Commands commands) throws IOException {
        this.context = context;
        this.commands = commands;
        this.folder = new DevFolder(dir);
        folder.create();
        NodeLogs.byNode(folder.logs(), "meta-1");
        this.plan = plan();
    }

    /**
     * Once through all of it.
     *
     * @param commands run once there is something to ask about
     */
    public static void run(CommandContext context, Commands commands) throws IOException {
        Path dir = Files.createTempDirectory("anneal-rehearsal");
        try {
            Rehearsal rehearsal = new Rehearsal(context, dir, commands);
            rehearsal.readConfiguration();
            rehearsal.firstStart();
            rehearsal.laterStart();
            try (ThreadScheduler threads = new ThreadScheduler("rehearsal")) {
                WarmUp.rehearse(threads, context.clock());
            }
        } finally {
            remove(dir);
        }
    }

    /** Runs commands beside a cluster that uses TLS. */
    public static void runSecured(CommandContext context, Commands commands) throws IOException {
        Path dir = Files.createTempDirectory("anneal-rehearsal");
        try {
            new Rehearsal(context, dir, commands).securedStart();
        } finally {
            remove(dir);
        }
    }

    private DevPlan plan() throws IOException {
        PortsFile ports = PortsFile.open(folder.ports());
        FreePorts free = new FreePorts(context.random(), ports.all());
        ports.set("meta-1", "operator", free.next());
        ports.set("data-1", "http", free.next());
        ports.set("data-2", "http", free.next());
        ports.save();
        OptionalInt asKept = OptionalInt.empty();
        DevPlan.Wishes wishes =
                new DevPlan.Wishes(
                        OptionalInt.of(2), OptionalInt.of(1), 2, asKept, asKept, SMALL_CACHE);
        return DevPlan.of(folder, wishes, context.random());
    }

    /** As a node does that has a process of its own. */
    private void readConfiguration() throws IOException {
        DevNode node = plan.datas().get(0);
        ConfigFile.read(
                Files.writeString(folder.config(node.name()), node.toml()), node.kind().keys());
    }

    private void firstStart() throws IOException {
        try (DevCluster cluster = started(plan)) {
            post("/query", "q=" + encoded("CREATE DATABASE rehearsal"));
            post(WRITE, lines(0, FEW_LINES));
            get("/health");
            get("/metrics");
            for (int batch = 1; batch <= LARGE_BATCHES; batch++) {
                post(WRITE, lines(batch, MANY_LINES));
            }
            queries();
        }
    }

    private void laterStart() throws IOException {
        try (DevCluster cluster = started(plan)) {
            queries();
            post(WRITE, lines(LARGE_BATCHES + 1, FEW_LINES));
            commands.run(plan.metas().getFirst().address(), Optional.empty());
        }
    }

    private void securedStart() throws IOException {
        DevPlan secured = DevCertificates.secured(plan, folder);
        try (DevCluster cluster = started(secured)) {
            commands.run(secured.metas().getFirst().address(), secured.certificates());
        }
    }

    private DevCluster started(DevPlan nodes) throws IOException {
        DevCluster cluster =
                new DevCluster(context, nodes, new NodesInProcess(new NodeStarter(context)));
        cluster.start();
        return cluster;
    }

    private void queries() throws IOException {
        for (String statement : STATEMENTS) {
            post("/query", "db=rehearsal&q=" + encoded(statement));
        }
    }

    /** A value of each type, for some series. */
    private static String lines(int batch, int count) {
        StringBuilder lines = new StringBuilder();
        for (int at = 0; at < count; at++) {
            lines.append("m,host=h").append(at % 4);
            lines.append(" f=")
                    .append(at)
                    .append(".5,i=")
                    .append(at)
                    .append("i,s=\"text\",b=true ");
            lines.append((batch * MANY_LINES + at) * 1_000_000_000L).append('\n');
        }
        return lines.toString();
    }

    private void get(String path) throws IOException {
        send(path, Optional.empty());
    }

    private void post(String path, String body) throws IOException {
        send(path, Optional.of(body));
    }

    private void send(String path, Optional<String> body) throws IOException {
        String form = "application/x-www-form-urlencoded";
        URL url = URI.create("http://" + plan.datas().get(0).address() + path).toURL();
        // As the warm-up asks: the classes of another client would be archived for nothing.
        HttpURLConnection request = (HttpURLConnection) url.openConnection(Proxy.NO_PROXY);
        try {
            request.setReadTimeout((int) PATIENCE.toMillis());
            request.setRequestProperty("Content-Type", path.equals(WRITE) ? "text/plain" : form);
            request.setRequestProperty("Accept-Encoding", "gzip");
            if (body.isPresent()) {
                request.setDoOutput(true);
                request.getOutputStream().write(body.get().getBytes(StandardCharsets.UTF_8));
            }
            int status = request.getResponseCode();
            if (status / 100 != 2) {
                throw new IOException(
                        request.getRequestMethod() + " " + path + " was answered with " + status);
            }
            request.getInputStream().readAllBytes();
        } finally {
            request.disconnect();
        }
    }

    private static String encoded(String statement) {
        return URLEncoder.encode(statement, StandardCharsets.UTF_8);
    }

    private static void remove(Path dir) throws IOException {
        try (Stream<Path> files = Files.walk(dir)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
        }
    }
}
