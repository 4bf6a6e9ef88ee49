package io.annealdb.cli.certs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.annealdb.cli.connect.Caller;
import io.annealdb.cli.connect.ClusterConnection;
import io.annealdb.cli.connect.HostPort;
import io.annealdb.cli.context.CommandContext;
import io.annealdb.cli.dev.DevNode;
import io.annealdb.cli.dev.DevPlan;
import io.annealdb.cli.dev.NodesInProcess;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * An open cluster under load goes to "both" and to "only", node by node, and then gets another
 * authority.
 */
@Tag("campaign")
class ClosedWhileItRunsTest {
    private static final Duration WEEK = Duration.ofDays(7);
    private static final int WEEKS = 30;
    private static final Duration LOOKS = Duration.ofSeconds(11);

    @TempDir private Path dir;
    private final HttpClient client = HttpClient.newHttpClient();
    private final Queue<String> failures = new ConcurrentLinkedQueue<>();
    private final AtomicReference<String> coordinator = new AtomicReference<>();
    private volatile boolean ended;
    private CommandContext context;
    private final AtomicInteger written = new AtomicInteger();

    private int post(String address, String path, String body)
            throws IOException, InterruptedException {
        HttpResponse<String> answer =
                client.send(
                        HttpRequest.newBuilder(URI.create("http://" + address + path))
                                .POST(HttpRequest.BodyPublishers.ofString(body))
                                .build(),
                        HttpResponse.BodyHandlers.ofString());
        if (answer.statusCode() >= 300) {
            failures.add(address + ": " + answer.statusCode() + " " + answer.body());
        }
        return answer.statusCode();
    }

    /** Also into weeks that have no shard yet: these need meta. */
    private void write() {
        while (!ended) {
            long week = WEEK.toNanos() * (written.get() % WEEKS);
            long time = context.clock().millis() * 1_000_000 - week;
            try {
                post(coordinator.get(), "/write?db=d&consistency=quorum", "m v=1 " + time);
                written.incrementAndGet();
            } catch (IOException | InterruptedException e) {
                failures.add(coordinator.get() + ": " + e);
            }
        }
    }

    @Test
    void noWriteFails() throws Exception {
        try (PlannedCluster cluster = PlannedCluster.in(dir, 3, 3)) {
            context = cluster.context();
            DevPlan open = cluster.open();
            DevPlan closed = cluster.closed();
            NodesInProcess nodes = cluster.nodes();
            for (DevNode node : open.all()) {
                nodes.start(node);
            }
            awaitWhole(open, Optional.empty());
            assertThat(post(open.datas().get(0).address(), "/query?q=CREATE+DATABASE+d", ""))
                    .isEqualTo(200);
            coordinator.set(open.datas().get(0).address());
            Thread writer = new Thread(this::write);
            writer.start();
            try {
                for (String mode : List.of("both", "only")) {
                    for (DevNode node : closed.all()) {
                        boolean first = node.name().equals("data-1");
                        writeThrough(open.datas().get(first ? 1 : 0));
                        nodes.stop(node.name());
                        nodes.start(node.with(Map.of("tls.mode", mode)));
                        awaitWhole(
                                open,
                                mode.equals("only") ? closed.certificates() : Optional.empty());
                    }
                }
                exchangeAuthority(closed);
            } finally {
                ended = true;
                writer.join();
            }
        }
        assertThat(failures).isEmpty();
        assertThat(written).hasValueGreaterThan(WEEKS);
    }

    /** On all nodes at once: they have the same files. */
    private void exchangeAuthority(DevPlan plan) throws IOException {
        Path files = plan.certificates().orElseThrow();
        Path next = dir.resolve("next");
        CertificateFolder made =
                CertificateFolder.open(
                        next, context.clock(), context.random(), TestCertificates.VALID);
        made.operator();
        Path authority = files.resolve("authority.pem");
        Path added = next.resolve("authority.pem");
        Files.writeString(authority, Files.readString(authority) + Files.readString(added));
        writeWhileNodesLook();
        for (DevNode node : plan.all()) {
            made.node(node.name(), List.of());
            for (String end : List.of(".pem", ".key")) {
                Files.copy(
                        next.resolve(node.name() + end),
                        files.resolve(node.name() + end),
                        StandardCopyOption.REPLACE_EXISTING);
            }
        }
        writeWhileNodesLook();
        Files.copy(added, authority, StandardCopyOption.REPLACE_EXISTING);
        writeWhileNodesLook();
        awaitWhole(plan, Optional.of(next));
    }

    /** They do so every few seconds. */
    private void writeWhileNodesLook() {
        Instant end = context.clock().instant().plus(LOOKS);
        int before = written.get();
        await().atMost(Duration.ofMinutes(2))
                .until(() ->
                        !failures.isEmpty()
                                || context.clock().instant().isAfter(end)
                                        && written.get() > before + WEEKS);
    }

    /** Returns when no write is under way through another node. */
    private void writeThrough(DevNode node) {
        coordinator.set(node.address());
        int before = written.get();
        await().until(() -> !failures.isEmpty() || written.get() > before + 1);
    }

    /** All data nodes answer, and no hint waits. */
    private void awaitWhole(DevPlan plan, Optional<Path> certificates) {
        List<HostPort> metas =
                plan.metas().stream().map(meta -> HostPort.parse(meta.address())).toList();
        await().atMost(Duration.ofMinutes(2))
                .ignoreExceptions()
                .until(() -> {
                    try (ClusterConnection connection =
                            ClusterConnection.throughMeta(
                                    context, new Caller(certificates, ""), metas)) {
                        return connection.view().data().size() == plan.datas().size()
                                && connection.view().data().values().stream()
                                        .flatMap(node -> node.getHintsList().stream())
                                        .allMatch(queue -> queue.getBytes() == 0);
                    }
                });
    }
}
