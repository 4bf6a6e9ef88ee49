package io.annealdb.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.annealdb.points.ShardId;
import io.annealdb.storage.shard.state.Merge;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class MergeQueueTest {
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final List<String> merged = new ArrayList<>();
    private Runnable duringMerge = () -> {};
    private final MergeQueue queue =
            new MergeQueue(
                    tasks::add,
                    (shard, merge) -> {
                        duringMerge.run();
                        merged.add(shard.value() + " " + merge);
                    });

    private void runAll() {
        while (!tasks.isEmpty()) {
            assertThat(tasks).hasSizeLessThanOrEqualTo(MergeQueue.AT_ONCE);
            tasks.remove().run();
        }
    }

    @Test
    void manyShardsTakeTwoThreadsAndTheOneWithMostFilesGoesFirst() {
        for (int shard = 1; shard <= 500; shard++) {
            queue.add(new ShardId(shard), Merge.FULL, 1);
        }
        queue.add(new ShardId(501), Merge.SOME, 8);
        runAll();
        assertThat(merged).hasSize(501).doesNotHaveDuplicates().startsWith("501 SOME");
    }

    @ParameterizedTest
    @EnumSource(names = {"DROPPED", "FULL"})
    void longMergesLeaveAThreadToTheShardThatIsWrittenTo(Merge merge) {
        queue.add(new ShardId(1), merge, 150);
        queue.add(new ShardId(2), merge, 140);
        duringMerge =
                () -> {
                    duringMerge = () -> {};
                    runAll();
                    queue.add(new ShardId(3), Merge.FULL, 8);
                    queue.add(new ShardId(3), Merge.SOME, 8);
                    runAll();
                };
        runAll();
        assertThat(merged).containsExactly("3 SOME", "1 " + merge, "2 " + merge, "3 FULL");
    }

    @Test
    void aShardWaitsOnceForTheWidestMerge() {
        queue.add(new ShardId(1), Merge.FULL, 2);
        queue.add(new ShardId(1), Merge.ALIKE, 2);
        runAll();
        assertThat(merged).containsExactly("1 FULL");
    }

    @Test
    void aShardThatIsBeingMergedHoldsNoSecondThread() {
        queue.add(new ShardId(1), Merge.SOME, 8);
        duringMerge =
                () -> {
                    duringMerge = () -> {};
                    queue.add(new ShardId(1), Merge.FULL, 9);
                    runAll();
                    assertThat(merged).isEmpty();
                };
        runAll();
        assertThat(merged).containsExactly("1 SOME", "1 FULL");
    }

    @Test
    void aMergeThatThrowsKeepsNoOtherFromItsTurn() {
        for (int shard = 1; shard <= 3; shard++) {
            queue.add(new ShardId(shard), Merge.FULL, 1);
        }
        duringMerge =
                () -> {
                    throw new IllegalStateException();
                };
        assertThatIllegalStateException().isThrownBy(tasks.remove()::run);
        assertThatIllegalStateException().isThrownBy(tasks.remove()::run);
        duringMerge = () -> {};
        runAll();
        assertThat(merged).containsExactly("3 FULL");
    }

    @Test
    void shardsThatAreDueAgainAndAgainKeepNoOtherWaiting() {
        for (int shard = 1; shard <= 3; shard++) {
            queue.add(new ShardId(shard), Merge.FULL, 1);
        }
        for (int turn = 0; turn < 3; turn++) {
            tasks.remove().run();
            queue.add(new ShardId(1), Merge.FULL, 1);
        }

        assertThat(merged).containsExactly("1 FULL", "2 FULL", "3 FULL");
    }
}
