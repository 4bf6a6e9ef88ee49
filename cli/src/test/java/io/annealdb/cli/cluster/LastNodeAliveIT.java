package io.annealdb.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.annealdb.cli.command.CommandLineRun;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * One data node of three is left, and no meta node. Each shard has two owners, so data-1 owns some
 * with data-2, some with data-3, and some not at all.
 */
@Tag("long")
class LastNodeAliveIT {
    private static final int WEEK = 7 * 24 * 3600;
    private static final int NEW_WEEK = 50 * WEEK;
    private static final Set<String> SHARED = Set.of("data-1", "data-2");
    private static final Set<String> FOREIGN = Set.of("data-2", "data-3");

    @TempDir private static Path dir;
    @AutoClose private static DevCluster cluster;

    private record Shard(String id, Set<String> owners) {}

    @BeforeAll
    static void twoOwnersAShard() throws Exception {
        cluster =
                DevCluster.start(
                        dir,
                        3,
                        1,
                        "--replication",
                        "2",
                        "--set",
                        "anti-entropy.check-interval=1s",
                        "--set",
                        "hinted-handoff.retry-max-interval=1s");
    }

    @Test
    void theLastNodeServesWhatItCanAndAllConvergesWhenTheOthersReturn() throws Exception {
        Ledger ledger = new Ledger();
        cluster.query(1, "", "CREATE DATABASE d");
        List<Shard> shards = new ArrayList<>();
        while (indexOf(SHARED, shards) < 0 || indexOf(FOREIGN, shards) < 0) {
            int from = shards.size() * WEEK;
            assertThat(from).as("where weeks lie: %s", shards).isLessThan(NEW_WEEK);
            ledger.write(cluster, 1, "d", "all", from, from + 100);
            shards = shards();
        }
        int shared = indexOf(SHARED, shards) * WEEK;
        int foreign = indexOf(FOREIGN, shards) * WEEK;
        cluster.kill("meta-1");
        cluster.kill("data-2");
        cluster.kill("data-3");

        ledger.write(cluster, 1, "d", "one", shared + 100, shared + 110);
        ledger.write(cluster, 1, "d", "any", shared + 110, shared + 120);
        ledger.write(cluster, 1, "d", "any", foreign + 100, foreign + 110);
        ledger.write(cluster, 1, "d", "any", NEW_WEEK, NEW_WEEK + 10);
        assertRefused("quorum", shared, "reached 1 of 2 owners needed: data-2: is away");
        assertRefused("one", foreign, "reached 0 of 1 owners needed");
        assertItAnswersWhatItHolds(shards);
        assertOperatorsAreTold();

        cluster.startNode("data-2");
        String data = cluster.dataAddress("data-1");
        String sharedShard = shards.get(shared / WEEK).id();
        CommandLineRun pair =
                cluster.run(
                        "repair",
                        "pair",
                        "data-1",
                        "data-2",
                        "--shard",
                        sharedShard,
                        "--data",
                        data);
        assertThat(pair.exitCode()).as(pair.toString()).isZero();
        CommandLineRun check = cluster.run("check", "--shard", sharedShard, "--data", data);
        assertThat(check.exitCode()).as(check.toString()).isZero();

        cluster.startNode("meta-1");
        cluster.startNode("data-3");
        Waiting.until(
                "all is delivered and equal",
                () -> cluster.run("check").exitCode() == 0 && cluster.hintsDelivered());
        for (int node = 1; node <= 3; node++) {
            ledger.assertHeldBy("data-" + node, query(node, "require=complete"));
        }
    }

    /** One for each week, in order. */
    private static List<Shard> shards() {
        List<Shard> shards = new ArrayList<>();
        for (JsonNode shard :
                cluster.run("shards", "--db", "d", "-o", "json").json().get("shards")) {
            Set<String> owners = new TreeSet<>();
            shard.get("owners").forEach(owner -> owners.add(owner.get("node").asText()));
            shards.add(new Shard(shard.get("id").asText(), owners));
        }
        return shards;
    }

    private static int indexOf(Set<String> owners, List<Shard> shards) {
        return shards.stream().map(Shard::owners).toList().indexOf(owners);
    }

    private static void assertRefused(String level, int at, String why) {
        String line = Ledger.line("refused", Ledger.time(at), 1);
        DevCluster.Reply reply = cluster.tryWrite(1, "d", level, line).orElseThrow();
        assertThat(reply.status()).as(reply.toString()).isEqualTo(503);
        assertThat(reply.body()).contains(why);
    }

    private static DevCluster.Reply query(int node, String... parameters) {
        return cluster.query(node, "d", Ledger.QUERY, parameters);
    }

    private static void assertItAnswersWhatItHolds(List<Shard> shards) {
        String foreign =
                shards.stream()
                        .filter(shard -> !shard.owners().contains("data-1"))
                        .map(Shard::id)
                        .collect(Collectors.joining(","));
        int own = (int) shards.stream().filter(s -> s.owners().contains("data-1")).count();
        DevCluster.Reply partly = query(1);
        int points = Ledger.read(partly).values().stream().mapToInt(held -> held.size()).sum();
        // What was refused at quorum is not undone, and may be there too.
        assertThat(points).isBetween(own * 100 + 20, own * 100 + 20 + 1);
        assertThat(partly.header("X-Anneal-Incomplete")).contains(foreign);
        assertThat(query(1, "require=complete").body()).contains("\"error\"");
    }

    private static void assertOperatorsAreTold() throws Exception {
        String data = cluster.dataAddress("data-1");
        CommandLineRun status = cluster.run("status", "--data", data, "-o", "json");
        assertThat(status.exitCode()).as(status.toString()).isZero();
        assertThat(status.json().at("/meta/leader").isNull()).isTrue();
        assertThat(status.json().get("nodes"))
                .extracting(node -> node.get("state").asText())
                .containsExactly("alive", "dead", "dead");
        CommandLineRun check = cluster.run("check", "--data", data, "-o", "json");
        assertThat(check.exitCode()).as(check.toString()).isEqualTo(1);
        assertThat(check.json().get("shards"))
                .allMatch(shard -> !shard.get("unreachable").isEmpty());
    }
}
