package io.annealdb.storage.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.digest.ShardRoot;
import io.annealdb.storage.ShardHealth;
import io.annealdb.storage.ShardSpec;
import io.annealdb.storage.testing.Fixture;
import io.annealdb.storage.testing.TestEngine;
import java.io.IOException;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class HeldShardTest {
    private final CountDownLatch begun = new CountDownLatch(1);
    private final CountDownLatch mayEnd = new CountDownLatch(1);

    private LocalShard openSlowly() throws IOException {
        begun.countDown();
        try {
            mayEnd.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        throw new IOException("the test has seen enough");
    }

    /** Gossip asks every shard, and a node that does not gossip counts as dead. */
    @Test
    @Timeout(30)
    void aShardTellsWhatIsKnownOfItWhileItIsBeingOpened() throws Exception {
        Fixture fixture = new Fixture(1);
        HeldShard shard =
                new HeldShard(
                        TestEngine.SPEC,
                        TestEngine.opened(fixture.shard).state.services(),
                        ShardHealth.WHOLE,
                        "",
                        new HeldShard.Opener() {
                            @Override
                            public LocalShard open(ShardSpec asked, ShardOpening opening)
                                    throws IOException {
                                return openSlowly();
                            }

                            @Override
                            public void opened(LocalShard opened) {}

                            @Override
                            public void closed(LocalShard closed) {}
                        });
        Thread opens =
                new Thread(() -> {
                    try {
                        shard.opened();
                    } catch (IOException expected) {
                        // it never opens
                    }
                });
        opens.start();
        begun.await();
        assertThat(shard.bytes()).isZero();
        assertThat(shard.root()).isEqualTo(ShardRoot.EMPTY);
        assertThat(shard.settling().fence()).isEmpty();
        shard.restUnlessUsed(0);
        mayEnd.countDown();
        opens.join();
    }
}
