package io.annealdb.storage.shard.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.annealdb.points.Delete;
import io.annealdb.storage.disk.SimulatedDirectory;
import io.annealdb.storage.testing.HookedDirectory;
import io.annealdb.storage.testing.RandomRows;
import io.annealdb.storage.testing.TestEngine;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DeleteLogTest {
    /** Its new file had taken the name, and deletes went on into the old one, which had none. */
    @Test
    void aDeleteThatIsAcknowledgedAfterAMendingFailedOutlivesALossOfPower() throws IOException {
        for (int seed = 0; seed < 20; seed++) {
            SimulatedDirectory disk = new SimulatedDirectory(new Random(seed));
            RandomRows source = new RandomRows(new Random(seed));
            Delete first = source.delete(source.nextStamp());
            Delete second = source.delete(source.nextStamp());
            DeleteLog.create(disk, "d", TestEngine.GRID, List.of(first)).close();
            DeleteLog log =
                    DeleteLog.open(
                            HookedDirectory.onForceFolder(
                                    disk,
                                    "d",
                                    () -> {
                                        throw new IOException("a test");
                                    }),
                            "d",
                            TestEngine.GRID,
                            why -> {});
            disk.flipBit("d/deletes", 8 * 30);
            assertThatThrownBy(log::repair).hasMessage("a test");
            log.add(second);
            log.force();
            disk.crash();
            DeleteLog again = DeleteLog.open(disk, "d", TestEngine.GRID, why -> {});
            assertThat(again.damage()).isEmpty();
            assertThat(again.deletes()).containsExactly(first, second);
        }
    }

    @Test
    void whatCanBeReadOfADamagedLogOutlivesACrashAtAnyStepOfItsOpening() throws IOException {
        for (int step = 0; step < 16; step++) {
            SimulatedDirectory disk = new SimulatedDirectory(new Random(step));
            RandomRows source = new RandomRows(new Random(step));
            List<Delete> deletes =
                    Stream.generate(() -> source.delete(source.nextStamp())).limit(8).toList();
            DeleteLog.create(disk, "d", TestEngine.GRID, deletes).close();
            disk.flipBit("d/deletes", 4 * disk.sizeOf("d/deletes"));
            disk.crashAfter(step);
            catchThrowable(() -> DeleteLog.open(disk, "d", TestEngine.GRID, why -> {}));
            disk.crash();

            assertThat(DeleteLog.open(disk, "d", TestEngine.GRID, why -> {}).deletes())
                    .as("step %d", step)
                    .hasSizeGreaterThan(2);
        }
    }
}
