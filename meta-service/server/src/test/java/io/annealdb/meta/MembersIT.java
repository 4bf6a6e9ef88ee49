package io.annealdb.meta;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.annealdb.image.ClusterImage;
import io.annealdb.image.DatabaseInfo;
import io.annealdb.image.MetaNodeInfo;
import io.annealdb.image.decide.MetaRules;
import io.annealdb.image.decide.RecoveryDecisions;
import io.annealdb.meta.client.MetaClient;
import io.annealdb.meta.client.MetaUnavailableException;
import io.annealdb.proto.ChangeMembersReply;
import io.annealdb.proto.ChangeMembersRequest;
import io.annealdb.proto.MetaCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Meta nodes join and leave while others serve. */
class MembersIT {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @TempDir private Path dir;

    @Test
    void everyFirstMetaNodeCanBeReplaced() throws Exception {
        try (MetaCluster cluster = new MetaCluster(dir, 1).startAll()) {
            MetaClient client = cluster.client("meta-1");
            await().atMost(PATIENCE).until(() -> client.image(true).rules() == MetaRules.KNOWN);
            client.execute(MetaCluster.createDatabase("before"));

            for (String name : List.of("meta-2", "meta-3")) {
                String address = cluster.startBeside(name, "meta-1");
                assertThat(add(client, address).getError()).isEmpty();
                assertThat(add(client, address).getError()).as("repeated").isEmpty();
            }
            assertThat(metaNodes(client.image(true))).containsExactly("meta-1", "meta-2", "meta-3");

            assertThat(remove(client, "meta-1").getError()).isEmpty();
            await().atMost(PATIENCE).until(() -> cluster.isRemoved("meta-1"));
            cluster.stop("meta-1");
            assertThat(metaNodes(client.image(true)))
                    .as("the client has learnt of the others")
                    .containsExactly("meta-2", "meta-3");
            assertThatThrownBy(() -> cluster.start("meta-1"))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("was removed from cluster");

            cluster.stopAll();
            cluster.start("meta-2");
            cluster.start("meta-3");
            client.execute(MetaCluster.createDatabase("after"));
            assertThat(client.image(true).databases())
                    .extracting(DatabaseInfo::name)
                    .contains("before", "after");
        }
    }

    @Test
    @Tag("long")
    void twoLostFoldersOfThreeAreRecoveredAndTheThirdDoesNotMixIn() throws Exception {
        try (MetaCluster cluster = new MetaCluster(dir, 3).startAll()) {
            cluster.client().execute(MetaCluster.createDatabase("before"));
            ClusterImage held = cluster.client("meta-1").image(true);
            cluster.stopAll();
            cluster.loseFolder("meta-2");
            cluster.loseFolder("meta-3");
            cluster.start("meta-1");
            assertThatThrownBy(() -> cluster.start("meta-2"))
                    .hasMessageContaining("has an empty folder", "anneal meta recover");

            cluster.stop("meta-1");
            cluster.start("meta-2");
            cluster.start("meta-3");
            cluster.awaitReady();
            assertThatThrownBy(() -> cluster.start("meta-1")).hasMessageContaining("founded twice");
            MetaClient client = cluster.client("meta-2", "meta-3");
            await().atMost(PATIENCE).until(() -> client.image(true).rules() == MetaRules.KNOWN);
            MetaCommand.Builder recover =
                    MetaCommand.newBuilder().setRecoverCluster(RecoveryDecisions.command(held, 7));
            assertThat(client.execute(recover.build()).getError()).isEmpty();
            assertThatThrownBy(() -> cluster.start("meta-1")).hasMessageContaining("founded twice");

            cluster.loseFolder("meta-1");
            cluster.start("meta-1");
            cluster.awaitReady();
            ClusterImage recovered = cluster.client("meta-1").image(true);
            assertThat(recovered.clusterId()).isEqualTo(held.clusterId());
            assertThat(recovered.databases())
                    .extracting(DatabaseInfo::name)
                    .containsExactly("before");
            cluster.stop("meta-1");
            cluster.start("meta-1");
        }
    }

    @Test
    void whatWouldLeaveTheOthersWithoutLeaderIsRefused() throws Exception {
        try (MetaCluster cluster = new MetaCluster(dir, 3).startAll()) {
            MetaClient client = cluster.client();
            await().atMost(PATIENCE).until(() -> client.image(true).rules() == MetaRules.KNOWN);
            cluster.stop("meta-3");
            assertThat(remove(client, "meta-2").getError())
                    .contains("no majority", "Start meta-3, or remove it first");
            assertThat(remove(client, "meta-9").getError())
                    .contains("There is no meta node meta-9");
            assertThat(add(client, "127.0.0.1:1").getError())
                    .contains("No meta node answers at 127.0.0.1:1");

            assertThat(remove(client, "meta-3").getError()).isEmpty();
            assertThat(remove(client, "meta-2").getError()).isEmpty();
            assertThat(remove(client, "meta-1").getError()).contains("is the last meta node");
            assertThat(metaNodes(client.image(true))).containsExactly("meta-1");
        }
    }

    private static ChangeMembersReply add(MetaClient client, String address)
            throws MetaUnavailableException {
        return client.changeMembers(ChangeMembersRequest.newBuilder().setAdd(address).build());
    }

    private static ChangeMembersReply remove(MetaClient client, String name)
            throws MetaUnavailableException {
        return client.changeMembers(ChangeMembersRequest.newBuilder().setRemove(name).build());
    }

    private static List<String> metaNodes(ClusterImage image) {
        return image.metaNodes().stream().map(MetaNodeInfo::name).toList();
    }
}
