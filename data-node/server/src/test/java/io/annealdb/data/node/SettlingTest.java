package io.annealdb.data.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.protobuf.ByteString;
import io.annealdb.data.peer.NodeCalls;
import io.annealdb.data.peer.RefusedException;
import io.annealdb.data.peer.ReplicaReply;
import io.annealdb.data.peer.ShardWrite;
import io.annealdb.data.write.Consistency;
import io.annealdb.data.write.DeleteOutcome;
import io.annealdb.data.write.WriteOutcome;
import io.annealdb.image.repair.OrderCodec;
import io.annealdb.points.FieldValue;
import io.annealdb.points.NodeId;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.ShardId;
import io.annealdb.points.Stamp;
import io.annealdb.points.codec.RowsCodec;
import io.annealdb.points.digest.CellSet;
import io.annealdb.points.digest.SettledCells;
import io.annealdb.points.digest.ShardRoot;
import io.annealdb.proto.CertificateProto;
import io.annealdb.query.exec.NameQuestion;
import io.annealdb.repair.compare.HopMonitor;
import io.annealdb.repair.compare.PushSession;
import io.annealdb.repair.job.HopReport;
import io.annealdb.repair.owner.HopTask;
import io.annealdb.repair.owner.OwnerRoot;
import io.annealdb.repair.owner.ResetReport;
import io.annealdb.repair.owner.ResetTask;
import io.annealdb.repair.owner.RingEnded;
import io.annealdb.repair.owner.RootsQuestion;
import io.annealdb.repair.ring.Hop;
import io.annealdb.storage.Fence;
import io.annealdb.storage.Shard;
import io.annealdb.storage.ShardHealth;
import io.annealdb.storage.disk.SimulatedDirectory.Backup;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a coordinator asks of owners so that they settle; docs/decisions/0005-settling.md. */
class SettlingTest {
    private static final NameQuestion.Measurements MEASUREMENTS =
            new NameQuestion.Measurements(new SeriesPredicate.Every());
    private static final long T0 = 1_700_000_000_000_000_000L;
    private static final ShardId SHARD = new ShardId(1);

    private OneThreadCluster cluster;
    private Stamp past;

    @BeforeEach
    void start() throws Exception {
        cluster = new OneThreadCluster().withThreeNodes();
        write("m v=1 " + T0 + "\nm v=2 " + (T0 + 1));
        pass(2);
    }

    private void pass(int seconds) {
        cluster.time.pass(Duration.ofSeconds(seconds));
    }

    private void write(String lines) {
        assertThat(
                        cluster.node(1)
                                .points()
                                .write("db", null, RealCluster.rows(lines), Consistency.ALL))
                .isEqualTo(new WriteOutcome.Written(List.of(), 0));
    }

    private NodeCalls calls(int number) {
        return cluster.node(number).calls();
    }

    private Shard shard(int number) {
        return cluster.engine(number).shard(SHARD).orElseThrow();
    }

    private long leastClosed() {
        return Math.min(
                cluster.node(1).writes.closedStamp.now(),
                Math.min(
                        cluster.node(2).writes.closedStamp.now(),
                        cluster.node(3).writes.closedStamp.now()));
    }

    private OwnerRoot ask(int number, long at, String repairId) {
        RootsQuestion.Asked asked = new RootsQuestion.Asked(SHARD, 1, CellSet.NONE);
        return calls(number).roots(new RootsQuestion(List.of(asked), at, repairId, true)).get(0);
    }

    private static RingEnded ended(String repairId, Optional<Instant> equalSince) {
        return new RingEnded(repairId, new TreeMap<>(Map.of(SHARD, 0)), true, equalSince);
    }

    private void certify(long at, ShardRoot root) throws Exception {
        cluster.certify(
                CertificateProto.newBuilder()
                        .setShardId(1)
                        .setOwnerEpoch(1)
                        .setAt(at)
                        .setRoot(ByteString.copyFrom(root.encode()))
                        .setRepairId("r-1")
                        .build());
        pass(1);
    }

    /** All owners answer at R, and the certificate stands in the image. */
    private long settle() throws Exception {
        long at = leastClosed();
        ShardRoot root = ask(1, at, "r-1").root();
        assertThat(ask(2, at, "r-1").root()).isEqualTo(root);
        assertThat(ask(3, at, "r-1").root()).isEqualTo(root);
        certify(at, root);
        return at;
    }

