package io.annealdb.data.query;

import io.annealdb.data.account.Access;
import io.annealdb.data.image.ClusterView;
import io.annealdb.image.ClusterImage;
import io.annealdb.image.DatabaseInfo;
import io.annealdb.image.RetentionPolicyInfo;
import io.annealdb.image.ShardGroupInfo;
import io.annealdb.image.ShardInfo;
import io.annealdb.image.account.UserInfo;
import io.annealdb.meta.client.MetaUnavailableException;
import io.annealdb.points.Each;
import io.annealdb.query.MetadataCatalog;
import io.annealdb.query.QueryException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** What SHOW tells of databases, policies, shards and users, out of the cluster image. */
final class ImageCatalog implements MetadataCatalog {
    private final ClusterView cluster;
    private final Access access;

    /**
     * @param access of whoever looks: SHOW names the databases that they may see
     */
    ImageCatalog(ClusterView cluster, Access access) {
        this.cluster = cluster;
        this.access = access;
    }

    @Override
    public List<String> databases() {
        return cluster.image().databases().stream()
                .sorted(Comparator.comparingLong(DatabaseInfo::id))
                .map(DatabaseInfo::name)
                .filter(access::sees)
                .toList();
    }

    private DatabaseInfo database(String name) {
        try {
            return cluster.database(name)
                    .orElseThrow(() -> new QueryException("database not found: " + name));
        } catch (MetaUnavailableException e) {
            throw QueryException.passing(e.getMessage(), e);
        }
    }

    @Override
    public List<Continuous> continuousQueries(String name) {
        return cluster.image().continuousQueries(database(name)).stream()
                .map(query -> new Continuous(query.name(), query.text()))
                .toList();
    }

    @Override
    public List<Policy> policies(String name) {
        DatabaseInfo database = database(name);
        return Each.map(
                database.policies(),
                policy ->
                        new Policy(
                                policy.name(),
                                policy.duration(),
                                policy.groupDuration(),
                                policy.replication(),
                                policy.name().equals(database.defaultPolicy())));
    }

    @Override
    public List<Group> groups() {
        ClusterImage image = cluster.image();
        List<Group> groups = new ArrayList<>();
        for (DatabaseInfo database : image.databases()) {
            for (RetentionPolicyInfo policy : database.policies()) {
                for (ShardGroupInfo group : policy.groups()) {
                    groups.add(group(image, database, policy, group));
                }
            }
        }
        return groups;
    }

    @Override
    public List<Subscription> subscriptions(String name) {
        ClusterImage image = cluster.image();
        return image.database(name).stream()
                .flatMap(database -> database.policies().stream())
                .flatMap(policy ->
                        image.subscriptions().stream()
                                .filter(each -> each.isOf(name, policy.name())))
                .map(each ->
                        new Subscription(
                                each.policy(),
                                each.name(),
                                each.all() ? "ALL" : "ANY",
                                each.destinations()))
                .toList();
    }

    @Override
    public List<User> users() {
        return newest().users().stream().map(user -> new User(user.name(), user.admin())).toList();
    }

    @Override
    public List<Grant> grants(String name) {
        UserInfo user = newest().user(name).orElseThrow(() -> new QueryException("user not found"));
        return user.privileges().entrySet().stream()
                .map(grant -> new Grant(grant.getKey(), grant.getValue().toString()))
                .toList();
    }

    /** Who was dropped through another node a moment ago is not shown, unless meta is away. */
    private ClusterImage newest() {
        try {
            return cluster.linearizable();
        } catch (MetaUnavailableException e) {
            return cluster.image();
        }
    }

    private static Group group(
            ClusterImage image,
            DatabaseInfo database,
            RetentionPolicyInfo policy,
            ShardGroupInfo group) {
        long expiry = policy.duration() == 0 ? 0 : group.range().end() + policy.duration();
        return new Group(
                group.id(),
                database.name(),
                policy.name(),
                group.range().start(),
                group.range().end(),
                expiry,
                group.shards().stream().map(shard -> shard(image, shard)).toList());
    }

    private static Shard shard(ClusterImage image, ShardInfo shard) {
        return new Shard(
                shard.id().value(),
                shard.ownerNodes().stream()
                        .map(node ->
                                image.dataNode(node)
                                        .map(known -> known.name())
                                        .orElse(node.toString()))
                        .toList());
    }
}
