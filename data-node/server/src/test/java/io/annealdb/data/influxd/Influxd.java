package io.annealdb.data.influxd;

import io.annealdb.wire.FreePorts;
import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;

/** A real influxd on free ports of the loopback, in a folder of its own. */
final class Influxd implements Closeable {
    private final Process process;
    private final int port;

    private Influxd(Process process, int port) {
        this.process = process;
        this.port = port;
    }

    static boolean installed() {
        return Arrays.stream(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .anyMatch(folder -> new File(folder, "influxd").canExecute());
    }

    static Influxd start(Path folder) throws IOException {
        return start(folder, "inmem");
    }

    static Influxd start(Path folder, String indexVersion) throws IOException {
        FreePorts ports = new FreePorts(new Random(), Set.of());
        int port = ports.next();
        Path config = folder.resolve("influxdb.conf");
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
                query-log-enabled = false
                index-version = "%4$s"
                [monitor]
                store-enabled = false
                [subscriber]
                enabled = false
                [continuous_queries]
                enabled = false
                [http]
                bind-address = "127.0.0.1:%3$d"
                log-enabled = false
                """
                        .formatted(folder, ports.next(), port, indexVersion));
        Process process =
                new ProcessBuilder("influxd", "run", "-config", config.toString())
                        .redirectErrorStream(true)
                        .redirectOutput(folder.resolve("influxd.log").toFile())
                        .start();
        Influxd influxd = new Influxd(process, port);
        Awaitility.await("influxd answers")
                .atMost(Duration.ofSeconds(60))
                .pollInterval(Duration.ofMillis(50))
                .ignoreExceptions()
                .until(() -> influxd.api().ping() == 204);
        return influxd;
    }

    InfluxApi api() {
        return new InfluxApi(port);
    }

    @Override
    public void close() {
        process.destroy();
        try {
            if (!process.waitFor(20, TimeUnit.SECONDS)) {
                process.destroyForcibly().waitFor();
            }
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }
}