    @Test
    void anAnswerAtRStandsBehindAFenceUntilTheRingEnds() throws Exception {
        long at = leastClosed();
        OwnerRoot answer = ask(1, at, "r-1");
        assertThat(answer.settling().open().isEmpty()).isTrue();
        assertThat(shard(1).settling().fence().orElseThrow().hlc()).isEqualTo(at);
        cluster.crash(1);
        cluster.start(1);
        assertThat(shard(1).settling().fence()).as("on disk").isPresent();
        calls(1).ringEnded(ended("r-1", Optional.empty()));
        assertThat(shard(1).settling().fence()).isEmpty();
    }

    @Test
    void aLookAtRSetsNoFence() {
        ask(1, leastClosed(), "");
        assertThat(shard(1).settling().fence()).isEmpty();
    }

    @Test
    void cellsWithSomethingAboveRAreOpen() {
        long at = leastClosed();
        write("m v=3 " + (T0 + 2));
        assertThat(ask(1, at, "r-1").settling().open().isEmpty()).isFalse();
    }

    @Test
    void theCertificateIsAdoptedFromTheImageAndTheFenceGoes() throws Exception {
        long at = settle();
        for (int number = 1; number <= 3; number++) {
            assertThat(shard(number).settling().settled())
                    .isEqualTo(SettledCells.NONE.adopt(at, CellSet.NONE));
            assertThat(shard(number).settling().fence()).isEmpty();
            assertThat(hasChangedSince(number)).isFalse();
        }
        write("m v=9 " + T0);
        assertThat(hasChangedSince(1)).isTrue();
    }

    @Test
    void anOwnerThatDiesBeforeItAdoptsDoesSoWhenItIsBack() throws Exception {
        long at = leastClosed();
        ShardRoot root = ask(1, at, "r-1").root();
        ask(3, at, "r-1");
        cluster.crash(3);
        certify(at, root);
        cluster.start(3);
        pass(11);
        assertThat(shard(3).settling().settled())
                .isEqualTo(SettledCells.NONE.adopt(at, CellSet.NONE));
    }

    @Test
    void aShardThatIsPendingAtTheStartAdoptsBeforeItAnswersARepair() throws Exception {
        long at = leastClosed();
        ShardRoot root = ask(3, at, "r-1").root();
        cluster.crash(3);
        certify(at, root);
        cluster.loadNoShardAtStart();
        cluster.start(3);
        assertThat(cluster.engine(3).isPending(SHARD)).isTrue();
        assertThat(ask(3, 0, "").settling().highest()).isEqualTo(at);
    }

    /** As in a node that meta reaches, but that does not reach meta. */
    @Test
    void aCertificateThatComesLateIsAdoptedHoweverManyRingsHaveFailedSince() throws Exception {
        long at = leastClosed();
        ShardRoot root = ask(3, at, "r-1").root();
        calls(3).ringEnded(ended("r-1", Optional.of(cluster.time.instant())));
        write("m v=3 " + (T0 + 2));
        for (int ring = 2; ring < 10; ring++) {
            ask(3, at, "r-" + ring);
            calls(3).ringEnded(ended("r-" + ring, Optional.empty()));
        }
        certify(at, root);
        assertThat(shard(3).settling().settled())
                .isEqualTo(SettledCells.NONE.adopt(at, CellSet.NONE));
    }

    /** A repair goes round once more where an owner is to go; that ring may fail. */
    @Test
    void aCertificateThatComesLateIsAdoptedThoughTheSameRepairWentOn() throws Exception {
        long at = leastClosed();
        ShardRoot root = ask(3, at, "r-1").root();
        calls(3).ringEnded(ended("r-1", Optional.of(cluster.time.instant())));
        write("m v=3 " + (T0 + 2));
        ask(3, at, "r-1");
        calls(3).ringEnded(ended("r-1", Optional.empty()));
        certify(at, root);
        assertThat(shard(3).settling().settled())
                .isEqualTo(SettledCells.NONE.adopt(at, CellSet.NONE));
    }

    /** It was dropped when the repair ended, say, and brought back. */
    @Test
    void aHintDoesNotWaitForARepairWhoseEndAShardHasMissed() throws Exception {
        long at = leastClosed();
        shard(1).settling().fence(new Fence("r-0", at, 1));
        ShardWrite late =
                new ShardWrite(
                        SHARD,
                        1,
                        RealCluster.rows("m v=5 " + (T0 + 5)).stamped(new Stamp(at - 1, 2, 1)),
                        false,
                        0);
        assertThat(calls(1).copies().write(late)).isInstanceOf(ReplicaReply.Stored.class);
        shard(1).settling().fence(new Fence("r-9", at, 1));
        assertThatThrownBy(() -> calls(1).copies().write(late)).hasMessageContaining("r-9");
    }

