package io.annealdb.data.write;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.data.peer.ReplicaReply;
import io.annealdb.data.write.ShardFanOut.Result;
import io.annealdb.data.write.ShardMapper.Part;
import io.annealdb.image.ShardInfo;
import io.annealdb.points.Each;
import io.annealdb.points.FieldValue;
import io.annealdb.points.Rows;
import io.annealdb.points.line.LineProtocol;
import io.annealdb.points.line.Precision;
import io.annealdb.storage.FreshOutcome.RefusedRow;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class GroupCommitTest extends FanOutScene {
    private Optional<String> refusal = Optional.empty();
    private ShardInfo shard = scene.shard(1, 1);
    private final GroupCommit commit = new GroupCommit(scene.means(), scene.time, () -> refusal);

    private Part part(String lines) {
        byte[] body = lines.getBytes(StandardCharsets.UTF_8);
        return new Part(
                shard, LineProtocol.parse(body, body.length, Precision.NANOSECOND, 0).rows());
    }

    private CompletableFuture<Result> submit(String lines) {
        CompletableFuture<Result> result = commit.submit(1, part(lines), Consistency.ALL);
        scene.time.run();
        return result;
    }

    private Rows sent(int call) {
        return scene.peers.calls().get(call).write().rows();
    }

    private void answer(int call, RefusedRow... refused) {
        scene.peers.calls().get(call).answer().complete(new ReplicaReply.Stored(List.of(refused)));
        scene.time.run();
    }

    @Test
    void writesThatFollowOneInFlightGoTogetherAndWaitForTheirOwner() {
        var first = submit("m v=0 0");
        var later = IntStream.range(1, 100).mapToObj(time -> submit("m v=1 " + time)).toList();
        answer(0);

        assertThat(first).isCompletedWithValue(ACKNOWLEDGED);
        assertThat(sent(1).size()).isEqualTo(99);
        assertThat(sent(1).stampAt(0)).isGreaterThan(sent(0).stampAt(0));
        assertThat(later).noneMatch(CompletableFuture::isDone);
        answer(1);
        assertThat(later).allSatisfy(each -> assertThat(each).isCompletedWithValue(ACKNOWLEDGED));
        assertThat(scene.allIsOver()).isTrue();
        submit("m v=1 100");
        assertThat(scene.peers.calls()).hasSize(3);
    }

    @Test
    void aFewCallersThatMayBlockSendTheirOwnRows() {
        for (int time = 0; time < GroupCommit.DIRECT_MAX + 3; time++) {
            commit.write(1, part("m v=1 " + time), Consistency.ALL, scene.underWay.begin());
        }
        assertThat(scene.peers.calls()).hasSize(GroupCommit.DIRECT_MAX);
        scene.time.pass(GroupCommit.DELAY_MAX);
        assertThat(sent(GroupCommit.DIRECT_MAX).size()).isEqualTo(3);
    }

    @Test
    void aRefusedRowIsReportedToThoseWhoWroteIt() {
        submit("m v=0 0");
        var good = submit("m v=1 1");
        var bad = submit("m v=2 2\nm v=t 3");
        var same = submit("m v=f 3");
        answer(0);
        answer(1, new RefusedRow(2, "no"));

        assertThat(sent(1).value(2, 0)).isEqualTo(new FieldValue.BooleanValue(false));
        assertThat(good).isCompletedWithValue(ACKNOWLEDGED);
        assertThat(bad)
                .isCompletedWithValue(new Result.Acknowledged(List.of(new RefusedRow(1, "no"))));
        assertThat(same)
                .isCompletedWithValue(new Result.Acknowledged(List.of(new RefusedRow(0, "no"))));
    }

    @Test
    void otherFieldsOfAPointAndOtherOwnersBeginAnotherBatch() {
        submit("m v=0 0");
        IntStream.range(1, 100).forEach(time -> submit("m v=1 " + time));
        submit("m w=1 1");
        shard = scene.shard(2, 2);
        submit("m v=1 100");
        scene.time.pass(GroupCommit.DELAY_MAX);

        assertThat(scene.peers.callsTo(1))
                .extracting(call -> call.write().rows().size())
                .containsExactly(1, 99, 1);
        assertThat(scene.peers.callsTo(2)).hasSize(1);
    }

    @Test
    void aBatchIsBounded() {
        IntStream.range(0, 2_000).forEach(host -> submit("m,host=" + host + " v=1"));
        scene.time.pass(GroupCommit.DELAY_MAX);

        assertThat(scene.peers.calls())
                .allMatch(call -> call.write().rows().heapBytes() <= WriteBatch.HEAP_BYTES_MAX);
        assertThat(Each.sum(scene.peers.calls(), call -> call.write().rows().size()))
                .isEqualTo(2_000);
    }

    @Test
    void afterARowThatWaitedForAllOwnersTheShardIsNotBatchedForAWhile() {
        shard = scene.shard(1, 1, 2);
        submit("m v=t");
        answer(0, new RefusedRow(0, "no"));
        answer(1, new RefusedRow(0, "no"));

        assertThat(commit.batches(part("m v=1"))).isFalse();
        scene.time.pass(ContendedShards.REMEMBERED);
        assertThat(commit.batches(part("m v=1"))).isTrue();
    }

    @Test
    void aBatchIsAnsweredAfterItsTimeoutWhileTheOwnDiskHangs() {
        shard = scene.shard(1, 9);
        var result = commit.submit(1, part("m v=1"), Consistency.ONE);
        List<Result> meanwhile = new ArrayList<>();
        scene.whileStoring =
                () -> {
                    scene.time.pass(WriteScene.TIMEOUT.plus(GroupCommit.GRACE));
                    meanwhile.add(result.getNow(null));
                };
        scene.time.run();

        assertThat(meanwhile).singleElement().isInstanceOf(Result.Failed.class);
        assertThat(scene.allIsOver()).isTrue();
    }

    @Test
    void aBatchThatCannotBeginFailsAndLeavesNothing() {
        refusal = Optional.of("the disk is full");
        for (int i = 0; i < GroupCommit.SENDERS_MAX; i++) {
            assertThat(submit("m v=1")).isCompletedWithValue(new Result.Failed("the disk is full"));
        }
        refusal = Optional.empty();
        scene.clockFails = true;
        assertThat(submit("m v=1").getNow(null)).isInstanceOf(Result.Failed.class);
        scene.clockFails = false;

        assertThat(commit.batches(part("m v=1"))).isTrue();
        submit("m v=1");
        assertThat(scene.peers.calls()).hasSize(1);
    }

    @Test
    void aShardIsNotBatchedWhileARefusedRowStillWaits() {
        shard = scene.shard(1, 1, 2);
        var refused = submit("m v=t");
        answer(0, new RefusedRow(0, "no"));

        assertThat(refused).isNotDone();
        assertThat(commit.batches(part("m v=1"))).isFalse();
    }

    @Test
    void aBatchThatWasAnsweredWhileItWaitedForItsStampIsNotSent() {
        scene.whileStamping = () -> scene.time.pass(WriteScene.TIMEOUT.plus(GroupCommit.GRACE));

        assertThat(submit("m v=1").getNow(null)).isInstanceOf(Result.Failed.class);
        assertThat(scene.peers.calls()).isEmpty();
        assertThat(scene.allIsOver()).isTrue();
    }

    /** The client may have written the point again, through another node. */
    @Test
    void aBatchThatWasAnsweredGetsNoHigherStamp() {
        shard = scene.shard(1, 9);
        AtomicInteger attempts = new AtomicInteger();
        scene.ownReply = new ReplicaReply.Shadowed(500);
        scene.whileStoring =
                () -> {
                    attempts.incrementAndGet();
                    scene.time.pass(WriteScene.TIMEOUT.plus(GroupCommit.GRACE));
                };

        assertThat(submit("m v=1").getNow(null)).isInstanceOf(Result.Failed.class);
        scene.time.pass(WriteScene.TIMEOUT.plus(GroupCommit.GRACE));
        assertThat(attempts).hasValue(1);
        assertThat(scene.allIsOver()).isTrue();
    }

    @Test
    void aWriteWithLongFieldNamesIsNotSmall() {
        assertThat(GroupCommit.isFor(part("m " + "v".repeat(40_000) + "=1").rows())).isFalse();
    }
}
