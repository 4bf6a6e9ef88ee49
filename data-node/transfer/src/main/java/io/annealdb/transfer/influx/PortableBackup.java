package io.annealdb.transfer.influx;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.annealdb.points.owned.OwnerOnly;
import io.annealdb.proto.influx.InfluxMetaData;
import io.annealdb.proto.influx.InfluxPortableMeta;
import io.annealdb.transfer.lines.History;
import io.annealdb.transfer.lines.PointSink;
import io.annealdb.transfer.lines.ReadObserver;
import io.annealdb.transfer.lines.Tally;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/**
 * A folder of {@code influxd backup -portable}: a manifest for each backup that was made into it,
 * the metadata, and an archive of each shard. Of several the newest counts.
 */
public final class PortableBackup implements History {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Path folder;
    private final List<JsonNode> manifests; // the newest last
    private final Path scratch;

    private PortableBackup(Path folder, List<JsonNode> manifests, Path scratch) {
        this.folder = folder;
        this.manifests = manifests;
        this.scratch = scratch;
    }

    /**
     * Empty if there is no manifest.
     *
     * @param scratch where a shard at a time is unpacked
     */
    public static Optional<PortableBackup> at(Path folder, Path scratch) throws IOException {
        List<Path> files = ShardFolder.files(folder, ".manifest");
        List<JsonNode> manifests = new ArrayList<>();
        for (Path file : files) {
            manifests.add(JSON.readTree(file.toFile()));
        }
        return manifests.isEmpty()
                ? Optional.empty()
                : Optional.of(new PortableBackup(folder, manifests, scratch));
    }

    @Override
    public Optional<InfluxMetaData> meta() throws IOException {
        JsonNode newest = manifests.getLast();
        Path file = folder.resolve(newest.path("meta").path("fileName").asText());
        InfluxPortableMeta packed = InfluxPortableMeta.parseFrom(Files.readAllBytes(file));
        return Optional.of(InfluxMetaData.parseFrom(packed.getData()));
    }

    @Override
    public List<StoredShard> shards() {
        TreeMap<Long, StoredShard> newest = new TreeMap<>();
        for (JsonNode manifest : manifests) {
            for (JsonNode file : manifest.path("files")) {
                Archive archive =
                        new Archive(
                                file.path("database").asText(),
                                file.path("policy").asText(),
                                file.path("shardID").asLong(),
                                file.path("size").asLong(),
                                folder.resolve(file.path("fileName").asText()),
                                scratch);
                newest.put(archive.number, archive);
            }
        }
        return List.copyOf(newest.values());
    }

    private record Archive(
            String database, String policy, long number, long bytes, Path file, Path scratch)
            implements StoredShard {
        @Override
        public void read(PointSink sink, Tally tally, ReadObserver observer, int batchBytes)
                throws IOException {
            OwnerOnly.makeFolder(scratch);
            try (Unpacked unpacked =
                    new Unpacked(Files.createTempDirectory(scratch, "shard-"), this)) {
                try {
                    unpacked.fill();
                } catch (IOException e) {
                    observer.damaged(file + ": " + e.getMessage()); // what came out of it is read
                }
                unpacked.folder().read(sink, tally, observer, batchBytes);
            }
        }
    }

    private record Unpacked(Path into, Archive archive) implements Closeable {
        void fill() throws IOException {
            try (InputStream file = new BufferedInputStream(Files.newInputStream(archive.file));
                    TarArchiveInputStream tar =
                            new TarArchiveInputStream(new GZIPInputStream(file, 1 << 16))) {
                for (TarArchiveEntry entry = tar.getNextEntry();
                        entry != null;
                        entry = tar.getNextEntry()) {
                    Path name = Path.of(entry.getName()).getFileName();
                    if (entry.isFile() && name != null) {
                        Files.copy(tar, into.resolve(name.toString()));
                    }
                }
            }
        }

        ShardFolder folder() throws IOException {
            return new ShardFolder(
                    archive.database,
                    archive.policy,
                    archive.number,
                    ShardFolder.files(into, ".tsm"),
                    List.of());
        }

        @Override
        public void close() throws IOException {
            try (Stream<Path> all = Files.walk(into)) {
                for (Path path : all.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(path);
                }
            }
        }
    }
}
