package io.annealdb.cli.simulator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.annealdb.data.peer.NotOwnerException;
import io.annealdb.data.peer.RefusedException;
import io.annealdb.data.write.Consistency;
import io.annealdb.data.write.WriteOutcome;
import io.annealdb.image.ClusterImage;
import io.annealdb.image.ShardPlace;
import io.annealdb.points.FieldValue;
import io.annealdb.points.NodeId;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.ShardId;
import io.annealdb.points.Stamp;
import io.annealdb.query.exec.ColumnQuestion;
import io.annealdb.repair.job.JobState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Owners change (rules.md O1, O5), on real nodes in one thread. */
class MovedOwnersTest {
    private static final ColumnQuestion.Fields FIELDS = new ColumnQuestion.Fields("cpu");

    private final World world = new World(1);
    private final SimulatedCluster cluster =
            new SimulatedCluster(
                    world, Shape.ofClocks(2, Duration.ZERO, Duration.ZERO, Duration.ZERO));
    private ShardId shard;
    private SimulatedNode stays;
    private SimulatedNode goes;
    private SimulatedNode comes;
    private int written;
    private int moves;

    @BeforeEach
    void aShardOnTwoOfThreeNodes() {
        cluster.begin();
        assertThat(write(cluster.up().get(0), Consistency.ALL)).isTrue();
        ShardPlace place = cluster.shards().iterator().next();
        shard = place.shard().id();
        goes = cluster.owners(place).get(0);
        stays = cluster.owners(place).get(1);
        comes =
                cluster.up().stream()
                        .filter(node -> place.shard().owner(node.id()).isEmpty())
                        .findFirst()
                        .orElseThrow();
    }

    private void pass(int seconds) {
        world.events.pass(Duration.ofSeconds(seconds));
    }

    private CompletableFuture<WriteOutcome> submit(SimulatedNode through, Consistency level) {
        written++;
        return through.parts()
                .points()
                .submit(
                        SimulatedCluster.DATABASE,
                        null,
                        Rows.builder()
                                .add(
                                        SeriesKey.of("cpu", Map.of()),
                                        (SimulatedNode.DAWN.getEpochSecond() + written)
                                                * 1_000_000_000L,
                                        Stamp.NONE,
                                        Map.of("v", new FieldValue.IntegerValue(written)))
                                .build(),
                        level);
    }

    private boolean write(SimulatedNode through, Consistency level) {
        CompletableFuture<WriteOutcome> outcome = submit(through, level);
        pass(1);
        return outcome.join().equals(new WriteOutcome.Written(List.of(), 0));
    }

    private long move(Optional<SimulatedNode> from, Optional<SimulatedNode> to) {
        return cluster.repair
                .move(shard, from.map(SimulatedNode::id), to.map(SimulatedNode::id), ++moves)
                .orElseThrow();
    }

    private ShardPlace place() {
        return cluster.image().shard(shard).orElseThrow();
    }

    private List<NodeId> owners() {
        return ownersIn(cluster.image());
    }

    private List<NodeId> ownersIn(ClusterImage image) {
        return image.shard(shard).orElseThrow().shard().ownerNodes();
    }

    private void settles() {
        pass(30);
        assertThat(cluster.settled()).as(cluster.unsettled()).isTrue();
        assertThat(new OwnersAgree().broken(cluster)).isEmpty();
        assertThat(Contents.of(stays, shard)).hasSize(written);
    }

    @Test
    void aMovedShardHasAllThatWasWrittenMeanwhileAndTheOldCopyGoes() {
        long job = move(Optional.of(goes), Optional.of(comes));
        assertThat(write(stays, Consistency.ALL)).as("the new owner counts in no level").isTrue();
        CompletableFuture<WriteOutcome> underWay = submit(goes, Consistency.ALL);
        cluster.repair.run(job);
        assertThat(underWay.join()).isEqualTo(new WriteOutcome.Written(List.of(), 0));
        assertThat(cluster.repair.report(job).state()).isEqualTo(JobState.DONE);
        assertThat(owners()).containsExactlyInAnyOrder(stays.id(), comes.id());
        assertThat(place().shard().changesOwners()).isFalse();
        assertThat(write(goes, Consistency.ALL)).as("any node takes writes for it").isTrue();
        settles();
        assertThat(Contents.ifWhole(comes, shard)).hasSize(written);
        assertThat(goes.parts().calls().status().getShardsList())
                .as("its disk is free again: the owners have a certificate")
                .isEmpty();
    }

