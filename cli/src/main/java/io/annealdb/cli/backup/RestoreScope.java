package io.annealdb.cli.backup;

import io.annealdb.cli.backup.BackupManifest.StoredShard;
import io.annealdb.image.ShardPlace;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What is wanted of a backup. Its metadata is that of the whole cluster, also where it has the
 * shards of a part alone.
 *
 * @param minTime ns, included
 * @param maxTime the same
 */
public record RestoreScope(
        Optional<String> database, Optional<String> policy, long minTime, long maxTime) {
    public static final RestoreScope ALL =
            new RestoreScope(Optional.empty(), Optional.empty(), Long.MIN_VALUE, Long.MAX_VALUE);

    private static final Pattern OF_SHARD = Pattern.compile("shard ([0-9]+) ");

    private boolean covers(String itsDatabase, String itsPolicy, long start, long end) {
        return database.map(itsDatabase::equals).orElse(true)
                && policy.map(itsPolicy::equals).orElse(true)
                && start <= maxTime
                && minTime < end;
    }

    private boolean covers(StoredShard shard) {
        return covers(shard.database(), shard.policy(), shard.start(), shard.end());
    }

    private boolean covers(ShardPlace place) {
        return covers(
                place.database().name(),
                place.policy().name(),
                place.group().range().start(),
                place.group().range().end());
    }

    /** Whether a backup has any shard of it. */
    public boolean isMetBy(BackupManifest backup) {
        return backup.shards().stream().anyMatch(this::covers);
    }

    /** Whether the cluster had such shards, and the backup is of another part of it. */
    public boolean isBeside(BackupManifest backup) throws IOException {
        return !backup.part().isEmpty()
                && !isMetBy(backup)
                && backup.clusterImage().shards().stream().anyMatch(this::covers);
    }

    /** What a backup says that it misses, but for shards that are not wanted. */
    public List<String> missingIn(BackupManifest backup) throws IOException {
        Set<String> unwanted =
                backup.clusterImage().shards().stream()
                        .filter(place -> !covers(place))
                        .map(place -> place.shard().id().toString())
                        .collect(Collectors.toSet());
        return backup.missing().stream()
                .filter(what -> {
                    Matcher shard = OF_SHARD.matcher(what);
                    return !shard.lookingAt() || !unwanted.contains(shard.group(1));
                })
                .toList();
    }
}
