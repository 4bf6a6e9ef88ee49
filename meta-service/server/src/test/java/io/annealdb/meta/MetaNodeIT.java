package io.annealdb.meta;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.annealdb.image.ClusterImage;
import io.annealdb.image.DatabaseInfo;
import io.annealdb.image.ShardGroupInfo;
import io.annealdb.image.decide.MetaRules;
import io.annealdb.image.decide.RecoveryDecisions;
import io.annealdb.image.history.HistoryCodec;
import io.annealdb.image.repair.RepairConfig;
import io.annealdb.meta.client.ImageFollower;
import io.annealdb.meta.client.MetaClient;
import io.annealdb.meta.client.MetaUnavailableException;
import io.annealdb.proto.CreateDatabase;
import io.annealdb.proto.EnsureGroups;
import io.annealdb.proto.HeartbeatRequest;
import io.annealdb.proto.MetaCommand;
import io.annealdb.proto.RegisterDataNode;
import io.annealdb.proto.RetentionPolicySpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real meta nodes, real Raft, real gRPC. */
class MetaNodeIT {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    @TempDir private Path dir;

    private static List<String> names(ClusterImage image) {
        return image.databases().stream().map(DatabaseInfo::name).toList();
    }

    @Test
    void aSingleNodeLeadsItself() throws Exception {
        try (MetaCluster cluster = new MetaCluster(dir, 1).startAll()) {
            MetaClient client = cluster.client();
            assertThat(client.execute(MetaCluster.createDatabase("cpu")).getError()).isEmpty();
            assertThat(names(client.image(true))).containsExactly("cpu");
            assertThat(client.status().getLeader()).isEqualTo("meta-1");
            assertThat(client.image(true).metaNodes()).hasSize(1);
            assertThat(cluster.metrics("meta-1").meter("meta.raft.applies").getCount())
                    .isGreaterThan(1);
        }
    }

    @Test
    void aFollowerTakesCommandsAndReadsLinearizably() throws Exception {
        try (MetaCluster cluster = new MetaCluster(dir, 3).startAll()) {
            List<MetaClient> clients =
                    List.of(
                            cluster.client("meta-1"),
                            cluster.client("meta-2"),
                            cluster.client("meta-3"));
            List<String> made = new ArrayList<>();
            for (int i = 0; i < 12; i++) {
                String name = "db" + i;
                clients.get(i % 3).execute(MetaCluster.createDatabase(name));
                made.add(name);
                assertThat(names(clients.get((i + 1) % 3).image(true))).isEqualTo(made);
            }
            await("all know the newest rules, so these hold")
                    .atMost(PATIENCE)
                    .until(() -> clients.get(0).image(true).rules() == MetaRules.KNOWN);
            await().atMost(PATIENCE)
                    .until(() ->
                            clients.stream()
                                    .allMatch(client -> leaderKnown(client, cluster.leader())));
        }
    }

    private static boolean leaderKnown(MetaClient client, String leader) {
        try {
            return client.status().getLeader().equals(leader);
        } catch (Exception e) {
            return false;
        }
    }

    @Test
    void aChangeOfLeaderLosesNoAcknowledgedDatabase() throws Exception {
        try (MetaCluster cluster = new MetaCluster(dir, 3).startAll()) {
            MetaClient client = cluster.client();
            ConcurrentLinkedQueue<String> acknowledged = new ConcurrentLinkedQueue<>();
            AtomicBoolean over = new AtomicBoolean();
            Thread writer =
                    new Thread(() -> {
                        for (int i = 0; !over.get(); i++) {
                            try {
                                String name = "db" + i;
                                if (client.execute(MetaCluster.createDatabase(name))
                                        .getError()
                                        .isEmpty()) {
                                    acknowledged.add(name);
                                }
                            } catch (Exception e) {
                                // not acknowledged
                            }
                        }
                    });
            writer.start();
            for (int round = 0; round < 2; round++) {
                int before = acknowledged.size();
                await().atMost(PATIENCE).until(() -> acknowledged.size() > before + 5);
                String leader = cluster.leader();
                cluster.stop(leader);
                int after = acknowledged.size();
                await().atMost(PATIENCE).until(() -> acknowledged.size() > after + 5);
                cluster.start(leader);
                cluster.awaitReady();
            }
            over.set(true);
            writer.join();
            assertThat(names(client.image(true))).containsAll(acknowledged);
        }
    }

