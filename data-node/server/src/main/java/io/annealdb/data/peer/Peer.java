package io.annealdb.data.peer;

import io.annealdb.data.gossip.Whisper;
import io.annealdb.image.ClusterImage;
import io.annealdb.points.NodeId;
import io.annealdb.points.ShardContent;
import io.annealdb.points.ShardId;
import io.annealdb.proto.NodeStatusReply;
import io.annealdb.query.exec.Question;
import io.annealdb.query.exec.TotalsQuestion;
import io.annealdb.repair.compare.PushSession;
import io.annealdb.repair.compare.Successor;
import io.annealdb.repair.owner.HopTask;
import io.annealdb.repair.owner.RingEnded;
import io.annealdb.storage.PinnedFiles.PinnedFile;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/**
 * One other data node. Calls block until they are answered or their deadline has passed, then throw
 * {@link PeerException}; only those of the write path, and those named send, return at once.
 * Whether the node lives shows in the calls. Any thread may use it.
 */
public interface Peer extends ShardReads {
    NodeId node();

    /** Takes the answers of several shards as they come, in any order. */
    interface Answers<A> {
        void answered(ShardId shard, A answer);

        /** For this shard another owner must be asked. */
        void refused(ShardId shard, PeerException why);
    }

    /**
     * Asks several whole copies the same; over a network in one exchange.
     *
     * @throws PeerException if the peer does not answer any more
     */
    default <A> void ask(List<ShardId> shards, Question<A> question, Answers<A> answers) {
        for (ShardId shard : shards) {
            A answer;
            try {
                answer = ask(shard, question, false);
            } catch (PeerException e) {
                if (e.isSilence()) {
                    throw e;
                }
                answers.refused(shard, e);
                continue;
            }
            answers.answered(shard, answer);
        }
    }

    /** A question that was sent, and whose answers are taken later. */
    interface Sent<A> extends AutoCloseable {
        /**
         * Waits for them; as {@link Peer#ask(List, Question, Answers)} does.
         *
         * @throws PeerException as there
         */
        void receive(Answers<A> answers);

        @Override
        void close();
    }

    /**
     * Sends a short question to several whole copies, and does not wait.
     *
     * @return empty if the peer can only be asked by a thread that waits
     */
    default <A> Optional<Sent<A>> send(List<ShardId> shards, Question<A> question) {
        return Optional.empty();
    }

    /**
     * The same after another question, whose connection it may share.
     *
     * @param before is received first, by the same thread
     */
    default <A> Optional<Sent<A>> send(List<ShardId> shards, Question<A> question, Sent<?> before) {
        return send(shards, question);
    }

    /** A scan that was asked for, and whose rows are taken later. */
    interface SentScan extends AutoCloseable {
        /** As {@link ShardReads#scan} gives them. */
        ColumnStream rows();

        @Override
        void close();
    }

    /**
     * Asks a whole copy for rows, and does not wait.
     *
     * @return empty if the peer can only be asked by a thread that waits
     */
    default Optional<SentScan> send(ShardId shard, ShardContent.Scan scan) {
        return Optional.empty();
    }

    /**
     * The peer, with one call under way that answers the same request for several whole copies.
     * That request, made for those shards in their order, is served by the call; anything else goes
     * to the peer by itself, as everything does once it is closed. For one thread.
     */
    interface Batch extends ShardReads, AutoCloseable {
        /** Whether the call itself has failed, and with it all shards that are left. */
        boolean hasFailed();

        /**
         * Whether the totals of a shard were in those of an earlier one. Then it answers that it
         * has none, whatever becomes of the call, and no other owner may be asked for it.
         */
        default boolean hasAnswered(ShardId shard) {
            return false;
        }

        @Override
        void close();
    }

    /**
     * Has the peer compute the totals of several shards in order, and does not wait.
     *
     * @return empty if the shards have to be asked one by one
     */
    default Optional<Batch> sendBatch(List<ShardId> inOrder, TotalsQuestion question) {
        return Optional.empty();
    }

    /** The same for a scan. */
    default Optional<Batch> sendBatch(List<ShardId> inOrder, ShardContent.Scan scan) {
        return Optional.empty();
    }

    /** Fails with a {@link PeerException} at the latest at the write timeout. */
    CompletableFuture<ReplicaReply> write(ShardWrite write);

    /** The same within a multiple of that timeout, for rows that no client waits for. */
    default CompletableFuture<ReplicaReply> write(ShardWrite write, int timeouts) {
        return write(write);
    }

    /** As {@link #write(ShardWrite)}. */
    CompletableFuture<ReplicaReply> delete(ShardDelete delete);

    /**
     * Has the peer store one delete in several shards, in order; over a network in one exchange.
     * Once the peer has not answered for the write timeout, all that are left fail.
     *
     * @param targets at least one, all of the same delete
     * @return the answer to each
     */
    default List<CompletableFuture<ReplicaReply>> delete(List<ShardDelete> targets) {
        return DeletesInTurn.send(this, targets);
    }

    /** What waits over there for this node; also the cheapest sign of life. */
    HintsWaiting hintsForMe();

    /** Gossip, and the answer to it. */
    Whisper gossip(Whisper whisper);

    /** The newest cluster image over there. */
    ClusterImage image();

    /**
     * Waits for the peer to work by this version of the image, or a later one. Returns at once; the
     * future never fails.
     *
     * @return false if {@link ImageSpread#TIMEOUT} was spent in vain
     */
    default CompletableFuture<Boolean> awaitImage(long version) {
        return CompletableFuture.completedFuture(true);
    }

    /** Has a large copy over there summed, and waits a while; whether that is still under way. */
    default boolean isSumming(ShardId shard) {
        return false;
    }

    /** One round trip of a comparison. */
    byte[] ask(String repairId, ShardId shard, byte[] question) throws IOException;

    /** The same, but it may return before the answer has come. */
    default Successor.Reply send(String repairId, ShardId shard, byte[] question)
            throws IOException {
        byte[] answer = ask(repairId, shard, question);
        return () -> answer;
    }

    PushSession push(String repairId, ShardId shard) throws IOException;

    /** Of each file of a copy, how many bytes from its start are over there already. */
    List<Long> filesThere(String repairId, ShardId shard, List<PinnedFile> files)
            throws IOException;

    CopySession copyShard(String repairId, ShardId shard) throws IOException;

    /**
     * Has the peer run a hop of which it is the source.
     *
     * @param cancelled asked at least once a second; true ends the hop
     * @throws IOException if it did not come to a good end; again is harmless
     */
    void runHop(HopTask order, BooleanSupplier cancelled) throws IOException;

    void ringEnded(RingEnded ended);

    /** The queries of clients that run over there. */
    List<QueryInfo> runningQueries();

    /**
     * Has the peer end one of its queries.
     *
     * @return whether it runs there
     */
    boolean killQuery(long id);

    NodeStatusReply status();

    /** The same for somebody who waits no longer than this, where it comes over a network. */
    default NodeStatusReply status(Duration max) {
        return status();
    }

    /** So far, at least; it grows as long as the peer responds. */
    default long bytesReceived() {
        return 0;
    }
}
