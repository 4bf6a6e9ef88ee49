package io.annealdb.image.decide;

import static io.annealdb.image.decide.Commands.createDatabase;
import static io.annealdb.image.decide.Commands.ensureGroups;
import static io.annealdb.image.decide.Commands.register;
import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.image.ClusterImage;
import io.annealdb.image.repair.CertificateCodec;
import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.points.digest.CellDigest;
import io.annealdb.points.digest.CellSet;
import io.annealdb.points.digest.ShardRoot;
import io.annealdb.proto.DoubtProto;
import io.annealdb.proto.ImageProto;
import io.annealdb.proto.InitCluster;
import io.annealdb.proto.MetaCommand;
import io.annealdb.proto.MetaReply;
import io.annealdb.proto.RaiseRules;
import io.annealdb.repair.job.ShardCertificate;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** An old copy of the meta folder is put back, or the folder is lost. */
class RecoveryTest {
    private static final long SOON = Witnesses.PATIENCE.toMillis() - 1;

    private final Commands cluster = Commands.cluster(3);
    private LeaderGate gate = new LeaderGate(0, 1);

    RecoveryTest() {
        ask(MetaCommand.newBuilder().setRaiseRules(RaiseRules.newBuilder().setTo(MetaRules.KNOWN)));
        beat(1);
        beat(2);
        ask(createDatabase("old"));
        ask(ensureGroups("old", "", 0));
    }

    /** As a leader decides it. */
    private MetaReply ask(MetaCommand.Builder command) {
        return cluster.run(gate.admit(command.build(), cluster.image, SOON).toBuilder());
    }

    private void beat(int node) {
        gate.reported(new NodeId(node), cluster.image.point(), cluster.image);
    }

    private void tell(int node, ClusterImage known) {
        for (int i = 0; i < 3; i++) {
            gate.reported(new NodeId(node), known.point(), cluster.image);
        }
    }

    private void putBack(ClusterImage folder) {
        cluster.image = folder;
        gate = new LeaderGate(0, 2);
    }

    private MetaCommand.Builder recover(ClusterImage held) {
        return MetaCommand.newBuilder().setRecoverCluster(RecoveryDecisions.command(held, 77));
    }

    @Test
    void aLeaderThatHasJustStartedGivesOutNothingBeforeDataNodesHaveReported() {
        ClusterImage copy = cluster.image;
        putBack(copy);
        MetaReply reply = ask(createDatabase("new"));
        assertThat(reply.getDoubt()).isEqualTo(DoubtProto.NOT_CONFIRMED_YET);
        assertThat(cluster.image).isEqualTo(copy);
        beat(1);
        assertThat(ask(createDatabase("new")).getDoubt()).isEqualTo(DoubtProto.NOT_CONFIRMED_YET);
        beat(3);
        assertThat(ask(createDatabase("new")).getError()).isEmpty();
    }

    @Test
    void anImageOfVeryManyCertificatesFitsIntoAnEntryOfTheLog() {
        ClusterImage copy = cluster.image;
        ask(createDatabase("new"));
        Random random = new Random(1);
        ImageProto.Builder large = cluster.image.toProto().toBuilder();
        for (long shard = 1; shard <= 150_000; shard++) {
            CellDigest sums =
                    new CellDigest(random.nextLong(), random.nextLong(), random.nextLong(), 1);
            ShardRoot root = new ShardRoot(sums, random.nextLong());
            large.addCertificates(
                    CertificateCodec.encode(
                            new ShardCertificate(
                                    new ShardId(shard), 1, 5, root, CellSet.NONE, 0, "r-1")));
        }
        MetaCommand.Builder command = recover(ClusterImage.fromProto(large.build()));
        putBack(copy);

        assertThat(command.build().getSerializedSize()).isLessThan(4 << 20);
        assertThat(ask(command).getError()).isEmpty();
        assertThat(cluster.image.database("new")).isPresent();
    }

