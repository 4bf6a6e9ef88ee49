package io.annealdb.image.decide;

import static io.annealdb.image.decide.Commands.createDatabase;
import static io.annealdb.image.decide.Commands.ensureGroups;
import static io.annealdb.image.decide.Commands.policy;
import static io.annealdb.image.decide.Commands.register;
import static io.annealdb.image.decide.Commands.setState;
import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.image.ClusterImage;
import io.annealdb.image.Owner;
import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.proto.AlterRetentionPolicy;
import io.annealdb.proto.DrainNode;
import io.annealdb.proto.MetaCommand;
import io.annealdb.proto.Rebalance;
import io.annealdb.proto.RepairStateProto;
import io.annealdb.proto.StartRepair;
import io.annealdb.repair.job.JobState;
import io.annealdb.repair.job.RepairJob;
import io.annealdb.repair.job.ShardRepair;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RelocationDecisionsTest {
    private static final List<Integer> ALL = List.of(1, 2, 3);

    private Commands cluster;
    private long seed;

    /** Three nodes, and three groups of one shard on two of them each. */
    @BeforeEach
    void threeShardsOnThreeNodes() {
        cluster = Commands.cluster(3);
        cluster.run(createDatabase("a", policy("autogen").setReplication(2)));
        for (int week = 0; week < 3; week++) {
            cluster.run(ensureGroups("a", "", week * 7 * Commands.DAY));
        }
        assertThat(owners()).containsExactly("1 2", "1 3", "2 3");
    }

    private List<String> owners() {
        return cluster.image.shards().stream()
                .map(place ->
                        place.shard().owners().stream()
                                .map(RelocationDecisionsTest::text)
                                .collect(Collectors.joining(" ")))
                .toList();
    }

    private static String text(Owner owner) {
        return switch (owner.state()) {
            case SERVING -> owner.node().toString();
            case FILLING -> "+" + owner.node();
            case LEAVING -> "-" + owner.node();
        };
    }

    private MetaCommand.Builder drain(int node, int successor, List<Integer> living) {
        return MetaCommand.newBuilder()
                .setDrainNode(
                        DrainNode.newBuilder()
                                .setNodeId(node)
                                .setSuccessor(successor)
                                .addAllLiving(living)
                                .setRate(5)
                                .setSeed(++seed));
    }

    private static MetaCommand.Builder stay(int node) {
        return MetaCommand.newBuilder()
                .setDrainNode(DrainNode.newBuilder().setNodeId(node).setStop(true));
    }

    private MetaCommand.Builder rebalance(List<Integer> living) {
        return MetaCommand.newBuilder()
                .setRebalance(Rebalance.newBuilder().addAllLiving(living).setSeed(++seed));
    }

    private boolean draining(int node) {
        return cluster.image.dataNode(new NodeId(node)).orElseThrow().draining();
    }

    @Test
    void aDrainedNodeGivesAllItsShardsAwayInOneJobAndGetsNoNewOnes() {
        MetaCommand.Builder drain = drain(1, 0, ALL);
        assertThat(cluster.run(drain).getRepairId()).isEqualTo(1);
        assertThat(owners()).containsExactly("-1 2 +3", "-1 +2 3", "2 3");
        RepairJob job = cluster.image.repair(1).orElseThrow();
        assertThat(job.shards()).hasSize(2);
        assertThat(job.order().rate()).isEqualTo(5);
        assertThat(cluster.run(drain).getRepairId()).as("the same command again").isEqualTo(1);
        cluster.run(ensureGroups("a", "", 21 * Commands.DAY));
        assertThat(owners().get(3)).isEqualTo("2 3");
        cluster.run(register("data-1", "folder-1"));
        assertThat(draining(1)).as("after a restart").isTrue();
        assertThat(ClusterImage.fromProto(cluster.image.toProto())).isEqualTo(cluster.image);
    }

    @Test
    void aNodeThatStaysAfterAllKeepsWhatIsNotGoneYet() {
        cluster.run(drain(1, 0, ALL));
        assertThat(cluster.error(stay(1))).isEmpty();
        assertThat(draining(1)).isFalse();
        assertThat(owners()).containsExactly("1 2", "1 3", "2 3");
        assertThat(cluster.image.repair(1).orElseThrow().state()).isEqualTo(JobState.CANCELLED);
    }

    @Test
    void aJobThatCouldNotMoveAllSaysOfHowMany() {
        cluster.run(drain(1, 0, ALL));
        cluster.run(setState(1, RepairStateProto.RUNNING));
        cluster.run(setState(1, RepairStateProto.DONE));
        RepairJob job = cluster.image.repair(1).orElseThrow();
        assertThat(job.state()).isEqualTo(JobState.FAILED);
        assertThat(job.failure()).contains("2 of 2 shards stay");
        assertThat(draining(1)).as("the next drain goes on").isTrue();
        assertThat(cluster.run(drain(1, 0, ALL)).getRepairId()).isEqualTo(2);
    }

    @Test
    void nothingChangesIfAShardHasNowhereToGo() {
        assertThat(cluster.error(drain(1, 0, List.of(1, 2))))
                .contains("1 shards of data-1 have no other node to go to");
        assertThat(draining(1)).isFalse();
        assertThat(cluster.error(drain(1, 0, List.of(2, 3)))).contains("data-1 is dead");
        assertThat(cluster.error(drain(9, 0, ALL))).contains("node not found");
        assertThat(owners()).containsExactly("1 2", "1 3", "2 3");
    }

    @Test
    void aNodeIsReplacedByOneThatLivesAndStays() {
        cluster.run(register("data-4", "folder-4"));
        assertThat(cluster.error(drain(1, 4, ALL))).contains("data-4 is dead");
        assertThat(cluster.error(drain(1, 1, ALL))).contains("cannot replace itself");
        cluster.run(drain(1, 4, List.of(1, 2, 3, 4)));
        assertThat(owners()).containsExactly("-1 2 +4", "-1 3 +4", "2 3");
        assertThat(cluster.error(drain(2, 1, ALL))).contains("part of r-1");
        cluster.run(setState(1, RepairStateProto.CANCELLED));
        assertThat(cluster.error(drain(2, 1, ALL))).contains("data-1 is being drained");
    }

    @Test
    void aNewNodeGetsItsShareAndTheDryRunSaysWhich() {
        cluster.run(register("data-4", "folder-4"));
        List<Integer> living = List.of(1, 2, 3, 4);
        Rebalance nodes = rebalance(living).getRebalance();
        assertThat(RelocationDecisions.balance(cluster.image, nodes)).hasSize(1);
        cluster.run(rebalance(living));
        assertThat(owners()).containsExactly("1 2", "1 3", "2 -3 +4");
        assertThat(RelocationDecisions.balance(cluster.image, nodes))
                .as("shards under way stay")
                .isEmpty();
        assertThat(cluster.run(rebalance(living)).getRepairId()).isZero();
    }

    @Test
    void aNodeThatRefusesWritesGetsNothingButMayGive() {
        cluster.run(Commands.raiseRules());
        cluster.run(register("data-4", "folder-4"));
        MetaCommand.Builder toFull = rebalance(List.of(1, 2, 3, 4));
        toFull.getRebalanceBuilder().addFull(4);
        assertThat(cluster.run(toFull).getRepairId()).isZero();

        Rebalance fromFull =
                rebalance(List.of(1, 2, 3, 4)).getRebalanceBuilder().addFull(3).build();
        assertThat(RelocationDecisions.balance(cluster.image, fromFull))
                .extracting(move -> move.from().orElseThrow().value())
                .containsExactly(3);

        MetaCommand.Builder replace = drain(1, 4, List.of(1, 2, 3, 4));
        replace.getDrainNodeBuilder().addFull(4);
        assertThat(cluster.error(replace)).contains("data-4 refuses writes");

        MetaCommand.Builder drain = drain(1, 0, List.of(1, 2, 3, 4));
        drain.getDrainNodeBuilder().addFull(4);
        cluster.run(drain);
        assertThat(owners()).containsExactly("-1 2 +3", "-1 +2 3", "2 3");
    }

    private void wantOneCopy() {
        cluster.run(Commands.raiseRules());
        cluster.run(
                MetaCommand.newBuilder()
                        .setAlterRetentionPolicy(
                                AlterRetentionPolicy.newBuilder()
                                        .setDatabase("a")
                                        .setPolicy(policy("autogen").setReplication(1))));
    }

    @Test
    void extraCopiesGoOnlyOnRequest() {
        wantOneCopy();
        assertThat(cluster.run(rebalance(ALL)).getRepairId()).isZero();

        MetaCommand.Builder trimming = rebalance(ALL);
        trimming.getRebalanceBuilder().setRemoveExtra(true);
        cluster.run(trimming);
        assertThat(owners()).containsExactly("1 -2", "1 -3", "2 -3");
    }

    @Test
    void noCopyIsExtraBesideOneOfADeadNode() {
        wantOneCopy();
        MetaCommand.Builder trimming = rebalance(List.of(1, 2));
        trimming.getRebalanceBuilder().setRemoveExtra(true);
        cluster.run(trimming);
        assertThat(owners()).containsExactly("1 -2", "1 3", "2 3");
    }

    @Test
    void aDrainRemovesAnExtraCopyThatHasNowhereToGo() {
        wantOneCopy();
        cluster.run(drain(1, 0, List.of(1, 2)));
        assertThat(owners()).containsExactly("-1 2", "-1 +2 3", "2 3");
    }

    @Test
    void aShardThatHasMovedMayBeRepairedWhileOthersMove() {
        cluster.run(Commands.raiseRules());
        cluster.run(drain(1, 0, ALL));
        cluster.run(setState(1, RepairStateProto.RUNNING));
        ShardRepair first = cluster.image.repair(1).orElseThrow().shards().get(0);
        List<NodeId> all = ALL.stream().map(NodeId::new).toList();
        cluster.run(Commands.record(1, first.withEqual(all).certified(0, ""), 0));

        assertThat(HeldByJobs.shards(cluster.image)).containsExactly(new ShardId(2));
        assertThat(cluster.error(repair(2))).contains("part of r-1");
        assertThat(cluster.run(repair(1)).getRepairId()).isEqualTo(2);
        assertThat(cluster.image.repair(1).orElseThrow().state()).isEqualTo(JobState.RUNNING);
        assertThat(cluster.error(repair(1))).contains("part of r-2");
    }

    private MetaCommand.Builder repair(long shard) {
        return MetaCommand.newBuilder()
                .setStartRepair(StartRepair.newBuilder().setShardId(shard).setSeed(++seed));
    }
}
