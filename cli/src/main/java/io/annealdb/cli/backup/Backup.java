package io.annealdb.cli.backup;

import com.google.protobuf.ByteString;
import io.annealdb.cli.backup.BackupManifest.StoredShard;
import io.annealdb.cli.connect.ChangedShards;
import io.annealdb.cli.connect.DataNodes;
import io.annealdb.cli.connect.HintRetries;
import io.annealdb.cli.connect.OwedCopies;
import io.annealdb.cli.terminal.ProgressLines;
import io.annealdb.cli.terminal.Terminal;
import io.annealdb.image.ClusterImage;
import io.annealdb.image.ShardPlace;
import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Copies what is not in a store yet, from one whole owner of each shard. Files come first and the
 * manifest last: a backup that breaks off is none, and what it has brought the next one finds
 * there.
 */
public final class Backup {
    private final Map<ByteString, byte[]> deletes = new ConcurrentHashMap<>();
    private final ClusterImage image;
    private final ChangedShards changes;
    private final DataNodes data;
    private final BackupStore store;
    private final InstantSource clock;
    private final ProgressLines progress;
    private final BlockFiles files;
    private final AcknowledgedWrites writes;
    private final List<String> missing = new ArrayList<>();

    /**
     * @param image as meta has it when the backup begins
     * @param newest asks meta again
     * @param bytesPerSecond 0: unlimited
     */
    public Backup(
            ClusterImage image,
            Supplier<ClusterImage> newest,
            DataNodes data,
            BackupStore store,
            long bytesPerSecond,
            InstantSource clock,
            Terminal terminal)
            throws IOException {
        this.image = image;
        this.changes = new ChangedShards(image, newest, clock);
        this.data = data;
        this.store = store;
        this.clock = clock;
        this.progress = new ProgressLines(terminal);
        this.files = new BlockFiles(store, bytesPerSecond);
        this.writes = new AcknowledgedWrites(data::pendingWrites, image.dataNodes(), clock);
    }

    /** Bytes that the store did not have. */
    public long copied() {
        return files.copied();
    }

    /**
     * @param begun before the image was asked for
     * @param part as a manifest has it
     */
    public BackupManifest run(Instant begun, List<ShardPlace> places, String part)
            throws IOException {
        writes.await()
                .forEach(node ->
                        missing.add(
                                "writes that "
                                        + node
                                        + " takes have not reached their owners for half a"
                                        + " minute, and may not be in it; run this again"));
        Map<Long, StoredShard> earlier = EarlierShards.in(store, image.clusterId(), files);
        OwedCopies owed = writes.owed();
        List<ShardCopy> open = places.stream().map(place -> copy(place, earlier, owed)).toList();
        Map<Long, StoredShard> come =
                new CopyRounds(changes, data, files, writes, new HintRetries(), progress)
                        .run(open, missing);
        open.forEach(copy -> noteIfOwed(copy, come, owed));
        files.requireStillThere(come.values());
        BackupManifest manifest =
                new BackupManifest(
                        BackupManifest.VERSION,
                        image.clusterId(),
                        text(begun),
                        text(clock.instant()),
                        image.toProto().toByteArray(),
                        places.stream()
                                .map(place -> come.get(place.shard().id().value()))
                                .filter(shard -> shard != null)
                                .toList(),
                        missing,
                        part);
        manifest.save(store);
        return manifest;
    }

    private void noteIfOwed(ShardCopy copy, Map<Long, StoredShard> come, OwedCopies owed) {
        ShardId shard = new ShardId(copy.id());
        copy.owner()
                .filter(node -> come.containsKey(copy.id()) && owed.contains(shard, node))
                .ifPresent(node -> missing.add(OwedCopies.warning(shard, image.nameOf(node))));
    }

    private static String text(Instant time) {
        return time.truncatedTo(ChronoUnit.MILLIS).toString();
    }

    /**
     * Owners without a debt come first, then those with all hints, then the one whose files the
     * store has.
     */
    private ShardCopy copy(ShardPlace place, Map<Long, StoredShard> earlier, OwedCopies owed) {
        Optional<StoredShard> last = Optional.ofNullable(earlier.get(place.shard().id().value()));
        List<NodeId> owners =
                place.shard().ownerNodes().stream()
                        .filter(node -> image.dataNode(node).isPresent())
                        .sorted(
                                Comparator.comparing((NodeId node) ->
                                                owed.contains(place.shard().id(), node))
                                        .thenComparing(writes::isBehind)
                                        .thenComparing(node ->
                                                last.isEmpty()
                                                        || last.get().owner() != node.value()))
                        .toList();
        return new ShardCopy(place, last, owners, deletes);
    }
}