    @Test
    void aRestartBringsEverythingBack() throws Exception {
        String id;
        try (MetaCluster cluster = new MetaCluster(dir, 3).startAll()) {
            MetaClient client = cluster.client();
            for (int i = 0; i < 5; i++) {
                client.execute(MetaCluster.createDatabase("db" + i));
            }
            id = client.image(true).clusterId();
            cluster.stopAll();
            cluster.startAll();
            ClusterImage image = client.image(true);
            assertThat(image.clusterId()).isEqualTo(id).hasSize(16);
            assertThat(names(image)).hasSize(5);
            assertThat(Files.readString(dir.resolve("meta-2/meta.id"))).contains("cluster " + id);
        }
    }

    @Test
    void aFollowerOfImagesSeesEachChangeAlsoAcrossALeadersDeath() throws Exception {
        try (MetaCluster cluster = new MetaCluster(dir, 3).startAll();
                ThreadScheduler scheduler = new ThreadScheduler()) {
            ConcurrentLinkedQueue<ClusterImage> seen = new ConcurrentLinkedQueue<>();
            ImageFollower follower = new ImageFollower(cluster.client(), scheduler, 0, seen::add);
            follower.start();
            MetaClient client = cluster.client();
            client.execute(MetaCluster.createDatabase("before"));
            await().atMost(PATIENCE)
                    .until(() -> seen.stream().anyMatch(i -> i.database("before").isPresent()));
            cluster.stop(cluster.leader());
            cluster.leader();
            client.execute(MetaCluster.createDatabase("after"));
            await().atMost(PATIENCE)
                    .until(() -> seen.stream().anyMatch(i -> i.database("after").isPresent()));
            follower.close();
            List<Long> versions = seen.stream().map(ClusterImage::version).toList();
            assertThat(versions).isSorted().doesNotHaveDuplicates();
        }
    }

    private static List<ShardGroupInfo> groups(MetaClient client) throws IOException {
        return client.image(true).policy("short", null).orElseThrow().groups();
    }

    @Test
    void theLeaderMakesTheNextGroupsAndDropsThePast() throws Exception {
        try (MetaCluster cluster = new MetaCluster(dir, 1).startAll()) {
            MetaClient client = cluster.client();
            client.execute(
                    MetaCommand.newBuilder()
                            .setRegisterDataNode(RegisterDataNode.newBuilder().setName("data-1"))
                            .build());
            client.execute(
                    MetaCommand.newBuilder()
                            .setCreateDatabase(
                                    CreateDatabase.newBuilder()
                                            .setName("short")
                                            .setPolicy(
                                                    RetentionPolicySpec.newBuilder()
                                                            .setDuration(3_600_000_000_000L * 24)))
                            .build());
            long now = Instant.now().toEpochMilli() * 1_000_000;
            client.execute(
                    MetaCommand.newBuilder()
                            .setEnsureGroups(
                                    EnsureGroups.newBuilder().setDatabase("short").addTimes(now))
                            .build());
            ShardGroupInfo first = groups(client).get(0);
            cluster.setClockAhead(
                    Duration.ofNanos(first.range().end() - now).minus(Duration.ofMinutes(10)));
            await().atMost(PATIENCE).until(() -> groups(client).size() == 2);
            assertThat(groups(client).get(1).range().start()).isEqualTo(first.range().end());
            cluster.setClockAhead(Duration.ofDays(3));
            await("the data node's clock says that it is past, too")
                    .atMost(PATIENCE)
                    .until(() -> {
                        client.heartbeat(
                                beat(client.image(true)).toBuilder()
                                        .setWallClock(
                                                Instant.now()
                                                        .plus(Duration.ofDays(3))
                                                        .toEpochMilli())
                                        .build());
                        return groups(client).isEmpty();
                    });
        }
    }

    private static HeartbeatRequest beat(ClusterImage known) {
        return HeartbeatRequest.newBuilder()
                .setNodeId(1)
                .setIncarnation(1)
                .setKnown(HistoryCodec.encode(known.point()))
                .build();
    }

