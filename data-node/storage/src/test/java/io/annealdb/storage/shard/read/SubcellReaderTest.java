package io.annealdb.storage.shard.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.FieldValue;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.Stamp;
import io.annealdb.storage.ShardView;
import io.annealdb.storage.testing.Fixture;
import io.annealdb.storage.testing.TestEngine;
import io.annealdb.storage.testing.TestOptions;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SubcellReaderTest {
    private static void flush(Fixture fixture, int series, int firstWindow, int windows)
            throws IOException {
        Rows.Builder rows = Rows.builder();
        for (int pod = 0; pod < series; pod++) {
            rows.add(
                    SeriesKey.ofCanonical("cpu,pod=p" + pod),
                    TestEngine.GRID.windowStart(firstWindow + pod % windows),
                    new Stamp(Stamp.hlcOf(1_000, 0), 1, 1),
                    Map.of("count", new FieldValue.IntegerValue(pod)));
        }
        fixture.store(rows.build());
        fixture.shard.flush();
    }

    @ParameterizedTest
    @CsvSource({"150, 13", "600, 8"})
    void aSmallFileOfManyWindowsIsReadSoThatTheShardStaysFinelyCut(int lateSeries, int bits)
            throws IOException {
        Fixture fixture = new Fixture(1, new TestOptions().seriesMap(1 << 20, 400).build());
        flush(fixture, 2_048, 1, 1);
        flush(fixture, lateSeries, 2, 30);

        try (ShardView view = fixture.shard.summedView().view()) {
            assertThat(view.subcellSums(-1).orElseThrow().bits()).isEqualTo(bits);
        }
        fixture.assertHolds();
    }
}
