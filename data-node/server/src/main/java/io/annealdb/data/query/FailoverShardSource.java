package io.annealdb.data.query;

import com.google.common.collect.Iterables;
import io.annealdb.data.peer.MissingCopyException;
import io.annealdb.data.peer.NotOwnerException;
import io.annealdb.data.peer.Peer;
import io.annealdb.data.peer.PeerException;
import io.annealdb.data.peer.RefusedException;
import io.annealdb.data.peer.ShardReads;
import io.annealdb.points.NodeId;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.ShardContent;
import io.annealdb.points.ShardId;
import io.annealdb.points.TimeRange;
import io.annealdb.query.QueryException;
import io.annealdb.query.exec.HashSlot;
import io.annealdb.query.exec.Question;
import io.annealdb.query.exec.ShardSource;
import io.annealdb.storage.DamagedException;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * One shard, read from one owner at a time. If that one fails, the next takes over where it
 * stopped.
 *
 * <pre>
 *   WHOLE: owner 1 ── fails ─▶ owner 2 ─ … ── none is whole ─▶ AS IT IS, noted ── none answers ─▶ left out, noted
 *              ▲                              └── one owns it no more ─▶ the current owners, once
 *              └────────────────────────────────────────────────────────────┘
 * </pre>
 *
 * An owner that is silent for a moment has not failed: it comes after those that respond.
 *
 * <p>Noted means: {@link ShardReadings#noteIncomplete}, so the client learns it, or the statement
 * ends.
 */
final class FailoverShardSource implements ShardSource {
    private final ShardId shard;
    private final TimeRange times;
    private final Supplier<Optional<List<NodeId>>> later;
    private final Function<NodeId, ShardReads> reads;
    private final ShardReadings readings;
    private final OwnerCalls calls;
    private final Executor helpers;
    private final Set<NodeId> failed = new HashSet<>();
    private final Set<NodeId> missing = new HashSet<>(); // owners that have lost their copies
    private final Set<ResumingScan> scans = new HashSet<>();
    private List<NodeId> owners;
    private Predicate<NodeId> hasDebt = owner -> false;
    private BooleanSupplier hasExpired = () -> false;
    private HashSlot slot = HashSlot.ALL;

    /** Null before the first choice, and when nobody is left. */
    private NodeId current;

    /** Whether an owner has said that it is none: the others may be owners of old as well. */
    private boolean outdated;

    /** The call that has this shard's answer among others; null without one. */
    private Peer.Batch batch;

    /** The shards that are read with this one from the current owner; null without any. */
    private PrefetchedShards prefetched;

    private boolean asItIs;
    private boolean nobody;
    private String lastTrouble = "no owner answers queries";

    /**
     * @param times of the shard's group
     * @param owners in the order in which they are to be tried
     * @param later asks meta for the current owners; empty if they are the same
     * @param helpers begin scans that are read soon
     */
    FailoverShardSource(
            ShardId shard,
            TimeRange times,
            List<NodeId> owners,
            Supplier<Optional<List<NodeId>>> later,
            Function<NodeId, ShardReads> reads,
            ShardReadings readings,
            OwnerCalls calls,
            Executor helpers) {
        this.calls = calls;
        this.helpers = helpers;
        this.shard = shard;
        this.times = times;
        this.owners = owners;
        this.later = later;
        this.reads = reads;
        this.readings = readings;
    }

    /** Before the first read: a copy with a debt is read like a whole one, but noted. */
    FailoverShardSource notingDebts(Predicate<NodeId> ofCopy) {
        hasDebt = ofCopy;
        return this;
    }

    /** Before the first read: a shard that expires while the statement runs is not missing. */
    FailoverShardSource emptyOnce(BooleanSupplier expired) {
        hasExpired = expired;
        return this;
    }

    /** Before the first read: its place in its group. */
    FailoverShardSource in(HashSlot ofGroup) {
        slot = ofGroup;
        return this;
    }

    /** This node's own copy, whatever its health. */
    static FailoverShardSource ownAsItIs(
            ShardId shard,
            TimeRange times,
            NodeId self,
            ShardReads own,
            ShardReadings readings,
            OwnerCalls calls) {
        FailoverShardSource source =
                new FailoverShardSource(
                        shard,
                        times,
                        List.of(self),
                        Optional::empty,
                        node -> own,
                        readings,
                        calls,
                        work -> {});
        source.current = self;
        source.asItIs = true;
        return source;
    }

    ShardId id() {
        return shard;
    }

    /** The owner to ask next, if one may be whole; null where none is left. */
    NodeId wholeOwner() {
        return choose() && !asItIs ? current : null;
    }

    /** Which owner is read now; null if none is. */
    NodeId owner() {
        return current;
    }

    @Override
    public long shard() {
        return shard.value();
    }

    @Override
    public TimeRange times() {
        return times;
    }

    @Override
    public HashSlot slot() {
        return slot;
    }

    /** Whole from one owner: what one that fails has held is given back. */
    @Override
    public <A> A ask(Question<A> question) {
        return read(
                (copy, any) -> readings.counted(holding -> copy.ask(shard, question, any, holding)),
                question::ofNothing);
    }

    @Override
    public Iterator<SeriesColumns> scan(ShardContent.Scan scan) {
        ResumingScan opened = new ResumingScan(this, shard, scan);
        scans.add(opened);
        return opened;
    }

    /** Of another node: what is here costs no time on a way. */
    @Override
    public Iterator<SeriesColumns> scanSoon(ShardContent.Scan scan) {
        ResumingScan opened = new ResumingScan(this, shard, scan);
        scans.add(opened);
        if (wholeOwner() != null && reads.apply(current) instanceof Peer peer) {
            opened.begin(peer, callTo(List.of(this)), helpers);
        }
        return opened;
    }

    /** Calls to the current owner, which these shards of one statement have in common. */
    static OwnerCalls.Scope callTo(Collection<FailoverShardSource> shards) {
        FailoverShardSource any = shards.iterator().next();
        return any.calls.to(any.current, Iterables.all(shards, FailoverShardSource::isReplaceable));
    }

    private boolean isReplaceable() {
        return !calls.isOwn(current) && substituteFor(current) != null;
    }

    /**
     * Asks the current owner, and those after it as long as they fail.
     *
     * @param whenNobody the answer of a shard that is left out
     */
    <T> T read(BiFunction<ShardReads, Boolean, T> question, Supplier<T> whenNobody) {
        while (choose()) {
            try {
                return calls.to(current, isReplaceable())
                        .call(() -> question.apply(copy(), asItIs));
            } catch (PeerException
                    | RefusedException
                    | DamagedException
                    | UncheckedIOException failure) {
                giveUpOn(current, failure);
            }
        }
        return whenNobody.get();
    }

    private ShardReads copy() {
        return batch != null ? batch : reads.apply(current);
    }

    /**
     * Reads the current owner together with other shards, until that owner fails.
     *
     * @param ofCurrentOwner the call for all of them; null if there is none
     */
    void readThrough(PrefetchedShards shards, Peer.Batch ofCurrentOwner) {
        prefetched = shards;
        batch = ofCurrentOwner;
    }

    /** Whether it is read with these, and its answer has not come with that of another shard. */
    boolean waitsFor(PrefetchedShards shards) {
        return prefetched == shards && (batch == null || !batch.hasAnswered(shard));
    }

    /** Whether there is an owner left to ask for a whole copy. */
    boolean hasUntriedOwner() {
        return !asItIs && next() != null;
    }

    /**
     * The current owner does not go on; another must.
     *
     * @throws QueryException if the query is to end, or would be too much for each owner in turn
     */
    void giveUpOn(NodeId owner, RuntimeException failure) {
        readings.query().check();
        if (failure instanceof PeerException full && full.kind() == PeerException.Kind.TOO_COSTLY) {
            throw QueryException.tooCostly(full.getMessage());
        }
        if (!owner.equals(current)) {
            return;
        }
        PrefetchedShards others = failsForAllShards(failure) ? prefetched : null;
        leave(failure);
        if (others != null) {
            others.ownerFailed(this, owner, failure);
        }
    }

    private boolean failsForAllShards(RuntimeException failure) {
        return batch != null && batch.hasFailed()
                || isRerouted(failure)
                || failure instanceof PeerException away
                        && (away.isSilence() || away.kind() == PeerException.Kind.NOT_SENT);
    }

    private static boolean isRerouted(RuntimeException failure) {
        return failure instanceof PeerException peer && peer.kind() == PeerException.Kind.REROUTED;
    }

    /** Leaves the current owner, which has failed for this shard or for all. */
    void leave(RuntimeException failure) {
        NodeId owner = current;
        current = null;
        batch = null;
        prefetched = null;
        if (isRerouted(failure)) {
            calls.noteRerouted();
            return; // it is asked again if the others fail
        }
        lastTrouble = "cannot be read whole: " + failure.getMessage();
        failed.add(owner);
        if (MissingCopyException.is(failure)) {
            missing.add(owner);
        }
        outdated |=
                failure instanceof NotOwnerException
                        || failure instanceof PeerException peer
                                && peer.kind() == PeerException.Kind.NOT_OWNER;
        if (failure instanceof PeerException away && away.isSilence()) {
            readings.noteUnreachable(owner);
        }
    }

    /**
     * Makes sure that an owner is chosen.
     *
     * @return false if none is left: the shard is left out, which is noted
     */
    private boolean choose() {
        if (current != null || nobody) {
            return !nobody;
        }
        current = next();
        if (current == null && outdated) {
            outdated = false;
            Optional<List<NodeId>> now = later.get();
            if (now.isPresent()) {
                owners = now.get();
                current = next();
            }
        }
        if (current == null && hasExpired.getAsBoolean()) {
            nobody = true;
            return false;
        }
        if (current == null && !asItIs) {
            // What a copy that is not whole can tell is better than nothing, if it is called so.
            asItIs = true;
            failed.clear();
            owners = owners.stream().sorted(Comparator.comparing(missing::contains)).toList();
            current = next();
        }
        nobody = current == null;
        if (nobody) {
            readings.noteIncomplete(shard, lastTrouble + "; left out");
        } else if (asItIs) {
            readings.noteIncomplete(shard, lastTrouble + "; read as it is on node " + current);
        } else if (hasDebt.test(current)) {
            readings.noteDebt(
                    shard, "read on node " + current + ", whose copy misses writes until a repair");
        }
        return !nobody;
    }

    private NodeId next() {
        for (NodeId owner : owners) {
            if (isUntried(owner)) {
                NodeId substitute =
                        owners.size() == 1 || calls.responds(owner) ? null : substituteFor(owner);
                return substitute == null ? owner : substitute;
            }
        }
        return null;
    }

    /** Another owner whose answer is as good, and is expected at once; null if there is none. */
    private NodeId substituteFor(NodeId owner) {
        for (NodeId other : asItIs ? List.<NodeId>of() : owners) {
            if (!other.equals(owner)
                    && isUntried(other)
                    && calls.responds(other)
                    && !hasDebt.test(other)) {
                return other;
            }
        }
        return null;
    }

    private boolean isUntried(NodeId owner) {
        return !failed.contains(owner) && readings.reachable(owner);
    }

    /** Whether a failure means that another owner should be asked. */
    static boolean isOwnersFailure(RuntimeException failure) {
        return failure instanceof PeerException
                || failure instanceof RefusedException
                || failure instanceof DamagedException
                || failure instanceof UncheckedIOException;
    }

    /** Throws if the query is to end; for any thread. */
    void checkCancelled() {
        readings.query().check();
    }

    void closed(ResumingScan scan) {
        scans.remove(scan);
    }

    @Override
    public void close() {
        for (ResumingScan scan : List.copyOf(scans)) {
            scan.close();
        }
        if (batch != null) {
            batch.close();
        }
    }
}
