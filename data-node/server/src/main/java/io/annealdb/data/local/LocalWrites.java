package io.annealdb.data.local;

import io.annealdb.data.disk.OwnDisk;
import io.annealdb.data.hint.MissedWrites;
import io.annealdb.data.image.ImageCache;
import io.annealdb.data.peer.RefusedException;
import io.annealdb.data.peer.ReplicaReply;
import io.annealdb.data.peer.ReplicaStore;
import io.annealdb.data.peer.ShardDelete;
import io.annealdb.data.peer.ShardWrite;
import io.annealdb.data.peer.UnwritableShardException;
import io.annealdb.image.ClusterImage;
import io.annealdb.image.DatabaseInfo;
import io.annealdb.image.ShardPlace;
import io.annealdb.meta.client.MetaUnavailableException;
import io.annealdb.points.Delete;
import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.points.time.HybridClock;
import io.annealdb.storage.Engine;
import io.annealdb.storage.FreshOutcome;
import io.annealdb.storage.FreshWrite;
import io.annealdb.storage.LateOutcome;
import io.annealdb.storage.Shard;
import io.annealdb.storage.WritesRefusedException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * Takes writes and deletes into this node's own copies, for any coordinator and any hint queue. One
 * whose sender did not know the newest owners of the shard is kept for those before it is answered:
 * so a new owner misses nothing that was under way when it came (rules.md O1).
 */
public final class LocalWrites implements ReplicaStore {
    private final NodeId self;
    private final ImageCache images;
    private final OwnedShards shards;
    private final Engine engine;
    private final HybridClock clock;
    private final OwnDisk disk;
    private final Predicate<Shard> fenceLift;
    private final LaterOwners laterOwners;

    /**
     * @param fenceLift takes away the fence of a shard whose repair is over; whether it had one
     * @param missed keeps what later owners than a sender knew have missed
     */
    public LocalWrites(
            NodeId self,
            ImageCache images,
            OwnedShards shards,
            Engine engine,
            HybridClock clock,
            OwnDisk disk,
            Predicate<Shard> fenceLift,
            MissedWrites missed) {
        this.self = self;
        this.images = images;
        this.shards = shards;
        this.engine = engine;
        this.clock = clock;
        this.disk = disk;
        this.fenceLift = fenceLift;
        this.laterOwners = new LaterOwners(self, images, missed);
    }

    /** A copy that may be written to, or why it may not. */
    private sealed interface Found {
        record Here(Shard shard) implements Found {}

        record Not(ReplicaReply reply) implements Found {}
    }

    @Override
    public ReplicaReply write(ShardWrite write) {
        try {
            return write.fresh() ? fresh(List.of(write)).get(0) : late(write);
        } catch (WritesRefusedException e) {
            throw new RefusedException(e.getMessage());
        } catch (IOException e) {
            throw UnwritableShardException.ofRows(write.shard(), e);
        }
    }

    /** Where one of them fails, each is tried by itself: under the same stamp twice is once. */
    @Override
    public List<CompletableFuture<ReplicaReply>> write(List<ShardWrite> writes) {
        try {
            return fresh(writes).stream().map(CompletableFuture::completedFuture).toList();
        } catch (IOException | RuntimeException e) {
            return ReplicaStore.super.write(writes);
        }
    }

    /** Of one shard. */
    private List<ReplicaReply> fresh(List<ShardWrite> writes) throws IOException {
        ReplicaReply[] replies = new ReplicaReply[writes.size()];
        List<FreshWrite> owned = new ArrayList<>(writes.size());
        Shard shard = null;
        for (int i = 0; i < replies.length; i++) {
            ShardWrite write = writes.get(i);
            long hlc = write.rows().stampAt(0).hlc();
            if (clock.tooFarAhead(hlc)) {
                replies[i] = new ReplicaReply.ClockAhead(clock.now());
                continue;
            }
            Found found = find(write.shard(), write.ownerEpoch());
            if (found instanceof Found.Here here) {
                clock.hear(hlc);
                shard = here.shard();
                owned.add(new FreshWrite(write.rows(), write.retry()));
            } else {
                replies[i] = ((Found.Not) found).reply();
            }
        }
        if (shard == null) {
            return List.of(replies);
        }
        Iterator<FreshOutcome> outcomes = store(shard, owned).iterator();
        for (int i = 0; i < replies.length; i++) {
            if (replies[i] == null) {
                ReplicaReply reply = reply(outcomes.next());
                replies[i] =
                        reply instanceof ReplicaReply.Stored stored
                                ? laterOwners.keep(writes.get(i), stored)
                                : reply;
            }
        }
        return List.of(replies);
    }

