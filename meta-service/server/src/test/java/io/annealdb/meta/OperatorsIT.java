package io.annealdb.meta;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.annealdb.image.ClusterImage;
import io.annealdb.image.account.PasswordHash;
import io.annealdb.image.account.UserInfo;
import io.annealdb.image.decide.MetaRules;
import io.annealdb.meta.client.MetaClient;
import io.annealdb.meta.client.MetaUnavailableException;
import io.annealdb.proto.ChangeMembersRequest;
import io.annealdb.proto.CreateSubscription;
import io.annealdb.proto.CreateUser;
import io.annealdb.proto.MetaCommand;
import io.annealdb.proto.RegisterDataNode;
import io.annealdb.proto.SetOperatorLogin;
import io.annealdb.proto.SubscriptionProto;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Who may do what at the port for operators. */
class OperatorsIT {
    @TempDir private Path dir;
    private MetaCluster cluster;
    private MetaClient nobody;
    private MetaClient admin;
    private MetaClient user;

    @BeforeEach
    void start() throws Exception {
        cluster = new MetaCluster(dir, 1).startAll();
        nobody = cluster.client();
        admin = cluster.clientOf(basic("ann", "right"));
        user = cluster.clientOf(basic("bob", "right"));
        await().atMost(Duration.ofMinutes(1))
                .until(() -> nobody.image(true).rules() == MetaRules.KNOWN);
        assertThat(nobody.execute(create("ann", true)).getError()).isEmpty();
        assertThat(nobody.execute(create("bob", false)).getError()).isEmpty();
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private static String basic(String user, String password) {
        byte[] pair = (user + ":" + password).getBytes(StandardCharsets.UTF_8);
        return "Basic " + Base64.getEncoder().encodeToString(pair);
    }

    private static MetaCommand create(String user, boolean isAdmin) {
        String hash = PasswordHash.of("right", 1, new Random(1)).text();
        return MetaCommand.newBuilder()
                .setCreateUser(
                        CreateUser.newBuilder().setName(user).setPassword(hash).setAdmin(isAdmin))
                .build();
    }

    private static MetaCommand requireLogin(boolean required) {
        return MetaCommand.newBuilder()
                .setSetOperatorLogin(SetOperatorLogin.newBuilder().setRequired(required))
                .build();
    }

    private static void refused(ThrowingCallable call, String why) {
        assertThatThrownBy(call)
                .isInstanceOf(MetaUnavailableException.class)
                .hasMessageContaining(why)
                .hasMessageNotContaining("\n");
    }

    @Test
    void onlyAdminsChangeAClusterWhoseOperatorsMustLogIn() throws Exception {
        refused(() -> nobody.execute(requireLogin(true)), "--user NAME");
        refused(() -> user.execute(requireLogin(true)), "bob may look at the cluster");
        assertThat(admin.execute(requireLogin(true)).getError()).isEmpty();

        MetaClient guesser = cluster.clientOf(basic("ann", "wrong"));
        for (MetaClient stranger : new MetaClient[] {nobody, guesser}) {
            refused(stranger::status, "ANNEAL_PASSWORD");
            refused(() -> stranger.image(true), "ANNEAL_PASSWORD");
            refused(() -> stranger.execute(create("evil", true)), "ANNEAL_PASSWORD");
        }
        refused(() -> user.execute(create("evil", true)), "bob may look at the cluster");
        refused(
                () ->
                        user.changeMembers(
                                ChangeMembersRequest.newBuilder().setRemove("meta-1").build()),
                "bob may look at the cluster");

        assertThat(admin.execute(MetaCluster.createDatabase("db")).getError()).isEmpty();
        assertThat(user.status().getLeader()).isEqualTo("meta-1");
        assertThat(passwords(user.image(true))).containsOnly(PasswordHash.HIDDEN);
        assertThat(passwords(admin.image(true))).doesNotContain(PasswordHash.HIDDEN);

        RegisterDataNode registration =
                RegisterDataNode.newBuilder()
                        .setName("data-1")
                        .setHttpAddress("127.0.0.1:1")
                        .setRpcAddress("127.0.0.1:2")
                        .setFolderId("folder")
                        .setStartId("start")
                        .build();
        MetaCommand joining = MetaCommand.newBuilder().setRegisterDataNode(registration).build();
        assertThat(cluster.clientOfNewNode().execute(joining).getError()).isEmpty();

        assertThat(admin.execute(requireLogin(false)).getError()).isEmpty();
        assertThat(nobody.execute(MetaCluster.createDatabase("open")).getError()).isEmpty();
    }

    @Test
    void whoIsNoAdminSeesNoPasswordOfASubscription() throws Exception {
        admin.execute(MetaCluster.createDatabase("db"));
        SubscriptionProto.Builder copy =
                SubscriptionProto.newBuilder()
                        .setDatabase("db")
                        .setRetentionPolicy("autogen")
                        .setName("copy")
                        .addDestinations("http://u:secret@127.0.0.1:1/a@b");
        admin.execute(
                MetaCommand.newBuilder()
                        .setCreateSubscription(
                                CreateSubscription.newBuilder().setSubscription(copy))
                        .build());
        admin.execute(requireLogin(true));

        assertThat(user.image(true).subscriptions().get(0).destinations())
                .containsExactly("http://[REDACTED]@127.0.0.1:1/a@b");
        assertThat(admin.image(true).subscriptions().get(0).destinations())
                .isEqualTo(copy.getDestinationsList());
    }

    @Test
    @Tag("long")
    void aMetaNodeThatHasMissedTheLoginPassesOnNoCommandWithoutOne() throws Exception {
        try (MetaCluster three = new MetaCluster(dir.resolve("three"), 3).startAll()) {
            MetaClient ann = three.clientOf(basic("ann", "right"));
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> ann.image(true).rules() == MetaRules.KNOWN);
            three.stop("meta-3");
            ann.execute(create("ann", true));
            assertThat(ann.execute(requireLogin(true)).getError()).isEmpty();
            three.stopAll();
            three.start("meta-3");

            MetaClient stranger = three.client("meta-3");
            CompletableFuture<Throwable> refusal =
                    CompletableFuture.supplyAsync(
                            () -> catchThrowable(() -> stranger.execute(create("evil", true))));
            three.start("meta-1");

            assertThat(refusal.get()).isInstanceOf(MetaUnavailableException.class);
            three.awaitReady();
            assertThat(ann.image(true).user("evil")).isEmpty();
        }
    }

    private static Iterable<PasswordHash> passwords(ClusterImage image) {
        return image.users().stream().map(UserInfo::password).toList();
    }
}
