package io.annealdb.data.query;

import io.annealdb.data.subscriber.SubscriptionUrls;
import io.annealdb.proto.CreateSubscription;
import io.annealdb.proto.DropSubscription;
import io.annealdb.proto.MetaCommand;
import io.annealdb.proto.SubscriptionProto;
import io.annealdb.query.QueryException;
import io.annealdb.query.ast.ServerStatement;

/**
 * Statements that change subscriptions. They throw {@link QueryException} with InfluxDB's text if
 * meta refuses, or if it does not answer.
 */
final class SubscriptionStatements {
    private final ClusterChanges changes;

    SubscriptionStatements(ClusterChanges changes) {
        this.changes = changes;
    }

    void create(ServerStatement.CreateSubscription create) {
        // Not left to meta, whose nodes of all releases must decide alike.
        for (String url : create.destinations()) {
            if (!SubscriptionUrls.isUsable(url)) {
                throw new QueryException("invalid subscription URL: " + url);
            }
        }
        changes.make(
                MetaCommand.newBuilder()
                        .setCreateSubscription(
                                CreateSubscription.newBuilder()
                                        .setSubscription(
                                                SubscriptionProto.newBuilder()
                                                        .setDatabase(create.database())
                                                        .setRetentionPolicy(
                                                                create.retentionPolicy())
                                                        .setName(create.name())
                                                        .setAll(create.all())
                                                        .addAllDestinations(
                                                                create.destinations()))));
    }

    void drop(ServerStatement.DropSubscription drop) {
        changes.make(
                MetaCommand.newBuilder()
                        .setDropSubscription(
                                DropSubscription.newBuilder()
                                        .setDatabase(drop.database())
                                        .setRetentionPolicy(drop.retentionPolicy())
                                        .setName(drop.name())));
    }
}