    @Test
    void whatSettledDeletesHideGoesAndTheDeletesAreNotExchangedAgain() throws Exception {
        DeleteOutcome deleted =
                cluster.node(2).deletes().delete("db", null, new SeriesPredicate.Every(), T0, T0);
        assertThat(deleted).isInstanceOf(DeleteOutcome.Deleted.class);
        pass(2);
        settle();
        for (int number = 1; number <= 3; number++) {
            assertThat(shard(number).deletes()).isEmpty();
            shard(number).compactFully();
            assertThat(shard(number).rowCount()).isEqualTo(1);
        }
        assertThat(ask(1, 0, "").root().deletes()).isZero();
        assertThat(hasChangedSince(1)).as("a delete that has settled is no change").isFalse();
    }

    /** Its disk is put back: it holds two points that the others have deleted and forgotten. */
    private long anOwnerFromThePast() throws Exception {
        past = new Stamp(leastClosed() - 1000, 1, 1);
        long at = settle();
        shard(3).store(old("m v=7 " + (T0 + 5) + "\nm v=8 " + (T0 + 6)));
        cluster.crash(3);
        cluster.disk(3).remove("data/db/autogen/1/settled");
        cluster.start(3);
        pass(1);
        assertThat(shard(3).settling().settled()).isEqualTo(SettledCells.NONE);
        return at;
    }

    private Rows old(String lines) {
        return RealCluster.rows(lines).stamped(past);
    }

    private ResetReport reset(long at) throws Exception {
        return reset(at, HopMonitor.SILENT);
    }

    private ResetReport reset(long at, HopMonitor progress) throws Exception {
        return calls(3).reset(
                        new ResetTask(
                                "r-2",
                                SHARD,
                                new NodeId(3),
                                List.of(new NodeId(1), new NodeId(2)),
                                SettledCells.NONE.adopt(at, CellSet.NONE),
                                0,
                                Duration.ofSeconds(60)),
                        progress);
    }

    private void hop(int from, int to) throws Exception {
        calls(from)
                .runHop(
                        new HopTask(
                                "r-2",
                                SHARD,
                                new Hop(new NodeId(from), new NodeId(to)),
                                0,
                                Duration.ofSeconds(60)),
                        HopMonitor.SILENT);
    }

    @Test
    void anOwnerFromThePastIsNoSourceBeforeItsResetAndBringsNothingBackAfter() throws Exception {
        long at = anOwnerFromThePast();
        assertThatThrownBy(() -> hop(3, 1))
                .isInstanceOf(RefusedException.class)
                .hasMessageContaining("behind")
                .hasMessageContaining("repair start");
        write("m v=3 " + (T0 + 2));
        assertThat(reset(at).pointsDropped()).isEqualTo(2);
        assertThat(shard(3).settling().settled())
                .isEqualTo(SettledCells.NONE.adopt(at, CellSet.NONE));
        assertThat(shard(3).root()).isEqualTo(shard(1).root());
        ask(3, leastClosed(), "r-2");
        hop(3, 1);
        assertThat(shard(1).rowCount()).as("what is above R stays").isEqualTo(3);
    }

    @Test
    void anOwnerFromThePastAnswersNoQueryBeforeItIsResetAndFilled() throws Exception {
        long at = anOwnerFromThePast();
        assertThatThrownBy(() -> calls(3).ask(SHARD, MEASUREMENTS, false))
                .isInstanceOf(RefusedException.class)
                .hasMessageContaining("behind the certificate of repair r-1");
        assertThat(calls(3).ask(SHARD, MEASUREMENTS, true))
                .as("as it is here, if nobody else lives")
                .containsExactly("m");
        reset(at);
        assertThatThrownBy(() -> calls(3).ask(SHARD, MEASUREMENTS, false))
                .hasMessageContaining("not filled yet");
        OwnerRoot reset = ask(3, leastClosed(), "r-2");
        assertThat(reset.whole()).as("no measure for an owner that loses a block").isFalse();

        calls(3).ringEnded(
                        new RingEnded(
                                "r-2",
                                new TreeMap<>(Map.of(SHARD, reset.loss())),
                                true,
                                Optional.empty()));

        assertThat(calls(3).ask(SHARD, MEASUREMENTS, false)).containsExactly("m");
    }

