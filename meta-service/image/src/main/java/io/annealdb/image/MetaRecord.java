package io.annealdb.image;

import io.annealdb.image.account.Privilege;
import io.annealdb.image.account.UserInfo;
import io.annealdb.image.repair.AcceptedLoss;
import io.annealdb.image.repair.RepairConfig;
import io.annealdb.points.ShardId;
import io.annealdb.points.digest.HashKey;
import io.annealdb.repair.job.JobState;
import io.annealdb.repair.job.Promise;
import io.annealdb.repair.job.RepairJob;
import io.annealdb.repair.job.ShardCertificate;
import io.annealdb.repair.job.ShardRepair;
import java.time.Instant;
import java.util.List;
import java.util.SortedMap;

/**
 * One change of the cluster: the whole set on one screen. {@link ClusterImage#apply} takes each to
 * the next image; {@code decide.Decisions} is the only one that makes them.
 */
public sealed interface MetaRecord {
    record ClusterInitialised(String clusterId, HashKey hashKey, int defaultReplication)
            implements MetaRecord {}

    /** New, or back with another incarnation. */
    record DataNodeRegistered(DataNodeInfo node) implements MetaRecord {}

    /** It never returns; no shard names it any more. */
    record DataNodeRemoved(RemovedNode node) implements MetaRecord {}

    record MetaNodeRegistered(MetaNodeInfo node) implements MetaRecord {}

    record MetaNodeRemoved(String name) implements MetaRecord {}

    /** Commands are decided by newer rules from here on. */
    record RulesRaised(int to) implements MetaRecord {}

    /**
     * A backup of everything is whole.
     *
     * @param at when it began, millis since 1970
     */
    record BackupNoted(long at) implements MetaRecord {}

    /** Operators must log in from now on, or need not. */
    record OperatorLoginSet(boolean required) implements MetaRecord {}

    /** A new leader makes its first change. */
    record ReignBegan(long id) implements MetaRecord {}

    /** The metadata was rebuilt: this is the next image, whatever was before. */
    record Recovered(ClusterImage image) implements MetaRecord {}

    record DatabaseCreated(long id, String name) implements MetaRecord {}

    record DatabaseDropped(String name) implements MetaRecord {}

    /** A policy without groups. */
    record PolicyCreated(String database, RetentionPolicyInfo policy) implements MetaRecord {}

    record PolicyAltered(
            String database, String policy, long duration, long groupDuration, int replication)
            implements MetaRecord {}

    record DefaultPolicySet(String database, String policy) implements MetaRecord {}

    record PolicyDropped(String database, String policy) implements MetaRecord {}

    record GroupCreated(String database, String policy, ShardGroupInfo group)
            implements MetaRecord {}

    /**
     * Points of this time, ns, and later ones are written to other groups from now on. What it has
     * of them it keeps.
     */
    record GroupCut(String database, String policy, long groupId, long at) implements MetaRecord {}

    /**
     * A shard's owners from now on, in one step (rules.md O1). Its owner epoch rises. What a
     * certificate says of its owners stays true of some of them.
     *
     * @param unseen whether an owner goes that was not compared at the end: the others then need a
     *     new certificate, before which it does not remove its copy
     */
    record OwnersChanged(ShardId shard, List<Owner> owners, boolean unseen) implements MetaRecord {
        public OwnersChanged {
            owners = List.copyOf(owners);
        }

        public OwnersChanged(ShardId shard, List<Owner> owners) {
            this(shard, owners, false);
        }
    }

    /** A shard is dropped, and an empty one has its place in the group. */
    record ShardEmptied(ShardId dropped, ShardInfo empty) implements MetaRecord {}

    record GroupDropped(String database, String policy, long groupId) implements MetaRecord {}

    /** Something is about to be dropped, and can be brought back; or its time counts by now. */
    record SetAside(DroppedInfo dropped) implements MetaRecord {}

    /** It is gone for good. */
    record DroppedEnded(long id) implements MetaRecord {}

    /**
     * It is back.
     *
     * @param database with it: a new one, or in the place of the one that has its id
     */
    record Undropped(
            long id,
            DatabaseInfo database,
            List<ContinuousQueryInfo> queries,
            List<SubscriptionInfo> subscriptions,
            SortedMap<String, Privilege> grants,
            List<ShardCertificate> certificates)
            implements MetaRecord {}

    /** New, or changed. */
    record UserSet(UserInfo user) implements MetaRecord {}

    record UserDropped(String name) implements MetaRecord {}

    record SubscriptionCreated(SubscriptionInfo subscription) implements MetaRecord {}

    record SubscriptionDropped(String database, String policy, String name) implements MetaRecord {}

    record RepairCreated(RepairJob job) implements MetaRecord {}

    record RepairStateSet(long id, JobState state, Instant at, String failure)
            implements MetaRecord {}

    record ShardRepairRecorded(long id, ShardRepair shard, long gatherBytes)
            implements MetaRecord {}

    record EqualityPromised(long id, Promise promise) implements MetaRecord {}

    /** Only so many ended jobs are kept. */
    record RepairForgotten(long id) implements MetaRecord {}

    record RepairConfigured(RepairConfig config) implements MetaRecord {}

    /** What owners held is lost, and with it what a certificate says that all of them hold. */
    record LossAccepted(AcceptedLoss loss) implements MetaRecord {}

    record ContinuousQueryCreated(ContinuousQueryInfo query) implements MetaRecord {}

    record ContinuousQueryDropped(long id) implements MetaRecord {}

    /** Runs were taken, or have ended; each query takes the place of itself. */
    record ContinuousRunsChanged(List<ContinuousQueryInfo> queries) implements MetaRecord {
        public ContinuousRunsChanged {
            queries = List.copyOf(queries);
        }
    }

    /**
     * Each takes the place of its shard's former one.
     *
     * @param certificates at most one a shard
     */
    record CertificatesCommitted(List<ShardCertificate> certificates) implements MetaRecord {
        public CertificatesCommitted {
            certificates = List.copyOf(certificates);
        }
    }
}
