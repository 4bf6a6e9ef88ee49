package io.annealdb.cli.dev;

import io.annealdb.cli.context.CommandContext;
import io.annealdb.cli.node.NodeLogs;
import io.annealdb.cli.node.NodeStarter;
import io.annealdb.wire.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * Runs a small cluster for a moment, in a folder that is removed afterwards: first new, with writes
 * and queries, then again on what they have left, with TLS and an operator's commands. The classes
 * that this loads are the ones that the launcher archives.
 */
public final class Rehearsal {
    /** What an operator runs in between. */
    @FunctionalInterface
    public interface Commands {
        /**
         * @param meta the address of a meta node, which takes calls in clear too
         * @param certificates the folder with an operator's
         */
        void run(String meta, Path certificates) throws IOException;
    }

    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final int LINES = 20;
    private static final Map<String, String> BOTH_MODES = Map.of("tls.mode", "both");

    private final CommandContext context;
    private final DevFolder folder;
    private final DevPlan plan;
    private final Commands commands;
    private final HttpClient http = HttpClient.newHttpClient();

    private Rehearsal(CommandContext context, Path dir, Commands commands) throws IOException {
        this.context = context;
        this.commands = commands;
        this.folder = new DevFolder(dir);
        folder.create();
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
            NodeLogs.byNode(rehearsal.folder.logs(), "meta-1");
            rehearsal.firstStart();
            rehearsal.laterStart();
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
                        OptionalInt.of(2), OptionalInt.of(1), 2, asKept, asKept, Map.of());
        return DevPlan.of(folder, wishes, context.random());
    }

    private void firstStart() throws IOException {
        try (DevCluster cluster = started(plan)) {
            post("/query", "q=" + encoded("CREATE DATABASE rehearsal"));
            for (int batch = 0; batch < 3; batch++) {
                post("/write?db=rehearsal", lines(batch));
            }
            queries();
        }
    }

    private void laterStart() throws IOException {
        DevPlan secured = DevCertificates.secured(plan, folder, context);
        DevNode meta = secured.metas().get(0).with(BOTH_MODES);
        List<DevNode> datas = secured.datas().stream().map(node -> node.with(BOTH_MODES)).toList();
        try (DevCluster cluster = started(new DevPlan(List.of(meta), datas))) {
            queries();
            post("/write?db=rehearsal", lines(3));
            commands.run(meta.address(), folder.certificates());
        }
    }

    private DevCluster started(DevPlan nodes) throws IOException {
        DevCluster cluster =
                new DevCluster(context, nodes, new NodesInProcess(new NodeStarter(context)));
        cluster.start();
        return cluster;
    }

    private void queries() throws IOException {
        List<String> statements =
                List.of(
                        "SHOW DATABASES",
                        "SHOW TAG VALUES WITH KEY = host",
                        "SELECT count(f), mean(i) FROM m WHERE host = 'h1' GROUP BY time(10s),"
                                + " host",
                        "SELECT * FROM m LIMIT 5",
                        "SELECT last(f) FROM m GROUP BY *");
        for (String statement : statements) {
            post("/query", "db=rehearsal&q=" + encoded(statement));
        }
    }

    /** A value of each type, for some series. */
    private static String lines(int batch) {
        StringBuilder lines = new StringBuilder();
        for (int at = 0; at < LINES; at++) {
            lines.append("m,host=h").append(at % 4);
            lines.append(" f=")
                    .append(at)
                    .append(".5,i=")
                    .append(at)
                    .append("i,s=\"text\",b=true ");
            lines.append((batch * LINES + at) * 1_000_000_000L).append('\n');
        }
        return lines.toString();
    }

    private void post(String path, String body) throws IOException {
        String form = "application/x-www-form-urlencoded";
        HttpRequest request =
                HttpRequest.newBuilder(URI.create("http://" + plan.datas().get(0).address() + path))
                        .timeout(PATIENCE)
                        .header("Content-Type", path.equals("/query") ? form : "text/plain")
                        .POST(BodyPublishers.ofString(body))
                        .build();
        try {
            int status = http.send(request, BodyHandlers.ofString()).statusCode();
            if (status / 100 != 2) {
                throw new IOException("POST " + path + " was answered with " + status);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while rehearsing", e);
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
