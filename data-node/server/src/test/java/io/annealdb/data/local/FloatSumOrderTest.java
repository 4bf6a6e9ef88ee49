package io.annealdb.data.local;

import static org.assertj.core.api.Assertions.assertThat;

import com.codahale.metrics.MetricRegistry;
import io.annealdb.data.testing.StepScheduler;
import io.annealdb.points.FieldType;
import io.annealdb.points.FieldValue;
import io.annealdb.points.NodeId;
import io.annealdb.points.Rows;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.ShardId;
import io.annealdb.points.Stamp;
import io.annealdb.query.exec.Aggregation;
import io.annealdb.query.exec.CallRun;
import io.annealdb.query.exec.GroupTotals;
import io.annealdb.query.exec.Question;
import io.annealdb.query.exec.TotalsQuestion;
import io.annealdb.query.plan.CallSpec;
import io.annealdb.query.plan.ColumnRef;
import io.annealdb.query.plan.ReadTimes;
import io.annealdb.query.plan.TimeBuckets;
import io.annealdb.storage.EngineOptions;
import io.annealdb.storage.Shard;
import io.annealdb.storage.ShardView;
import io.annealdb.storage.disk.SimulatedDirectory;
import io.annealdb.storage.engine.LocalEngine;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The sum of one series is added value by value, as InfluxDB's, wherever its blocks end. */
class FloatSumOrderTest {
    private static final int ROWS = 900;
    private static final CallSpec.Aggregate SUM =
            new CallSpec.Aggregate(
                    "sum", new ColumnRef("v", FieldType.FLOAT, false), 0, List.of(), 0);

    private final double[] values = new Random(1).doubles(ROWS, -1e3, 1e3).toArray();
    private final Shard shard;

    FloatSumOrderTest() throws IOException {
        StepScheduler time = new StepScheduler(Instant.EPOCH);
        SimulatedDirectory disk = new SimulatedDirectory(new Random(1));
        LocalEngine engine =
                LocalEngine.open(EngineOptions.small(), disk, time, time, new MetricRegistry());
        new OwnedShards(engine, new NodeId(1), "here:1")
                .follow(OneShardImage.of(engine.folderId(), 0, 1));
        shard = engine.shard(new ShardId(5)).orElseThrow();
    }

    @ParameterizedTest
    @CsvSource({"900, true", "900, false", "300, true", "300, false", "100, true"})
    void everyReplicaHasTheSameLastDigits(int rowsOfFile, boolean ascending) throws IOException {
        write("a", rowsOfFile);
        double expected = 0;
        for (int row = 0; row < ROWS; row++) {
            expected += values[ascending ? row : ROWS - 1 - row];
        }

        assertThat(sum(ascending)).isEqualTo(expected);
    }

    @Test
    void ofSeveralSeriesNoBlockIsRead() throws IOException {
        write("a", 300);
        write("b", 300);
        long before = shard.blocksRead();

        sum(true);

        assertThat(shard.blocksRead()).isEqualTo(before);
    }

    private void write(String host, int rowsOfFile) throws IOException {
        SeriesKey series = SeriesKey.of("cpu", Map.of("host", host));
        for (int from = 0; from < ROWS; from += rowsOfFile) {
            Rows.Builder rows = Rows.builder();
            for (int row = from; row < from + rowsOfFile; row++) {
                Map<String, FieldValue> fields =
                        Map.of("v", new FieldValue.FloatValue(values[row]));
                rows.add(series, row, new Stamp(1, 1, 1), fields);
            }
            shard.store(rows.build());
            shard.flush();
        }
    }

    private double sum(boolean ascending) throws IOException {
        ReadTimes times = new ReadTimes(0, ROWS, TimeBuckets.NONE, ascending, 0);
        TotalsQuestion question =
                new TotalsQuestion(
                        new SeriesPredicate.MeasurementIs("cpu"),
                        new Aggregation(List.of(), List.of(SUM), times));
        try (ShardView view = shard.view();
                GroupTotals totals = question.answer(view, Question.Means.ALONE)) {
            CallRun result = totals.points(totals.keys().next(), SUM, true).get(0);
            return Double.longBitsToDouble(result.bits(0));
        }
    }
}
