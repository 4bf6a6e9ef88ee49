package io.annealdb.storage.index;

import com.codahale.metrics.MetricRegistry;
import io.annealdb.storage.disk.SimulatedDirectory;
import io.annealdb.storage.metrics.StorageMetrics;
import io.annealdb.storage.testing.StepScheduler;
import io.annealdb.storage.testing.TestOptions;
import java.io.IOException;

/** Series indexes for tests that ask about many series. */
final class TestIndexes {
    private TestIndexes() {}

    static SeriesIndex open(SimulatedDirectory disk, String folder) throws IOException {
        return SeriesIndex.open(
                disk,
                folder,
                new TestOptions().seriesMap(400, 1_000_000).build(),
                new SeriesHeap(0),
                new StorageMetrics(new MetricRegistry()),
                new StepScheduler());
    }
}
