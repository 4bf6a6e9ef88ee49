package io.annealdb.meta.repair;

import io.annealdb.image.ClusterImage;
import io.annealdb.image.decide.MetaRules;
import io.annealdb.image.repair.CertificateCodec;
import io.annealdb.image.repair.RepairCodec;
import io.annealdb.points.Each;
import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.proto.AcceptLoss;
import io.annealdb.proto.CommitCertificates;
import io.annealdb.proto.MetaCommand;
import io.annealdb.proto.PromiseEquality;
import io.annealdb.proto.RecordShardRepair;
import io.annealdb.proto.RepairKindProto;
import io.annealdb.proto.RepairStateProto;
import io.annealdb.proto.SetRepairState;
import io.annealdb.proto.StartRepair;
import io.annealdb.repair.job.JobState;
import io.annealdb.repair.job.ShardCertificate;
import io.annealdb.repair.job.ShardRepair;
import java.time.Duration;
import java.util.List;

/**
 * What the journal of repair jobs writes into meta's log, whatever keeps that log: Raft, or the
 * simulator. The proposer adds the time.
 */
public final class JobCommands {
    private JobCommands() {}

    public static MetaCommand.Builder record(
            long job, List<ShardRepair> shards, long totalGatherBytes) {
        RecordShardRepair.Builder record =
                RecordShardRepair.newBuilder().setId(job).setGatherBytes(totalGatherBytes);
        shards.forEach(shard -> record.addShards(RepairCodec.encode(shard)));
        return MetaCommand.newBuilder().setRecordShardRepair(record);
    }

    public static MetaCommand.Builder promise(
            long job, Duration within, List<NodeId> away, String restated) {
        return MetaCommand.newBuilder()
                .setPromiseEquality(
                        PromiseEquality.newBuilder()
                                .setId(job)
                                .setWithinMillis(within.toMillis())
                                .addAllAway(away.stream().map(NodeId::value).toList())
                                .setRestated(restated));
    }

    public static MetaCommand.Builder commit(List<ShardCertificate> certificates) {
        CommitCertificates.Builder commit = CommitCertificates.newBuilder();
        certificates.forEach(each -> commit.addCertificates(CertificateCodec.encode(each)));
        return MetaCommand.newBuilder().setCommitCertificates(commit);
    }

    /**
     * A job of the leader's own.
     *
     * @param rate bytes of payload a second
     */
    public static MetaCommand.Builder startBackground(
            List<ShardId> shards, String reason, long rate, long seed) {
        return MetaCommand.newBuilder()
                .setStartRepair(
                        StartRepair.newBuilder()
                                .setKind(RepairKindProto.BACKGROUND)
                                .addAllShardIds(shards.stream().map(ShardId::value).toList())
                                .setReason(reason)
                                .setRate(rate)
                                .setSeed(seed));
    }

    public static MetaCommand.Builder changeState(long job, JobState target, String failure) {
        return MetaCommand.newBuilder()
                .setSetRepairState(
                        SetRepairState.newBuilder()
                                .setId(job)
                                .setState(RepairStateProto.valueOf(target.name()))
                                .setFailure(failure));
    }

    /** One command, or one for each shard while a meta node of an earlier release takes part. */
    public static List<MetaCommand.Builder> acceptLoss(List<ShardId> shards, ClusterImage image) {
        List<Long> ids = Each.map(shards, ShardId::value);
        List<AcceptLoss.Builder> losses =
                image.rules() >= MetaRules.MANY_LOSSES && ids.size() > 1
                        ? List.of(AcceptLoss.newBuilder().addAllShardIds(ids))
                        : Each.map(ids, id -> AcceptLoss.newBuilder().setShardId(id));
        return Each.map(losses, loss -> MetaCommand.newBuilder().setAcceptLoss(loss));
    }
}