    @Test
    void aResetCopyThatOnlyMissesPointsIsNotWholeButAnEqualOneIs() throws Exception {
        Backup before = cluster.disk(3).backUp();
        write("m v=3 " + (T0 + 2));
        pass(2);
        long at = settle();
        reset(at);
        assertThat(shard(3).health()).isEqualTo(ShardHealth.WHOLE);

        cluster.crash(3);
        cluster.disk(3).putBack(before);
        cluster.start(3);

        assertThat(reset(at).pointsDropped()).isZero();
        assertThat(shard(3).health()).isEqualTo(ShardHealth.DAMAGED);
    }

    @Test
    void aResetCopyThatIsCalledWholeWithoutAJobHasSettledNothing() throws Exception {
        reset(anOwnerFromThePast());
        shard(3).store(old("m v=9 " + (T0 + 9))); // it differs from the certificate
        int loss = ask(3, 0, "").loss();

        calls(3).ringEnded(
                        new RingEnded(
                                "", new TreeMap<>(Map.of(SHARD, loss)), true, Optional.empty()));

        assertThat(shard(3).health()).isEqualTo(ShardHealth.WHOLE);
        assertThat(shard(3).settling().settled()).isEqualTo(SettledCells.NONE);
    }

    @Test
    void aResetTakesNoDamageOfTheOthersForADelete() throws Exception {
        long at = anOwnerFromThePast();
        for (int witness = 1; witness <= 2; witness++) {
            shard(witness).flush();
            cluster.crash(witness);
            for (String file : cluster.disk(witness).list("data/db/autogen/1")) {
                if (file.endsWith(".block")) {
                    cluster.disk(witness).remove("data/db/autogen/1/" + file);
                }
            }
            cluster.start(witness);
        }
        pass(1);
        assertThatThrownBy(() -> reset(at)).hasMessageContaining("has lost a part of shard 1");
        assertThat(shard(3).rowCount()).isEqualTo(4);
    }

    @Test
    void aResetFailsIfAnotherOwnerLosesSomethingDuringTheComparison() throws Exception {
        long at = anOwnerFromThePast();
        HopMonitor damaging =
                new HopMonitor() {
                    @Override
                    public void report(HopReport report) {
                        if (report.metadataBytes() > 0) {
                            assertThatCode(() -> shard(1).markIncomplete("a test"))
                                    .doesNotThrowAnyException();
                        }
                    }

                    @Override
                    public boolean cancelled() {
                        return false;
                    }
                };
        assertThatThrownBy(() -> reset(at, damaging)).hasMessageContaining("has lost a part");
        assertThat(shard(3).rowCount()).isEqualTo(4);
    }

    @Test
    void aHopFailsWhoseSourceHasLostSomethingSinceItWasGathered() throws Exception {
        ask(1, leastClosed(), "r-2");
        shard(1).markIncomplete("a test");
        assertThatThrownBy(() -> hop(1, 2)).hasMessageContaining("its source has lost a part");
        ask(1, leastClosed(), "r-2");
        hop(1, 2);
    }

    @Test
    void aCheckHidesNoLossFromTheHopOfAJob() throws Exception {
        int whole = ask(1, leastClosed(), "r-2").loss();
        shard(1).markIncomplete("a test");
        int damaged = calls(1).roots(RootsQuestion.plain(List.of(SHARD))).get(0).loss();
        assertThatThrownBy(() -> hopAfterGathering(whole))
                .hasMessageContaining("its source has lost a part");
        hopAfterGathering(damaged);
    }

    private void hopAfterGathering(int loss) throws Exception {
        Hop hop = new Hop(new NodeId(1), new NodeId(2));
        HopTask order =
                new HopTask("r-2", SHARD, hop, 0, Duration.ofSeconds(60), OptionalInt.of(loss));
        calls(1).runHop(
                        OrderCodec.decode(OrderCodec.encode(order), hop.from(), order.timeout()),
                        HopMonitor.SILENT);
    }

    @Test
    void anExchangeWithoutAJobBringsNothingIntoACopyThatIsBeingReset() throws Exception {
        long at = anOwnerFromThePast();
        byte[] purged = RowsCodec.encode(old("m v=7 " + (T0 + 5)));
        PushSession late = calls(3).push("", SHARD);
        List<Throwable> refusals = new ArrayList<>();
        reset(
                at,
                new HopMonitor() {
                    @Override
                    public void report(HopReport report) {
                        refusals.add(catchThrowable(() -> late.send(purged)));
                    }

                    @Override
                    public boolean cancelled() {
                        return false;
                    }
                });
        assertThat(refusals)
                .isNotEmpty()
                .allSatisfy(e -> assertThat(e).hasMessageContaining("is being reset"));
        late.send(purged);
        assertThat(shard(3).root()).isEqualTo(shard(1).root());
    }

