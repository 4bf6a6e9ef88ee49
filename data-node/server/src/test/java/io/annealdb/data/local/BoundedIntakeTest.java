package io.annealdb.data.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.annealdb.data.disk.OwnDisk;
import io.annealdb.data.peer.RefusedException;
import io.annealdb.data.peer.ReplicaReply;
import io.annealdb.data.peer.ReplicaStore;
import io.annealdb.data.peer.ShardDelete;
import io.annealdb.data.peer.ShardWrite;
import io.annealdb.points.FieldValue;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.ShardId;
import io.annealdb.points.Stamp;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class BoundedIntakeTest {
    private static final ShardWrite WRITE =
            new ShardWrite(
                    new ShardId(1),
                    1,
                    Rows.builder()
                            .add(
                                    SeriesKey.of("cpu", Map.of()),
                                    1,
                                    new Stamp(1, 1, 1),
                                    Map.of("v", new FieldValue.FloatValue(1.5)))
                            .build(),
                    true,
                    0);

    /** What happens while each write waits for the disk. */
    private final Queue<Runnable> meanwhile = new ArrayDeque<>();

    private BoundedIntake intake(long bytesMax) {
        ReplicaStore own =
                new ReplicaStore() {
                    @Override
                    public ReplicaReply write(ShardWrite write) {
                        if (!meanwhile.isEmpty()) {
                            meanwhile.remove().run();
                        }
                        return ReplicaReply.Stored.ALL;
                    }

                    @Override
                    public ReplicaReply delete(ShardDelete delete) {
                        return ReplicaReply.Stored.ALL;
                    }
                };
        return new BoundedIntake(own, new OwnDisk(() -> Instant.EPOCH), bytesMax);
    }

    @Test
    void writesBeyondTheBoundAreRefusedUntilThoseBeforeAreStored() {
        BoundedIntake intake = intake(2 * (WRITE.heapBytes() + BoundedIntake.CALL_BYTES));
        for (int round = 0; round < 2; round++) {
            meanwhile.add(() -> intake.write(WRITE));
            meanwhile.add(() -> {
                assertThatThrownBy(() -> intake.write(WRITE))
                        .isInstanceOf(RefusedException.class)
                        .hasMessageContaining("wait for its disk");
                assertThatThrownBy(() -> intake.delete(null)).isInstanceOf(RefusedException.class);
                assertThat(intake.write(List.of(WRITE, WRITE)))
                        .hasSize(2)
                        .allMatch(reply -> reply.isCompletedExceptionally());
            });
            assertThat(intake.write(WRITE)).isEqualTo(ReplicaReply.Stored.ALL);
            assertThat(meanwhile).isEmpty();
        }
    }

    @Test
    void oneWriteIsTakenHoweverLargeAndOneThatFailsLeavesItsRoom() {
        BoundedIntake intake = intake(1);
        meanwhile.add(() -> {
            throw new RefusedException("no such shard");
        });
        assertThatThrownBy(() -> intake.write(WRITE)).hasMessage("no such shard");
        assertThat(intake.write(WRITE)).isEqualTo(ReplicaReply.Stored.ALL);
    }
}
