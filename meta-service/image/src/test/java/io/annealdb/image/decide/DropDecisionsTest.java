package io.annealdb.image.decide;

import static io.annealdb.image.decide.Commands.DAY;
import static io.annealdb.image.decide.Commands.HOUR;
import static io.annealdb.image.decide.Commands.alterPolicy;
import static io.annealdb.image.decide.Commands.createDatabase;
import static io.annealdb.image.decide.Commands.dropDatabase;
import static io.annealdb.image.decide.Commands.dropExpired;
import static io.annealdb.image.decide.Commands.dropPolicy;
import static io.annealdb.image.decide.Commands.dropShard;
import static io.annealdb.image.decide.Commands.ensureGroups;
import static io.annealdb.image.decide.Commands.policy;
import static io.annealdb.image.decide.Commands.undrop;
import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.image.ClusterImage;
import io.annealdb.image.DroppedInfo;
import io.annealdb.image.ShardGroupInfo;
import io.annealdb.image.ShardInfo;
import io.annealdb.image.account.PasswordHash;
import io.annealdb.image.account.Privilege;
import io.annealdb.points.ShardId;
import io.annealdb.points.digest.CellSet;
import io.annealdb.points.digest.ShardRoot;
import io.annealdb.proto.CreateSubscription;
import io.annealdb.proto.CreateUser;
import io.annealdb.proto.DropExpired;
import io.annealdb.proto.DropUser;
import io.annealdb.proto.GrantPrivilege;
import io.annealdb.proto.MetaCommand;
import io.annealdb.proto.PrivilegeProto;
import io.annealdb.proto.RemoveDataNode;
import io.annealdb.proto.SubscriptionProto;
import io.annealdb.repair.job.ShardCertificate;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** No mistake drops anything for good. */
class DropDecisionsTest {
    private static final long DAY_MILLIS = 86_400_000;
    private static final long MINUTE = 60_000;

    private final Commands cluster = Commands.newest(3);

    private MetaCommand.Builder agreed(MetaCommand.Builder command) {
        return command.setAgreed(cluster.now);
    }

    private List<ShardGroupInfo> groups(String database) {
        return cluster.image.policy(database, null).orElseThrow().groups();
    }

    private DroppedInfo lastDropped() {
        List<DroppedInfo> dropped = cluster.image.dropped();
        return dropped.get(dropped.size() - 1);
    }

    private void createWithPoints(String database) {
        cluster.run(createDatabase(database, policy("p").setDuration(30 * DAY)));
        long now = Commands.nanos(Commands.NOW);
        cluster.run(agreed(ensureGroups(database, "", now, now - 10 * DAY)));
    }

    @Test
    void nothingIsTooOldBeforeAMajoritySaysSo() {
        createWithPoints("db");
        long right = cluster.now;
        cluster.now += 60 * DAY_MILLIS; // the leader's own clock
        cluster.run(dropExpired());
        cluster.run(dropExpired().setAgreed(right));
        assertThat(groups("db")).hasSize(2);
        assertThat(cluster.image.dropped()).isEmpty();
    }

    @Test
    void aNodeWhoseClockIsAheadKeepsNobodyFromWriting() {
        cluster.run(createDatabase("db", policy("p").setDuration(DAY)));
        long right = cluster.now;
        cluster.now += 60 * DAY_MILLIS;
        cluster.run(ensureGroups("db", "", right * 1_000_000).setAgreed(right));
        assertThat(groups("db")).hasSize(1);
        cluster.run(ensureGroups("db", "", right * 1_000_000 - 9 * DAY).setAgreed(right));
        assertThat(groups("db")).hasSize(1);
    }

    @Test
    void whatIsPastItsRetentionCanBeBroughtBackOnceThePolicyKeepsMore() {
        createWithPoints("db");
        List<ShardGroupInfo> before = groups("db");
        cluster.run(alterPolicy("db", policy("p").setDuration(7 * DAY).setGroupDuration(DAY)));
        cluster.run(agreed(dropExpired()));
        assertThat(groups("db")).hasSize(1);
        DroppedInfo dropped = lastDropped();
        assertThat(dropped.why()).isEqualTo("older than 7d");
        assertThat(dropped.until()).isEqualTo(cluster.now + DAY_MILLIS);
        ShardId shard = before.get(0).shards().get(0).id();
        assertThat(cluster.image.isSetAside(shard)).isTrue();
        assertThat(cluster.error(agreed(undrop(dropped.id(), ""))))
                .contains("keeps 7d", "ALTER", "anneal undrop " + dropped.name() + " --as NAME");
        cluster.run(alterPolicy("db", policy("p").setDuration(0)));
        assertThat(cluster.error(agreed(undrop(dropped.id(), "")))).isEmpty();
        assertThat(groups("db"))
                .extracting(ShardGroupInfo::id)
                .isEqualTo(before.stream().map(ShardGroupInfo::id).toList());
        ShardInfo back = cluster.image.shard(shard).orElseThrow().shard();
        assertThat(back.broughtBack()).isTrue();
        assertThat(back.ownerNodes()).isEqualTo(before.get(0).shards().get(0).ownerNodes());
        assertThat(cluster.image.dropped()).isEmpty();
    }

