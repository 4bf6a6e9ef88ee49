package io.annealdb.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.annealdb.cli.command.CommandLineRun;
import io.annealdb.wire.FreePorts;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A cluster of real processes, one JVM a node, as {@code anneal dev --processes} makes it, and the
 * ways in which its user and its misfortunes touch it: HTTP, the command line, kill -9, removed
 * folders. It knows nothing of the inside.
 */
final class DevCluster implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String JAVA_OPTIONS = "JDK_JAVA_OPTIONS";
    private static final Duration STOP_MAX = Duration.ofMinutes(5);

    /** An owner that keeps silent, or a meta node: a busy machine holds them up for seconds. */
    private static final Pattern HELD_UP =
            Pattern.compile("is away|no answer in time|cannot be reached|No meta node could");

    private final Path dir;
    private final int httpPort;
    private final int metaPort;
    private final Map<String, String> environment;
    private final Process dev;
    private final Map<String, Process> restarted = new HashMap<>();
    private final HttpClient http =
            HttpClient.newBuilder().connectTimeout(Duration.ofSeconds(10)).build();

    /** An HTTP answer. */
    record Reply(int status, String body, Map<String, List<String>> headers) {
        JsonNode json() {
            try {
                return JSON.readTree(body);
            } catch (IOException e) {
                throw new UncheckedIOException("not JSON: " + body, e);
            }
        }

        Optional<String> header(String name) {
            return headers.entrySet().stream()
                    .filter(header -> header.getKey().equalsIgnoreCase(name))
                    .map(header -> header.getValue().get(0))
                    .findFirst();
        }
    }

    private DevCluster(
            Path dir, int httpPort, int metaPort, Map<String, String> environment, Process dev) {
        this.dir = dir;
        this.httpPort = httpPort;
        this.metaPort = metaPort;
        this.environment = environment;
        this.dev = dev;
    }

    /** Starts a cluster, a process for each node, and waits until it says that it is ready. */
    static DevCluster start(Path dir, int nodes, int metas, String... more) throws IOException {
        List<String> flags = new ArrayList<>(List.of("--processes"));
        flags.addAll(List.of("--set", "cluster.warm-up-queries=false"));
        flags.addAll(List.of(more));
        return start(dir, nodes, metas, Map.of(JAVA_OPTIONS, QuickStart.javaOptions()), flags);
    }

    /** One in which a node lacks for good what it misses, until somebody asks for a repair. */
    static DevCluster startUnhealing(Path dir, int nodes, int metas) throws IOException {
        return start(
                dir,
                nodes,
                metas,
                "--set",
                "hinted-handoff.enabled=false",
                "--set",
                "anti-entropy.enabled=false");
    }

    /**
     * As {@link #start}, for benches: with the compilers that the JVM has by itself, not the quick
     * one.
     */
    static DevCluster forBench(Path dir, int nodes, int metas, String... more) throws IOException {
        List<String> flags = new ArrayList<>(List.of("--processes"));
        flags.addAll(List.of(more));
        return start(dir, nodes, metas, Map.of(JAVA_OPTIONS, ""), flags);
    }

    /** The same, and what an owner misses waits for a repair that is started. */
    static DevCluster forRepairBench(Path dir, int nodes) throws IOException {
        return forBench(
                dir,
                nodes,
                1,
                "--set=anti-entropy.enabled=false",
                "--set=hinted-handoff.enabled=false",
                "--set=cluster.warm-up-queries=false");
    }

    /** A node of each kind, in one process. */
    static DevCluster inOneProcess(Path dir, String javaOptions) throws IOException {
        return start(dir, 1, 1, Map.of(JAVA_OPTIONS, javaOptions), List.of());
    }

    /** A node of each kind, in one process with a heap such as {@code 128m}. */
    static DevCluster withHeap(Path dir, String heap) throws IOException {
        Map<String, String> environment =
                Map.of(JAVA_OPTIONS, QuickStart.javaOptions(), "ANNEAL_HEAP", heap);
        return start(dir, 1, 1, environment, List.of());
    }

    private static DevCluster start(
            Path dir, int nodes, int metas, Map<String, String> environment, List<String> more)
            throws IOException {
        int httpPort = new FreePorts(new Random(), Set.of()).next(nodes + metas);
        int metaPort = httpPort + nodes;
        List<String> command = new ArrayList<>(anneal());
        command.addAll(List.of("dev", "--dir", dir.toString()));
        command.addAll(List.of("--nodes", "" + nodes, "--metas", "" + metas));
        command.addAll(List.of("--http-port", "" + httpPort, "--meta-port", "" + metaPort));
        command.addAll(more);
        Files.createDirectories(dir);
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectError(dir.resolve("dev.err").toFile());
        builder.environment().putAll(environment);
        DevCluster cluster = new DevCluster(dir, httpPort, metaPort, environment, builder.start());
        try {
            cluster.awaitReady();
        } catch (RuntimeException e) {
            cluster.close();
            throw e;
        }
        return cluster;
    }

    /** A start that takes too long is ended by the command itself. */
    private void awaitReady() throws IOException {
        BufferedReader out = dev.inputReader();
        for (String line = out.readLine(); line != null; line = out.readLine()) {
            if (line.equals("ready")) {
                return;
            }
        }
        throw new IllegalStateException(
                "the cluster did not come up: " + Files.readString(dir.resolve("dev.err")));
    }

    /**
     * The launcher of the distribution that the build has just made: it runs the jars beside it.
     */
    static List<String> anneal() {
        return List.of(Path.of("target", "anneal", "anneal").toAbsolutePath().toString());
    }

    int httpPort() {
        return httpPort;
    }

    Path folder(String node) {
        return dir.resolve(node);
    }

    /**
     * Runs an operator command against this cluster: in this process, since a JVM's start takes
     * longer than most of them.
     */
    CommandLineRun run(String... arguments) {
        return CommandLineRun.of(Map.of("ANNEAL_META", metas()), arguments);
    }

    /** A command that its test relies on: if it fails, that ends the test with its words. */
    CommandLineRun must(String... arguments) {
        CommandLineRun run = run(arguments);
        assertThat(run.exitCode()).as(run.toString()).isZero();
        return run;
    }

    /**
     * Runs the same through the launcher, as a user does, in a process of its own. On a busy
     * machine a JVM may take longer to begin than it waits for meta's first answer: then it is run
     * again.
     */
    CommandLineRun launch(String... arguments) {
        return Waiting.until(
                "meta answers " + String.join(" ", arguments),
                () -> launchOnce(arguments),
                run -> !run.err().contains("No meta node could"));
    }

    private CommandLineRun launchOnce(String... arguments) {
        List<String> command = new ArrayList<>(anneal());
        command.addAll(List.of(arguments));
        try {
            Path err = Files.createTempFile(dir, "command", ".err");
            ProcessBuilder builder = new ProcessBuilder(command).redirectError(err.toFile());
            builder.environment().put("ANNEAL_META", metas());
            Process process = builder.start();
            String out =
                    new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (!process.waitFor(10, TimeUnit.MINUTES)) {
                process.destroyForcibly();
                throw new IllegalStateException("no end of " + command);
            }
            CommandLineRun outcome =
                    new CommandLineRun(process.exitValue(), out, Files.readString(err));
            Files.delete(err);
            return outcome;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** Starts a ring for each shard of a database; the answer is JSON. */
    CommandLineRun repair(String database, String... more) {
        List<String> command = new ArrayList<>(List.of("repair", "start", "--db", database));
        command.addAll(List.of(more));
        command.addAll(List.of("-o", "json"));
        return run(command.toArray(String[]::new));
    }

    /** Where operators reach the meta nodes. */
    String metas() {
        StringBuilder addresses = new StringBuilder();
        try (Stream<Path> pids = Files.list(dir.resolve("run"))) {
            long metas =
                    pids.filter(path -> path.getFileName().toString().matches("meta-\\d+\\.start"))
                            .count();
            for (int i = 0; i < metas; i++) {
                addresses.append(i == 0 ? "" : ",").append("127.0.0.1:").append(metaPort + i);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return addresses.toString();
    }

    /**
     * Writes line protocol through a data node, numbered from 1; the status of the answer, 0 for
     * none.
     */
    int write(int node, String database, String consistency, String lines) {
        return tryWrite(node, database, consistency, lines).map(Reply::status).orElse(0);
    }

    /**
     * A write that its test relies on. It is repeated, as a client would, while a node that should
     * answer is held up; any other answer but 204 ends the test with its words.
     */
    void mustWrite(int node, String database, String consistency, String lines) {
        Waiting.until(
                "a write through data-" + node,
                () -> {
                    Optional<Reply> reply = tryWrite(node, database, consistency, lines);
                    if (reply.filter(DevCluster::isHeldUp).isPresent()) {
                        return false;
                    }
                    if (reply.filter(answer -> answer.status() == 204).isEmpty()) {
                        throw new AssertionError("write through data-" + node + ": " + reply);
                    }
                    return true;
                });
    }

    private static boolean isHeldUp(Reply reply) {
        return reply.status() == 503 && HELD_UP.matcher(reply.body()).find();
    }

    Optional<Reply> tryWrite(int node, String database, String consistency, String lines) {
        return post(node, "/write?db=" + database + "&consistency=" + consistency, lines);
    }

    /** What a data node says of itself to Prometheus: the value of one counter or gauge. */
    double metric(int node, String name) {
        return metricAt(httpPort + node - 1, name);
    }

    /** The same of a meta node. */
    double metaMetric(String node, String name) throws IOException {
        return metricAt(ports().get(node).get("http").asInt(), name);
    }

    private double metricAt(int port, String name) {
        String page =
                send(request(port, "/metrics").build())
                        .orElseThrow(() -> new IllegalStateException("no answer at port " + port))
                        .body();
        return page.lines()
                .filter(line -> line.startsWith(name + " "))
                .mapToDouble(line -> Double.parseDouble(line.substring(name.length() + 1)))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no " + name + " in " + page));
    }

    /** One statement through a data node. */
    Reply query(int node, String database, String statement, String... parameters) {
        StringBuilder path = new StringBuilder("/query?db=" + database + "&epoch=ns");
        for (String parameter : parameters) {
            path.append('&').append(parameter);
        }
        path.append("&q=").append(URLEncoder.encode(statement, StandardCharsets.UTF_8));
        return post(node, path.toString(), "")
                .orElseThrow(() -> new IllegalStateException("no answer from data-" + node));
    }

    private Optional<Reply> post(int node, String path, String body) {
        return send(
                request(httpPort + node - 1, path)
                        .POST(HttpRequest.BodyPublishers.ofString(body))
                        .build());
    }

    private static HttpRequest.Builder request(int port, String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .timeout(Duration.ofMinutes(2));
    }

    private Optional<Reply> send(HttpRequest request) {
        try {
            HttpResponse<String> reply = http.send(request, HttpResponse.BodyHandlers.ofString());
            return Optional.of(new Reply(reply.statusCode(), reply.body(), reply.headers().map()));
        } catch (IOException e) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** kill -9. */
    void kill(String node) {
        ProcessHandle handle = ProcessHandle.of(pid(node)).orElseThrow();
        handle.destroyForcibly();
        handle.onExit().orTimeout(5, TimeUnit.MINUTES).join();
    }

    /** SIGTERM: what is in memory goes into block files first. */
    void stop(String node) {
        ProcessHandle handle = ProcessHandle.of(pid(node)).orElseThrow();
        handle.destroy();
        handle.onExit().orTimeout(5, TimeUnit.MINUTES).join();
    }

    /** SIGSTOP until the result is closed: its kernel accepts connections, and nothing answers. */
    Closeable freeze(String node) throws IOException {
        signal(node, "STOP");
        return () -> signal(node, "CONT");
    }

    private void signal(String node, String name) throws IOException {
        new ProcessBuilder("sh", "-c", "kill -" + name + " " + pid(node)).start().onExit().join();
    }

    /** Where commands call a data node while no meta node lives. */
    String dataAddress(String node) throws IOException {
        return "127.0.0.1:" + ports().get(node).get("rpc").asInt();
    }

    private JsonNode ports() throws IOException {
        return JSON.readTree(dir.resolve("run").resolve("ports.json").toFile());
    }

    /** Starts a node that is down, and waits until it serves. */
    void startNode(String node) throws IOException {
        ProcessBuilder builder =
                new ProcessBuilder(dir.resolve("run").resolve(node + ".start").toString())
                        .redirectErrorStream(true)
                        .redirectOutput(
                                ProcessBuilder.Redirect.appendTo(
                                        dir.resolve(node + ".out").toFile()));
        builder.environment().putAll(environment);
        restarted.put(node, builder.start());
        if (node.startsWith("data-")) {
            int number = Integer.parseInt(node.substring("data-".length()));
            Waiting.until(node + " serves", () -> ping(number));
        }
    }

    private boolean ping(int node) {
        return post(node, "/query?q=SHOW+DATABASES", "").filter(r -> r.status() == 200).isPresent();
    }

    /** The process number of a node that runs. */
    long pid(String node) {
        try {
            return Long.parseLong(
                    Files.readString(dir.resolve("run").resolve(node + ".pid")).strip());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Removes what a stopped node has of a database, files and log: "the shard is lost". */
    void loseShards(String node, String database) throws IOException {
        removeTree(folder(node).resolve("data").resolve(database));
        removeTree(folder(node).resolve("wal").resolve(database));
    }

    static void removeTree(Path folder) throws IOException {
        if (!Files.exists(folder)) {
            return;
        }
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted((a, b) -> b.compareTo(a)).toList()) {
                Files.delete(file);
            }
        }
    }

    /** Whether {@code anneal hints} shows that nothing waits for anybody; false if it fails. */
    boolean hintsDelivered() {
        CommandLineRun hints = run("hints", "-o", "json");
        if (hints.exitCode() != 0) {
            return false;
        }
        for (JsonNode queue : hints.json().get("queues")) {
            if (queue.get("bytes").asLong() > 0) {
                return false;
            }
        }
        return true;
    }

    /** The meta node that leads, as soon as one does. */
    String metaLeader() {
        return Waiting.until(
                        "a meta node leads",
                        () -> run("status", "-o", "json").json().at("/meta/leader"),
                        JsonNode::isTextual)
                .asText();
    }

    @Override
    public void close() {
        dev.destroy();
        try {
            if (!dev.waitFor(STOP_MAX.toSeconds(), TimeUnit.SECONDS)) {
                dev.destroyForcibly();
            }
            for (Process process : restarted.values()) {
                process.destroy();
                if (!process.waitFor(STOP_MAX.toSeconds(), TimeUnit.SECONDS)) {
                    process.destroyForcibly();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