    /** Neither its image nor that of the owner it writes to was old when it began. */
    @Test
    void aCoordinatorThatKnowsTheOldOwnersAloneLeavesNothingOut() {
        goes.cutMeta(true);
        long job = move(Optional.empty(), Optional.of(comes));
        pass(1);
        assertThat(write(goes, Consistency.ONE)).isTrue();
        pass(5);
        assertThat(comes.parts().image().shard(shard)).isPresent();
        assertThat(Contents.of(comes, shard)).as("an owner that knew better told it").hasSize(1);
        goes.cutMeta(false);
        pass(30);
        cluster.repair.run(job);
        assertThat(owners()).hasSize(3);
        settles();
    }

    /** It had promised to hold no hint of that time: whoever held this one passes it on. */
    @Test
    void anOldWriteThatAnOwnerMayNotPassOnComesToTheNewOneAllTheSame() {
        goes.cutMeta(true);
        world.weather.cut(goes.id().value(), stays.id().value());
        assertThat(write(goes, Consistency.ONE)).isTrue();
        move(Optional.empty(), Optional.of(comes));
        pass(20);
        world.weather.cut(stays.id().value(), comes.id().value());
        world.weather.mend(goes.id().value(), stays.id().value());
        pass(40);
        assertThat(Contents.of(stays, shard)).hasSize(written);
        assertThat(stays.parts().calls().status().getHintsList())
                .allMatch(queue -> queue.getBytes() == 0);
        assertThat(stays.parts().calls().status().getDebtsList())
                .anyMatch(debt -> debt.getForNode() == comes.id().value());
        assertThat(Contents.of(comes, shard)).isEmpty();
        goes.cutMeta(false);
        pass(40);
        assertThat(Contents.of(comes, shard)).hasSize(1);
        assertThat(goes.parts().calls().status().getHintsList())
                .allMatch(queue -> queue.getBytes() == 0);
    }

    @Test
    void hintsFromBeforeAChangeOfOwnersDoNotHoldUpThoseFromAfterIt() {
        world.weather.cut(goes.id().value(), stays.id().value());
        submit(goes, Consistency.ONE);
        world.events.pass(Duration.ofMillis(50));
        move(Optional.empty(), Optional.of(comes));
        world.events.pass(Duration.ofMillis(50));
        submit(goes, Consistency.ONE);
        pass(20); // both wait in one segment
        world.weather.mend(goes.id().value(), stays.id().value());
        pass(40);
        assertThat(goes.parts().calls().status().getHintsList())
                .allMatch(queue -> queue.getBytes() == 0);
        assertThat(Contents.of(stays, shard)).hasSize(written);
        assertThat(Contents.of(comes, shard)).hasSize(2);
    }

    /** The last record of a move is in meta's log; no data node has heard of it. */
    @Test
    void aWriteWhoseCoordinatorHasNotHeardOfTheMoveGoesToTheNewOwners() {
        long job = move(Optional.of(goes), Optional.of(comes));
        List<CompletableFuture<WriteOutcome>> outcomes = new ArrayList<>();
        cluster.meta.watch(
                cluster.image().version(),
                image -> {
                    if (outcomes.isEmpty() && ownersIn(image).size() == 2) {
                        for (SimulatedNode coordinator : List.of(goes, stays, comes)) {
                            assertThat(ownersIn(coordinator.parts().image())).hasSize(3);
                        }
                        outcomes.add(submit(goes, Consistency.ALL));
                        outcomes.add(submit(stays, Consistency.ALL));
                        outcomes.add(submit(comes, Consistency.QUORUM));
                    }
                },
                lost -> {});
        cluster.repair.run(job);
        assertThat(owners()).containsExactlyInAnyOrder(stays.id(), comes.id());
        pass(1);
        assertThat(outcomes)
                .hasSize(3)
                .allSatisfy(outcome ->
                        assertThat(outcome.join())
                                .isEqualTo(new WriteOutcome.Written(List.of(), 0)));
        settles();
        assertThat(Contents.ifWhole(comes, shard)).hasSize(written);
    }

