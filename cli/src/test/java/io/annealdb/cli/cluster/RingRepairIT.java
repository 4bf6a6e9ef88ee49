package io.annealdb.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.annealdb.cli.command.CommandLineRun;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What a node misses it misses for good, until somebody asks for a ring. There is one meta node: of
 * several another one may come to lead on a busy machine, and a hop that it begins anew counts
 * twice.
 */
@Tag("long")
class RingRepairIT {
    @TempDir private static Path dir;
    @AutoClose private static DevCluster cluster;

    @BeforeAll
    static void neitherHintsNorBackgroundRepair() throws Exception {
        cluster = DevCluster.startUnhealing(dir, 3, 1);
    }

    @Test
    void oneRingMendsThreeReplicasThatEachLackSomethingElse() throws Exception {
        Ledger ledger = new Ledger();
        cluster.query(1, "", "CREATE DATABASE diverged");
        ledger.write(cluster, 1, "diverged", "all", 0, 1000);
        for (int away = 1; away <= 3; away++) {
            cluster.kill("data-" + away);
            int from = away * 1000;
            ledger.write(cluster, away % 3 + 1, "diverged", "quorum", from, from + 50 * away);
            cluster.startNode("data-" + away);
        }
        CommandLineRun before = cluster.run("check", "--db", "diverged", "-o", "json");
        assertThat(before.exitCode()).as(before.toString()).isEqualTo(3);
        CommandLineRun plan = cluster.repair("diverged", "--dry-run", "--start-node", "data-1");
        assertThat(plan.exitCode()).as(plan.toString()).isZero();

        CommandLineRun repair =
                cluster.repair(
                        "diverged",
                        "--wait",
                        "--start-node",
                        "data-1",
                        "--plan",
                        plan.json().get("plan").asText());

        assertThat(repair.exitCode()).as(repair.toString()).isZero();
        JsonNode shard = repair.json().get("shards").get(0);
        assertThat(shard.get("certified").asBoolean()).isTrue();
        assertThat(shard.get("hops")).hasSize(4);
        assertThat(hopByHop(shard)).isEqualTo(hopByHop(plan.json().get("shards").get(0)));
        assertThat(pointsSent(repair.json()))
                .as("each point once to each node that lacked it")
                .isEqualTo(50 + 100 + 150);
        ledger.assertIsExactlyHeldByAll(cluster, "diverged");
        CommandLineRun again = cluster.repair("diverged", "--wait");
        assertThat(again.exitCode()).as(again.toString()).isZero();
        assertThat(again.json().get("totals").get("hops").asInt()).as("hops that ran").isZero();
    }

    @Test
    void aDifferenceIsFoundInAShardThatIsWrittenToMeanwhile() throws Exception {
        Ledger ledger = new Ledger();
        cluster.query(1, "", "CREATE DATABASE busy");
        ledger.write(cluster, 1, "busy", "all", 0, 100);
        cluster.kill("data-3");
        ledger.write(cluster, 1, "busy", "quorum", 100, 150);
        cluster.startNode("data-3");

        FutureTask<CommandLineRun> check =
                new FutureTask<>(() -> cluster.run("check", "--db", "busy"));
        new Thread(check).start();
        for (int next = 150; !check.isDone(); next++) {
            ledger.write(cluster, 1, "busy", "quorum", next, next + 1);
        }

        assertThat(check.get().exitCode()).as(check.get().toString()).isEqualTo(3);
    }

    /** Points and bytes of payload, hop by hop. */
    private static List<String> hopByHop(JsonNode shard) {
        List<String> sent = new ArrayList<>();
        shard.get("hops")
                .forEach(hop -> sent.add(hop.get("pointsSent") + " in " + hop.get("payloadBytes")));
        return sent;
    }

    @Test
    void aRingHealsAShardThatIsWrittenToWithoutAFailedWrite() throws Exception {
        Ledger ledger = new Ledger();
        cluster.query(1, "", "CREATE DATABASE hot");
        ledger.write(cluster, 1, "hot", "all", 0, 1000);
        cluster.kill("data-3");
        ledger.write(cluster, 1, "hot", "quorum", 1000, 1100);
        cluster.startNode("data-3");
        assertThat(Ledger.pointsHeld(cluster, 3, "hot")).isEqualTo(1000);
        try (SteadyLoad load = new SteadyLoad(cluster, "hot", Ledger.time(1100))) {
            load.awaitBatches(10);

            CommandLineRun repair = cluster.repair("hot", "--wait");

            ledger.assertIsExactly("data-3", Ledger.local(cluster, 3, "hot"));
            load.awaitBatches(10);
            load.stop();
            assertThat(load.refused()).isEmpty();
            assertThat(repair.exitCode()).as(repair.toString()).isZero();
            CommandLineRun last = cluster.repair("hot", "--wait");
            assertThat(last.exitCode()).as(last.toString()).isZero();
            for (int node = 1; node <= 3; node++) {
                assertThat(load.pointsHeldBy(node)).isEqualTo(load.pointsWritten());
            }
        }
        ledger.assertIsExactlyHeldByAll(cluster, "hot");
    }

    private static long pointsSent(JsonNode report) {
        return report.get("totals").get("pointsSent").asLong();
    }
}