    private List<FreshOutcome> store(Shard shard, List<FreshWrite> writes) throws IOException {
        disk.storing();
        try {
            return shard.writeFresh(writes);
        } finally {
            disk.stored();
        }
    }

    private ReplicaReply late(ShardWrite write) throws IOException {
        Found found = find(write.shard(), write.ownerEpoch());
        if (found instanceof Found.Not not) {
            return late(not, write.shard(), copy -> copy.storeLate(write.rows()));
        }
        LateOutcome outcome;
        disk.storing();
        try {
            outcome = into(((Found.Here) found).shard(), copy -> copy.storeLate(write.rows()));
        } finally {
            disk.stored();
        }
        ReplicaReply reply = reply(write.shard(), outcome);
        return reply instanceof ReplicaReply.Stored stored
                ? laterOwners.keep(write, stored)
                : reply;
    }

    @Override
    public ReplicaReply delete(ShardDelete sent) {
        try {
            Delete delete = sent.delete();
            if (sent.fresh() && clock.tooFarAhead(delete.stamp().hlc())) {
                return new ReplicaReply.ClockAhead(clock.now());
            }
            if (sent.shard().isEmpty()) {
                return keep(sent);
            }
            Found found = find(sent.shard().get(), sent.ownerEpoch());
            if (found instanceof Found.Not not) {
                return sent.fresh()
                        ? not.reply()
                        : late(not, sent.shard().get(), copy -> copy.storeLate(delete));
            }
            Shard shard = ((Found.Here) found).shard();
            ReplicaReply reply;
            if (sent.fresh()) {
                clock.hear(delete.stamp().hlc());
                reply = reply(fresh(shard, sent));
            } else {
                reply = reply(sent.shard().get(), into(shard, copy -> copy.storeLate(delete)));
            }
            return reply instanceof ReplicaReply.Stored stored
                    ? laterOwners.keep(sent.shard().get(), sent, stored)
                    : reply;
        } catch (IOException e) {
            throw UnwritableShardException.ofDelete(e);
        }
    }

    /**
     * Only a fence, or what has settled, shadows a retry: else it would never overtake the agents.
     */
    private static FreshOutcome fresh(Shard shard, ShardDelete sent) throws IOException {
        FreshOutcome outcome = shard.deleteFresh(sent.delete());
        return outcome instanceof FreshOutcome.Shadowed
                        && sent.retry()
                        && shard.storeLate(sent.delete()) instanceof LateOutcome.Stored
                ? new FreshOutcome.Stored(List.of())
                : outcome;
    }

    /** A shard that was dropped while a ring closed it was not notified of the ring's end. */
    private LateOutcome into(Shard shard, OwnedShards.Late late) throws IOException {
        LateOutcome outcome = late.into(shard);
        return outcome instanceof LateOutcome.Fenced && fenceLift.test(shard)
                ? late.into(shard)
                : outcome;
    }

    /** A hint may be all that there is of a write: it comes back with its shard. */
    private ReplicaReply late(Found.Not not, ShardId id, OwnedShards.Late late) throws IOException {
        if (!(not.reply() instanceof ReplicaReply.Dropped)) {
            return not.reply();
        }
        ClusterImage image = images.image();
        if (image.shard(id).isPresent()) {
            throw new RefusedException(
                    "shard " + id + " has just been brought back; send it again");
        }
        Optional<LateOutcome> outcome = shards.intoDropped(image, id, shard -> into(shard, late));
        return outcome.isPresent() ? reply(id, outcome.get()) : not.reply();
    }

