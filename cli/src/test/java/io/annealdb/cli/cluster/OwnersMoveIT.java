package io.annealdb.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A shard moves while it is written to, leaves a drained node, and loses a node for good. */
@Tag("long")
class OwnersMoveIT {
    private static final long FIRST_TIME = 1_700_000_000_000_000_000L;

    @TempDir private static Path dir;
    @AutoClose private DevCluster cluster;
    private final String store = dir.resolve("backups").toString();

    @Test
    void aShardThatMovesWhileItIsWrittenLosesNothingNorDoesOneOfARemovedNode() throws Exception {
        cluster = DevCluster.start(dir, 3, 1, "--replication", "2");
        cluster.query(1, "", "CREATE DATABASE moved");
        try (SteadyLoad load = new SteadyLoad(cluster, "moved", FIRST_TIME)) {
            load.awaitBatches(5);
            String shard = shard().get("id").asText();
            String from = owners().get(0);
            String stays = owners().get(1);
            String to =
                    List.of("data-1", "data-2", "data-3").stream()
                            .filter(node -> !owners().contains(node))
                            .findFirst()
                            .orElseThrow();
            cluster.must("shard", "move", shard, "--from", from, "--to", to, "--wait");
            long acknowledged = load.pointsWritten();
            cluster.must("backup", store);
            load.awaitBatches(5);
            load.stop();
            assertThat(load.refused()).isEmpty();
            assertThat(owners()).containsExactlyInAnyOrder(stays, to);
            Waiting.until("hints are delivered", cluster::hintsDelivered);
            assertThat(load.pointsHeldBy(number(stays))).isEqualTo(load.pointsWritten());
            assertThat(load.pointsHeldBy(number(to))).isEqualTo(load.pointsWritten());
            cluster.must("check", "--db", "moved");
            restore("early");
            assertThat(pointsOf("early")).isBetween(acknowledged, load.pointsWritten());
            cluster.query(1, "", "DROP DATABASE early");
            cluster.must("backup", store);
            Path left = cluster.folder(from).resolve("orphans").resolve(shard + ".1");
            Path old = cluster.folder(from).resolve("data/moved/autogen").resolve(shard);
            Waiting.until("the disk is free", () -> !Files.exists(old) && !Files.exists(left));

            cluster.must("node", "drain", stays, "--wait");
            assertThat(owners()).containsExactlyInAnyOrder(from, to);
            assertThat(cluster.must("backup", store, "--db", "moved").out())
                    .contains("of which 0 B are new");
            Waiting.until("it is shown", () -> cluster.must("status").out().contains("draining"));
            cluster.must("node", "drain", stays, "--stop");

            String lost = to.equals("data-1") ? from : to;
            cluster.kill(lost);
            assertThat(cluster.run("node", "remove", lost).exitCode()).isEqualTo(1);
            Waiting.until(
                    "it counts as dead and is removed",
                    () -> cluster.run("node", "remove", lost, "--accept-loss").exitCode() == 0);
            assertThat(underReplicated()).isEqualTo(1);
            cluster.must("rebalance", "--wait");
            assertThat(underReplicated()).isZero();
            assertThat(load.pointsHeldBy(number(stays))).isEqualTo(load.pointsWritten());
        }
    }

    private void restore(String name) {
        String state = dir.resolve("state.json").toString();
        cluster.must("restore", store, "--db", "moved", "--as", name, "--state", state);
    }

    private long pointsOf(String database) {
        return cluster.query(1, database, "SELECT count(v) FROM load")
                .json()
                .at("/results/0/series/0/values/0/1")
                .asLong();
    }

    private JsonNode shard() {
        return cluster.must("shards", "--db", "moved", "-o", "json").json().get("shards").get(0);
    }

    private List<String> owners() {
        List<String> owners = new ArrayList<>();
        shard().get("owners")
                .forEach(owner -> {
                    if (owner.get("state").asText().equals("serving")) {
                        owners.add(owner.get("node").asText());
                    }
                });
        return owners;
    }

    private int underReplicated() {
        return cluster.must("status", "-o", "json").json().at("/shards/underReplicated").asInt();
    }

    private static int number(String node) {
        return Integer.parseInt(node.substring("data-".length()));
    }
}
