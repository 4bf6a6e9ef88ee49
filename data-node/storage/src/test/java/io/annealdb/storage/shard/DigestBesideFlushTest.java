package io.annealdb.storage.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.digest.ShardRoot;
import io.annealdb.storage.EngineOptions;
import io.annealdb.storage.Shard;
import io.annealdb.storage.disk.Directory;
import io.annealdb.storage.disk.SimulatedDirectory;
import io.annealdb.storage.engine.LocalEngine;
import io.annealdb.storage.testing.HookedDirectory;
import io.annealdb.storage.testing.RandomRows;
import io.annealdb.storage.testing.StepScheduler;
import io.annealdb.storage.testing.TestEngine;
import java.io.IOException;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class DigestBesideFlushTest {
    private final Random random = new Random(1);
    private final SimulatedDirectory disk = new SimulatedDirectory(random);
    private final CountDownLatch begun = new CountDownLatch(1);
    private final CountDownLatch flushed = new CountDownLatch(1);
    private volatile Thread digesting;

    private LocalEngine engine;

    private Shard open(Directory directory) throws IOException {
        if (engine != null) {
            engine.close();
        }
        engine = TestEngine.open(directory, EngineOptions.small(), new StepScheduler());
        return engine.openOrCreate(TestEngine.SPEC);
    }

    private void whileRead() {
        if (Thread.currentThread() == digesting) {
            begun.countDown();
            await(flushed);
        }
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    /**
     * The first digest begins when a flush has written its file, and the shard has not taken it.
     */
    @Test
    void rowsThatBecomeAFileMeanwhileAreCounted() throws Exception {
        RandomRows rows = new RandomRows(random);
        Shard before = open(disk);
        before.store(rows.mixed(50));
        before.flush();

        CompletableFuture<ShardRoot> root = new CompletableFuture<>();
        Shard[] shard = new Shard[1];
        HookedDirectory.Hook begin =
                () -> {
                    digesting =
                            new Thread(() -> {
                                try {
                                    root.complete(shard[0].root());
                                } catch (IOException | RuntimeException e) {
                                    root.completeExceptionally(e);
                                }
                            });
                    digesting.start();
                    await(begun);
                };
        shard[0] =
                open(
                        HookedDirectory.afterRename(
                                HookedDirectory.onEachRead(disk, path -> whileRead()),
                                "/manifest",
                                begin));
        shard[0].store(rows.mixed(50));
        shard[0].flush();
        flushed.countDown();
        ShardRoot counted = root.get();
        assertThat(shard[0].root()).isEqualTo(counted);
        assertThat(open(disk).root()).isEqualTo(counted);
    }
}
