package io.annealdb.cli.backup;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The backups of a store. A damaged manifest costs its own backup and no other.
 *
 * @param whole the newest last
 * @param damaged what is wrong with each other manifest, by its path
 */
public record StoredBackups(List<BackupManifest> whole, SortedMap<String, String> damaged) {
    public static StoredBackups in(BackupStore store) throws IOException {
        List<BackupManifest> whole = new ArrayList<>();
        SortedMap<String, String> damaged = new TreeMap<>();
        for (String path : BackupManifest.paths(store)) {
            try {
                whole.add(BackupManifest.read(store, path));
            } catch (BackupManifest.DamagedException e) {
                damaged.put(path, e.getMessage());
            }
        }
        whole.sort(Comparator.comparing(BackupManifest::begun));
        return new StoredBackups(whole, damaged);
    }

    public Optional<BackupManifest> named(String name) {
        return whole.stream().filter(backup -> backup.name().equals(name)).findFirst();
    }

    /** What is wrong with the manifest of a backup, if it is there and damaged. */
    public Optional<String> damageOf(String name) {
        return Optional.ofNullable(damaged.get(BackupManifest.pathOf(name)));
    }

    /**
     * The newest of everything. One of a part only if there is no other: if possible of a part that
     * is wanted.
     */
    public Optional<BackupManifest> newest(RestoreScope wanted) {
        return newest(backup -> backup.part().isEmpty())
                .or(() -> newest(wanted::isMetBy))
                .or(() -> newest(backup -> true));
    }

    private Optional<BackupManifest> newest(Predicate<BackupManifest> among) {
        return whole.stream().filter(among).reduce((older, newer) -> newer);
    }

    /** What is wrong with the newest damaged manifest, if that may be newer than a backup. */
    public Optional<String> damageAfter(BackupManifest backup) {
        return damaged.tailMap(backup.path()).values().stream().reduce((older, newer) -> newer);
    }
}