    @Test
    void deadDataNodesAreNotWaitedForLong() {
        putBack(cluster.image);
        assertThat(gate.standing(cluster.image, SOON).state()).isEqualTo(Witnesses.State.WAITING);
        assertThat(gate.standing(cluster.image, SOON + 1).state())
                .isEqualTo(Witnesses.State.TRUSTED);
    }

    @Test
    void anOldCopyDecidesNothingUntilItIsRecovered() {
        ClusterImage copy = cluster.image;
        ask(createDatabase("since"));
        ask(ensureGroups("since", "", 0));
        ClusterImage newest = cluster.image;
        putBack(copy);
        tell(1, newest);
        MetaReply refused = ask(createDatabase("other"));
        assertThat(refused.getDoubt()).isEqualTo(DoubtProto.FROM_THE_PAST);
        assertThat(refused.getError()).contains("data-1", "anneal meta recover");
        assertThat(cluster.image).isEqualTo(copy);

        assertThat(ask(recover(newest)).getError()).isEmpty();
        assertThat(cluster.image.databases()).isEqualTo(newest.databases());
        assertThat(cluster.image.metaNodes()).isEqualTo(copy.metaNodes());
        assertThat(gate.standing(cluster.image, SOON).why()).isEmpty();
        assertThat(ask(createDatabase("other")).getError()).isEmpty();
        assertThat(cluster.image.database("other").orElseThrow().id())
                .isGreaterThan(newest.next().database());
    }

    @Test
    void numbersThatMayHaveBeenGivenOutAreSkippedAndTheirShardsNotDropped() {
        ClusterImage held = cluster.image;
        ShardId unknown = new ShardId(held.next().shard());
        ask(ensureGroups("old", "", 40 * Commands.DAY));
        assertThat(cluster.image.shard(unknown)).isPresent();
        putBack(ClusterImage.EMPTY);
        ask(MetaCommand.newBuilder().setRaiseRules(RaiseRules.newBuilder().setTo(MetaRules.KNOWN)));
        assertThat(ask(recover(held)).getError()).isEmpty();
        assertThat(cluster.image.hasDropped(unknown)).isFalse();
        assertThat(cluster.image.next().shard()).isGreaterThan(unknown.value());
        assertThat(ask(register("data-4", "folder-4")).getNodeId())
                .isGreaterThanOrEqualTo(held.next().node());
    }

    @Test
    void aRecoveryCountsOnceAndNothingIsRecoveredThatIsKnown() {
        ClusterImage held = cluster.image;
        assertThat(ask(recover(held)).getError()).contains("nothing to recover");
        putBack(ClusterImage.EMPTY);
        ask(MetaCommand.newBuilder().setRaiseRules(RaiseRules.newBuilder().setTo(MetaRules.KNOWN)));
        ask(recover(held));
        ClusterImage once = cluster.image;
        assertThat(ask(recover(held)).getError()).isEmpty();
        assertThat(cluster.image).isEqualTo(once);
    }

    @Test
    void aClusterOfItsOwnIsNotOverwritten() {
        ClusterImage other = cluster.image;
        Commands own = new Commands();
        own.run(
                MetaCommand.newBuilder()
                        .setInitCluster(InitCluster.newBuilder().setClusterId("c2")));
        own.run(
                MetaCommand.newBuilder()
                        .setRaiseRules(RaiseRules.newBuilder().setTo(MetaRules.KNOWN)));
        own.run(register("data-9", "folder-9"));
        assertThat(own.error(recover(other))).contains("c2", "data nodes of its own");
    }

    @Test
    void aStatusCallBeforeTheLogIsReplayedEndsNoWait() {
        putBack(cluster.image);
        assertThat(gate.peek(ClusterImage.EMPTY, SOON).why()).isEmpty();
        assertThat(ask(createDatabase("new")).getDoubt()).isEqualTo(DoubtProto.NOT_CONFIRMED_YET);
    }
}
