package io.annealdb.data.report;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.annealdb.data.report.ShardCopies.Health;
import io.annealdb.image.MetaNodeInfo;
import io.annealdb.proto.StatusReply;
import io.annealdb.repair.job.Promise;
import io.annealdb.repair.job.RepairJob;
import java.time.Instant;
import java.util.List;
import java.util.Locale;

/**
 * How the cluster is.
 *
 * @param equalBy the latest promised time of equality of shards that are known to differ; null if
 *     none is, or nothing is promised
 * @param boundsMissed repairs under way and shards whose promised time has passed
 * @param lossHealedWithinSeconds how long a loss can stand from now on, as long as the owners live
 *     and nothing else waits; null while background repair may not run
 * @param lastBackup when the newest backup of everything began; null if there was none
 * @param expiring what its retention policy drops within a day; null if nothing
 * @param metaNodes who take part in the meta log, or should
 * @param operatorLogin whether operators must log in
 * @param warning what is open to strangers, and what to do; null if nothing is
 * @param open what whoever reaches it may use without a certificate or login; null if nothing is
 */
public record StatusReport(
        Meta meta,
        List<NodeReport> nodes,
        Shards shards,
        List<RunningRepair> repairs,
        String equalBy,
        List<String> boundsMissed,
        Long lossHealedWithinSeconds,
        String lastBackup,
        @JsonInclude(JsonInclude.Include.NON_NULL) Expiring expiring,
        List<NodeReport> metaNodes,
        boolean operatorLogin,
        @JsonInclude(JsonInclude.Include.NON_NULL) String warning,
        @JsonInclude(JsonInclude.Include.NON_NULL) OpenPorts open) {
    private static final String OPEN =
            "HTTP wants users, and whoever reaches the nodes may operate the cluster: anneal"
                    + " operators --require-login true --user ADMIN";

    /**
     * @param leader null while there is none, or no meta node was asked
     * @param doubt why the leader may not decide anything, and what to do; null if it may
     */
    public record Meta(
            String leader,
            List<String> peers,
            @JsonInclude(JsonInclude.Include.NON_NULL) String doubt) {}

    /**
     * How many shards are how.
     *
     * @param certified all owners answered the root of the shard's certificate
     * @param changedSince equal, and written to since the certificate
     * @param uncertified equal, and no certificate says so yet
     * @param diverged digests differ, and not for what is being written alone
     * @param missing an owner has lost its copy, or a part of it
     * @param unknown an owner did not answer, the others are equal
     * @param underReplicated have fewer owners than their policy wants, whatever else they are
     */
    public record Shards(
            int total,
            int certified,
            int changedSince,
            int uncertified,
            int diverged,
            int missing,
            int unknown,
            int underReplicated) {}

    /**
     * A job that has not ended.
     *
     * @param equalBy the latest time of equality that it promises; null before it is known that
     *     owners differ, and while it is paused
     */
    public record RunningRepair(String id, String state, String equalBy) {}

    public static StatusReport of(ClusterSnapshot view, Instant now) {
        EqualityBounds bounds = EqualityBounds.of(view, now);
        return new StatusReport(
                meta(view),
                NodeReport.dataNodes(view),
                shards(view),
                view.image().repairs().stream()
                        .filter(job -> !job.state().ended())
                        .map(StatusReport::running)
                        .toList(),
                bounds.equalBy(),
                bounds.missed(),
                bounds.withinSeconds(),
                Json.timeOfMillis(view.image().lastBackup()),
                Expiring.of(view.image(), now),
                NodeReport.metaNodes(view),
                view.image().operatorLogin(),
                view.leavesOperatorsOpen() ? OPEN : null,
                OpenPorts.of(view));
    }

    private static Meta meta(ClusterSnapshot view) {
        String leader = view.meta().map(StatusReply::getLeader).orElse("");
        List<String> peers =
                view.meta()
                        .map(status -> List.copyOf(status.getPeersList()))
                        .orElseGet(() ->
                                view.image().metaNodes().stream().map(MetaNodeInfo::name).toList());
        String doubt = view.meta().map(StatusReply::getDoubt).orElse("");
        return new Meta(leader.isEmpty() ? null : leader, peers, doubt.isEmpty() ? null : doubt);
    }

    private static Shards shards(ClusterSnapshot view) {
        List<Health> healths = ShardCopies.of(view).stream().map(ShardCopies::health).toList();
        return new Shards(
                healths.size(),
                count(healths, Health.CERTIFIED),
                count(healths, Health.CHANGED_SINCE),
                count(healths, Health.UNCERTIFIED),
                count(healths, Health.DIVERGED),
                count(healths, Health.MISSING),
                count(healths, Health.UNKNOWN),
                view.image().underReplicated().size());
    }

    private static int count(List<Health> healths, Health wanted) {
        return (int) healths.stream().filter(health -> health == wanted).count();
    }

    private static RunningRepair running(RepairJob job) {
        return new RunningRepair(
                job.name(),
                job.state().name().toLowerCase(Locale.ROOT),
                Json.timeOf(job.promise().flatMap(Promise::by)));
    }
}
