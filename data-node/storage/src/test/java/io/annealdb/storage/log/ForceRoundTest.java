package io.annealdb.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.storage.disk.SimulatedDirectory;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Writers who come while their file is being forced to disk. */
class ForceRoundTest {
    private static final int WRITERS = 8;

    private final CountDownLatch begun = new CountDownLatch(1);
    private final CountDownLatch goOn = new CountDownLatch(1);
    private final AtomicInteger forcings = new AtomicInteger();
    private final AtomicInteger durable = new AtomicInteger();
    private final List<Thread> writers = new ArrayList<>();
    private ShardLog log;

    @BeforeEach
    void oneForcingIsUnderWayAndOthersWait() throws Exception {
        log =
                ShardLog.create(
                        new SimulatedDirectory(new Random(1)),
                        "wal",
                        1,
                        file -> {
                            forcings.incrementAndGet();
                            begun.countDown();
                            awaitGoOn();
                            file.force();
                        });
        write();
        begun.await();
        for (int i = 0; i < WRITERS; i++) {
            write();
        }
    }

    private void write() throws IOException {
        ShardLog.Position record = log.append(RecordFile.record(1, new byte[] {42}));
        Thread writer =
                new Thread(() -> {
                    try {
                        ShardLog.force(record);
                        durable.incrementAndGet();
                    } catch (IOException e) {
                        // its writer is told that it may be lost
                    }
                });
        writers.add(writer);
        writer.start();
        while (writer.getState() != Thread.State.WAITING) {
            Thread.onSpinWait();
        }
    }

    private void awaitGoOn() {
        try {
            goOn.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private void end() throws Exception {
        goOn.countDown();
        for (Thread writer : writers) {
            writer.join();
        }
        log.close();
    }

    @Test
    void theyShareTheNextForcing() throws Exception {
        end();
        assertThat(durable).hasValue(1 + WRITERS);
        assertThat(forcings).hasValue(2);
    }

    @Test
    void theyDoNotWaitForOneWhoHasGivenUp() throws Exception {
        Thread nextLeader = writers.get(1);
        nextLeader.interrupt();
        nextLeader.join();
        end();
        assertThat(durable).hasValue(WRITERS);
        assertThat(forcings).hasValue(2);
    }
}
