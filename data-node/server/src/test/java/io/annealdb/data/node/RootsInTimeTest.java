package io.annealdb.data.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.codahale.metrics.MetricRegistry;
import io.annealdb.data.testing.StepScheduler;
import io.annealdb.points.NodeId;
import io.annealdb.points.ShardId;
import io.annealdb.points.TimeRange;
import io.annealdb.points.digest.GridGeometry;
import io.annealdb.points.digest.HashKey;
import io.annealdb.points.digest.ShardRoot;
import io.annealdb.proto.ShardHealthProto;
import io.annealdb.proto.ShardRootProto;
import io.annealdb.repair.compare.ReplicaHealth;
import io.annealdb.repair.owner.OwnerRoot;
import io.annealdb.storage.EngineOptions;
import io.annealdb.storage.Shard;
import io.annealdb.storage.ShardSpec;
import io.annealdb.storage.disk.SimulatedDirectory;
import io.annealdb.storage.engine.LocalEngine;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class RootsInTimeTest {
    private static final ShardRoot ROOT = ShardRoot.untold(7);

    private final AtomicInteger summed = new AtomicInteger();
    private final CountDownLatch large = new CountDownLatch(1);

    private static Shard shard(LocalEngine engine, long id) throws IOException {
        GridGeometry grid = new GridGeometry(new TimeRange(0, 1_000), new HashKey(1, 2));
        return engine.openOrCreate(new ShardSpec(new ShardId(id), "db", "autogen", grid));
    }

    private OwnerRoot root(Shard shard) {
        summed.incrementAndGet();
        if (shard.spec().id().value() == 2) {
            try {
                large.await();
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
        }
        return new OwnerRoot(new NodeId(1), ReplicaHealth.WHOLE, ROOT, 5, 6, "");
    }

    @Test
    void aCopyThatIsBeingSummedIsToldWithoutItsRoot() throws Exception {
        StepScheduler time = new StepScheduler(Instant.EPOCH);
        try (LocalEngine engine =
                        LocalEngine.open(
                                EngineOptions.small(),
                                new SimulatedDirectory(new Random(1)),
                                time,
                                time,
                                new MetricRegistry());
                ThreadScheduler threads = new ThreadScheduler("roots")) {
            shard(engine, 1);
            shard(engine, 2);
            RootsInTime hurried =
                    new RootsInTime(threads, engine, this::root, Duration.ofMillis(1));

            assertThat(hurried.all().get(1).getRoot()).isEmpty();
            assertThat(hurried.all().get(1).getHealth()).isEqualTo(ShardHealthProto.WHOLE);
            assertThat(summed.get()).as("looks share one sum").isLessThanOrEqualTo(2);

            large.countDown();
            RootsInTime patient =
                    new RootsInTime(threads, engine, this::root, Duration.ofMinutes(1));
            assertThat(patient.all())
                    .extracting(ShardRootProto::getRoot)
                    .allMatch(root -> !root.isEmpty());
        }
    }
}
