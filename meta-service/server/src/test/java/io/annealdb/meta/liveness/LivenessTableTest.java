package io.annealdb.meta.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.image.ClusterImage;
import io.annealdb.image.decide.Decisions;
import io.annealdb.points.NodeId;
import io.annealdb.points.time.FrozenTime;
import io.annealdb.proto.DebtProto;
import io.annealdb.proto.HeartbeatRequest;
import io.annealdb.proto.HintQueueProto;
import io.annealdb.proto.MetaCommand;
import io.annealdb.proto.NodeLivenessProto;
import io.annealdb.proto.RegisterDataNode;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Test;

class LivenessTableTest {
    private static final NodeId ONE = new NodeId(1);
    private static final NodeId TWO = new NodeId(2);

    private long millis = 1_000_000;
    private final InstantSource clock = () -> Instant.ofEpochMilli(millis);
    private final LivenessTable table = new LivenessTable(clock);
    private final ClusterImage image = twoNodes();

    private static ClusterImage twoNodes() {
        ClusterImage image = ClusterImage.EMPTY;
        for (String name : new String[] {"data-1", "data-2"}) {
            MetaCommand register =
                    MetaCommand.newBuilder()
                            .setRegisterDataNode(RegisterDataNode.newBuilder().setName(name))
                            .build();
            image = image.apply(Decisions.decide(image, register).records());
        }
        return image;
    }

    private static HeartbeatRequest.Builder beat(NodeId node, int incarnation) {
        return HeartbeatRequest.newBuilder().setNodeId(node.value()).setIncarnation(incarnation);
    }

    @Test
    void silenceMakesANodeSuspectAfterThreeSecondsAndDeadAfterTen() {
        table.heard(beat(ONE, 1).build());
        millis += 2_999;
        assertThat(table.stateOf(ONE)).isEqualTo(Liveness.ALIVE);
        millis += 1;
        assertThat(table.stateOf(ONE)).isEqualTo(Liveness.SUSPECT);
        millis += 6_999;
        assertThat(table.stateOf(ONE)).isEqualTo(Liveness.SUSPECT);
        millis += 1;
        assertThat(table.stateOf(ONE)).isEqualTo(Liveness.DEAD);
        table.heard(beat(ONE, 1).build());
        assertThat(table.stateOf(ONE)).isEqualTo(Liveness.ALIVE);
    }

    @Test
    void aNodeThatWasRestartedWithoutALeaderIsAlive() {
        table.heard(beat(ONE, 3).build());
        for (int second = 0; second < 11; second++) {
            millis += 1_000;
            table.heard(beat(ONE, 4 | Integer.MIN_VALUE).build());
        }
        assertThat(table.stateOf(ONE)).isEqualTo(Liveness.ALIVE);
    }

    @Test
    void aNodeWhoseDiskIsUnresponsiveIsAliveButGivenNoWork() {
        table.heard(beat(ONE, 1).setDiskUnresponsive(true).build());
        assertThat(table.stateOf(ONE)).isEqualTo(Liveness.ALIVE);
        assertThat(table.isAbsent(ONE)).isTrue();
        assertThat(table.living(image)).containsExactly(TWO);

        table.heard(beat(ONE, 1).build());
        assertThat(table.living(image)).containsExactly(ONE, TWO);
    }

    @Test
    void aNodeThatRefusesWritesIsRepairedButGetsNewShardsLast() {
        table.heard(beat(ONE, 1).setRefusesWrites(true).build());
        assertThat(table.living(image)).containsExactly(ONE, TWO);
        assertThat(table.forNewShards(image, List.of())).containsExactly(2);
        assertThat(table.forNewShards(image, List.of(1, 2))).containsExactly(2);
        assertThat(table.forNewShards(image, List.of(1))).containsExactly(1);
    }

    @Test
    void aNodeThatWasNeverHeardDiesByTheStartOfTheMetaNode() {
        assertThat(table.stateOf(TWO)).isEqualTo(Liveness.ALIVE);
        millis += 10_000;
        table.heard(beat(ONE, 1).build());
        assertThat(table.stateOf(TWO)).isEqualTo(Liveness.DEAD);
        assertThat(table.living(image)).containsExactly(ONE);
    }

    @Test
    void aMessageOfAnEarlierLifeDoesNotCount() {
        table.heard(beat(ONE, 2).build());
        millis += 5_000;
        table.heard(beat(ONE, 1).build());
        assertThat(table.stateOf(ONE)).isEqualTo(Liveness.SUSPECT);
    }

    @Test
    void whatADeadNodeOrAnEarlierLifeHasPromisedStands() {
        table.heard(beat(ONE, 2).setClosed(50).build());
        table.heard(beat(TWO, 1).setClosed(30).build());
        table.heard(beat(ONE, 1).setClosed(60).build());
        millis += 60_000;
        table.heard(beat(TWO, 1).setClosed(90).build());
        assertThat(table.stateOf(ONE)).isEqualTo(Liveness.DEAD);
        assertThat(table.closed().least(image)).hasValue(60);
    }

    @Test
    void queuesOfADeadNodeAreThoseLastHeard() {
        table.heard(
                beat(ONE, 1)
                        .addHints(HintQueueProto.newBuilder().setForNode(2).setBytes(70))
                        .addHints(HintQueueProto.newBuilder().setForNode(3).setBytes(7))
                        .addDebts(DebtProto.newBuilder().setShardId(4))
                        .setClockTrouble("ahead")
                        .build());
        assertThat(table.nodes(image).get(0))
                .isEqualTo(
                        NodeLivenessProto.newBuilder()
                                .setNodeId(1)
                                .setState("alive")
                                .setHintBytes(77)
                                .addAllHinted(List.of(2, 3))
                                .setDebts(1)
                                .setClockTrouble("ahead")
                                .build());
        millis += 10_000;
        assertThat(table.queues(image).get(0).getHintsList()).hasSize(2);
    }

    @Test
    void theTimeInWhichThisProcessWasFrozenIsNobodysSilence() {
        FrozenTime frozen = new FrozenTime(clock);
        LivenessTable table = new LivenessTable(clock, frozen::millis);
        for (int second = 0; second < 12; second++) {
            millis += 1_000;
            table.heard(beat(ONE, 1).build());
            frozen.millis();
        }
        millis += 600_000;
        assertThat(table.living(image)).containsExactly(ONE);
        for (int second = 0; second < 10; second++) {
            millis += 1_000;
            frozen.millis();
        }
        assertThat(table.living(image)).isEmpty();
    }
}
