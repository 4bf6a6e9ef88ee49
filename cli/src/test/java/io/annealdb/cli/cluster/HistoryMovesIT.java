package io.annealdb.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.cli.backup.s3.S3Server;
import io.annealdb.cli.command.CommandLineRun;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** History comes in from an InfluxDB, is backed up, dropped, restored, and taken out again. */
@Tag("long")
class HistoryMovesIT {
    private static final Path INFLUXDB =
            Path.of("../data-node/transfer/src/test/resources/influxdb-1.6.7/folder.tar.gz");

    /** Of version 1, with a point that a delete hides. */
    private static final String BACKUP_1 = "src/test/resources/backup-1";

    private static final String COUNT = "SELECT count(*) FROM /.*/";

    @TempDir Path dir;

    private void unpack(Path archive, Path into) throws IOException {
        try (InputStream file = Files.newInputStream(archive);
                TarArchiveInputStream tar = new TarArchiveInputStream(new GZIPInputStream(file))) {
            for (TarArchiveEntry entry = tar.getNextEntry();
                    entry != null;
                    entry = tar.getNextEntry()) {
                if (entry.isFile()) {
                    Path path = into.resolve(entry.getName());
                    Files.createDirectories(path.getParent());
                    Files.copy(tar, path);
                }
            }
        }
    }

    @Test
    void pointsComeInAndGoOutUnchanged() throws Exception {
        Path influxdb = dir.resolve("influxdb");
        unpack(INFLUXDB, influxdb);
        String state = dir.resolve("state.json").toString();
        String store = dir.resolve("backups").toString();
        String bucket = "s3://backups/of/plant";
        try (S3Server objects = new S3Server(dir);
                DevCluster cluster = DevCluster.start(dir.resolve("cluster"), 1, 1)) {
            CommandLineRun prepared = cluster.must("import", influxdb.toString(), "--no-points");
            assertThat(prepared.out()).contains("No points were written").doesNotContain("values");

            CommandLineRun came = cluster.must("import", influxdb.toString(), "--state", state);
            assertThat(came.out()).contains("7,045 values of 6 measurements are here");
            String before = cluster.query(1, "plant", COUNT).body();
            assertThat(cluster.must("user", "list").out()).contains("leser ü", "read on plant");

            cluster.mustWrite(1, "plant", "all", "fresh v=1 1");
            assertThat(cluster.must("backup", store).out()).contains("new in");
            assertThat(cluster.must("backup", store).out()).contains("of which 0 B are new");
            cluster.must("backup", "verify", store);
            objects.makeBucket("backups");
            assertThat(cluster.must("backup", bucket).out()).contains("new in " + bucket);
            cluster.must("export", "--db", "plant", "--out", dir.resolve("plant.lp").toString());

            cluster.query(1, "", "DROP DATABASE plant");
            cluster.must("restore", store, "--state", state);
            assertThat(cluster.query(1, "plant", "SELECT * FROM fresh").body()).contains("[1,1]");
            cluster.query(1, "plant", "DROP MEASUREMENT fresh");
            assertThat(cluster.query(1, "plant", COUNT).body()).isEqualTo(before);

            cluster.must("restore", bucket, "--db", "plant", "--as", "copy", "--state", state);
            cluster.query(1, "copy", "DROP MEASUREMENT fresh");
            assertThat(cluster.query(1, "copy", COUNT).body()).isEqualTo(before);

            cluster.query(1, "", "DROP DATABASE plant");
            cluster.must("import", dir.resolve("plant.lp").toString(), "--state", state);
            cluster.query(1, "plant", "DROP MEASUREMENT fresh");
            assertThat(cluster.query(1, "plant", COUNT).body()).isEqualTo(before);

            partsAreNotTakenForOneAnother(cluster, state);
            policiesThatHaveChangedComeBack(cluster, state);

            cluster.must("restore", BACKUP_1, "--state", state);
            assertThat(cluster.query(1, "old", "SELECT * FROM m").body())
                    .contains("[[1000,\"a\",\"x\",1]]");

            assertThat(cluster.must("backup", "prune", store, "--keep", "1d").out())
                    .startsWith("1 backup removed, 1 kept");
            breakOneFile(Path.of(store, "files"));
            CommandLineRun broken = cluster.run("backup", "verify", store);
            assertThat(broken.exitCode()).isOne();
            assertThat(broken.out()).contains(".block: ", "1 damaged");

            CommandLineRun rest =
                    cluster.run(
                            "restore", store, "--db", "plant", "--as", "rest", "--state", state);
            assertThat(rest.exitCode()).isOne();
            assertThat(rest.out() + rest.err()).containsPattern("about [0-9,]+ of its [0-9,]+ row");
        }
    }

