package io.annealdb.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The first owner of a shard comes back with a debt, and no repair pays it. */
@Tag("long")
class BackupDebtIT {
    @TempDir private Path dir;

    @Test
    void backupAndExportReadAnOwnerWithoutADebt() throws Exception {
        try (DevCluster cluster = DevCluster.startUnhealing(dir.resolve("cluster"), 2, 1)) {
            cluster.query(2, "", "CREATE DATABASE db WITH REPLICATION 2");
            cluster.mustWrite(2, "db", "all", "m v=1 1");
            cluster.kill("data-1");
            cluster.mustWrite(2, "db", "one", "m v=2 2");
            Waiting.until("it is a debt", () -> cluster.run("debts").out().contains("not hinted"));
            cluster.startNode("data-1");
            String store = dir.resolve("backups").toString();
            Path lines = dir.resolve("db.lp");

            cluster.must("backup", store);
            cluster.must("export", "--out", lines.toString());

            String state = dir.resolve("state").toString();
            assertThat(
                            cluster.must(
                                            "restore", store, "--db", "db", "--as", "b", "--state",
                                            state)
                                    .out())
                    .contains("2 values");
            assertThat(Files.readString(lines)).contains("m v=2");
        }
    }
}
