package io.annealdb.image.decide;

import static io.annealdb.image.decide.Commands.createDatabase;
import static io.annealdb.image.decide.Commands.ensureGroups;
import static io.annealdb.image.decide.Commands.policy;
import static io.annealdb.image.decide.Commands.raiseRules;
import static io.annealdb.image.decide.Commands.record;
import static io.annealdb.image.decide.Commands.setState;
import static io.annealdb.image.decide.Commands.startRepair;
import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.image.ClusterImage;
import io.annealdb.image.MetaRecord;
import io.annealdb.image.Owner;
import io.annealdb.image.OwnerState;
import io.annealdb.image.ShardInfo;
import io.annealdb.image.repair.CertificateCodec;
import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.points.digest.CellSet;
import io.annealdb.points.digest.ShardRoot;
import io.annealdb.proto.CommitCertificates;
import io.annealdb.proto.DropShard;
import io.annealdb.proto.MetaCommand;
import io.annealdb.proto.MoveShard;
import io.annealdb.proto.RepairKindProto;
import io.annealdb.proto.RepairStateProto;
import io.annealdb.proto.StartRepair;
import io.annealdb.repair.job.JobState;
import io.annealdb.repair.job.RepairJob;
import io.annealdb.repair.job.ShardCertificate;
import io.annealdb.repair.job.ShardRepair;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OwnerDecisionsTest {
    private static final ShardId SHARD = new ShardId(1);

    private Commands cluster;

    /** A shard on nodes 1 and 2 of four. */
    @BeforeEach
    void twoOwnersOfFourNodes() {
        cluster = Commands.cluster(4);
        cluster.run(createDatabase("a", policy("autogen").setReplication(2)));
        cluster.run(ensureGroups("a", "", 0));
        assertThat(owners()).isEqualTo("1 SERVING, 2 SERVING");
    }

    private static MetaCommand.Builder move(int from, int to) {
        return MetaCommand.newBuilder()
                .setMoveShard(
                        MoveShard.newBuilder()
                                .setShardId(SHARD.value())
                                .setFromNode(from)
                                .setToNode(to)
                                .setRate(5)
                                .setSeed(9));
    }

    private static MetaCommand.Builder removeAtOnce(int from) {
        MetaCommand.Builder command = move(from, 0);
        command.getMoveShardBuilder().setAcceptLoss(true);
        return command;
    }

    private ShardInfo shard() {
        return cluster.image.shard(SHARD).orElseThrow().shard();
    }

    private String owners() {
        return String.join(
                ", ",
                shard().owners().stream()
                        .map(owner -> owner.node() + " " + owner.state())
                        .toList());
    }

    private RepairJob job() {
        return cluster.image.repair(1).orElseThrow();
    }

    /** The ring of the job has ended, and these owners had one digest. */
    private MetaCommand.Builder equal(int... nodes) {
        return equal(1L, nodes);
    }

    private MetaCommand.Builder equal(long job, int... nodes) {
        ShardRepair alike =
                cluster.image
                        .repair(job)
                        .orElseThrow()
                        .shards()
                        .get(0)
                        .withEqual(IntStream.of(nodes).mapToObj(NodeId::new).toList());
        String note = "as the ring ended";
        boolean all = nodes.length == shard().owners().size();
        return record(job, all ? alike.certified(0, note) : alike.endedUncertified(note), 0);
    }

    private void runs() {
        cluster.run(setState(1, RepairStateProto.RUNNING));
    }

    @Test
    void aNewOwnerIsFillingFromBeforeItsCopyStarts() {
        long epoch = shard().ownerEpoch();
        assertThat(cluster.run(move(0, 4)).getRepairId()).isEqualTo(1);
        assertThat(owners()).isEqualTo("1 SERVING, 2 SERVING, 4 FILLING");
        assertThat(shard().ownerEpoch()).isEqualTo(epoch + 1);
        assertThat(job().order().reason()).isEqualTo("copy shard 1 to data-4");
        assertThat(job().order().rate()).isEqualTo(5);
        assertThat(job().shards().get(0).hops()).hasSize(4);
    }

    @Test
    void aCommandGivenTwiceMovesOnce() {
        cluster.run(move(1, 4));
        ClusterImage once = cluster.image;
        assertThat(cluster.run(move(1, 4)).getRepairId()).isEqualTo(1);
        assertThat(cluster.image).isEqualTo(once);
    }

    @Test
    void theNewOwnerServesFromTheRecordThatRemovesTheOldOne() {
        cluster.run(move(1, 4));
        assertThat(owners()).isEqualTo("1 LEAVING, 2 SERVING, 4 FILLING");
        long epoch = shard().ownerEpoch();
        runs();
        List<MetaRecord> records =
                Decisions.decide(cluster.image, equal(1, 2, 4).build()).records();
        assertThat(records)
                .filteredOn(MetaRecord.OwnersChanged.class::isInstance)
                .containsExactly(
                        new MetaRecord.OwnersChanged(
                                SHARD,
                                List.of(
                                        new Owner(new NodeId(2), OwnerState.SERVING),
                                        new Owner(new NodeId(4), OwnerState.SERVING))));
        cluster.run(equal(1, 2, 4));
        assertThat(shard().ownerEpoch()).isEqualTo(epoch + 1);
        cluster.run(setState(1, RepairStateProto.DONE));
        assertThat(job().state()).isEqualTo(JobState.DONE);
        assertThat(owners()).isEqualTo("2 SERVING, 4 SERVING");
    }

    @ParameterizedTest
    @CsvSource({
        "2, '2 SERVING, 4 SERVING', DONE",
        "4, '2 SERVING, 4 SERVING', DONE",
        "24, '1 SERVING, 2 SERVING, 4 SERVING', FAILED"
    })
    void anOwnerDoesNotGoWhileAllThatStayAreAway(String away, String after, JobState state) {
        cluster.run(Commands.raiseRules());
        cluster.run(move(1, 4));
        runs();
        List<NodeId> all = List.of(new NodeId(1), new NodeId(2), new NodeId(4));
        cluster.run(record(1, job().shards().get(0).withEqual(all), 0));
        assertThat(owners()).isEqualTo("1 FILLING, 2 SERVING, 4 SERVING");
        List<NodeId> absent = all.stream().filter(node -> away.contains(node.toString())).toList();
        List<NodeId> live = all.stream().filter(node -> !absent.contains(node)).toList();
        ShardRepair last = job().shards().get(0).withAbsent(absent).withEqual(live);

        cluster.run(record(1, last.endedUncertified("did not answer"), 0));
        cluster.run(record(1, last.endedUncertified("did not answer"), 0));
        cluster.run(setState(1, RepairStateProto.DONE));

        assertThat(owners()).isEqualTo(after);
        assertThat(job().state()).isEqualTo(state);
    }

    @Test
    void anOwnerThatIsAwayDoesNotHoldUpAnother() {
        cluster.run(move(1, 4));
        runs();
        cluster.run(equal(1, 4)); // node 2 did not answer
        assertThat(owners()).isEqualTo("2 SERVING, 4 SERVING");
    }

    @Test
    void anOwnerThatIsAwayIsNotRemovedUnlessItsLossIsAccepted() {
        cluster.run(move(1, 4));
        runs();
        cluster.run(equal(2, 4)); // node 1 did not answer
        assertThat(owners()).isEqualTo("1 LEAVING, 2 SERVING, 4 FILLING");
        cluster.run(setState(1, RepairStateProto.DONE));
        assertThat(owners()).isEqualTo("1 SERVING, 2 SERVING");
        assertThat(job().state()).isEqualTo(JobState.FAILED);
        assertThat(job().failure())
                .isEqualTo(
                        "the owners stay what they were, since not all could be made equal: as the"
                                + " ring ended");
        cluster.now++;
        cluster.run(removeAtOnce(1));
        assertThat(owners()).isEqualTo("2 SERVING");
    }

    @Test
    void aCancelledMoveLeavesTheOwnersAsTheyWere() {
        cluster.run(move(1, 4));
        runs();
        cluster.run(setState(1, RepairStateProto.PAUSED));
        assertThat(owners()).isEqualTo("1 LEAVING, 2 SERVING, 4 FILLING");
        cluster.run(setState(1, RepairStateProto.CANCELLED));
        assertThat(owners()).isEqualTo("1 SERVING, 2 SERVING");
    }

    @Test
    void whatACancelledMoveHadFoundDoesNotEndTheNextOne() {
        cluster.run(move(1, 4));
        runs();
        MetaCommand.Builder late = equal(1, 2, 4);
        cluster.run(setState(1, RepairStateProto.CANCELLED));
        cluster.now++;
        cluster.run(move(1, 4));
        cluster.run(late);
        assertThat(owners()).isEqualTo("1 LEAVING, 2 SERVING, 4 FILLING");
    }

    @Test
    void aRemovalComparesFirst() {
        cluster.run(move(1, 0));
        assertThat(owners()).isEqualTo("1 LEAVING, 2 SERVING");
        runs();
        cluster.run(equal(1, 2));
        assertThat(owners()).isEqualTo("2 SERVING");
        cluster.run(setState(1, RepairStateProto.DONE));
        cluster.now++;
        assertThat(cluster.error(move(2, 0))).contains("data-2 is the last owner", "shard move 1");
        assertThat(cluster.error(removeAtOnce(2))).contains("last owner");
    }

    /** Its equal alone says nothing: it may have lost all since it was filled. */
    @Test
    void aNewOwnerServesOnlyIfItEqualsOneThatHas() {
        cluster.run(move(0, 4));
        runs();
        cluster.run(equal(4));
        assertThat(owners()).isEqualTo("1 SERVING, 2 SERVING, 4 FILLING");
        cluster.run(equal(2, 4));
        assertThat(owners()).isEqualTo("1 SERVING, 2 SERVING, 4 SERVING");
    }

    /** Else the copy that goes may leave one that is whole, or none. */
    @Test
    void nobodyGoesWithoutAnotherInItsPlaceWhileOneThatStaysIsAway() {
        cluster.run(move(0, 4));
        runs();
        cluster.run(equal(1, 2, 4));
        cluster.run(setState(1, RepairStateProto.DONE));
        cluster.now++;
        long removal = cluster.run(move(1, 0)).getRepairId();
        cluster.run(setState(removal, RepairStateProto.RUNNING));
        cluster.run(equal(removal, 1, 4)); // node 2 did not answer
        assertThat(owners()).isEqualTo("1 LEAVING, 2 SERVING, 4 SERVING");
        cluster.run(setState(removal, RepairStateProto.DONE));
        assertThat(owners()).isEqualTo("1 SERVING, 2 SERVING, 4 SERVING");
    }

    @Test
    void theLastOwnerMayMove() {
        cluster.run(removeAtOnce(1));
        cluster.now++;
        cluster.run(move(2, 3));
        runs();
        cluster.run(equal(2, 3));
        assertThat(owners()).isEqualTo("3 SERVING");
    }

    @Test
    void aMoveTakesItsShardFromTheBackgroundAndGivesItToNobody() {
        cluster.run(
                startRepair(
                        StartRepair.newBuilder()
                                .setSeed(3)
                                .setKind(RepairKindProto.BACKGROUND)
                                .addShardIds(1)));
        cluster.now++;
        cluster.run(move(1, 4));
        assertThat(job().state()).isEqualTo(JobState.CANCELLED);
        cluster.now++;
        assertThat(cluster.error(move(2, 3))).contains("shard 1 is part of r-2");
        assertThat(cluster.error(startRepair(StartRepair.newBuilder().setShardId(1).setSeed(8))))
                .contains("shard 1 is part of r-2");
    }

    @Test
    void whatCannotBeMovedIsRefused() {
        assertThat(cluster.error(move(1, 2)))
                .isEqualTo("data-2 owns shard 1 already. `anneal shards` shows the owners.");
        assertThat(cluster.error(move(3, 4)))
                .isEqualTo("data-3 does not own shard 1; its owners are data-1, data-2.");
        assertThat(cluster.error(move(1, 9))).contains("node not found: 9");
        assertThat(cluster.error(move(0, 0))).contains("to nowhere");
    }

    /** A write that it alone has acknowledged since its digest was taken must not go with it. */
    @Test
    void anOwnerThatGoesCountsForNothingWhileOneMoreRingRuns() {
        cluster.run(raiseRules());
        cluster.run(move(1, 4));
        runs();
        cluster.run(equalSoFar(1, 2));
        assertThat(owners()).isEqualTo("1 LEAVING, 2 SERVING, 4 FILLING");
        cluster.run(equalSoFar(1, 2, 4));
        assertThat(owners()).isEqualTo("1 FILLING, 2 SERVING, 4 SERVING");
        cluster.run(equalSoFar(1, 2, 4)); // a hop of that ring is gone
        assertThat(owners()).isEqualTo("1 FILLING, 2 SERVING, 4 SERVING");
        cluster.run(equal(2, 4)); // node 1 has died meanwhile
        assertThat(owners()).isEqualTo("2 SERVING, 4 SERVING");
        cluster.run(setState(1, RepairStateProto.DONE));
        assertThat(job().state()).isEqualTo(JobState.DONE);
    }

    @Test
    void anOwnerStaysIfItsLastRingIsCancelled() {
        cluster.run(raiseRules());
        cluster.run(move(1, 4));
        runs();
        cluster.run(equalSoFar(1, 2, 4));
        cluster.run(setState(1, RepairStateProto.CANCELLED));
        assertThat(owners()).isEqualTo("1 SERVING, 2 SERVING, 4 SERVING");
    }

    @Test
    void anOwnerStaysIfItsLastRingFailsThoughAllAnswer() {
        cluster.run(raiseRules());
        cluster.run(move(1, 4));
        runs();
        cluster.run(equalSoFar(1, 2, 4));
        cluster.run(equal());
        cluster.run(setState(1, RepairStateProto.DONE));
        assertThat(owners()).isEqualTo("1 SERVING, 2 SERVING, 4 SERVING");
        assertThat(job().state()).isEqualTo(JobState.FAILED);
    }

    private MetaCommand.Builder equalSoFar(int... nodes) {
        List<NodeId> alike = IntStream.of(nodes).mapToObj(NodeId::new).toList();
        return record(1, job().shards().get(0).withEqual(alike), 0);
    }

    /** What all owners were found to hold, some of them hold. */
    @Test
    void aCertificateOutlivesAnOwnerButSaysNothingOfANewOne() {
        cluster.run(certificate());
        cluster.run(move(1, 4));
        assertThat(epochOfCertificate()).isNotEqualTo(shard().ownerEpoch());
        cluster.run(certificate());
        runs();
        cluster.run(equal(1, 2, 4));
        assertThat(epochOfCertificate()).isEqualTo(shard().ownerEpoch());
    }

    @Test
    void anOwnerThatGoesUnseenKeepsItsCopyUntilTheNextCertificate() {
        cluster.run(raiseRules());
        cluster.run(move(1, 4));
        cluster.run(certificate());
        runs();
        cluster.run(equalSoFar(1, 2, 4));
        ShardRepair last = job().shards().get(0).withAbsent(List.of(new NodeId(1)));
        cluster.run(record(1, last.endedUncertified("did not answer"), 0));
        assertThat(owners()).isEqualTo("2 SERVING, 4 SERVING");
        assertThat(epochOfCertificate()).isNotEqualTo(shard().ownerEpoch());
    }

    @Test
    void anOwnerInItsLastRingIsSetAsideAsOneThatServes() {
        cluster.run(raiseRules());
        cluster.run(move(1, 4));
        runs();
        cluster.run(equalSoFar(1, 2, 4));
        cluster.run(MetaCommand.newBuilder().setDropShard(DropShard.newBuilder().setShardId(1)));
        assertThat(
                        cluster.image
                                .setAside(SHARD)
                                .orElseThrow()
                                .shard()
                                .ownersThatAre(OwnerState.SERVING))
                .hasSize(3);
    }

    private long epochOfCertificate() {
        return cluster.image.certificate(SHARD).orElseThrow().ownerEpoch();
    }

    private MetaCommand.Builder certificate() {
        long at = 7 + shard().ownerEpoch();
        return MetaCommand.newBuilder()
                .setCommitCertificates(
                        CommitCertificates.newBuilder()
                                .addCertificates(
                                        CertificateCodec.encode(
                                                new ShardCertificate(
                                                        SHARD,
                                                        shard().ownerEpoch(),
                                                        at,
                                                        ShardRoot.EMPTY,
                                                        CellSet.NONE,
                                                        0,
                                                        "r-1"))));
    }

    @Test
    void theImageOfAMoveIsTheSameAfterItsSnapshot() {
        cluster.run(move(1, 4));
        assertThat(ClusterImage.fromProto(cluster.image.toProto())).isEqualTo(cluster.image);
    }
}