    @Test
    void yearsOfMeasurementsAreComparedByDayWhateverLimitsRows() throws Exception {
        long day = Duration.ofDays(1).toNanos();
        var lines = new StringBuilder();
        for (int number = 0; number < 700; number++) {
            for (int measurement = 0; measurement < 200; measurement++) {
                lines.append(
                        "m"
                                + measurement
                                + " f"
                                + measurement % 3
                                + "="
                                + number
                                + " "
                                + number * day
                                + "\n");
            }
        }
        // Another type in another shard, and a point that stands twice.
        lines.append("m1 f1=\"text\" " + 9_000 * day + "\nm7 f1=5 " + 5 * day + "\n");
        String file = Files.writeString(dir.resolve("years.lp"), lines).toString();
        try (var cluster =
                DevCluster.start(dir.resolve("cluster"), 1, 1, "--set", "http.max-row-limit=100")) {
            cluster.query(1, "", "CREATE DATABASE years");
            cluster.mustWrite(1, "years", "all", "m9,other=writer f0=1 " + 699 * day);

            var run =
                    cluster.run(
                            "import",
                            file,
                            "--db",
                            "years",
                            "--state",
                            dir.resolve("state").toString());

            assertThat(run.exitCode()).isOne();
            assertThat(run.out())
                    .containsPattern("years.m7 +1970-01-06 +2 +1\n1 day has more here")
                    .containsOnlyOnce("years.m")
                    .contains("140,002 values of 200 measurements were read");
        }
    }

    private void partsAreNotTakenForOneAnother(DevCluster cluster, String state) {
        String parts = dir.resolve("parts").toString();
        cluster.query(1, "", "CREATE DATABASE lab WITH REPLICATION 3 NAME raw");
        cluster.mustWrite(1, "lab", "all", "m v=1 1\nm v=2 1700000000000000000");
        cluster.query(1, "lab", "SELECT v INTO \"#no line\" FROM m");
        cluster.must("backup", parts, "--db", "lab", "--end", "2000-01-01");
        cluster.must("backup", parts, "--db", "lab", "--start", "2000-01-01");
        assertThat(cluster.must("backup", "prune", parts, "--keep", "1d").out())
                .startsWith("0 backups removed");

        for (String other : List.of("plant", "mistyped")) {
            assertThat(cluster.run("restore", parts, "--db", other).exitCode()).isOne();
        }
        cluster.must(
                "restore",
                parts,
                "--db",
                "lab",
                "--end",
                "2000-01-01",
                "--as",
                "early",
                "--state",
                state);
        assertThat(cluster.query(1, "early", "SELECT v FROM /.*/").body())
                .contains("[[1,1]]", "#no line");
        assertThat(cluster.query(1, "early", "SHOW RETENTION POLICIES").body()).contains(",3,true");
    }

    private void policiesThatHaveChangedComeBack(DevCluster cluster, String state) {
        String store = dir.resolve("changed").toString();
        long day = Duration.ofDays(1).toNanos();
        long now = System.currentTimeMillis() * 1_000_000;
        cluster.query(1, "", "CREATE DATABASE was WITH DURATION 60d SHARD DURATION 1d NAME p");
        StringBuilder lines = new StringBuilder("old v=1 " + (now - 30 * day - 1));
        for (int ago = 0; ago < 3; ago++) {
            lines.append("\nm v=1").append(ago == 1 ? "i " : " ").append(now - ago * day);
        }
        cluster.mustWrite(1, "was", "all", lines.toString());
        cluster.query(1, "", "ALTER RETENTION POLICY p ON was DURATION 30d SHARD DURATION 7d");
        cluster.must("backup", store, "--db", "was");

        assertThat(
                        cluster.must("restore", store, "--db", "was", "--as", "a", "--state", state)
                                .out())
                .contains("older than their policy keeps them");
        assertThat(cluster.query(1, "a", "SELECT count(v) FROM m").body()).contains(",3]]");
        assertThat(cluster.query(1, "a", "SHOW RETENTION POLICIES").body())
                .contains("720h0m0s", "168h0m0s");

        cluster.query(1, "", "CREATE DATABASE b WITH DURATION INF NAME p");
        cluster.must("restore", store, "--db", "was", "--as", "b", "--state", state);
        assertThat(cluster.query(1, "b", "SELECT count(v) FROM old").body()).contains(",1]]");
    }

    private static void breakOneFile(Path folder) throws IOException {
        List<Path> files;
        try (Stream<Path> all = Files.list(folder)) {
            files = all.toList();
        }
        try (RandomAccessFile file = new RandomAccessFile(files.get(0).toFile(), "rw")) {
            file.seek(40);
            int before = file.read();
            file.seek(40);
            file.write(before ^ 1);
        }
    }
}
