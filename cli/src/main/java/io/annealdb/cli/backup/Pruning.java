package io.annealdb.cli.backup;

import io.annealdb.cli.backup.BackupManifest.StoredFile;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Removes backups, then the files that no other needs. Interrupted, the next one removes the rest.
 */
public final class Pruning {
    private Pruning() {}

    /**
     * @return how many bytes the store has got back
     */
    public static long run(BackupStore store, List<BackupManifest> all, Set<BackupManifest> kept)
            throws IOException {
        if (all.isEmpty()
                && store.list(StoredFile.folder()).stream().anyMatch(StoredFile::isPath)) {
            throw new IOException(
                    "there are files of backups, but no manifest in backups/. Nothing is removed, since it is unknown which are needed: put the manifests back, or complete a backup first.");
        }
        for (BackupManifest backup : all) {
            if (!kept.contains(backup)) {
                store.remove(backup.path());
            }
        }
        Set<String> needed = new HashSet<>();
        kept.forEach(backup ->
                backup.shards().stream()
                        .flatMap(shard -> shard.files().stream())
                        .map(StoredFile::path)
                        .forEach(needed::add));
        long bytes = 0;
        for (String path : store.list(StoredFile.folder())) {
            if (!needed.contains(path) && StoredFile.isPath(path)) {
                store.remove(path);
                bytes += StoredFile.ofPath(path).bytes();
            }
        }
        store.removeUnfinished(StoredFile.folder());
        store.removeUnfinished(BackupManifest.folder());
        return bytes;
    }
}
