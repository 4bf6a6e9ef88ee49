package io.annealdb.cli.backup;

import io.annealdb.cli.backup.BackupManifest.StoredFile;
import io.annealdb.cli.backup.BackupManifest.StoredShard;
import io.annealdb.cli.terminal.Units;
import io.annealdb.image.ClusterImage;
import io.annealdb.points.ShardId;
import io.annealdb.points.digest.GridGeometry;
import io.annealdb.points.owned.OwnerOnly;
import io.annealdb.storage.disk.FileDirectory;
import io.annealdb.storage.inspect.FileReport;
import io.annealdb.storage.inspect.Inspector;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.zip.CRC32C;

/**
 * Reads every file of backups again, block by block, and adds its values up: they must come to the
 * sums that the file was written with, by which copies of a shard are compared too.
 */
public final class BackupCheck {
    private static final String NAME = "file.block";

    private final BackupStore store;
    private final Path scratch;

    /**
     * @param scratch where one file at a time is laid
     */
    public BackupCheck(BackupStore store, Path scratch) {
        this.store = store;
        this.scratch = scratch;
    }

    /** What is wrong, each with the backups that need it; empty if all is whole. */
    public List<String> run(List<BackupManifest> backups) throws IOException {
        TreeMap<String, List<String>> users = new TreeMap<>();
        Map<String, GridGeometry> grids = new HashMap<>();
        for (BackupManifest outline : backups) {
            BackupManifest backup = outline.complete(store);
            ClusterImage image = backup.clusterImage();
            for (StoredShard shard : backup.shards()) {
                GridGeometry grid =
                        image.shard(new ShardId(shard.id())).orElseThrow().shard().grid();
                for (StoredFile file : shard.files()) {
                    grids.put(file.path(), grid);
                    users.computeIfAbsent(file.path(), path -> new ArrayList<>())
                            .add(outline.name());
                }
            }
        }
        List<String> wrong = new ArrayList<>();
        OwnerOnly.makeFolder(scratch);
        Path copy = scratch.resolve(NAME);
        try {
            for (String path : users.keySet()) {
                String why = check(path, grids.get(path), copy);
                if (!why.isEmpty()) {
                    wrong.add(
                            path
                                    + ": "
                                    + why
                                    + "; of "
                                    + String.join(", ", new TreeSet<>(users.get(path))));
                }
            }
        } finally {
            Files.deleteIfExists(copy);
            Files.deleteIfExists(scratch);
        }
        return wrong;
    }

    private String check(String path, GridGeometry grid, Path copy) throws IOException {
        CRC32C crc = new CRC32C();
        try (StoredFileReader in = new StoredFileReader(store, path, crc);
                OutputStream out = Files.newOutputStream(copy)) {
            for (byte[] piece = in.next(); piece.length > 0; piece = in.next()) {
                out.write(piece);
            }
        } catch (StoredFileReader.UnreadableException e) {
            return e.getMessage();
        } catch (IOException e) {
            throw new IOException(
                    "%s, %s, cannot be copied to %s to be checked: %s. Make room there, or set JDK_JAVA_OPTIONS=-Djava.io.tmpdir=FOLDER."
                            .formatted(
                                    path,
                                    Units.bytes(StoredFile.ofPath(path).bytes()),
                                    scratch.getParent(),
                                    e.getMessage()),
                    e);
        }
        if (Files.size(copy) != StoredFile.ofPath(path).bytes()) {
            return "has another length";
        }
        List<FileReport> found =
                new Inspector(new FileDirectory(scratch)).inspect(NAME, grid).files();
        if (found.isEmpty()) {
            return "is no block file";
        }
        if (!found.get(0).whole()) {
            return found.get(0).damage().get(0).what();
        }
        return (int) crc.getValue() == StoredFile.ofPath(path).crc32c()
                ? ""
                : "is not the file that its name says";
    }
}
