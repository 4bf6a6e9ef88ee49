package io.annealdb.data.query;

import com.google.common.collect.Iterables;
import io.annealdb.data.image.ClusterView;
import io.annealdb.data.peer.Peer;
import io.annealdb.data.peer.Peers;
import io.annealdb.data.peer.ShardReads;
import io.annealdb.image.ClusterImage;
import io.annealdb.image.DatabaseInfo;
import io.annealdb.image.RetentionPolicyInfo;
import io.annealdb.image.ShardGroupInfo;
import io.annealdb.image.ShardInfo;
import io.annealdb.meta.client.MetaUnavailableException;
import io.annealdb.points.NodeId;
import io.annealdb.points.ShardContent;
import io.annealdb.points.ShardId;
import io.annealdb.points.TimeRange;
import io.annealdb.query.QueryException;
import io.annealdb.query.exec.HashSlot;
import io.annealdb.query.exec.Inquiry;
import io.annealdb.query.exec.KnownNames;
import io.annealdb.query.exec.Prefetch;
import io.annealdb.query.exec.ShardCatalog;
import io.annealdb.query.exec.ShardSource;
import io.annealdb.query.exec.TotalsQuestion;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** The shards of the cluster as queries see them. Any thread may use it. */
final class ClusterShards {
    private final ClusterView cluster;
    private final NodeId self;
    private final ShardReads own;
    private final Function<ShardId, String> ownTrouble;
    private final Peers peers;
    private final OwnerChoice owners;
    private final Executor helpers;
    private final InstantSource clock;
    private final KnownNames known = new KnownNames(Runtime.getRuntime().maxMemory() / 48);

    /**
     * @param own this node's copies
     * @param ownTrouble why this node's copy of a shard is not whole; empty if it is
     * @param helpers ask peers, beside the thread that runs a statement
     */
    ClusterShards(
            ClusterView cluster,
            NodeId self,
            ShardReads own,
            Function<ShardId, String> ownTrouble,
            Peers peers,
            OwnerChoice owners,
            Executor helpers,
            InstantSource clock) {
        this.clock = clock;
        this.cluster = cluster;
        this.self = self;
        this.own = own;
        this.ownTrouble = ownTrouble;
        this.peers = peers;
        this.owners = owners;
        this.helpers = helpers;
    }

    /** The shards as one statement reads them; what it reads in part is noted in its readings. */
    ShardCatalog readBy(ShardReadings readings) {
        return new Catalog(readings);
    }

    /** As {@link ShardCatalog#ask}, for several statements. */
    void askTogether(Map<ShardReadings, List<Inquiry<?>>> inquiries) {
        OwnersInquiry.askAll(inquiries, new OwnersInquiry.Nodes(self, own, peers, helpers));
    }

    private final class Catalog implements ShardCatalog {
        private final ShardReadings readings;
        private final OwnerCalls calls;

        Catalog(ShardReadings readings) {
            this.readings = readings;
            this.calls = owners.callsOf(readings.query());
        }

        /** No owner is asked here: the first question finds one that answers. */
        @Override
        public List<ShardSource> open(
                String database, String retentionPolicy, long minTime, long maxTime) {
            List<ShardSource> sources = new ArrayList<>();
            RetentionPolicyInfo policy = policy(database, retentionPolicy);
            if (readings.mode() == ReadMode.CLUSTER
                    && cluster.mayMissGroups(policy, maxTime)
                    && !owners.reachesAll(cluster.image())) {
                readings.noteUnknownGroups(policy.name());
            }
            for (ShardGroupInfo group : policy.groups()) {
                boolean overlaps =
                        group.range().start() <= maxTime && minTime < group.range().end();
                int count = overlaps ? group.shards().size() : 0;
                for (int index = 0; index < count; index++) {
                    ShardInfo shard = group.shards().get(index);
                    BooleanSupplier expired =
                            () -> hasExpired(database, policy.name(), group, shard);
                    if (readings.mode() == ReadMode.CLUSTER) {
                        HashSlot slot = new HashSlot(index, count);
                        sources.add(anyOwner(group.range(), shard).in(slot).emptyOnce(expired));
                    } else if (shard.owner(self).isPresent()) {
                        sources.add(ownCopy(group.range(), shard).emptyOnce(expired));
                    }
                }
            }
            return sources;
        }

