package io.annealdb.transfer.influx;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.FieldType;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.Shape;
import io.annealdb.points.line.LineBuffer;
import io.annealdb.proto.influx.InfluxDatabase;
import io.annealdb.proto.influx.InfluxMetaData;
import io.annealdb.transfer.lines.History;
import io.annealdb.transfer.lines.MemoryTally;
import io.annealdb.transfer.lines.PointSink;
import io.annealdb.transfer.lines.ReadObserver;
import io.annealdb.transfer.lines.Tally;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Files that influxd 1.6.7 has written: all types, blocks packed in each way, points overwritten
 * and deleted, a log. What they hold is what it answered then.
 */
class InfluxdbFilesTest {
    private static final Path LARGEST = Path.of("data/plant/autogen/1/000000001-000000001.tsm");

    @TempDir Path dir;

    private final List<String> damaged = new ArrayList<>();
    private final MemoryTally tally = new MemoryTally();

    private static InputStream resource(String name) throws IOException {
        return new GZIPInputStream(
                InfluxdbFilesTest.class.getResourceAsStream("/influxdb-1.6.7/" + name));
    }

    private void unpack(String name) throws IOException {
        try (TarArchiveInputStream tar = new TarArchiveInputStream(resource(name))) {
            for (TarArchiveEntry entry = tar.getNextEntry();
                    entry != null;
                    entry = tar.getNextEntry()) {
                Path path = dir.resolve(entry.getName()).normalize();
                if (entry.isDirectory()) {
                    Files.createDirectories(path);
                } else {
                    Files.createDirectories(path.getParent());
                    Files.copy(tar, path);
                }
            }
        }
    }

    private static Set<String> answered() throws IOException {
        try (BufferedReader lines =
                new BufferedReader(
                        new InputStreamReader(resource("points.txt.gz"), StandardCharsets.UTF_8))) {
            return lines.lines().collect(Collectors.toCollection(TreeSet::new));
        }
    }

    private Set<String> read(History history) throws IOException {
        Set<String> found = new TreeSet<>();
        ReadObserver observer =
                new ReadObserver() {
                    @Override
                    public void damaged(String what) {
                        damaged.add(what);
                    }

                    @Override
                    public void read(long bytes) {}
                };
        for (History.StoredShard shard : history.shards()) {
            shard.read(
                    new PointSink() {
                        @Override
                        public void take(String database, String policy, LineBuffer lines) {
                            throw new AssertionError("rows are cheaper");
                        }

                        @Override
                        public void take(String database, String policy, Rows rows) {
                            add(policy, rows, found);
                        }
                    },
                    tally,
                    observer,
                    1_000);
        }
        return found;
    }

    private static void add(String policy, Rows rows, Set<String> to) {
        for (int row = 0; row < rows.size(); row++) {
            SeriesKey key = rows.series(row);
            String tags =
                    key.tags().entrySet().stream()
                            .map(tag -> tag.getKey() + "=" + tag.getValue())
                            .collect(Collectors.joining(","));
            Shape shape = rows.shape(row);
            for (int column = 0; column < shape.size(); column++) {
                FieldType type = shape.type(column);
                long bits = rows.bits(row, column);
                String value =
                        switch (type) {
                            case FLOAT -> String.format("%016x", bits);
                            case STRING -> new String(rows.text(bits), StandardCharsets.UTF_8);
                            default -> Long.toString(bits);
                        };
                to.add(
                        String.join(
                                "|",
                                policy,
                                key.measurement(),
                                tags,
                                shape.name(column),
                                type.name().toLowerCase(java.util.Locale.ROOT),
                                value,
                                Long.toString(rows.time(row))));
            }
        }
    }

    @Test
    void aFolderHoldsWhatItsServerAnswered() throws IOException {
        unpack("folder.tar.gz");
        Set<String> expected = answered();
        assertThat(read(InfluxFolder.at(dir).orElseThrow())).isEqualTo(expected);
        assertThat(tally.sorted().mapToLong(Tally.Measurement::values).sum())
                .isEqualTo(expected.size());
        assertThat(damaged).isEmpty();
    }

    @Test
    void aPortableBackupHoldsTheSame() throws IOException {
        unpack("portable.tar.gz");
        Path scratch = dir.resolve("scratch");
        PortableBackup backup = PortableBackup.at(dir, scratch).orElseThrow();
        assertThat(read(backup)).isEqualTo(answered());
        assertThat(scratch).isEmptyDirectory();
        assertThat(backup.meta().orElseThrow().getUsersList()).hasSize(2);
    }

    @Test
    void metadataNamesPoliciesQueriesAndUsers() throws IOException {
        unpack("folder.tar.gz");
        InfluxMetaData meta = InfluxFolder.at(dir).orElseThrow().meta().orElseThrow();
        InfluxDatabase plant = meta.getDatabases(0);
        assertThat(plant.getDefaultRetentionPolicy()).isEqualTo("autogen");
        assertThat(plant.getRetentionPolicies(1).getShardGroupDuration()).isEqualTo(Tally.DAY);
        assertThat(plant.getContinuousQueries(0).getQuery()).startsWith("CREATE CONTINUOUS QUERY");
        assertThat(meta.getUsersList())
                .anyMatch(user -> user.getAdmin() && user.getHash().startsWith("$2a$"));
    }

    @Test
    void aBrokenBlockIsNamedAndTheRestComes() throws IOException {
        unpack("folder.tar.gz");
        try (RandomAccessFile file = new RandomAccessFile(dir.resolve(LARGEST).toFile(), "rw")) {
            file.seek(100);
            int before = file.read();
            file.seek(100);
            file.write(before ^ 1);
        }
        Set<String> found = read(InfluxFolder.at(dir).orElseThrow());
        assertThat(damaged).singleElement().asString().contains(LARGEST.toString(), "checksum");
        Set<String> expected = answered();
        assertThat(expected).containsAll(found);
        assertThat(found.size()).isBetween(expected.size() - 1_000, expected.size() - 1);
    }

    @Test
    void aHalfCopiedFileIsNamed() throws IOException {
        unpack("folder.tar.gz");
        try (RandomAccessFile file = new RandomAccessFile(dir.resolve(LARGEST).toFile(), "rw")) {
            file.setLength(file.length() / 2);
        }
        assertThat(read(InfluxFolder.at(dir).orElseThrow())).isNotEmpty();
        assertThat(damaged).singleElement().asString().contains(LARGEST.toString());
    }

    @Test
    void anotherFolderIsNone() throws IOException {
        assertThat(InfluxFolder.at(dir)).isEmpty();
        assertThat(PortableBackup.at(dir, dir)).isEmpty();
    }
}
