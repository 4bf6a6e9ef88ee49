package io.annealdb.cli.backup;

import io.annealdb.image.ClusterImage;
import io.annealdb.image.ContinuousQueryInfo;
import io.annealdb.image.DatabaseInfo;
import io.annealdb.image.RetentionPolicyInfo;
import io.annealdb.image.ShardGroupInfo;
import io.annealdb.image.SubscriptionInfo;
import io.annealdb.image.account.UserInfo;
import io.annealdb.proto.influx.InfluxContinuousQuery;
import io.annealdb.proto.influx.InfluxDatabase;
import io.annealdb.proto.influx.InfluxMetaData;
import io.annealdb.proto.influx.InfluxPolicy;
import io.annealdb.proto.influx.InfluxPrivilege;
import io.annealdb.proto.influx.InfluxShardGroup;
import io.annealdb.proto.influx.InfluxSubscription;
import io.annealdb.proto.influx.InfluxUser;

/** A cluster's metadata in InfluxDB's words: what an import knows how to make. */
final class ImageMetadata {
    private ImageMetadata() {}

    static InfluxMetaData of(ClusterImage image) {
        InfluxMetaData.Builder out = InfluxMetaData.newBuilder();
        for (DatabaseInfo database : image.databases()) {
            InfluxDatabase.Builder of =
                    InfluxDatabase.newBuilder()
                            .setName(database.name())
                            .setDefaultRetentionPolicy(database.defaultPolicy());
            database.policies()
                    .forEach(policy -> of.addRetentionPolicies(of(image, database, policy)));
            for (ContinuousQueryInfo query : image.continuousQueries(database)) {
                of.addContinuousQueries(
                        InfluxContinuousQuery.newBuilder()
                                .setName(query.name())
                                .setQuery(query.text()));
            }
            out.addDatabases(of);
        }
        image.users().forEach(user -> out.addUsers(of(user)));
        return out.build();
    }

    private static InfluxPolicy.Builder of(
            ClusterImage image, DatabaseInfo database, RetentionPolicyInfo policy) {
        InfluxPolicy.Builder out =
                InfluxPolicy.newBuilder()
                        .setName(policy.name())
                        .setDuration(policy.duration())
                        .setShardGroupDuration(policy.groupDuration())
                        .setReplicaN(policy.replication());
        for (ShardGroupInfo group : policy.groups()) {
            InfluxShardGroup.Builder of =
                    out.addShardGroupsBuilder()
                            .setStartTime(group.range().start())
                            .setEndTime(group.writtenTo());
            group.shards().forEach(shard -> of.addShardsBuilder().setId(shard.id().value()));
        }
        for (SubscriptionInfo subscription : image.subscriptions()) {
            if (subscription.database().equals(database.name())
                    && subscription.policy().equals(policy.name())) {
                out.addSubscriptions(
                        InfluxSubscription.newBuilder()
                                .setName(subscription.name())
                                .setMode(subscription.all() ? "ALL" : "ANY")
                                .addAllDestinations(subscription.destinations()));
            }
        }
        return out;
    }

    private static InfluxUser.Builder of(UserInfo user) {
        InfluxUser.Builder out =
                InfluxUser.newBuilder()
                        .setName(user.name())
                        .setHash(user.password().text())
                        .setAdmin(user.admin());
        user.privileges()
                .forEach((database, privilege) ->
                        out.addPrivileges(
                                InfluxPrivilege.newBuilder()
                                        .setDatabase(database)
                                        .setPrivilege(privilege.ordinal())));
        return out;
    }
}
