package io.annealdb.cli.backup;

import com.google.common.collect.Iterators;
import com.google.common.collect.PeekingIterator;
import io.annealdb.cli.backup.BackupManifest.StoredShard;
import io.annealdb.cli.connect.ChangedShards;
import io.annealdb.cli.connect.DataNodes;
import io.annealdb.cli.connect.HintRetries;
import io.annealdb.cli.terminal.ProgressLines;
import io.annealdb.cli.terminal.Units;
import io.annealdb.image.DataNodeInfo;
import io.annealdb.points.Each;
import io.annealdb.points.NodeId;
import io.annealdb.proto.ShardFilesPart;
import io.annealdb.proto.ShardFilesRequest;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Has owners give shards, all that are asked of one node at once:
 *
 * <pre>
 *   each node, once:            what has changed of these shards, and what files are they?
 *   each node with new files:   the bytes of these
 *   shards without an answer:   the same, at their next owners
 *   shards without an owner:    the same after a pause, at those for which hints were waiting
 *   shards that have moved:     the same at their current owners
 * </pre>
 */
final class CopyRounds {
    private final ChangedShards changes;
    private final DataNodes data;
    private final BlockFiles files;
    private final AcknowledgedWrites writes;
    private final HintRetries retries;
    private final ProgressLines progress;
    private final Map<Long, StoredShard> done = new TreeMap<>();
    private int wanted;

    CopyRounds(
            ChangedShards changes,
            DataNodes data,
            BlockFiles files,
            AcknowledgedWrites writes,
            HintRetries retries,
            ProgressLines progress) {
        this.changes = changes;
        this.data = data;
        this.files = files;
        this.writes = writes;
        this.retries = retries;
        this.progress = progress;
    }

    /**
     * Returns once each shard's files are in the store, or none of its owners is left to ask.
     *
     * @param missing receives why a shard has not come
     * @return by id
     */
    Map<Long, StoredShard> run(List<ShardCopy> copies, List<String> missing) throws IOException {
        wanted = copies.size();
        try {
            do {
                askUntilHintsArrive(copies);
            } while (followMoves(notDone(copies)));
        } finally {
            progress.draw(List.of());
        }
        notDone(copies).forEach(copy -> copy.whyMissing(changes).ifPresent(missing::add));
        return done;
    }

    private void askUntilHintsArrive(List<ShardCopy> copies) throws IOException {
        askAllOwners(copies);
        while (notDone(copies).stream().anyMatch(ShardCopy::waitsForHints) && retries.pause()) {
            notDone(copies).forEach(ShardCopy::retry);
            askAllOwners(copies);
        }
    }

    /** Whether any of them has other owners to ask. */
    private boolean followMoves(List<ShardCopy> failed) {
        if (failed.isEmpty() || !changes.update()) {
            return false;
        }
        failed.forEach(copy -> copy.follow(changes));
        return failed.stream().anyMatch(copy -> copy.owner().isPresent());
    }

    private List<ShardCopy> notDone(List<ShardCopy> copies) {
        return Each.filter(copies, copy -> !done.containsKey(copy.id()));
    }

    private void askAllOwners(List<ShardCopy> copies) throws IOException {
        List<ShardCopy> open = notDone(copies);
        while (open.stream().anyMatch(copy -> copy.owner().isPresent())) {
            askOwners(open);
            open = notDone(open);
        }
    }

    /** Each shard's next owner: it gives the shard, or is not asked for it again. */
    private void askOwners(List<ShardCopy> open) throws IOException {
        Map<NodeId, List<ShardCopy>> byOwner =
                open.stream()
                        .filter(copy -> copy.owner().isPresent())
                        .collect(
                                Collectors.groupingBy(
                                        copy -> copy.owner().get(),
                                        TreeMap::new,
                                        Collectors.toList()));
        byOwner.entrySet().removeIf(each -> isBehind(each.getKey(), each.getValue()));
        if (!files.none()) {
            Map<NodeId, FilesCall> calls = new LinkedHashMap<>();
            byOwner.forEach(
                    (node, copies) -> calls.put(node, call(node, copies, ShardCopy::question)));
            for (Map.Entry<NodeId, FilesCall> call : calls.entrySet()) {
                List<ShardCopy> copies = byOwner.get(call.getKey());
                String end = receive(call.getKey(), call.getValue(), copies);
                copies.stream()
                        .filter(copy -> !copy.isTold())
                        .forEach(copy -> copy.failed(call.getKey(), end));
                copies.removeIf(copy -> done.containsKey(copy.id()) || !copy.isTold());
            }
        }
        for (Map.Entry<NodeId, List<ShardCopy>> each : byOwner.entrySet()) {
            NodeId node = each.getKey();
            List<ShardCopy> copies = each.getValue();
            if (!copies.isEmpty()) {
                String end = receive(node, call(node, copies, copy -> copy.order(files)), copies);
                copies.stream()
                        .filter(copy -> !done.containsKey(copy.id()))
                        .forEach(copy -> copy.failed(node, end));
            }
        }
    }

    private boolean isBehind(NodeId node, List<ShardCopy> copies) {
        Optional<String> holder = writes.awaitHints(node);
        holder.ifPresent(other ->
                copies.forEach(copy ->
                        copy.failed(
                                node, name(node) + " is behind: hints wait for it on " + other)));
        return holder.isPresent();
    }

    private FilesCall call(
            NodeId node, List<ShardCopy> copies, Function<ShardCopy, ShardFilesRequest> request) {
        return new FilesCall(
                data,
                changes.image().dataNode(node).orElseThrow(),
                copies.stream().map(request).toList());
    }

    private String name(NodeId node) {
        return changes.image().dataNode(node).map(DataNodeInfo::name).orElseThrow();
    }

    /**
     * Takes what a node gives.
     *
     * @return why a shard that is not there now has not come
     */
    private String receive(NodeId node, FilesCall call, List<ShardCopy> asked) throws IOException {
        Map<Long, ShardCopy> copies =
                asked.stream().collect(Collectors.toMap(ShardCopy::id, Function.identity()));
        try {
            PeekingIterator<ShardFilesPart> parts = Iterators.peekingIterator(call.parts());
            while (parts.hasNext()) {
                ShardFilesPart part = parts.next();
                take(node, copies.get(part.getShardId()), part, parts);
            }
            return name(node) + " has sent a file that does not have its checksum, or half of one";
        } catch (StatusRuntimeException e) {
            return e.getStatus().getCode() == Status.Code.UNIMPLEMENTED
                    ? name(node) + " runs a release that cannot do this: upgrade it"
                    : name(node) + ": " + e.getStatus().getDescription();
        }
    }

    private void take(
            NodeId node, ShardCopy copy, ShardFilesPart part, PeekingIterator<ShardFilesPart> rest)
            throws IOException {
        switch (part.getPartCase()) {
            case HEAD -> copy.consistsOf(part.getHead());
            case SAME -> copy.isUnchanged();
            case BYTES -> files.take(part.getBytes(), rest);
            default -> copy.failed(node, name(node) + ": " + part.getFailure());
        }
        copy.whole(files).ifPresent(shard -> done.put(copy.id(), shard));
        progress.draw(
                List.of(
                        ProgressLines.bar((double) done.size() / wanted, 30)
                                + "  "
                                + Units.bytes(files.copied())
                                + " copied"));
    }
}
