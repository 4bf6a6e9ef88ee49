package io.annealdb.data.peer.grpc;

import com.google.protobuf.UnsafeByteOperations;
import io.annealdb.data.peer.NodeCalls;
import io.annealdb.points.ShardId;
import io.annealdb.points.digest.ShardRoot;
import io.annealdb.proto.ShardFilesHead;
import io.annealdb.proto.ShardFilesPart;
import io.annealdb.proto.ShardFilesRequest;
import io.annealdb.repair.owner.RootsQuestion;
import io.annealdb.storage.PinnedFiles;
import java.io.Closeable;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/**
 * What a backup asks of several shards, answered one after the other: that the content is as it was
 * last time, or what files there are and the bytes of those that it lacks. Each shard answers, or
 * fails, for itself, and has its files pinned only while it does.
 */
final class FilesOfShards implements Iterator<byte[]>, Closeable {
    private record Sending(long shard, PinnedFiles pinned, FileRuns files) {}

    private final NodeCalls node;
    private final Runnable checkpoint;
    private final Iterator<ShardFilesRequest> asked;
    private Optional<Sending> sending = Optional.empty();

    /**
     * @param checkpoint shows the caller that the work goes on, and throws if none waits
     */
    FilesOfShards(NodeCalls node, List<ShardFilesRequest> asked, Runnable checkpoint) {
        this.checkpoint = checkpoint;
        this.node = node;
        this.asked = asked.iterator();
    }

    @Override
    public boolean hasNext() {
        return sending.isPresent() || asked.hasNext();
    }

    @Override
    public byte[] next() {
        ShardFilesPart.Builder part = ShardFilesPart.newBuilder();
        if (sending.isPresent()) {
            part.setShardId(sending.get().shard);
            fill(part, () -> part.setBytes(sending.get().files.next()));
        } else {
            ShardFilesRequest next = asked.next();
            part.setShardId(next.getShardId());
            fill(part, () -> begin(next, part));
        }
        if (sending.isPresent() && !sending.get().files.hasNext()) {
            close();
        }
        return part.build().toByteArray();
    }

    private void fill(ShardFilesPart.Builder part, Runnable answer) {
        try {
            answer.run();
        } catch (RuntimeException e) {
            close();
            part.setFailure(String.valueOf(Failures.status(e).getDescription()));
        }
    }

    /** Empty while a large copy is being summed: a backup gives up on a node that is silent. */
    private Optional<ShardRoot> root(ShardId shard) {
        return node.answerable(RootsQuestion.whenSummed(shard)).shards().isEmpty()
                ? Optional.empty()
                : Optional.of(node.rootOfWhole(shard));
    }

    /** What is written while the files are pinned leaves them without a root. */
    private void begin(ShardFilesRequest next, ShardFilesPart.Builder out) {
        ShardId shard = new ShardId(next.getShardId());
        Optional<ShardRoot> before = root(shard);
        byte[] known = next.getKnownRoot().toByteArray();
        if (known.length > 0
                && before.isPresent()
                && ShardRoot.decode(known, 0, known.length)
                        .content()
                        .equals(before.get().content())) {
            out.setSame(true);
            return;
        }
        checkpoint.run();
        PinnedFiles pinned = node.files(shard);
        sending = Optional.of(new Sending(next.getShardId(), pinned, new FileRuns(pinned, next)));
        checkpoint.run();
        ShardFilesHead.Builder head = sending.get().files.head();
        if (before.isPresent() && before.equals(root(shard))) {
            head.setRoot(UnsafeByteOperations.unsafeWrap(before.get().encode()));
        }
        out.setHead(head);
    }

    @Override
    public void close() {
        sending.ifPresent(each -> each.pinned.close());
        sending = Optional.empty();
    }
}
