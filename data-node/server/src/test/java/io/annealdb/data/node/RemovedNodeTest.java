package io.annealdb.data.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.annealdb.data.write.Consistency;
import io.annealdb.data.write.WriteOutcome;
import io.annealdb.points.NodeId;
import io.annealdb.points.time.ClusterTime;
import io.annealdb.points.time.HybridClock;
import io.annealdb.proto.Envelope;
import io.annealdb.proto.HintQueueProto;
import io.annealdb.proto.MetaCommand;
import io.annealdb.proto.RemoveDataNode;
import io.annealdb.wire.Identity;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A dead node that an operator has removed, with its loss (rules.md R1). */
class RemovedNodeTest {
    private static final long T0 = 1_700_000_000_000_000_000L;

    private OneThreadCluster cluster;

    @BeforeEach
    void nodeThreeIsDeadAndAHintWaitsForIt() throws Exception {
        cluster = new OneThreadCluster().withThreeNodes();
        write(Consistency.ALL, "m v=1 " + T0);
        cluster.crash(3);
        write(Consistency.QUORUM, "m v=2 " + (T0 + 1));
        pass(1);
        assertThat(hintBytes()).isPositive();
        cluster.meta.execute(
                MetaCommand.newBuilder()
                        .setNow(cluster.time.millis())
                        .setRemoveDataNode(
                                RemoveDataNode.newBuilder()
                                        .setNodeId(3)
                                        .setAcceptLoss(true)
                                        .addLiving(1)
                                        .addLiving(2))
                        .build());
    }

    private void pass(int seconds) {
        cluster.time.pass(Duration.ofSeconds(seconds));
    }

    private void write(Consistency level, String lines) {
        assertThat(cluster.node(1).points().write("db", null, RealCluster.rows(lines), level))
                .isEqualTo(new WriteOutcome.Written(List.of(), 0));
    }

    private long hintBytes() {
        return cluster.node(1).calls().status().getHintsList().stream()
                .mapToLong(HintQueueProto::getBytes)
                .sum();
    }

    @Test
    void whatWaitedForItHoldsNothingUpAndTheOthersAreTheOwners() {
        long before = cluster.node(1).writes.closedStamp.now();
        pass(120);
        assertThat(hintBytes()).isZero();
        assertThat(Long.compareUnsigned(cluster.node(1).writes.closedStamp.now(), before))
                .isPositive();
        write(Consistency.ALL, "m v=3 " + (T0 + 2));
    }

    @Test
    void itsFolderDoesNotJoinAgain() {
        assertThatThrownBy(() -> cluster.start(3))
                .isInstanceOf(StartException.class)
                .hasMessageContaining("was removed from the cluster");
    }

    @Test
    void itsCallsAreRefused() {
        InstantSource clock = InstantSource.fixed(Instant.EPOCH);
        Duration offMax = Duration.ofSeconds(60);
        NodeIdentity identity =
                new NodeIdentity(
                        new HybridClock(
                                clock,
                                clock,
                                new KeptClockBound(cluster.disk(1)),
                                offMax,
                                Runnable::run),
                        new ClusterTime(clock, clock, offMax));
        identity.joined(new MemberThatKnows(new NodeId(3)));
        assertThatCode(() -> identity.incoming(from(2))).doesNotThrowAnyException();
        assertThatThrownBy(() -> identity.incoming(from(3)))
                .hasMessageContaining("Node 3 was removed from the cluster");
    }

    private static Envelope from(int node) {
        return Envelope.newBuilder()
                .setProtocolVersion(Identity.PROTOCOL_VERSION)
                .setNodeId(node)
                .build();
    }

    private record MemberThatKnows(NodeId gone) implements NodeIdentity.Membership {
        @Override
        public String clusterId() {
            return "c-1";
        }

        @Override
        public NodeId node() {
            return new NodeId(1);
        }

        @Override
        public int incarnation() {
            return 1;
        }

        @Override
        public long imageVersion() {
            return 1;
        }

        @Override
        public boolean removed(NodeId peer) {
            return peer.equals(gone);
        }

        @Override
        public void heard(NodeId peer) {}

        @Override
        public void heardOfImage(long version) {}
    }

    @Test
    void aNodeThatIsRemovedWhileItIsFrozenAcknowledgesNothingWhenItGoesOn() throws Exception {
        cluster.meta.execute(
                MetaCommand.newBuilder()
                        .setNow(cluster.time.millis())
                        .setRemoveDataNode(
                                RemoveDataNode.newBuilder()
                                        .setNodeId(2)
                                        .setAcceptLoss(true)
                                        .addLiving(1))
                        .build());
        pass(2);
        assertThat(cluster.node(2).superseded())
                .hasValueSatisfying(why -> assertThat(why).contains("was removed"));
        assertThat(
                        cluster.node(2)
                                .points()
                                .write(
                                        "db",
                                        null,
                                        RealCluster.rows("m v=4 " + T0),
                                        Consistency.ANY))
                .isEqualTo(
                        new WriteOutcome.Unavailable(cluster.node(2).superseded().orElseThrow()));
    }
}