    @Test
    void anOldCopyOfTheFolderDecidesNothingUntilItIsRecovered() throws Exception {
        try (MetaCluster cluster = new MetaCluster(dir, 1).startAll()) {
            MetaClient client = cluster.client();
            client.execute(
                    MetaCommand.newBuilder()
                            .setRegisterDataNode(RegisterDataNode.newBuilder().setName("data-1"))
                            .build());
            await().atMost(PATIENCE).until(() -> client.image(true).rules() == MetaRules.KNOWN);
            cluster.stopAll();
            cluster.copyFolder("meta-1", "copy");
            cluster.startAll();
            client.heartbeat(beat(client.image(true)));
            client.execute(MetaCluster.createDatabase("since"));
            ClusterImage known = client.image(true);
            cluster.stopAll();
            cluster.copyFolder("copy", "meta-1");
            cluster.startAll();

            await().atMost(PATIENCE)
                    .until(() -> {
                        client.heartbeat(beat(known));
                        return client.status().getDoubt().contains("anneal meta recover");
                    });
            assertThatThrownBy(() -> client.execute(MetaCluster.createDatabase("other")))
                    .isInstanceOf(MetaUnavailableException.class)
                    .hasMessageContaining("anneal meta recover");
            assertThat(names(client.image(true))).isEmpty();

            client.execute(
                    MetaCommand.newBuilder()
                            .setRecoverCluster(RecoveryDecisions.command(known, 7))
                            .build());
            client.execute(MetaCluster.createDatabase("other"));
            assertThat(names(client.image(true))).containsExactly("since", "other");
        }
    }

    @Test
    void whatKeepsANodeFromStartingIsSaidInOneLine() throws Exception {
        try (MetaCluster cluster = new MetaCluster(dir, 1).startAll()) {
            MetaNodeConfig running = cluster.config("meta-1");
            assertRefused(running, cluster, "is in use by a running meta node");
            Path other = dir.resolve("other");
            assertRefused(
                    moved(running, other, running.operatorBind(), ":0"),
                    cluster,
                    "cannot listen on " + running.operatorBind());
            assertRefused(
                    moved(running, other, ":0", running.raftBind()),
                    cluster,
                    "cannot listen on " + running.raftBind());
            cluster.stopAll();
            MetaNodeConfig renamed =
                    new MetaNodeConfig(
                            "meta-9",
                            running.dir(),
                            ":0",
                            ":0",
                            List.of(new MetaPeer("meta-9", "localhost:1", "localhost:2")),
                            0,
                            RepairConfig.DEFAULT,
                            Duration.ofHours(24));
            assertRefused(renamed, cluster, "is that of meta node meta-1, not of meta-9");
            cluster.startAll();
        }
    }

    private static MetaNodeConfig moved(
            MetaNodeConfig config, Path dir, String operatorBind, String raftBind) {
        return new MetaNodeConfig(
                config.name(),
                dir,
                operatorBind,
                raftBind,
                config.peers(),
                0,
                RepairConfig.DEFAULT,
                Duration.ofHours(24));
    }

    private static void assertRefused(MetaNodeConfig config, MetaCluster cluster, String why) {
        assertThatThrownBy(() -> MetaNode.start(config, cluster.seams("refused")).close())
                .isInstanceOf(IOException.class)
                .hasMessageContaining(why)
                .hasMessageNotContaining("\n");
    }

    @Test
    void nobodyElseMayOpenTheFilesOfANode() throws Exception {
        try (MetaCluster cluster = new MetaCluster(dir, 1).startAll()) {
            Path folder = dir.resolve("meta-1");
            assertThat(openToOthers(folder)).isEmpty();
            cluster.stop("meta-1");
            try (Stream<Path> all = Files.walk(folder)) {
                for (Path each : all.toList()) {
                    Files.setPosixFilePermissions(
                            each, PosixFilePermissions.fromString("rwxr-xr-x"));
                }
            }
            cluster.start("meta-1");
            assertThat(openToOthers(folder)).isEmpty();
        }
    }

    /** Ratis makes files that all may read, in a folder that nobody else may enter. */
    private static List<Path> openToOthers(Path folder) throws IOException {
        List<Path> open = new ArrayList<>();
        try (Stream<Path> entries = Files.list(folder)) {
            for (Path each : entries.toList()) {
                try {
                    if (!PosixFilePermissions.toString(Files.getPosixFilePermissions(each))
                            .endsWith("------")) {
                        open.add(each);
                    }
                } catch (NoSuchFileException e) {
                    // It was the next version of another file, and has taken its place.
                }
            }
        }
        return open;
    }
}
