package io.annealdb.data.peer;

import io.annealdb.data.gossip.Whisper;
import io.annealdb.image.ClusterImage;
import io.annealdb.points.NodeId;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.ShardId;
import io.annealdb.points.digest.ShardRoot;
import io.annealdb.proto.NodeStatusReply;
import io.annealdb.proto.PendingWritesReply;
import io.annealdb.repair.compare.DifferenceListener;
import io.annealdb.repair.compare.HopMonitor;
import io.annealdb.repair.compare.HopOutcome;
import io.annealdb.repair.compare.PushSession;
import io.annealdb.repair.job.HopReport;
import io.annealdb.repair.owner.HopTask;
import io.annealdb.repair.owner.OwnerRoot;
import io.annealdb.repair.owner.ResetReport;
import io.annealdb.repair.owner.ResetTask;
import io.annealdb.repair.owner.RingEnded;
import io.annealdb.repair.owner.RootsQuestion;
import io.annealdb.storage.PinnedFiles;
import io.annealdb.storage.PinnedFiles.PinnedFile;
import java.io.IOException;
import java.util.List;
import java.util.SortedMap;
import java.util.function.BooleanSupplier;

/**
 * What a data node does when it is called: by peers, by the repair coordinator, by operators. The
 * gRPC service and the simulator's network call the same object. Calls block; any thread may make
 * them. A node that cannot answer throws {@link RefusedException}; any other exception is a fault.
 */
public interface NodeCalls extends ShardReads {
    /** This node's copies, to write to. */
    ReplicaStore copies();

    /** What still waits here for the node that asks (rules.md O3). */
    HintsWaiting hintsFor(NodeId asking);

    /**
     * An entry for each shard asked for, in their order, held or not. If a repair asks, its fence
     * is on disk before the answer.
     */
    List<OwnerRoot> roots(RootsQuestion question);

    /** The part of a question that {@link #roots} answers within the deadline of a call. */
    RootsQuestion answerable(RootsQuestion question);

    /** Runs a hop of which this node is the source. */
    HopReport runHop(HopTask order, HopMonitor progress) throws IOException;

    /**
     * Compares as the source of a hop would, and counts.
     *
     * @param listener told each value that the hop would send
     */
    HopOutcome dryRun(HopTask order, HopMonitor progress, DifferenceListener listener)
            throws IOException;

    /**
     * The visible values at some points, with their stamps; at the first of them alone, where their
     * strings are long.
     *
     * @param points times of each series, ascending
     */
    AnsweredPoints versions(ShardId shard, SortedMap<SeriesKey, long[]> points) throws IOException;

    /**
     * Reads every block of this node's copy, and its logs.
     *
     * @param cancelled asked now and then; true ends it
     */
    VerifiedCopy verify(ShardId shard, BooleanSupplier cancelled) throws IOException;

    /** Has this node, which is behind, drop what others have deleted (rules.md R5). */
    ResetReport reset(ResetTask order, HopMonitor progress) throws IOException;

    void ringEnded(RingEnded ended);

    /** Answers a question of a comparison of which this node is the successor. */
    byte[] ask(NodeId source, String repairId, ShardId shard, byte[] question) throws IOException;

    /**
     * Opens a stream of rows into this node's copy; each chunk is on disk when its call returns.
     */
    PushSession push(String repairId, ShardId shard);

    /** Of each file of a copy to come, how many bytes from its start are here already. */
    List<Long> filesHere(String repairId, ShardId shard, List<PinnedFile> files) throws IOException;

    /** Opens a stream of another owner's files into this node's copy. */
    CopySession copyShard(String repairId, ShardId shard);

    /**
     * The files of this node's copy, with all that was acknowledged before the call.
     *
     * @throws RefusedException if it may not be whole
     */
    PinnedFiles files(ShardId shard);

    /**
     * What this node's copy comes to, with all that was acknowledged before the call.
     *
     * @throws RefusedException if it may not be whole
     */
    ShardRoot rootOfWhole(ShardId shard);

    /** The writes that may not have reached all owners yet, as far as this node knows. */
    PendingWritesReply pendingWrites();

    Whisper gossip(NodeId from, Whisper whisper);

    /** The queries of clients that this node runs. */
    List<QueryInfo> runningQueries();

    /**
     * Tells a query of this node to end.
     *
     * @return whether it runs here
     */
    boolean killQuery(long id);

    NodeStatusReply status();

    ClusterImage image();

    /**
     * Returns once this node works by a version of the image, or a later one.
     *
     * @throws RefusedException if that does not arrive within {@link ImageSpread#TIMEOUT}
     */
    void awaitImage(long version);
}