    @Test
    void aDatabaseComesBackWithAllThatWentWithIt() {
        createWithPoints("db");
        cluster.run(Commands.createContinuous("db", "cq", "text"));
        cluster.run(
                MetaCommand.newBuilder()
                        .setCreateSubscription(
                                CreateSubscription.newBuilder()
                                        .setSubscription(
                                                SubscriptionProto.newBuilder()
                                                        .setDatabase("db")
                                                        .setRetentionPolicy("p")
                                                        .setName("s")
                                                        .addDestinations("http://h:1"))));
        user("reader");
        ShardId shard = groups("db").get(0).shards().get(0).id();
        cluster.run(
                Commands.commit(
                        new ShardCertificate(
                                shard, 1, 5, ShardRoot.EMPTY, CellSet.NONE, 0, "r-1")));
        ClusterImage before = cluster.image;
        cluster.run(agreed(dropDatabase("db")));
        assertThat(cluster.image.databases()).isEmpty();
        assertThat(cluster.image.users().get(0).on("db")).isEqualTo(Privilege.NONE);
        cluster.image = ClusterImage.fromProto(cluster.image.toProto());

        assertThat(cluster.error(agreed(undrop(lastDropped().id(), "")))).isEmpty();
        assertThat(cluster.image.database("db").orElseThrow().policies().get(0).duration())
                .isEqualTo(30 * DAY);
        assertThat(groups("db")).hasSize(2);
        assertThat(cluster.image.continuousQueries()).isEqualTo(before.continuousQueries());
        assertThat(cluster.image.subscriptions()).isEqualTo(before.subscriptions());
        assertThat(cluster.image.users()).isEqualTo(before.users());
        ShardInfo back = cluster.image.shard(shard).orElseThrow().shard();
        assertThat(cluster.image.certificate(shard).orElseThrow().ownerEpoch())
                .isEqualTo(back.ownerEpoch());
    }

    @Test
    void aLaterUserOfTheSameNameDoesNotInheritAGrant() {
        createWithPoints("db");
        user("bob");
        cluster.run(agreed(dropDatabase("db")));
        cluster.run(MetaCommand.newBuilder().setDropUser(DropUser.newBuilder().setName("bob")));
        user("bob"); // there is no such database to grant

        assertThat(cluster.error(agreed(undrop(lastDropped().id(), "")))).isEmpty();

        assertThat(cluster.image.user("bob").orElseThrow().on("db")).isEqualTo(Privilege.NONE);
    }

    private void user(String name) {
        cluster.run(
                MetaCommand.newBuilder()
                        .setCreateUser(
                                CreateUser.newBuilder()
                                        .setName(name)
                                        .setPassword(
                                                PasswordHash.of("secret", 1, new Random(1))
                                                        .text())));
        cluster.run(
                MetaCommand.newBuilder()
                        .setGrantPrivilege(
                                GrantPrivilege.newBuilder()
                                        .setUser(name)
                                        .setDatabase("db")
                                        .setPrivilege(PrivilegeProto.READ)));
    }

    @Test
    void anotherDatabaseOfThatNameStays() {
        createWithPoints("db");
        cluster.run(agreed(dropDatabase("db")));
        cluster.run(createDatabase("db"));
        long id = lastDropped().id();
        assertThat(cluster.error(undrop(id, "")))
                .contains("another database db", "anneal undrop d-" + id + " --as NAME");
        assertThat(cluster.error(undrop(id, "old"))).isEmpty();
        assertThat(groups("old")).hasSize(2);
        assertThat(groups("db")).isEmpty();
        assertThat(cluster.error(undrop(id, ""))).contains("anneal dropped");
    }

