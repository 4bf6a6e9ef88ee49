package io.annealdb.data.peer.grpc;

import com.google.common.collect.AbstractIterator;
import com.google.protobuf.InvalidProtocolBufferException;
import io.annealdb.data.peer.ColumnStream;
import io.annealdb.data.peer.Peer;
import io.annealdb.data.peer.PeerException;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.ShardContent;
import io.annealdb.points.ShardId;
import io.annealdb.proto.ReadShardsRequest;
import io.annealdb.proto.ScanRequest;
import io.annealdb.proto.ShardEnd;
import io.annealdb.proto.TotalsRequest;
import io.annealdb.query.Holding;
import io.annealdb.query.exec.Question;
import io.annealdb.query.exec.TotalsQuestion;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The receiving end of {@link RunsOfShards}. The peer works ahead as far as the flow control of one
 * stream lets it; of that, two chunks at most are on this node's heap. A peer of an earlier release
 * does not know the call, or what it asks for, and is asked shard by shard. For one thread.
 */
final class RemoteBatch implements Peer.Batch {
    private final GrpcPeer peer;
    private final Object request;
    private final Deque<ShardId> left;
    private final RemoteScan stream;

    /** Their totals have come with those of an earlier shard, and must not be counted again. */
    private final Set<ShardId> answered = new HashSet<>();

    private Segment reading; // null between two shards

    /** Why the whole call has failed; it stands for all shards that are left. */
    private PeerException broken;

    /** Has rejected the request, perhaps after much work, and would do so again; else null. */
    private ShardId rejected;

    private RemoteBatch(GrpcPeer peer, Object request, List<ShardId> shards, RemoteScan stream) {
        this.peer = peer;
        this.request = request;
        this.left = new ArrayDeque<>(shards);
        this.stream = stream;
    }

    static Optional<Peer.Batch> send(GrpcPeer peer, List<ShardId> shards, TotalsQuestion totals) {
        TotalsRequest read = ReadMessages.encode(shards.get(0), totals, false);
        return send(
                peer,
                shards,
                totals,
                ReadShardsRequest.newBuilder()
                        .setTotals(read)
                        .setMergeTotals(totals.what().isMergedByOwners()));
    }

    static Optional<Peer.Batch> send(GrpcPeer peer, List<ShardId> shards, ShardContent.Scan scan) {
        ScanRequest read = ReadMessages.encode(shards.get(0), scan, false);
        return send(peer, shards, scan, ReadShardsRequest.newBuilder().setScan(read));
    }

    private static Optional<Peer.Batch> send(
            GrpcPeer peer,
            List<ShardId> shards,
            Object request,
            ReadShardsRequest.Builder message) {
        shards.forEach(shard -> message.addShardIds(shard.value()));
        try {
            RemoteScan stream = RemoteScan.send(peer.node(), peer.channel(), message.build());
            return Optional.of(new RemoteBatch(peer, request, shards, stream));
        } catch (PeerException e) {
            return Optional.empty(); // asked alone, the first shard fails the same way
        }
    }

    @Override
    @SuppressWarnings("unchecked") // totals are what is asked for then
    public <A> A ask(ShardId shard, Question<A> question, boolean asItIs, Holding holding) {
        if (question == request && hasAnswered(shard)) {
            return question.ofNothing();
        }
        Optional<Segment> segment = asItIs ? Optional.empty() : begin(shard, question);
        if (segment.isEmpty()) {
            return shard.equals(rejected)
                            && question == request
                            && question instanceof TotalsQuestion totals
                            && !totals.what().isKnownToAllReleases()
                    ? (A) PeerQuestions.totalsOfRows(peer, shard, totals, asItIs, holding)
                    : peer.ask(shard, question, asItIs, holding);
        }
        try (Segment parts = segment.get()) {
            return (A) ReadMessages.totals(peer.node(), (TotalsQuestion) question, parts, holding);
        }
    }

    @Override
    public ColumnStream scan(ShardId shard, ShardContent.Scan scan, boolean asItIs) {
        Optional<Segment> segment = asItIs ? Optional.empty() : begin(shard, scan);
        return segment.isEmpty() ? peer.scan(shard, scan, asItIs) : new Rows(segment.get());
    }

    /** Empty if the call does not have that answer next. */
    private Optional<Segment> begin(ShardId shard, Object asked) {
        if (asked != request || !left.contains(shard)) {
            return Optional.empty();
        }
        if (broken != null) {
            throw broken;
        }
        if (reading != null || !left.remove().equals(shard)) {
            giveUp();
            return Optional.empty();
        }
        Segment segment = new Segment(shard);
        reading = segment;
        try {
            segment.hasNext();
            return Optional.of(segment);
        } catch (PeerException e) {
            if (!GrpcPeer.isUnknownCall(e) && !GrpcPeer.isRejected(e)) {
                throw e;
            }
            rejected = broken == null ? shard : null;
            giveUp();
            return Optional.empty();
        }
    }

    @Override
    public boolean hasFailed() {
        return broken != null;
    }

    @Override
    public boolean hasAnswered(ShardId shard) {
        return answered.contains(shard);
    }

    @Override
    public void close() {
        answered.clear();
        giveUp();
    }

    /** Shards that are left are asked one by one. */
    private void giveUp() {
        left.clear();
        stream.close();
    }

    /** The runs of one shard. Closed before their end, it gives up the call. */
    private final class Segment extends AbstractIterator<byte[]> implements AutoCloseable {
        private final ShardId shard;

        Segment(ShardId shard) {
            this.shard = shard;
        }

        @Override
        protected byte[] computeNext() {
            ShardEnd end;
            try {
                byte[] run = nextRun();
                if (run.length > 0) {
                    return run;
                }
                end = end(nextRun());
                takeMerged(end);
            } catch (PeerException e) {
                broken = e;
                reading = null;
                stream.close();
                throw e;
            }
            reading = null;
            if (end.getFailure() != 0) {
                throw Failures.peer(peer.node(), end.getFailure(), end.getWhy());
            }
            return endOfData();
        }

        /** Where they have failed together, the others are asked one by one. */
        private void takeMerged(ShardEnd end) {
            List<ShardId> merged = end.getMergedShardIdsList().stream().map(ShardId::new).toList();
            if (!merged.equals(left.stream().limit(merged.size()).toList())) {
                throw failure("merges shard " + shard + " with others than the next");
            }
            merged.forEach(next -> left.remove());
            if (end.getFailure() == 0) {
                answered.addAll(merged);
            }
        }

        private byte[] nextRun() {
            if (!stream.hasNext()) {
                throw failure("ends its answer before the end of shard " + shard);
            }
            return stream.nextBytes();
        }

        private ShardEnd end(byte[] run) {
            try {
                ShardEnd end = ShardEnd.parseFrom(run);
                if (end.getShardId() != shard.value()) {
                    throw failure("answers for shard " + end.getShardId() + ", not " + shard);
                }
                return end;
            } catch (InvalidProtocolBufferException e) {
                throw Failures.peer(peer.node(), e);
            }
        }

        private PeerException failure(String what) {
            return new PeerException(peer.node(), PeerException.Kind.FAILED, what);
        }

        @Override
        public void close() {
            if (reading == this) {
                giveUp();
            }
        }
    }

    private final class Rows implements ColumnStream {
        private final Segment runs;

        Rows(Segment runs) {
            this.runs = runs;
        }

        @Override
        public boolean hasNext() {
            return runs.hasNext();
        }

        @Override
        public SeriesColumns next() {
            return ReadMessages.rows(peer.node(), runs.next());
        }

        @Override
        public void close() {
            runs.close();
        }
    }
}
