package io.annealdb.data.write;

import io.annealdb.data.peer.Peer;
import io.annealdb.data.peer.PeerException;
import io.annealdb.data.peer.PeerException.Kind;
import io.annealdb.data.peer.PeerHealth;
import io.annealdb.data.peer.Peers;
import io.annealdb.data.peer.RefusedException;
import io.annealdb.data.peer.ReplicaReply;
import io.annealdb.data.peer.ReplicaStore;
import io.annealdb.data.peer.ShardDelete;
import io.annealdb.data.peer.ShardWrite;
import io.annealdb.points.Each;
import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The way from a coordinator to an owner, itself or a peer. To a peer that is known to be away, or
 * that has too many writes before it, nothing is sent: the call fails at once and is hinted. Only
 * where the level cannot be reached without it, {@link #sendAnyway} looks first whether it is back.
 * Any thread may use it.
 */
public final class OwnerLink {
    private final NodeId self;
    private final ReplicaStore own;
    private final Peers peers;
    private final PeerHealth health;
    private final BooleanSupplier ownDiskHangs;
    private final Predicate<ShardId> ownPending;
    private final Function<NodeId, CompletableFuture<Void>> look;
    private final PendingCalls pending;
    private final OwnWrites ownWrites;

    /**
     * @param ownPending whether this node has yet to replay the log of its copy
     * @param look ends when it is known anew whether a peer that counted as away is back
     * @param threads run what may take as long as a disk
     */
    public OwnerLink(
            NodeId self,
            ReplicaStore own,
            Peers peers,
            PeerHealth health,
            BooleanSupplier ownDiskHangs,
            Predicate<ShardId> ownPending,
            Function<NodeId, CompletableFuture<Void>> look,
            PendingCalls pending,
            Executor threads) {
        this.self = self;
        this.own = own;
        this.peers = peers;
        this.health = health;
        this.ownDiskHangs = ownDiskHangs;
        this.ownPending = ownPending;
        this.look = look;
        this.pending = pending;
        this.ownWrites = new OwnWrites(own, threads);
    }

    boolean isSelf(NodeId node) {
        return node.equals(self);
    }

    /** Fails with a {@link PeerException}. May wait for this node's own disk. */
    CompletableFuture<ReplicaReply> send(NodeId owner, ShardWrite write) {
        if (!isSelf(owner)) {
            return remote(owner, write.heapBytes(), () -> peers.peer(owner).write(write));
        }
        return write.fresh()
                ? ownWrites.store(write).exceptionallyCompose(this::ownFailure)
                : local(() -> own.write(write));
    }

    /**
     * Stores in this node's own copy, beside the caller, who may do without it where others store
     * the write. Where much waits for this node's disk already the caller waits too, unless the
     * disk hangs or the copy is pending: then it goes without.
     */
    CompletableFuture<ReplicaReply> sendBeside(ShardWrite write) {
        Optional<CompletableFuture<ReplicaReply>> taken = ownWrites.storeBeside(write);
        if (taken.isPresent()) {
            return taken.get().exceptionallyCompose(this::ownFailure);
        }
        if (ownDiskHangs()) {
            return failed(self, Kind.NOT_SENT, "its disk hangs, and much waits for it already");
        }
        return isOwnPending(write.shard())
                ? failed(self, Kind.NOT_SENT, "it replays its log, and much waits for it already")
                : send(self, write);
    }

    /** Whether writes to this node's own copy wait for the replay of its log. */
    boolean isOwnPending(ShardId shard) {
        return ownPending.test(shard);
    }

    /** Whether this node's own copies are to be done without, where that is possible. */
    boolean ownDiskHangs() {
        return ownDiskHangs.getAsBoolean();
    }

    /** Whether {@link #send} would try to reach it. */
    boolean live(NodeId owner) {
        return isSelf(owner) || health.live(owner);
    }

    /**
     * As {@link #send}, but to a peer that counts as away only after another look at it.
     *
     * @param wanted asked after the look: a write that was given up meanwhile is not sent any more
     */
    CompletableFuture<ReplicaReply> sendAnyway(
            NodeId owner, ShardWrite write, BooleanSupplier wanted) {
        return live(owner)
                ? send(owner, write)
                : look.apply(owner)
                        .thenCompose(looked ->
                                wanted.getAsBoolean()
                                        ? send(owner, write)
                                        : failed(owner, Kind.NOT_SENT, "is away"));
    }

    /**
     * As {@link Peer#delete(List)}; it counts as one call. Waits for this node's own disk.
     *
     * @param targets at least one, all of the same delete
     */
    List<CompletableFuture<ReplicaReply>> send(NodeId owner, List<ShardDelete> targets) {
        return isSelf(owner)
                ? Each.map(targets, target -> local(() -> own.delete(target)))
                : remote(owner, targets);
    }

    private List<CompletableFuture<ReplicaReply>> remote(NodeId owner, List<ShardDelete> targets) {
        List<CompletableFuture<ReplicaReply>> replies = new ArrayList<>();
        CompletableFuture<ReplicaReply> last =
                remote(
                        owner,
                        0,
                        () -> {
                            replies.addAll(peers.peer(owner).delete(targets));
                            return replies.getLast();
                        });
        if (replies.isEmpty()) {
            return Collections.nCopies(targets.size(), last);
        }
        replies.set(replies.size() - 1, last);
        return replies;
    }

    private CompletableFuture<ReplicaReply> local(Supplier<ReplicaReply> call) {
        try {
            return CompletableFuture.completedFuture(call.get());
        } catch (RuntimeException | Error e) {
            return ownFailure(e);
        }
    }

    private CompletableFuture<ReplicaReply> ownFailure(Throwable failure) {
        Throwable cause = PeerException.causeOf(failure);
        return cause instanceof RefusedException
                ? failed(self, Kind.REFUSED, cause.getMessage())
                : failed(self, Kind.FAILED, cause.toString());
    }

    private CompletableFuture<ReplicaReply> remote(
            NodeId owner, long heapBytes, Supplier<CompletableFuture<ReplicaReply>> call) {
        if (!health.live(owner)) {
            return failed(owner, Kind.NOT_SENT, "is away");
        }
        Optional<String> noRoom = pending.begin(owner, heapBytes);
        if (noRoom.isPresent()) {
            return failed(owner, Kind.NOT_SENT, noRoom.get());
        }
        CompletableFuture<ReplicaReply> called;
        try {
            called = call.get();
        } catch (RuntimeException | Error e) { // it cannot be made into a message, for instance
            called = failed(owner, Kind.FAILED, e.toString());
        }
        return called.whenComplete((reply, failure) -> {
            pending.end(owner, heapBytes);
            if (failure == null) {
                health.answered(owner);
            } else if (PeerException.causeOf(failure) instanceof PeerException peerFailure) {
                health.failed(peerFailure);
            }
        });
    }

    private static CompletableFuture<ReplicaReply> failed(NodeId node, Kind kind, String why) {
        return CompletableFuture.failedFuture(new PeerException(node, kind, why));
    }
}
