package io.annealdb.cli.backup;

import io.annealdb.cli.backup.BackupManifest.StoredFile;
import io.annealdb.points.owned.OwnerOnly;
import io.annealdb.storage.disk.FileDirectory;
import io.annealdb.storage.inspect.FileReport;
import io.annealdb.storage.inspect.Inspector;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;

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
        TreeMap<String, Set<String>> users = new TreeMap<>();
        for (BackupManifest backup : backups) {
            backup.shards().stream()
                    .flatMap(shard -> shard.files().stream())
                    .forEach(
                            file ->
                                    users.computeIfAbsent(file.path(), p -> new TreeSet<>())
                                            .add(backup.name()));
        }
        List<String> wrong = new ArrayList<>();
        OwnerOnly.makeFolder(scratch);
        Path copy = scratch.resolve(NAME);
        try {
            for (String path : users.keySet()) {
                String why = check(path, copy);
                if (!why.isEmpty()) {
                    wrong.add(path + ": " + why + "; of " + String.join(", ", users.get(path)));
                }
            }
        } finally {
            Files.deleteIfExists(copy);
            Files.deleteIfExists(scratch);
        }
        return wrong;
    }

    private String check(String path, Path copy) throws IOException {
        CRC32C crc = new CRC32C();
        try (InputStream in = new CheckedInputStream(store.open(path), crc)) {
            Files.deleteIfExists(copy);
            Files.copy(in, copy);
        } catch (NoSuchFileException e) {
            return "is gone";
        } catch (IOException e) {
            return "cannot be read: " + e.getMessage();
        }
        if (Files.size(copy) != StoredFile.ofPath(path).bytes()) {
            return "has another length";
        }
        List<FileReport> found = new Inspector(new FileDirectory(scratch)).inspect(NAME).files();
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
