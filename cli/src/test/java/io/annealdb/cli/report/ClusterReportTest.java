package io.annealdb.cli.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.data.report.ClusterReport;
import io.annealdb.data.report.NodeReport;
import io.annealdb.proto.DayWindowProto;
import io.annealdb.proto.PeerReply;
import io.annealdb.proto.RepairConfigProto;
import io.annealdb.proto.ShardHealthProto;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClusterReportTest {
    private static final Instant NOW = Instant.ofEpochMilli(100_000);

    private static ClusterReport report(ReportFixture cluster) {
        return ClusterReport.of(cluster.view(), "data-1", NOW);
    }

    private static ReportFixture differing() {
        return new ReportFixture()
                .holds(1, ShardHealthProto.WHOLE, 5)
                .holds(2, ShardHealthProto.WHOLE, 6)
                .holds(3, ShardHealthProto.WHOLE, 5);
    }

    private static List<String> problems(ReportFixture cluster) {
        return report(cluster).problems().stream().map(problem -> problem.advice().line()).toList();
    }

    @Test
    void aMetaNodeThatIsAwayIsNamedWithWhatToDo() {
        assertThat(problems(equal()))
                .containsExactly(
                        "meta-1, a meta node, does not answer: it has ended, hangs, or is cut off. Look at its log, and start it again on its machine. Only if its machine is lost for good: anneal meta remove meta-1. Next: systemctl restart anneal-meta");
        assertThat(problems(equal().says(PeerReply.newBuilder()))).isEmpty();
        assertThat(problems(equal().says(PeerReply.newBuilder().setLeaderless(true))))
                .containsExactly(
                        "meta-1: it has no contact to a leader: look at its log and its network."
                                + " Next: journalctl -u anneal-meta");
    }

    @Test
    void whatANodeSaysOfItselfKeepsItsCommand() {
        assertThat(
                        problems(
                                equal().says(PeerReply.newBuilder())
                                        .troubled(2, "its clock is off. Next: timedatectl")))
                .containsExactly("data-2: its clock is off. Next: timedatectl");
    }

    @Test
    void aProgramThatTellsNoVersionIsOlder() {
        ReportFixture cluster = equal().says(PeerReply.newBuilder().setVersion("9.1"));
        assertThat(report(cluster).status().nodes())
                .extracting(NodeReport::version)
                .containsExactly("older", "older", "older");
        assertThat(report(cluster).status().metaNodes())
                .extracting(NodeReport::version)
                .containsExactly("9.1");
    }

    @Test
    void lostCopiesAndDamagedOnesAreNamedApart() {
        ReportFixture cluster = new ReportFixture();
        List<ShardHealthProto> copies =
                List.of(ShardHealthProto.WHOLE, ShardHealthProto.MISSING, ShardHealthProto.DAMAGED);
        for (int node = 1; node <= 3; node++) {
            cluster.holds(node, copies.get(node - 1), 5).liveness(node, "alive");
        }
        assertThat(problems(cluster))
                .anySatisfy(problem -> assertThat(problem).startsWith("data-2 has lost copies"))
                .anySatisfy(problem ->
                        assertThat(problem)
                                .startsWith("data-3 has damaged files")
                                .contains("look at the disk"));
        assertThat(report(cluster).status().nodes())
                .extracting(NodeReport::copiesToRepair)
                .containsExactly(null, 1, 1);
    }

    @Test
    void noRepairIsAdvisedWhereNoCopyIsWhole() {
        ReportFixture cluster = new ReportFixture();
        for (int node = 1; node <= 3; node++) {
            ShardHealthProto copy = node == 1 ? ShardHealthProto.DAMAGED : ShardHealthProto.MISSING;
            cluster.holds(node, copy, 5).liveness(node, "alive");
        }
        assertThat(problems(cluster))
                .filteredOn(problem -> problem.contains("shard 7"))
                .singleElement()
                .asString()
                .startsWith("No owner has a whole copy of shard 7")
                .contains("repair start --shard 7 --accept-loss", "anneal restore")
                .endsWith("Next: anneal shards");
    }

    @Test
    void whyBackgroundRepairDoesNotRunIsSaid() {
        ReportFixture cluster = equal().says(PeerReply.newBuilder());
        assertThat(problems(cluster.repairing(RepairConfigProto.newBuilder())))
                .containsExactly(
                        "Background repair is switched off. Next: anneal repair config"
                                + " --enabled true");
        RepairConfigProto.Builder atNoon =
                RepairConfigProto.newBuilder()
                        .setEnabled(true)
                        .addWindows(
                                DayWindowProto.newBuilder().setStartMinute(720).setEndMinute(780));
        assertThat(problems(cluster.repairing(atNoon)))
                .containsExactly(
                        "Background repair waits for its window of the day. Next:"
                                + " anneal repair config");
    }

    private static ReportFixture equal() {
        ReportFixture cluster = new ReportFixture();
        for (int node = 1; node <= 3; node++) {
            cluster.holds(node, ShardHealthProto.WHOLE, 5).liveness(node, "alive");
        }
        return cluster;
    }

    @Test
    void otherRootsAreNoDifferenceUntilSomebodyHasFoundOne() {
        ClusterReport written = report(differing());
        long shard = written.shards().get(0).shard().id();
        assertThat(written.shards().get(0).health()).isEqualTo("changing");
        assertThat(written.status().shards().diverged()).isZero();

        ClusterReport found = report(differing().promised(shard, 160_000));
        assertThat(found.shards().get(0).health()).isEqualTo("diverged");
        assertThat(found.problems())
                .anySatisfy(problem -> {
                    assertThat(problem.text())
                            .contains("Owners differ in shard " + shard)
                            .contains("data-2 holds something else than most");
                    assertThat(problem.command())
                            .isEqualTo("anneal repair start --shard " + shard + " --wait");
                });
    }

    @Test
    void aNodeThatLivesAndGivesNoStatusIsATrouble() {
        ReportFixture cluster =
                new ReportFixture().says(PeerReply.newBuilder()).liveness(3, "alive");
        for (int node = 1; node <= 2; node++) {
            cluster.holds(node, ShardHealthProto.WHOLE, 5).liveness(node, "alive");
        }
        assertThat(problems(cluster))
                .singleElement()
                .asString()
                .startsWith("data-3 gives no status");
    }

    @Test
    void shardsWithoutALivingOwnerAreNamed() {
        ReportFixture cluster = new ReportFixture().liveness(1, "dead").liveness(2, "dead");
        assertThat(problems(cluster))
                .anyMatch(problem -> problem.startsWith("No owner of shard 7 answers"));
        cluster.holds(3, ShardHealthProto.WHOLE, 5).liveness(3, "alive");
        assertThat(problems(cluster)).noneMatch(problem -> problem.startsWith("No owner"));
    }

    @Test
    void manyLateShardsAreOneTrouble() {
        ReportFixture cluster = equal().says(PeerReply.newBuilder());
        for (int shard = 11; shard <= 30; shard++) {
            cluster.promised(shard, 1);
        }
        assertThat(problems(cluster))
                .singleElement()
                .asString()
                .contains("shard 18 and 12 more should be equal by now");
    }
}