    /** What waits below a fence is refused: once the ring has ended, it is sent again. */
    private static ReplicaReply reply(ShardId shard, LateOutcome outcome) {
        if (outcome instanceof LateOutcome.Settled settled) {
            return new ReplicaReply.Shadowed(settled.hlc());
        }
        if (outcome instanceof LateOutcome.Fenced fenced) {
            throw new RefusedException(
                    "repair "
                            + fenced.fence().repairId()
                            + " has closed shard "
                            + shard
                            + " above that stamp; once it has ended, send it again");
        }
        return ReplicaReply.Stored.ALL;
    }

    private ReplicaReply keep(ShardDelete sent) throws IOException {
        Optional<DatabaseInfo> database = images.image().database(sent.databaseId());
        if (database.isEmpty()) {
            database = images.linearizable().database(sent.databaseId());
        }
        if (database.isEmpty()) {
            return new ReplicaReply.Dropped();
        }
        engine.keepForNewShards(database.get().name(), sent.delete());
        return sent.shardsBelow() == 0
                ? ReplicaReply.Stored.ALL
                : intoNewerShards(database.get().name(), sent);
    }

    private List<Shard> newerShards(String database, ShardDelete sent) {
        Delete delete = sent.delete();
        return engine.specs().stream()
                .filter(spec -> spec.database().equals(database))
                .filter(spec -> spec.id().value() >= sent.shardsBelow())
                .filter(spec -> delete.minTime() < spec.grid().range().end())
                .filter(spec -> delete.maxTime() >= spec.grid().range().start())
                .flatMap(spec -> engine.shard(spec.id()).stream())
                .toList();
    }

    /** Those that the coordinator did not know; one made after this begins with what is kept. */
    private ReplicaReply intoNewerShards(String database, ShardDelete sent) throws IOException {
        Delete delete = sent.delete();
        long above = 0;
        for (Shard shard : newerShards(database, sent)) {
            if (shard.deletes().contains(delete)) {
                shard.store(delete); // its fsync may have failed
            } else if (!sent.fresh()) {
                reply(shard.spec().id(), shard.storeLate(delete));
            } else if (fresh(shard, sent) instanceof FreshOutcome.Shadowed by
                    && Long.compareUnsigned(by.hlc(), above) > 0) {
                above = by.hlc();
            }
        }
        return above == 0 ? ReplicaReply.Stored.ALL : new ReplicaReply.Shadowed(above);
    }

    private static ReplicaReply reply(FreshOutcome outcome) {
        if (outcome instanceof FreshOutcome.Shadowed shadowed) {
            return new ReplicaReply.Shadowed(shadowed.hlc());
        }
        return new ReplicaReply.Stored(((FreshOutcome.Stored) outcome).refused());
    }

    /**
     * A shard that this node does not own by its image may be a newer one: meta is asked, unless
     * the sender's image was older still.
     */
    private Found find(ShardId id, long epochOfSender) throws IOException {
        ClusterImage image = images.image();
        Optional<ShardPlace> place = image.shard(id);
        boolean senderIsBehind =
                epochOfSender != 0
                        && place.filter(known -> epochOfSender < known.shard().ownerEpoch())
                                .isPresent();
        if (!senderIsBehind && (place.isEmpty() || place.get().shard().owner(self).isEmpty())) {
            try {
                image = images.linearizable();
            } catch (MetaUnavailableException e) {
                throw new RefusedException(
                        "does not know shard " + id + " as its own, and " + e.getMessage());
            }
            place = image.shard(id);
        }
        if (place.isEmpty() && id.value() >= image.next().shard()) {
            throw new RefusedException(
                    "shard " + id + " is newer than all that meta knows: it may be from the past");
        }
        if (place.isEmpty()) {
            return new Found.Not(new ReplicaReply.Dropped());
        }
        if (place.get().shard().owner(self).isEmpty()) {
            return new Found.Not(new ReplicaReply.NotOwner());
        }
        return new Found.Here(shards.open(image, place.get()));
    }
}