    @Test
    void aFollowerFindsTheShardsOfAPolicyThatHasGotAnotherNameSinceItsImage() {
        createWithPoints("db");
        ClusterImage before = cluster.image;
        cluster.run(agreed(dropPolicy("db", "p")));
        cluster.run(undrop(lastDropped().id(), "q"));
        cluster.run(Commands.createPolicy("db", policy("p")));

        ClusterImage follower = before.changedBy(cluster.image.changeSince(before));

        assertThat(before.shards())
                .isNotEmpty()
                .allMatch(place -> follower.shard(place.shard().id()).isPresent());
    }

    @Test
    void aShardWhoseOwnerWasRemovedDoesNotKeepTheOthersFromComingBack() {
        cluster.run(createDatabase("db", policy("p").setReplication(1)));
        cluster.run(agreed(ensureGroups("db", "", Commands.nanos(Commands.NOW))));
        cluster.run(agreed(Commands.dropDatabase("db")));
        cluster.run(
                MetaCommand.newBuilder()
                        .setRemoveDataNode(RemoveDataNode.newBuilder().setNodeId(1)));

        assertThat(cluster.error(agreed(undrop(lastDropped().id(), "")))).isEmpty();

        assertThat(cluster.image.shards())
                .hasSize(3)
                .allMatch(place ->
                        cluster.image.dataNode(place.shard().ownerNodes().get(0)).isPresent());
    }

    @Test
    void aPolicyNeedsItsDatabase() {
        createWithPoints("db");
        cluster.run(agreed(dropPolicy("db", "p")));
        long policy = lastDropped().id();
        cluster.run(agreed(dropDatabase("db")));
        assertThat(cluster.error(undrop(policy, ""))).contains("Database db is not there");
        assertThat(cluster.error(undrop(lastDropped().id(), ""))).isEmpty();
        assertThat(cluster.error(undrop(policy, ""))).isEmpty();
        assertThat(groups("db")).hasSize(2);
    }

    @Test
    void oneShardOfAGroupComesBackBesideWhatWasWrittenSince() {
        Commands six = Commands.newest(6);
        six.run(createDatabase("db"));
        six.run(ensureGroups("db", "", 0));
        List<ShardInfo> shards = six.image.policy("db", "").orElseThrow().groups().get(0).shards();
        assertThat(shards).hasSize(2);
        six.run(dropShard(shards.get(1).id().value()));
        DroppedInfo dropped = six.image.dropped().get(0);
        assertThat(dropped.shards()).hasSize(1);
        assertThat(six.image.isSetAside(shards.get(0).id())).isFalse();
        assertThat(six.error(undrop(dropped.id(), ""))).contains("SELECT * INTO");
        assertThat(six.error(undrop(dropped.id(), "old"))).isEmpty();
        List<ShardInfo> back = six.image.policy("db", "old").orElseThrow().groups().get(0).shards();
        assertThat(back).hasSize(2);
        assertThat(back.get(1).id()).isEqualTo(shards.get(1).id());
        assertThat(back.get(0).broughtBack()).isFalse();
        assertThat(back.get(0).id()).isNotEqualTo(shards.get(0).id());
    }

    @Test
    void aJumpOfAllClocksEndsNothing() {
        createWithPoints("db");
        cluster.run(dropDatabase("db")); // no majority answered
        assertThat(lastDropped().at()).isZero();
        cluster.now += MINUTE;
        cluster.run(agreed(dropExpired()));
        assertThat(lastDropped().until()).isEqualTo(cluster.now + DAY_MILLIS);
        long right = cluster.now;
        cluster.now += 60 * DAY_MILLIS;
        cluster.run(agreed(ended(right)));
        assertThat(cluster.image.dropped()).hasSize(1);
        cluster.run(agreed(ended(cluster.now)));
        assertThat(cluster.image.dropped()).isEmpty();
    }

    private static MetaCommand.Builder ended(long steady) {
        return MetaCommand.newBuilder().setDropExpired(DropExpired.newBuilder().setSteady(steady));
    }

    @Test
    void withoutAGraceWhatIsDroppedGoesAtOnce() {
        createWithPoints("db");
        cluster.run(agreed(dropDatabase("db")).setDropGrace(0));
        assertThat(cluster.image.dropped()).isEmpty();
    }

    @Test
    void metaNodesOfTheFirstReleaseDropAsTheyDid() {
        Commands old = Commands.cluster(3);
        old.run(createDatabase("db", policy("p").setDuration(DAY)));
        old.run(ensureGroups("db", "", Commands.nanos(Commands.NOW) - HOUR));
        old.now += 60 * DAY_MILLIS;
        old.run(dropExpired());
        assertThat(old.image.policy("db", "").orElseThrow().groups()).isEmpty();
        old.run(dropDatabase("db"));
        assertThat(old.image.dropped()).isEmpty();
    }
}
