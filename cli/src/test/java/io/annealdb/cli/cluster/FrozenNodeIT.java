package io.annealdb.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.Closeable;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** One data node of three is frozen for longer than gRPC keeps its connection. */
@Tag("long")
@Timeout(600)
class FrozenNodeIT {
    private static final long WEEK_NANOS = 7 * 24 * 3600 * 1_000_000_000L;
    private static final int WEEKS = 12;
    private static final int HOSTS = 30;
    private static final String COUNT = "SELECT count(v) FROM m";

    @TempDir private Path dir;

    private static void load(DevCluster cluster, int replication) {
        String database = "r" + replication;
        cluster.query(1, "", "CREATE DATABASE " + database + " WITH REPLICATION " + replication);
        StringBuilder lines = new StringBuilder();
        for (int point = 0; point < WEEKS * HOSTS; point++) {
            lines.append("m,h=%d v=1 %d\n".formatted(point % HOSTS, point / HOSTS * WEEK_NANOS));
        }
        cluster.mustWrite(1, database, "all", lines.toString());
    }

    private static void assertAnswers(DevCluster cluster) {
        for (int node : List.of(1, 3)) {
            assertThat(cluster.query(node, "r2", COUNT).body())
                    .contains("[0," + WEEKS * HOSTS + "]")
                    .doesNotContain("incomplete");
            assertThat(cluster.query(node, "r1", COUNT).body())
                    .contains("this answer is incomplete", "data-2: no answer in time");
        }
    }

    @Test
    @SuppressWarnings("try")
    void queriesAndCommandsGoOnWithoutIt() throws Exception {
        try (DevCluster cluster = DevCluster.start(dir.resolve("cluster"), 3, 1)) {
            load(cluster, 1);
            load(cluster, 2);
            try (Closeable frozen = cluster.freeze("data-2")) {
                assertAnswers(cluster);

                cluster.must("backup", dir.resolve("backup").toString(), "--db", "r2");
                assertThat(cluster.run("check", "--db", "r2").exitCode()).isOne();

                assertAnswers(cluster);
            }
            Waiting.until(
                    "data-2 is read again",
                    () -> !cluster.query(1, "r1", COUNT).body().contains("incomplete"));
        }
    }
}
