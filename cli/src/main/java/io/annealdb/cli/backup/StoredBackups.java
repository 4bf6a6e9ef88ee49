package io.annealdb.cli.backup;

import com.google.common.collect.Lists;
import io.annealdb.cli.backup.BackupManifest.StoredShard;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The backups of a store. A damaged manifest costs its own backup and no other.
 *
 * @param whole the newest last; as {@link BackupManifest#outline}s, since hundreds of manifests of
 *     thousands of shards fill a heap
 * @param damaged what is wrong with each other manifest, by its path
 * @param copied names of those whose manifest lies there under another name too, or alone
 */
public record StoredBackups(
        List<BackupManifest> whole, SortedMap<String, String> damaged, Set<String> copied) {
    public static StoredBackups in(BackupStore store) throws IOException {
        return read(store, BackupManifest.paths(store), backup -> false);
    }

    /** Those that {@link #newest} chooses among: from the newest whole one of everything on. */
    public static StoredBackups recentIn(BackupStore store) throws IOException {
        return read(store, BackupManifest.paths(store), backup -> backup.part().isEmpty());
    }

    /**
     * The one of that name; where its manifest is not in its place, all: one may be a copy of it.
     */
    public static StoredBackups namedIn(BackupStore store, String name) throws IOException {
        List<String> paths =
                BackupManifest.paths(store).stream()
                        .filter(BackupManifest.pathOf(name)::equals)
                        .toList();
        return paths.isEmpty() ? in(store) : read(store, paths, backup -> true);
    }

    /**
     * @param paths the newest last
     * @param oldest after which no older one is wanted
     */
    private static StoredBackups read(
            BackupStore store, List<String> paths, Predicate<BackupManifest> oldest)
            throws IOException {
        List<BackupManifest> whole = new ArrayList<>();
        SortedMap<String, String> damaged = new TreeMap<>();
        Set<String> copied = new HashSet<>();
        Map<StoredShard, StoredShard> shared = new HashMap<>();
        for (String path : Lists.reverse(paths)) {
            try {
                BackupManifest backup = BackupManifest.read(store, path);
                boolean inItsPlace = path.equals(backup.path()); // else a copy that somebody keeps
                whole.add(inItsPlace ? backup.outline(shared) : backup);
                if (!inItsPlace) {
                    copied.add(backup.name());
                } else if (oldest.test(backup)) {
                    break;
                }
            } catch (BackupManifest.DamagedException e) {
                damaged.put(path, e.getMessage());
            }
        }
        whole.sort(Comparator.comparing(BackupManifest::begun));
        return new StoredBackups(whole, damaged, copied);
    }

    /** Those that a rule keeps, and those of whose manifest somebody keeps a copy. */
    public Set<BackupManifest> kept(KeepRule rule) {
        Set<BackupManifest> kept = new HashSet<>(rule.kept(whole));
        whole.stream().filter(backup -> copied.contains(backup.name())).forEach(kept::add);
        return kept;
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
