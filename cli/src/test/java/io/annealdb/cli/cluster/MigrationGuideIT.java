package io.annealdb.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.annealdb.wire.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Plays the commands of docs/migrating.md against a real influxd. */
@Tag("long")
class MigrationGuideIT {
    private static final Path GUIDE = Path.of("../docs/migrating.md");
    private static final String MARK = "<!-- played by MigrationGuideIT -->\n```sh\n";

    /** A field that changes its type, a tag and a field of one name, names that need quotes. */
    private static final String ODD =
            """
            changes v=1i 1000
            changes v=1.5 800000000000000000
            changes v="text" 1600000000000000000
            both,name=tag name="field",n=-1i 1000
            o\\ d\\,d"',t\\=g=v\\ 1 fi\\ eld=true,f'"=2 1000
            o\\ d\\,d"' f'"=3 1000
            """;

    @TempDir Path dir;

    private final HttpClient http = HttpClient.newHttpClient();
    private int port;

    private int post(String path, String body) throws IOException, InterruptedException {
        HttpRequest request =
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                        .POST(HttpRequest.BodyPublishers.ofString(body))
                        .build();
        return http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
    }

    private Process startInfluxd() throws IOException {
        FreePorts ports = new FreePorts(new Random(), Set.of());
        port = ports.next();
        Path config = dir.resolve("influxdb.conf");
        Files.writeString(
                config,
                """
                reporting-disabled = true
                bind-address = "127.0.0.1:%2$d"
                [meta]
                dir = "%1$s/meta"
                [data]
                dir = "%1$s/data"
                wal-dir = "%1$s/wal"
                [monitor]
                store-enabled = false
                [http]
                bind-address = "127.0.0.1:%3$d"
                """
                        .formatted(dir, ports.next(), port));
        return new ProcessBuilder("influxd", "run", "-config", config.toString())
                .redirectErrorStream(true)
                .redirectOutput(dir.resolve("influxd.log").toFile())
                .start();
    }

    private static String commands() throws IOException {
        String guide = Files.readString(GUIDE);
        int begin = guide.indexOf(MARK) + MARK.length();
        assertThat(begin).isGreaterThan(MARK.length());
        return guide.substring(begin, guide.indexOf("```", begin));
    }

    private String play(String commands, Map<String, String> environment) throws Exception {
        ProcessBuilder shell =
                new ProcessBuilder("bash", "-e", "-c", commands)
                        .directory(Path.of("target", "anneal").toFile())
                        .redirectErrorStream(true);
        shell.environment().putAll(environment);
        Process process = shell.start();
        String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(out).isZero();
        return out;
    }

    @Test
    void aServerIsMovedWithoutAPause() throws Exception {
        assumeTrue(
                Programs.find("influxd").isPresent(),
                "influxd is not installed: the guide is not played");
        Process influxd = startInfluxd();
        try (DevCluster cluster = DevCluster.start(dir.resolve("cluster"), 1, 1)) {
            Waiting.until("influxd answers", this::ping, status -> status == 200);
            String create = URLEncoder.encode("CREATE DATABASE metrics", StandardCharsets.UTF_8);
            assertThat(post("/query?q=" + create, "")).isEqualTo(200);
            assertThat(
                            post(
                                    "/write?db=metrics",
                                    "cpu,host=a usage=1 1000\ncpu,host=b usage=2 2000"))
                    .isEqualTo(204);
            assertThat(post("/write?db=metrics", ODD)).isEqualTo(204);
            String out =
                    play(
                            commands(),
                            Map.of(
                                    "OLD",
                                    "http://127.0.0.1:" + port,
                                    "NEW",
                                    "http://127.0.0.1:" + cluster.httpPort(),
                                    "HOME",
                                    dir.toString(),
                                    "ANNEAL_META",
                                    cluster.metas()));
            assertThat(out).contains("10 values of 4 measurements are here");
            assertThat(post("/write?db=metrics", "cpu,host=a usage=3 3000")).isEqualTo(204);
            Waiting.until(
                    "a new point comes over the subscription",
                    () -> cluster.query(1, "metrics", "SELECT count(usage) FROM cpu").body(),
                    answer -> answer.contains(",3]"));
        } finally {
            influxd.destroy();
            if (!influxd.waitFor(20, TimeUnit.SECONDS)) {
                influxd.destroyForcibly();
            }
        }
    }

    private int ping() {
        try {
            return post("/query?q=SHOW+DATABASES", "");
        } catch (IOException e) {
            return 0;
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
