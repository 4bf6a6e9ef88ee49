package io.annealdb.cli.backup;

import com.google.protobuf.ByteString;
import io.annealdb.cli.backup.BackupManifest.StoredFile;
import io.annealdb.cli.backup.BackupManifest.StoredShard;
import io.annealdb.cli.connect.ChangedShards;
import io.annealdb.cli.connect.HintRetries;
import io.annealdb.image.ShardInfo;
import io.annealdb.image.ShardPlace;
import io.annealdb.points.Each;
import io.annealdb.points.NodeId;
import io.annealdb.proto.FileProto;
import io.annealdb.proto.ShardFilesHead;
import io.annealdb.proto.ShardFilesRequest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** One shard on its way into a backup: whom to ask for it, and what has come. */
final class ShardCopy {
    private final ShardPlace place;
    private final Optional<StoredShard> earlier;
    private final Deque<NodeId> owners;
    private final List<NodeId> behind = new ArrayList<>(); // have refused for hints
    private final Map<ByteString, byte[]> deletes;
    private ShardInfo asked; // whose owners these are
    private Optional<StoredShard> told = Optional.empty();
    private String why = "it has no owner";

    /**
     * @param earlier of an earlier backup whose files are all in the store
     * @param owners in the order in which they are asked
     * @param deletes of all shards of the backup, for any thread: most have the same
     */
    ShardCopy(
            ShardPlace place,
            Optional<StoredShard> earlier,
            Collection<NodeId> owners,
            Map<ByteString, byte[]> deletes) {
        this.deletes = deletes;
        this.place = place;
        this.asked = place.shard();
        this.earlier = earlier;
        this.owners = new ArrayDeque<>(owners);
    }

    long id() {
        return place.shard().id().value();
    }

    /** The owner to ask; empty if none is left. */
    Optional<NodeId> owner() {
        return Optional.ofNullable(owners.peek());
    }

    /** As {@link ChangedShards#whyMissing}. */
    Optional<String> whyMissing(ChangedShards changes) {
        return changes.whyMissing(place, why)
                .map(reason -> "shard " + id() + " is not in it: " + reason);
    }

    /** Once no owner is left: if it has moved, its current ones are to be asked. */
    void follow(ChangedShards changes) {
        behind.clear();
        Optional<ShardInfo> moved = changes.moved(asked);
        if (moved.isPresent()) {
            asked = moved.get();
            owners.addAll(
                    Each.filter(
                            asked.ownerNodes(),
                            node -> changes.image().dataNode(node).isPresent()));
        }
    }

    /** What there is, without a byte of it. */
    ShardFilesRequest question() {
        ShardFilesRequest.Builder question =
                ShardFilesRequest.newBuilder().setShardId(id()).setHeadOnly(true);
        earlier.ifPresent(last -> question.setKnownRoot(ByteString.copyFrom(last.root())));
        return question.build();
    }

    /** The bytes of files that the store lacks. */
    ShardFilesRequest order(BlockFiles files) {
        ShardFilesRequest.Builder order = ShardFilesRequest.newBuilder().setShardId(id());
        told.stream()
                .flatMap(shard -> shard.files().stream())
                .filter(files::hold)
                .forEach(file ->
                        order.addHave(
                                FileProto.newBuilder()
                                        .setBytes(file.bytes())
                                        .setCrc32C(file.crc32c())));
        return order.build();
    }

    /** The owner's copy consists of these files. */
    void consistsOf(ShardFilesHead head) {
        told =
                Optional.of(
                        stored(
                                head.getFilesList().stream().map(BlockFiles::of).toList(),
                                head.getDeletesList().stream()
                                        .map(delete ->
                                                deletes.computeIfAbsent(
                                                        delete, ByteString::toByteArray))
                                        .toList(),
                                owners.element().value(),
                                head.getRoot().toByteArray()));
    }

    /** The owner's copy has the content of the earlier backup, in whatever files. */
    void isUnchanged() {
        StoredShard last = earlier.orElseThrow();
        told = Optional.of(stored(last.files(), last.deletes(), last.owner(), last.root()));
    }

    private StoredShard stored(
            List<StoredFile> files, List<byte[]> deletes, int owner, byte[] root) {
        return new StoredShard(
                id(),
                place.database().name(),
                place.policy().name(),
                place.group().range().start(),
                place.group().range().end(),
                files,
                deletes,
                owner,
                root);
    }

    /** That owner does not give it: the next one is to be asked. Said twice is said once. */
    void failed(NodeId owner, String reason) {
        if (owners.remove(owner)) {
            told = Optional.empty();
            why = reason;
            if (HintRetries.isForHints(reason)) {
                behind.add(owner);
            }
        }
    }

    /** Whether an owner has refused because hints wait for it. */
    boolean waitsForHints() {
        return !behind.isEmpty();
    }

    /** Those owners are to be asked again. */
    void retry() {
        owners.addAll(behind);
        behind.clear();
    }

    /** The shard, once all that the owner has told is in the store. */
    Optional<StoredShard> whole(BlockFiles files) {
        return told.filter(shard -> files.hold(shard.files()));
    }

    /** Whether the owner has said what there is. */
    boolean isTold() {
        return told.isPresent();
    }
}
