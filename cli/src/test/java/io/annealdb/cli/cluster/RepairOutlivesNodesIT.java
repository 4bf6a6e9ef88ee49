package io.annealdb.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.annealdb.cli.command.CommandLineRun;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Who takes part in a repair is killed while it runs. */
@Tag("long")
class RepairOutlivesNodesIT {
    private static final int LACKING = 16_000;
    private static final String SLOW = "16KB/s";

    /** Two seconds' worth at that rate, before it is packed; a row is 24 bytes. */
    private static final int UNDER_WAY_MAX = 2 * 16_000 / 24;

    @TempDir private Path dir;
    @AutoClose private DevCluster cluster;

    @Test
    void aRepairOutlivesItsSuccessorItsSourceAndItsCoordinator() throws Exception {
        cluster = DevCluster.startUnhealing(dir, 3, 3);
        Ledger ledger = new Ledger();
        cluster.query(1, "", "CREATE DATABASE killed");
        ledger.write(cluster, 1, "killed", "all", 0, 1000);
        cluster.kill("data-3");
        ledger.write(cluster, 1, "killed", "quorum", 1000, 1000 + LACKING);
        cluster.startNode("data-3");

        String first = startSlowly("killed");
        awaitMidHop(first, "data-2", "data-3");
        cluster.kill("data-3");
        assertDoneWithout("data-3", awaitEnd(first));
        cluster.startNode("data-3");
        int lacking = ledger.size() - Ledger.pointsHeld(cluster, 3, "killed");
        assertThat(lacking).as("what came before the kill has stayed").isBetween(1, LACKING - 1);

        String second = startSlowly("killed");
        awaitMidHop(second, "data-2", "data-3");
        cluster.kill("data-2");
        awaitMidHop(second, "data-1", "data-3");
        String leader = cluster.metaLeader();
        cluster.kill(leader);
        JsonNode report = awaitEnd(second);
        assertDoneWithout("data-2", report);
        ledger.assertIsExactly("data-3", Ledger.local(cluster, 3, "killed"));
        assertThat(pointsSent(report))
                .as("what was lacking, and what was under way to data-3 when two nodes were killed")
                .isLessThanOrEqualTo(lacking + 2 * UNDER_WAY_MAX);

        cluster.startNode("data-2");
        cluster.startNode(leader);
        CommandLineRun last = cluster.repair("killed", "--wait");
        assertThat(last.exitCode()).as(last.toString()).isZero();
        assertThat(pointsSent(last.json())).isZero();
        ledger.assertIsExactlyHeldByAll(cluster, "killed");
    }

    private String startSlowly(String database) {
        CommandLineRun started = cluster.repair(database, "--start-node", "data-2", "--rate", SLOW);
        assertThat(started.exitCode()).as(started.toString()).isZero();
        return started.json().get("id").asText();
    }

    /** What counts as sent may still be under way: so this waits until data-3 has stored more. */
    private void awaitMidHop(String job, String from, String to) {
        Waiting.until("rows go from " + from + " to " + to, () -> isMidHop(job, from, to));
        int held = Ledger.pointsHeld(cluster, 3, "killed");
        Waiting.until("data-3 stores them", () -> Ledger.pointsHeld(cluster, 3, "killed") > held);
    }

    private static long pointsSent(JsonNode report) {
        return report.at("/totals/pointsSent").asLong();
    }

    private boolean isMidHop(String job, String from, String to) {
        CommandLineRun shown = cluster.run("repair", "show", job, "-o", "json");
        if (shown.exitCode() != 0) {
            return false;
        }
        assertThat(shown.json().get("state").asText()).as(shown.out()).isIn("queued", "running");
        for (JsonNode hop : shown.json().get("shards").get(0).get("hops")) {
            if (hop.get("from").asText().equals(from)
                    && hop.get("to").asText().equals(to)
                    && hop.get("state").asText().equals("streaming")
                    && hop.get("pointsSent").asLong() > 0) {
                return true;
            }
        }
        return false;
    }

    private JsonNode awaitEnd(String job) {
        Waiting.until(job + " ends", () -> state(job).equals("done"));
        return cluster.run("repair", "show", job, "-o", "json").json();
    }

    private String state(String job) {
        CommandLineRun shown = cluster.run("repair", "show", job, "-o", "json");
        return shown.exitCode() == 0 ? shown.json().get("state").asText() : "";
    }

    private static void assertDoneWithout(String absent, JsonNode report) {
        JsonNode shard = report.get("shards").get(0);
        assertThat(shard.get("certified").asBoolean()).as(report.toString()).isFalse();
        assertThat(shard.get("absent")).as(report.toString()).hasSize(1);
        assertThat(shard.get("absent").get(0).asText()).isEqualTo(absent);
    }
}
