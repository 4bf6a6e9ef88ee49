package io.annealdb.cli.transfer;

import com.google.common.collect.Lists;
import io.annealdb.cli.connect.MetaNodes;
import io.annealdb.image.ClusterImage;
import io.annealdb.image.RetentionPolicyInfo;
import io.annealdb.image.decide.MetaRules;
import io.annealdb.proto.EnsureGroups;
import io.annealdb.proto.MetaCommand;
import io.annealdb.proto.influx.InfluxDatabase;
import io.annealdb.proto.influx.InfluxMetaData;
import io.annealdb.proto.influx.InfluxPolicy;
import io.annealdb.proto.influx.InfluxShardGroup;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Makes the shard groups of a source that are of another length than its policy has today. A field
 * has one type in a shard, so two shorter groups may not fit into one; and years of weekly groups
 * must not become hourly ones.
 */
final class GroupCopy {
    /** Of one command, so that it is answered in time. */
    private static final int GROUPS_MAX = 1_000;

    private GroupCopy() {}

    /**
     * Not for a policy that has another shard duration here.
     *
     * @param shards numbers of those of the source that are brought
     */
    static void make(
            InfluxMetaData source, Predicate<String> databases, Set<Long> shards, MetaNodes meta) {
        ClusterImage image = meta.image();
        if (image.rules() < MetaRules.SAFE_MOVES) {
            return; // meta would take the times alone, and might make very long groups of them
        }
        for (InfluxDatabase database : source.getDatabasesList()) {
            for (InfluxPolicy policy : database.getRetentionPoliciesList()) {
                boolean alike =
                        image.policy(database.getName(), policy.getName())
                                .map(RetentionPolicyInfo::groupDuration)
                                .filter(length -> length == policy.getShardGroupDuration())
                                .isPresent();
                if (alike && databases.test(database.getName())) {
                    for (var some : Lists.partition(unusual(policy, shards), GROUPS_MAX)) {
                        meta.execute(ensure(database, policy, some));
                    }
                }
            }
        }
    }

    private static List<InfluxShardGroup> unusual(InfluxPolicy policy, Set<Long> shards) {
        return policy.getShardGroupsList().stream()
                .filter(group -> group.getDeletedAt() == 0)
                .filter(group ->
                        group.getEndTime() - group.getStartTime() != policy.getShardGroupDuration())
                .filter(group ->
                        group.getShardsList().stream()
                                .anyMatch(shard -> shards.contains(shard.getId())))
                .toList();
    }

    private static MetaCommand.Builder ensure(
            InfluxDatabase database, InfluxPolicy policy, List<InfluxShardGroup> groups) {
        EnsureGroups.Builder asked =
                EnsureGroups.newBuilder()
                        .setDatabase(database.getName())
                        .setRetentionPolicy(policy.getName());
        groups.forEach(group -> asked.addTimes(group.getStartTime()).addEnds(group.getEndTime()));
        return MetaCommand.newBuilder().setEnsureGroups(asked);
    }
}