        @Override
        public void ask(List<Inquiry<?>> inquiries) {
            askTogether(Map.of(readings, inquiries));
        }

        @Override
        public Prefetch prefetch(List<ShardSource> inOrder, TotalsQuestion question) {
            return prefetch(inOrder, (peer, ids) -> peer.sendBatch(ids, question));
        }

        @Override
        public Prefetch prefetch(List<ShardSource> inOrder, ShardContent.Scan scan) {
            return prefetch(inOrder, (peer, ids) -> peer.sendBatch(ids, scan));
        }

        private Prefetch prefetch(
                List<ShardSource> inOrder,
                BiFunction<Peer, List<ShardId>, Optional<Peer.Batch>> send) {
            return PrefetchedShards.start(
                    inOrder.stream().map(FailoverShardSource.class::cast).toList(),
                    this::isElsewhere,
                    (owner, ids) -> send.apply(peers.peer(owner), ids));
        }

        @Override
        public Optional<KnownNames> knownNames() {
            return Optional.of(known);
        }

        @Override
        public boolean isElsewhere(ShardSource shard) {
            NodeId owner = ((FailoverShardSource) shard).wholeOwner();
            return owner != null && !owner.equals(self);
        }

        @Override
        public boolean areOnOneNode(List<ShardSource> shards) {
            return shards.stream()
                            .map(shard -> ((FailoverShardSource) shard).wholeOwner())
                            .distinct()
                            .count()
                    < 2;
        }

        private FailoverShardSource anyOwner(TimeRange times, ShardInfo shard) {
            return new FailoverShardSource(
                            shard.id(),
                            times,
                            owners.order(shard),
                            () -> cluster.askForOwnersAfter(shard).map(owners::order),
                            node -> node.equals(self) ? own : peers.peer(node),
                            readings,
                            calls,
                            helpers)
                    .notingDebts(node -> owners.hasDebt(shard.id(), node));
        }

        private FailoverShardSource ownCopy(TimeRange times, ShardInfo shard) {
            FailoverShardSource source =
                    FailoverShardSource.ownAsItIs(shard.id(), times, self, own, readings, calls);
            String trouble = ownTrouble.apply(shard.id());
            if (!trouble.isEmpty()) {
                readings.noteIncomplete(shard.id(), "read as it is here: " + trouble);
            }
            return source;
        }
    }

    /** Whether meta has dropped it, and its policy keeps no points of its time. */
    private boolean hasExpired(
            String database, String policy, ShardGroupInfo group, ShardInfo shard) {
        ClusterImage image = cluster.image();
        long now = TimeUnit.MILLISECONDS.toNanos(clock.millis());
        return image.shard(shard.id()).isEmpty()
                && image.policy(database, policy)
                        .filter(current -> current.expired(group.range(), now))
                        .isPresent();
    }

    private RetentionPolicyInfo policy(String database, String retentionPolicy) {
        try {
            DatabaseInfo found =
                    cluster.databaseWith(retentionPolicy, database)
                            .map(this::withFirstGroups)
                            .orElseThrow(
                                    () -> new QueryException("database not found: " + database));
            String wanted = retentionPolicy == null ? found.defaultPolicy() : retentionPolicy;
            return found.policy(wanted)
                    .orElseThrow(() -> new QueryException("retention policy not found: " + wanted));
        } catch (MetaUnavailableException e) {
            throw QueryException.passing(e.getMessage(), e);
        }
    }

    /**
     * A database without any shard group may have got its first ones just now, by a write through
     * another node: what was acknowledged there is to be seen here.
     */
    private DatabaseInfo withFirstGroups(DatabaseInfo known) {
        if (Iterables.any(known.policies(), policy -> !policy.groups().isEmpty())) {
            return known;
        }
        try {
            return cluster.linearizable().database(known.name()).orElse(known);
        } catch (MetaUnavailableException e) {
            return known; // and nobody can have made any
        }
    }
}