    @Test
    void aCopyThatIsNoneAnyMoreAnswersNoQueryThoughItsNodeHasNotHeardOfIt() {
        long job = move(Optional.of(goes), Optional.of(comes));
        pass(1);
        goes.cutMeta(true);
        cluster.repair.run(job);
        pass(1);
        CompletableFuture<WriteOutcome> outcome = submit(stays, Consistency.ALL);
        world.events.pass(Duration.ofMillis(100));
        assertThat(outcome.join()).isEqualTo(new WriteOutcome.Written(List.of(), 0));
        assertThat(goes.parts().image().shard(shard).orElseThrow().shard().owner(goes.id()))
                .as("the old owner takes itself for one")
                .isPresent();
        assertThat(ClusterQuery.everything(cluster, goes)).hasSize(written);
        assertThatThrownBy(() -> goes.parts().calls().ask(shard, FIELDS, false))
                .isInstanceOf(RefusedException.class)
                .hasMessageContaining("leaves");
        goes.cutMeta(false);
        assertThatThrownBy(() -> goes.parts().calls().ask(shard, FIELDS, false))
                .isInstanceOf(NotOwnerException.class);
        settles();
    }

    /** The hint of a write at {@code any} is all that there is of it. */
    @Test
    void hintsForAnOwnerThatIsNoneAnyMoreGoToThoseThatAre() {
        cluster.repair.run(move(Optional.of(stays), Optional.empty()));
        assertThat(owners()).containsExactly(goes.id());
        world.weather.cut(comes.id().value(), goes.id().value());
        assertThat(write(comes, Consistency.ANY)).isTrue();
        cluster.repair.run(move(Optional.of(goes), Optional.of(stays)));
        assertThat(owners()).containsExactly(stays.id());
        assertThat(Contents.of(stays, shard)).hasSize(written - 1);
        world.weather.calm();
        settles();
    }

    /** The digests of both copies are equal: they tell what was written. */
    @Test
    void aCopyThatHasRottenUnreadIsHealedBeforeTheOtherOneGoes() throws Exception {
        assertThat(write(comes, Consistency.ALL)).isTrue();
        stays.life().engine.shard(shard).orElseThrow().compactFully();
        String file = Storm.blockFiles(stays.disk(), place()).get(0);
        stays.disk().flipBit(file, 8 * (stays.disk().sizeOf(file) / 4));
        cluster.repair.run(move(Optional.of(goes), Optional.empty()));
        assertThat(owners()).containsExactly(stays.id());
        assertThat(Contents.ifWhole(stays, shard)).hasSize(written);
        settles();
    }

    @Test
    void aCancelledMoveLeavesTheOldOwnersAndTheNewCopyIsSetAside() throws Exception {
        long job = move(Optional.of(goes), Optional.of(comes));
        pass(1);
        assertThat(Contents.of(comes, shard)).isEmpty();
        cluster.repair.changeState(job, JobState.CANCELLED, "");
        cluster.repair.run(job);
        assertThat(owners()).containsExactlyInAnyOrder(stays.id(), goes.id());
        assertThat(write(comes, Consistency.ALL)).isTrue();
        settles();
    }

    @Test
    void anOwnerThatIsAwayKeepsItsShard() {
        goes.crash();
        long job = move(Optional.of(goes), Optional.of(comes));
        cluster.repair.run(job);
        assertThat(cluster.repair.report(job).state()).isEqualTo(JobState.FAILED);
        assertThat(cluster.repair.report(job).failure()).contains(goes + " did not answer");
        assertThat(owners()).containsExactlyInAnyOrder(stays.id(), goes.id());
        assertThat(place().shard().changesOwners()).isFalse();
    }
}