    /** Such a gathering has no fence, and no owner epoch once it has crossed the network. */
    @Test
    void aDamagedCopyIsASourceAlsoForAJobThatKnowsNoR() throws Exception {
        shard(1).markIncomplete("a test");
        calls(1).roots(RootsQuestion.plain(List.of(SHARD)));
        assertThatCode(() -> hop(1, 2)).doesNotThrowAnyException();
    }

    /** Its rows may have been deleted and purged since, by the ring of the next leader. */
    @Test
    void aHopOfALeaderThatHasDiedEndsWithTheNextGathering() throws Exception {
        past = new Stamp(leastClosed() - 1000, 1, 1);
        byte[] chunk = RowsCodec.encode(old("m v=7 " + (T0 + 5)));
        PushSession push = calls(2).push("r-2", SHARD);
        ask(2, 0, "");
        push.send(chunk);
        ask(2, leastClosed(), "r-2");
        assertThatThrownBy(() -> push.send(chunk)).hasMessageContaining("compared again");
        calls(2).push("r-2", SHARD).send(chunk);
    }

    @Test
    void whatARootWithoutAFenceHasCountedIsDurable() throws Exception {
        past = new Stamp(leastClosed() - 1000, 1, 1);
        cluster.disk(3).refuseNextFsync();
        assertThatThrownBy(() -> shard(3).store(old("m v=7 " + (T0 + 5))))
                .isInstanceOf(IOException.class);
        ShardRoot answered = calls(3).roots(RootsQuestion.plain(List.of(SHARD))).get(0).root();
        cluster.crash(3);
        cluster.start(3);
        assertThat(shard(3).root()).isEqualTo(answered);
    }

    @Test
    void aResetOfACopyWithNewWritesAloneHasNoBlockReadByTheOthers() throws Exception {
        long at = settle();
        cluster.crash(3);
        cluster.disk(3).remove("data/db/autogen/1");
        cluster.disk(3).remove("wal/db/autogen/1");
        cluster.start(3);
        pass(1);
        write("m v=3 " + (T0 + 2));
        shard(1).flush();
        shard(1).root();
        long before = shard(1).blocksRead();

        assertThat(reset(at).pointsDropped()).isZero();
        assertThat(shard(1).blocksRead()).isEqualTo(before);
        assertThat(shard(3).health()).isEqualTo(ShardHealth.MISSING);
    }

    @Test
    void aResetKeepsWhatOneOfTheOthersStillHolds() throws Exception {
        long at = anOwnerFromThePast();
        shard(2).store(old("m v=7 " + (T0 + 5)));
        assertThat(reset(at).pointsDropped()).isEqualTo(1);
        assertThat(shard(3).root()).isEqualTo(shard(2).root());
    }

    @Test
    @Tag("long")
    void aResetDropsAnyNumberOfValues() throws Exception {
        long at = anOwnerFromThePast();
        int more = (1 << 17) + 1_000; // than it holds in memory at a time
        Rows.Builder rows = Rows.builder();
        SeriesKey series = SeriesKey.ofCanonical("m");
        for (int i = 0; i < more; i++) {
            rows.add(series, T0 + 100 + i, past, Map.of("v", new FieldValue.FloatValue(i)));
        }
        shard(3).store(rows.build());
        assertThat(reset(at).pointsDropped()).isEqualTo(more + 2);
        assertThat(shard(3).root()).isEqualTo(shard(1).root());
    }

    @Test
    void messagesOfARepairWhoseFenceAnotherHasReplacedAreRefused() throws Exception {
        ask(2, leastClosed(), "r-9");
        assertThatThrownBy(() -> calls(2).ask(new NodeId(1), "r-8", SHARD, new byte[0]))
                .isInstanceOf(RefusedException.class)
                .hasMessageContaining("r-9");
        assertThatThrownBy(() -> calls(2).push("r-8", SHARD).send(new byte[0]))
                .isInstanceOf(RefusedException.class);
        calls(1).runHop(
                        new HopTask(
                                "",
                                SHARD,
                                new Hop(new NodeId(1), new NodeId(2)),
                                0,
                                Duration.ofSeconds(60)),
                        HopMonitor.SILENT);
    }

    private boolean hasChangedSince(int number) {
        return calls(number).status().getShards(0).getChangedSince();
    }
}
