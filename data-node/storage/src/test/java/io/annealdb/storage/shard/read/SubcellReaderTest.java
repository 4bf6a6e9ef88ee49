package io.annealdb.storage.shard.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.FieldValue;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.Stamp;
import io.annealdb.points.digest.CellSet;
import io.annealdb.points.digest.SeriesPass;
import io.annealdb.points.digest.SliceSet;
import io.annealdb.points.digest.SubcellSet;
import io.annealdb.points.digest.SubcellSums;
import io.annealdb.storage.ShardView;
import io.annealdb.storage.testing.Fixture;
import io.annealdb.storage.testing.TestEngine;
import io.annealdb.storage.testing.TestOptions;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;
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

    @Test
    void aPassOverWindowsWithoutSumsLeavesNarrowedCellsAsTheyAre() throws IOException {
        Fixture fixture = new Fixture(1, new TestOptions().seriesMap(1 << 20, 400).build());
        flush(fixture, 2_048, 1, 1);
        // Too many series overlap in these two to correct their sums.
        flush(fixture, 1_500, 2, 30);
        flush(fixture, 1_500, 2, 30);

        try (ShardView view = fixture.shard.summedView().view()) {
            SubcellSums sums = view.subcellSums(1L << 1).orElseThrow();
            SubcellSet.Builder some =
                    new SubcellSet.Builder(sums.bits(), CellSet.builder().add(1, 0).build());
            long version = 0;
            for (int prefix = 0; prefix < SubcellSums.first(1, sums.bits()); prefix += 2) {
                some.add(1, prefix);
                version += sums.sum(1, prefix);
            }
            view.narrow(some.build());

            long points = 0;
            for (SeriesPass pass = view.pass(new SeriesPass.Scope(1, 40, -1)); pass.next(); ) {
                points += pass.count().orElseThrow().points();
            }

            assertThat(points).isEqualTo(2_048 + 1_500);
            assertThat(view.seriesSums(1, 0, SliceSet.ALL).total().version()).isEqualTo(version);
        }
    }
}
