package io.annealdb.data.write;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.data.hint.MissedWrites.Kept;
import io.annealdb.data.peer.ReplicaReply;
import io.annealdb.data.peer.ShardWrite;
import io.annealdb.data.testing.ScriptedPeers.Call;
import io.annealdb.data.write.ShardFanOut.Result;
import io.annealdb.data.write.WriteScene.KeptWrite;
import io.annealdb.points.FieldType;
import io.annealdb.points.NodeId;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.Shape;
import io.annealdb.points.Stamp;
import io.annealdb.storage.FreshOutcome.RefusedRow;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShardFanOutTest {
    private static final Result ACKNOWLEDGED = new Result.Acknowledged(List.of());

    private final WriteScene scene = new WriteScene();

    private CompletableFuture<Result> write(Consistency level) {
        return scene.write(level, WriteScene.rows(2));
    }

    @ParameterizedTest
    @CsvSource({
        "ANY, 0, true",
        "ANY, 1, true",
        "ONE, 0, false",
        "ONE, 1, true",
        "QUORUM, 1, false",
        "QUORUM, 2, true",
        "ALL, 2, false",
        "ALL, 3, true"
    })
    void aLevelIsReachedBySoManyOwners(Consistency level, int live, boolean acknowledged) {
        for (int node = 1; node <= 3; node++) {
            if (node <= live) {
                scene.peers.storing(node);
            } else {
                scene.peers.away(node);
            }
        }
        assertThat(write(level).join() instanceof Result.Acknowledged).isEqualTo(acknowledged);
        assertThat(scene.kept).hasSize(3 - live);
    }

    @Test
    void whatIsMissedIsKeptBeforeTheAcknowledgement() {
        scene.peers.storing(1, 2).away(3);
        write(Consistency.QUORUM)
                .thenAccept(
                        result ->
                                assertThat(scene.kept).containsExactly(new KeptWrite(3, 2, false)))
                .join();
    }

    @Test
    void nothingIsAcknowledgedIfAMissCannotBeKept() {
        scene.peers.storing(1, 2).away(3);
        scene.diskFails = true;
        assertThat(write(Consistency.QUORUM).join()).isInstanceOf(Result.Failed.class);
    }

    @Test
    void anyIsNotAcknowledgedByADebt() {
        scene.peers.away(1, 2, 3);
        scene.keptAs = Kept.DEBT;
        assertThat(write(Consistency.ANY).join()).isInstanceOf(Result.Failed.class);
    }

    @Test
    void aHintThatIsTheAcknowledgementSaysSo() {
        scene.peers.away(1, 2, 3);
        assertThat(write(Consistency.ANY).join()).isEqualTo(ACKNOWLEDGED);
        assertThat(scene.kept).allMatch(KeptWrite::acknowledgement);
    }

    @Test
    void anOwnerThatIsBackUnnoticedIsFoundBeforeTheLevelFails() {
        scene.peers.storing(1, 2, 3);
        scene.countsAsAway(3);
        assertThat(write(Consistency.ALL).join()).isInstanceOf(Result.Failed.class);
        scene.backUnnoticed.add(new NodeId(3));
        assertThat(write(Consistency.ALL).join()).isEqualTo(ACKNOWLEDGED);
    }

    @Test
    void aLevelThatTheLivingReachLooksForNobody() {
        scene.peers.storing(1, 2, 3);
        scene.countsAsAway(3);
        scene.backUnnoticed.add(new NodeId(3));
        assertThat(write(Consistency.QUORUM).join()).isEqualTo(ACKNOWLEDGED);
        assertThat(scene.kept).containsExactly(new KeptWrite(3, 2, false));
    }

    @Test
    void anOwnerThatFailsAfterTheAcknowledgementIsKeptToo() {
        scene.peers.storing(1, 2);
        assertThat(write(Consistency.QUORUM).join()).isEqualTo(ACKNOWLEDGED);
        assertThat(scene.kept).isEmpty();
        scene.peers.callsTo(3).get(0).fails();
        assertThat(scene.kept).containsExactly(new KeptWrite(3, 2, false));
    }

    @Test
    void whatAStatementWritesWaitsForEachOwnerThatLivesAndNeedsOne() {
        scene.peers.storing(1).away(2);
        CompletableFuture<Result> written = write(Consistency.EACH_LIVE);
        assertThat(written).isNotDone();
        scene.peers.callsTo(3).get(0).fails();
        assertThat(written).isCompletedWithValue(ACKNOWLEDGED);
        assertThat(scene.kept).hasSize(2);
    }

    @Test
    void anOwnerThatNeverAnswersHasMissedTheWriteAtTheTimeout() {
        scene.peers.storing(1);
        CompletableFuture<Result> all = write(Consistency.ALL);
        scene.time.pass(WriteScene.TIMEOUT.minusMillis(1));
        assertThat(all).isNotDone();
        scene.time.pass(WriteScene.TIMEOUT);
        assertThat(all.join()).isInstanceOf(Result.Failed.class);
        assertThat(scene.kept).hasSize(2);
        scene.peers.callsTo(2).get(0).stored();
        assertThat(scene.kept).hasSize(2);
    }

    @Test
    void anOwnerThatIsBeingFilledCountsInNoQuorum() {
        scene.filling(3).peers.storing(1, 3).away(2);
        assertThat(write(Consistency.QUORUM).join()).isInstanceOf(Result.Failed.class);
        scene.peers.storing(2).away(3);
        scene.health.answered(new NodeId(2));
        assertThat(write(Consistency.ALL).join()).isEqualTo(ACKNOWLEDGED);
    }

    /** If the change of owners is given up, that copy is none. */
    @Test
    void whatOnlyAnOwnerThatIsBeingFilledHasIsAcknowledgedByAHint() {
        scene.filling(3).peers.storing(3).away(1, 2);
        assertThat(write(Consistency.ANY).join()).isEqualTo(ACKNOWLEDGED);
        assertThat(scene.kept)
                .containsExactly(new KeptWrite(1, 2, true), new KeptWrite(2, 2, true));
    }

    @Test
    void aHintForAnOwnerThatIsBeingFilledAcknowledgesNothing() {
        scene.filling(3).peers.away(1, 2, 3);
        scene.queueFull = List.of(1, 2);
        assertThat(write(Consistency.ANY).join()).isInstanceOf(Result.Failed.class);
        scene.queueFull = List.of(1, 3);
        assertThat(write(Consistency.ANY).join()).isEqualTo(ACKNOWLEDGED);
    }

    @Test
    void aShadowedWriteGoesToAllUnderANewStamp() {
        scene.peers
                .storing(1, 3)
                .answering(
                        2,
                        call ->
                                call.write().rows().stampAt(0).hlc() <= 500
                                        ? new ReplicaReply.Shadowed(500)
                                        : ReplicaReply.Stored.ALL);
        CompletableFuture<Result> all = write(Consistency.ALL);
        scene.time.run();
        assertThat(all.join()).isEqualTo(ACKNOWLEDGED);
        for (int node = 1; node <= 3; node++) {
            List<Call> calls = scene.peers.callsTo(node);
            assertThat(calls.get(calls.size() - 1).write().rows().stampAt(0).hlc()).isEqualTo(501);
        }
    }

    @Test
    void anOwnerThatIsShadowedTooLateGetsTheRowsAsTheyAre() {
        scene.peers.storing(1, 2);
        assertThat(write(Consistency.QUORUM).join()).isEqualTo(ACKNOWLEDGED);
        scene.peers.callsTo(3).get(0).answer().complete(new ReplicaReply.Shadowed(500));
        Call again = scene.peers.callsTo(3).get(1);
        assertThat(again.write().fresh()).isFalse();
        assertThat(again.write().rows().stampAt(0).hlc()).isEqualTo(101);
        again.fails();
        assertThat(scene.kept).containsExactly(new KeptWrite(3, 2, false));
    }

    private static ReplicaReply conflict(Call call, int row) {
        return call.write().fresh()
                ? new ReplicaReply.Stored(
                        List.of(RefusedRow.ofType(row, "v", "m", "float", "integer")))
                : ReplicaReply.Stored.ALL;
    }

    @Test
    void aRowThatOneOwnerTookGoesToThoseThatRefusedItsType() {
        scene.peers.storing(1, 3).answering(2, call -> conflict(call, 1));
        assertThat(write(Consistency.ALL).join()).isEqualTo(ACKNOWLEDGED);
        Call again = scene.peers.callsTo(2).get(1);
        assertThat(again.write().fresh()).isFalse();
        assertThat(again.write().rows().size()).isEqualTo(1);
        assertThat(again.write().rows().time(0)).isEqualTo(1);
    }

    @Test
    void aRowThatEveryOwnerRefusedIsDroppedAndNotHinted() {
        scene.peers
                .answering(1, call -> conflict(call, 1))
                .answering(2, call -> conflict(call, 1))
                .away(3);
        Result result = write(Consistency.QUORUM).join();
        assertThat(result)
                .isEqualTo(
                        new Result.Acknowledged(
                                List.of(
                                        "field type conflict: input field \"v\" on measurement"
                                                + " \"m\" is type float, already exists as type"
                                                + " integer")));
        assertThat(scene.kept).containsExactly(new KeptWrite(3, 1, false));
    }

    @Test
    void aRowThatIsTakenLateComesBackToAll() {
        scene.peers.answering(1, call -> conflict(call, 0)).away(2);
        CompletableFuture<Result> one = write(Consistency.ONE);
        assertThat(one).isNotDone();
        scene.peers.callsTo(3).get(0).stored();
        assertThat(one.join()).isEqualTo(ACKNOWLEDGED);
        assertThat(scene.peers.callsTo(1)).hasSize(2);
        assertThat(scene.kept).containsExactly(new KeptWrite(2, 2, false));
    }

    @Test
    void aRefusedTypeThatAnotherMayHaveTakenIsOwed() {
        scene.peers.answering(1, call -> conflict(call, 1)).away(3);
        scene.countsAsAway(3);
        CompletableFuture<Result> one = write(Consistency.ONE);
        scene.peers.callsTo(2).get(0).fails();
        assertThat(((Result.Acknowledged) one.join()).conflicts()).hasSize(1);
        assertThat(scene.owed).containsExactly(new KeptWrite(1, 1, false));
    }

    @Test
    void aRefusedTypeThatAnotherMayHaveTakenUnderAnEarlierStampIsOwed() {
        scene.peers.answering(
                2,
                call ->
                        call.write().rows().stampAt(0).hlc() > 500
                                ? conflict(call, 1)
                                : new ReplicaReply.Shadowed(500));
        scene.countsAsAway(3);
        CompletableFuture<Result> one = write(Consistency.ONE);
        scene.countsAsAway(1);
        scene.time.run();
        assertThat(((Result.Acknowledged) one.join()).conflicts()).hasSize(1);
        assertThat(scene.peers.callsTo(1)).hasSize(1);
        assertThat(scene.owed).containsExactly(new KeptWrite(2, 1, false));
    }

    @Test
    void aRefusedTypeThatNobodyWasSentIsNotOwed() {
        scene.peers.answering(1, call -> conflict(call, 1));
        scene.countsAsAway(2);
        scene.countsAsAway(3);
        assertThat(((Result.Acknowledged) write(Consistency.ONE).join()).conflicts()).hasSize(1);
        assertThat(scene.owed).isEmpty();
    }

    @Test
    void nothingIsAcknowledgedIfTheDebtForARefusedTypeCannotBeNoted() {
        scene.peers.answering(1, call -> conflict(call, 0));
        CompletableFuture<Result> one = scene.write(Consistency.ONE, WriteScene.rows(1));
        scene.diskFails = true;
        scene.time.pass(WriteScene.TIMEOUT);
        assertThat(one.join()).isInstanceOf(Result.Failed.class);
    }

    @Test
    void aRefusedClockIsNotedAndTheWriteIsHinted() {
        scene.peers.storing(1).answering(2, c -> new ReplicaReply.ClockAhead(5)).away(3);
        assertThat(write(Consistency.QUORUM).join()).isInstanceOf(Result.Failed.class);
        assertThat(scene.refusals).isEqualTo(1);
        assertThat(scene.kept).hasSize(2);
    }

    @Test
    void nothingIsKeptForANodeThatOwnsNothing() {
        scene.peers.storing(1, 2).answering(3, call -> new ReplicaReply.NotOwner());
        assertThat(write(Consistency.QUORUM).join()).isEqualTo(ACKNOWLEDGED);
        assertThat(scene.kept).isEmpty();
    }

    @Test
    void aWriteForOwnersOfOldGoesToThoseThatHaveComeAndToNobodyTwice() {
        scene.movedTo(2, 3, 4);
        scene.peers.storing(2, 3, 4).answering(1, call -> new ReplicaReply.NotOwner());
        CompletableFuture<Result> all = write(Consistency.ALL);
        assertThat(all).isNotDone();
        scene.time.run();
        assertThat(all.join()).isEqualTo(ACKNOWLEDGED);
        assertThat(scene.peers.calls())
                .extracting(call -> call.node().value())
                .containsExactly(1, 2, 3, 4);
        assertThat(scene.peers.callsTo(4).get(0).write().ownerEpoch()).isEqualTo(2);
        assertThat(scene.kept).isEmpty();
    }

    private static ReplicaReply storedThoughOthersHaveCome(Call call) {
        boolean known = call.write().ownerEpoch() == 2;
        return known ? ReplicaReply.Stored.ALL : new ReplicaReply.Stored(List.of(), 2);
    }

    @Test
    void aWriteGoesToOwnersOfWhomOthersTellBeforeItIsAcknowledged() {
        scene.movedTo(1, 2, 4);
        scene.peers.storing(3).answering(1, ShardFanOutTest::storedThoughOthersHaveCome);
        scene.peers.answering(2, ShardFanOutTest::storedThoughOthersHaveCome);
        CompletableFuture<Result> quorum = write(Consistency.QUORUM);
        CompletableFuture<Result> all = write(Consistency.ALL);
        assertThat(quorum).isNotDone();
        scene.time.run();
        assertThat(quorum.join()).isEqualTo(ACKNOWLEDGED);
        assertThat(all).isNotDone();
        scene.peers.callsTo(4).forEach(Call::stored);
        assertThat(all.join()).isEqualTo(ACKNOWLEDGED);
    }

    @Test
    void allOwnersCannotBeReachedIfNobodyTellsWhoHasCome() {
        for (int owner = 1; owner <= 3; owner++) {
            scene.peers.answering(owner, ShardFanOutTest::storedThoughOthersHaveCome);
        }
        CompletableFuture<Result> quorum = write(Consistency.QUORUM);
        CompletableFuture<Result> all = write(Consistency.ALL);
        scene.time.run();
        assertThat(quorum.join()).isEqualTo(ACKNOWLEDGED);
        assertThat(((Result.Failed) all.join()).message()).contains("other owners have come");
    }

    @Test
    void anOwnerThatWasFilledMeanwhileCounts() {
        scene.movedTo(2, 3);
        scene.filling(3).peers.storing(2, 3).answering(1, call -> new ReplicaReply.NotOwner());
        CompletableFuture<Result> all = write(Consistency.ALL);
        scene.time.run();
        assertThat(all.join()).isEqualTo(ACKNOWLEDGED);
        assertThat(scene.peers.callsTo(3)).hasSize(1);
    }

    @Test
    void anOwnerThatWentAndIsAwayHoldsNoWriteUpOnceTheImageSaysSo() {
        scene.movedTo(2, 3);
        scene.filling(3).peers.storing(2, 3).away(1);
        CompletableFuture<Result> all = write(Consistency.ALL);
        scene.time.run();
        assertThat(all.join()).isEqualTo(ACKNOWLEDGED);
        assertThat(scene.kept).isEmpty();
    }

    @Test
    void aLevelThatOwnersOfOldCannotReachFailsIfThereAreNoOthers() {
        scene.peers.storing(2, 3).answering(1, call -> new ReplicaReply.NotOwner());
        CompletableFuture<Result> all = write(Consistency.ALL);
        scene.time.run();
        assertThat(((Result.Failed) all.join()).message())
                .contains("2 of 3 owners", "no owner any more");
    }

    @Test
    void aNewOwnerThatDoesNotAnswerHasMissedTheWriteAtTheTimeout() {
        scene.movedTo(2, 3, 4);
        scene.peers.storing(2, 3).answering(1, call -> new ReplicaReply.NotOwner());
        CompletableFuture<Result> all = write(Consistency.ALL);
        scene.time.run();
        assertThat(all).isNotDone();
        scene.time.pass(WriteScene.TIMEOUT);
        assertThat(all.join()).isInstanceOf(Result.Failed.class);
        assertThat(scene.kept).containsExactly(new KeptWrite(4, 2, false));
    }

    @Test
    void aFailureHasNoneOfTheWordsThatEndABatch() {
        scene.peers.away(1, 2, 3);
        Result result = write(Consistency.ALL).join();
        assertThat(((Result.Failed) result).message())
                .contains("0 of 3 owners")
                .doesNotContain(
                        "retention policy not found",
                        "hinted handoff queue not empty",
                        "points beyond retention policy",
                        "partial write",
                        "unable to parse",
                        "database not found");
    }

    private long closedBefore;

    private void stampIsUnderWay() {
        assertThat(scene.underWay.closed()).isEqualTo(closedBefore);
    }

    private void stampIsOver() {
        assertThat(scene.underWay.closed()).isEqualTo(scene.clock);
    }

    @Test
    void aStampIsUnderWayUntilTheLastOwnerHasAnswered() {
        closedBefore = scene.clock;
        scene.peers.storing(1, 2);
        assertThat(write(Consistency.QUORUM).join()).isEqualTo(ACKNOWLEDGED);
        stampIsUnderWay();
        scene.peers.callsTo(3).get(0).stored();
        stampIsOver();
    }

    @Test
    void aStampIsUnderWayUntilALateMissIsKept() {
        closedBefore = scene.clock;
        scene.peers.storing(1, 2);
        write(Consistency.QUORUM);
        scene.beforeKeeping = this::stampIsUnderWay;
        scene.time.pass(WriteScene.TIMEOUT);
        assertThat(scene.kept).containsExactly(new KeptWrite(3, 2, false));
        stampIsOver();
    }

    @Test
    void aStampThatWasShadowedIsOverAndTheNextIsUnderWay() {
        scene.peers
                .storing(1, 2)
                .answering(
                        3,
                        call ->
                                call.write().rows().stampAt(0).hlc() > 500
                                        ? ReplicaReply.Stored.ALL
                                        : new ReplicaReply.Shadowed(500));
        CompletableFuture<Result> result = write(Consistency.ALL);
        closedBefore = 100;
        stampIsUnderWay();
        scene.time.run();
        assertThat(result.join()).isEqualTo(ACKNOWLEDGED);
        assertThat(scene.clock).isEqualTo(501);
        stampIsOver();
    }

    @Test
    void aStampIsOverWhenNobodyAnswersAtAll() {
        write(Consistency.ALL);
        scene.time.pass(WriteScene.TIMEOUT);
        assertThat(scene.kept).hasSize(3);
        stampIsOver();
    }

    @Test
    void aWriteThatTimesOutBeforeItsNextAttemptLeavesNoStampUnderWay() {
        scene.peers.answering(
                1, call -> new ReplicaReply.Shadowed(call.write().rows().stampAt(0).hlc() + 1));
        write(Consistency.ALL);
        scene.time.pass(WriteScene.TIMEOUT.multipliedBy(2));
        stampIsOver();
    }

    /** Nothing has gone to its own copy under the next stamp, and nothing will. */
    @Test
    void aTimeOutBetweenTwoAttemptsLeavesNothingToWaitForHere() {
        scene.coordinatedBy(1).peers.storing(3);
        scene.peers.answering(2, call -> new ReplicaReply.Shadowed(500));
        scene.whilePassing = () -> scene.time.pass(WriteScene.TIMEOUT);
        CompletableFuture<Result> all = write(Consistency.ALL);
        scene.time.run();
        assertThat(all.join()).isInstanceOf(Result.Failed.class);
        assertThat(scene.kept).extracting(KeptWrite::owner).containsExactlyInAnyOrder(1, 2, 3);
        assertThat(scene.allIsOver()).isTrue();
    }

    @Test
    void hintsUnderAStampThatIsShadowedAcknowledgeNothing() {
        scene.coordinatedBy(1).peers.answering(2, call -> new ReplicaReply.Shadowed(500));
        scene.whilePassing = () -> scene.time.pass(WriteScene.TIMEOUT);
        CompletableFuture<Result> any = write(Consistency.ANY);
        scene.time.run();
        assertThat(any.join()).isInstanceOf(Result.Failed.class);
    }

    /** The clock cannot be kept on a full disk: there is no other stamp. */
    @Test
    void whateverIsThrownTheClientIsAnsweredAndTheStampIsOver() {
        scene.peers.storing(1, 3).answering(2, call -> new ReplicaReply.Shadowed(500));
        CompletableFuture<Result> all = write(Consistency.ALL);
        scene.clockFails = true;
        scene.time.run();
        assertThat(all.join()).isInstanceOf(Result.Failed.class);
        assertThat(scene.owed).as("what a repair has to look at").isNotEmpty();
        assertThat(scene.allIsOver()).isTrue();
    }

    @Test
    void aPeerThatCannotEvenBeCalledHasMissedTheWrite() {
        scene.peers
                .storing(1, 2)
                .answering(
                        3,
                        call -> {
                            throw new OutOfMemoryError("unable to create native thread");
                        });
        assertThat(write(Consistency.QUORUM).join()).isEqualTo(ACKNOWLEDGED);
        assertThat(scene.kept).containsExactly(new KeptWrite(3, 2, false));
        assertThat(scene.allIsOver()).isTrue();
    }

    @Test
    void theCoordinatorsOwnDiskIsWaitedForOnlyAMomentWhereOthersMayDo() {
        scene.coordinatedBy(1).peers.storing(2, 3);
        CompletableFuture<Result> quorum = write(Consistency.QUORUM);
        assertThat(quorum).as("its own copy is read first").isNotDone();
        scene.time.pass(Duration.ofMillis(500));
        assertThat(quorum.join()).isEqualTo(ACKNOWLEDGED);
        assertThat(scene.allIsOver()).isFalse();
        scene.ownDisk.forEach(Runnable::run);
        assertThat(scene.allIsOver()).isTrue();
        assertThat(scene.kept).isEmpty();
    }

    @Test
    void aDiskThatAnswersHoldsNothingUp() {
        scene.coordinatedBy(1).peers.storing(2, 3);
        CompletableFuture<Result> quorum = write(Consistency.QUORUM);
        scene.ownDisk.forEach(Runnable::run);
        assertThat(quorum.join()).isEqualTo(ACKNOWLEDGED);
    }

    @Test
    void aDiskThatIsKnownToHangIsNotWaitedForAtAll() {
        scene.coordinatedBy(1).peers.storing(2, 3);
        scene.diskHangs = true;
        assertThat(write(Consistency.QUORUM).join()).isEqualTo(ACKNOWLEDGED);
        scene.time.pass(WriteScene.TIMEOUT.multipliedBy(3));
        assertThat(scene.kept).as("a hint would wait for the same disk").isEmpty();
        assertThat(scene.allIsOver()).isFalse();
        scene.ownDisk.forEach(Runnable::run);
        assertThat(scene.allIsOver()).isTrue();
        assertThat(scene.owed).isEmpty();
    }

    @Test
    void aLevelThatNeedsADiskThatHangsFailsInTime() {
        scene.coordinatedBy(1).peers.storing(2, 3);
        scene.diskHangs = true;
        CompletableFuture<Result> all = write(Consistency.ALL);
        scene.time.pass(WriteScene.TIMEOUT);
        assertThat(((Result.Failed) all.join()).message()).contains("disk has not answered");
        assertThat(scene.kept).isEmpty();
    }

    @Test
    void whatIsTooMuchForADiskThatHangsIsOwed() {
        scene.coordinatedBy(1).peers.storing(2, 3);
        scene.diskHangs = true;
        Rows rows = texts(33, 1 << 20);
        assertThat(scene.write(Consistency.QUORUM, rows).join()).isEqualTo(ACKNOWLEDGED);
        assertThat(scene.owed).containsExactly(new KeptWrite(1, 33, false));
        assertThat(scene.kept).as("a hint would wait for the same disk").isEmpty();
    }

    private static Rows texts(int rows, int bytes) {
        Rows.Builder texts = Rows.builder();
        byte[] text = new byte[bytes];
        Shape shape = new Shape(List.of(new Shape.Column("text", FieldType.STRING)));
        for (int i = 0; i < rows; i++) {
            texts.row(
                    texts.series(SeriesKey.of("logs", Map.of())),
                    i,
                    texts.shape(shape),
                    texts.stamp(Stamp.NONE));
            texts.value(texts.text(text));
        }
        return texts.build();
    }

    @Test
    void rowsThatAreTooManyForAMessageGoInPieces() {
        scene.peers.storing(1, 2, 3);
        Rows rows = texts(40, 1 << 20);
        assertThat(PieceByPiece.isFor(rows)).isTrue();
        assertThat(scene.writeInPieces(rows).join()).isEqualTo(ACKNOWLEDGED);
        List<Rows> sent = scene.peers.callsTo(2).stream().map(call -> call.write().rows()).toList();
        assertThat(sent).hasSize(3);
        assertThat(sent).allMatch(piece -> piece.heapBytes() <= ShardWrite.HEAP_BYTES_MAX);
        assertThat(sent.stream().mapToInt(Rows::size).sum()).isEqualTo(40);
        assertThat(scene.allIsOver()).isTrue();
    }

    @Test
    void aRowThatNoMessageCanHoldIsRefusedForGood() {
        scene.peers.storing(1, 2, 3);
        Result result = scene.writeInPieces(texts(2, 33 << 20)).join();
        assertThat(result).isInstanceOf(Result.Acknowledged.class);
        assertThat(((Result.Acknowledged) result).conflicts()).hasSize(2);
        assertThat(scene.peers.calls()).isEmpty();
        assertThat(scene.allIsOver()).isTrue();
    }
}
