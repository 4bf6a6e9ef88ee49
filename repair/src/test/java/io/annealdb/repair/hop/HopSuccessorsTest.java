package io.annealdb.repair.hop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.reflect.Reflection;
import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.points.codec.MalformedException;
import io.annealdb.points.digest.SettledCells;
import io.annealdb.points.digest.ShardRoot;
import io.annealdb.repair.compare.ShardReplica;
import io.annealdb.repair.message.Answer;
import io.annealdb.repair.message.AnswerCodec;
import io.annealdb.repair.message.Cell;
import io.annealdb.repair.message.LeafAnswer;
import io.annealdb.repair.message.LeafQuestion;
import io.annealdb.repair.message.LeafRef;
import io.annealdb.repair.message.Question;
import io.annealdb.repair.message.QuestionCodec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class HopSuccessorsTest {
    private static final NodeId SOURCE = new NodeId(1);
    private static final ShardId SHARD = new ShardId(7);

    private Instant now = Instant.EPOCH;
    private final RegularReplica replica =
            new RegularReplica.Collector(10, 640, false).lacking(PointSet.NONE).source();
    private final HopSuccessors successors = new HopSuccessors(() -> now, Duration.ofMinutes(2));

    private Answer ask(Question question) throws IOException {
        byte[] bytes = QuestionCodec.encode(question);
        return AnswerCodec.decode(successors.answer(SOURCE, "r-1", SHARD, replica, bytes));
    }

    private Answer compare() throws IOException {
        return ask(new Question.Compare(1, ShardRoot.EMPTY, false, SettledCells.NONE));
    }

    @Test
    void aComparisonKeepsOneSnapshotUntilItsSourceFallsSilent() throws IOException {
        assertThat(compare()).isInstanceOf(Answer.ContentDiffers.class);
        assertThat(ask(new Question.Cells(1, 1, 1))).isInstanceOf(Answer.Cells.class);
        assertThat(replica.openSnapshots()).isEqualTo(1);
        now = now.plusSeconds(119);
        successors.closeIdle();
        assertThat(replica.openSnapshots()).isEqualTo(1);
        now = now.plusSeconds(2);
        successors.closeIdle();
        assertThat(replica.openSnapshots()).isZero();
    }

    @Test
    void aSourceThatComesBackGoesOnWithANewSnapshot() throws IOException {
        compare();
        now = now.plusSeconds(3600);
        successors.closeIdle();
        assertThat(ask(new Question.Cells(1, -1, -1))).isInstanceOf(Answer.Cells.class);
        assertThat(replica.openSnapshots()).isEqualTo(1);
    }

    @Test
    void aNewComparisonReplacesTheSnapshot() throws IOException {
        compare();
        compare();
        assertThat(replica.openSnapshots()).isEqualTo(1);
    }

    @Test
    void aReplicaThatWasClosedFailsOnceAndIsReplaced() {
        IOException closed = new IOException("shard 7 is closed");
        ShardReplica gone =
                Reflection.newProxy(
                        ShardReplica.class,
                        (proxy, method, arguments) -> {
                            if (method.getName().equals("snapshot")) {
                                throw new UncheckedIOException(closed);
                            }
                            return method.invoke(replica, arguments);
                        });
        byte[] question = QuestionCodec.encode(new Question.Cells(1, 1, 1));

        assertThatThrownBy(() -> successors.answer(SOURCE, "r-1", SHARD, gone, question))
                .isSameAs(closed);
        assertThatNoException().isThrownBy(this::compare);
    }

    @Test
    void closingLetsGoOfEverything() throws IOException {
        compare();
        successors.close();
        assertThat(replica.openSnapshots()).isZero();
    }

    @Test
    void bytesThatAreNoQuestionAreRefused() {
        assertThatThrownBy(
                        () -> successors.answer(SOURCE, "r-1", SHARD, replica, new byte[] {3, 77}))
                .isInstanceOf(MalformedException.class)
                .hasMessageContaining("no question of kind 77");
    }

    @Test
    void aSeriesThatIsNotThereHasNoPoints() throws IOException {
        LeafRef nobody = LeafRef.tagged(new Cell(0, 0), 12345);
        Answer.Leaves answer =
                (Answer.Leaves)
                        ask(
                                new Question.Leaves(
                                        1,
                                        java.util.List.of(
                                                new LeafQuestion.Keys(
                                                        nobody,
                                                        java.util.OptionalInt.of(0),
                                                        false))));
        assertThat(((LeafAnswer.Keys) answer.leaves().get(0)).keys().size()).isZero();
    }

    @Test
    void theEndOfARingClosesItsSnapshot() throws IOException {
        compare();
        successors.close("r-2", SHARD);
        successors.close("r-1", new ShardId(8));
        assertThat(replica.openSnapshots()).isEqualTo(1);
        successors.close("r-1", SHARD);
        assertThat(replica.openSnapshots()).isZero();
    }

    @Test
    void aCheckOfManyShardsLeavesABoundedNumberOfSnapshots() throws IOException {
        compare(); // of a job, whose hop may go on for long
        byte[] compare =
                QuestionCodec.encode(
                        new Question.Compare(1, ShardRoot.EMPTY, false, SettledCells.NONE));
        for (int shard = 1; shard < HopSuccessors.OPEN_MAX + 10; shard++) {
            successors.answer(SOURCE, "", new ShardId(shard), replica, compare);
        }
        assertThat(replica.openSnapshots()).isEqualTo(HopSuccessors.OPEN_MAX + 1);
    }
}
