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
import io.annealdb.query.Holding;
import io.annealdb.query.exec.Aggregation;
import io.annealdb.query.exec.Question;
import io.annealdb.query.exec.TotalsQuestion;
import io.annealdb.query.plan.CallSpec;
import io.annealdb.query.plan.ColumnRef;
import io.annealdb.query.plan.ReadTimes;
import io.annealdb.query.plan.TimeBuckets;
import io.annealdb.storage.EngineOptions;
import io.annealdb.storage.Shard;
import io.annealdb.storage.disk.SimulatedDirectory;
import io.annealdb.storage.engine.LocalEngine;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Each part of a scan may have every bucket: neither many cores nor many queries multiply them. */
class PartsOfTotalsTest {
    private static final int SERIES = 4_000;
    private static final int BUCKETS = 960;
    private static final int ROWS = 24;
    private static final CallSpec.Aggregate SUM =
            new CallSpec.Aggregate(
                    "sum", new ColumnRef("v", FieldType.FLOAT, false), 0, List.of(), 0);

    private static final Executor NONE = _ -> {};
    private static final Executor PROMPT = Runnable::run;

    private record Answer(List<Double> sums, long peakBytes) {}

    private static Shard shard() throws IOException {
        var time = new StepScheduler(Instant.EPOCH);
        var engine =
                LocalEngine.open(
                        EngineOptions.forReading(),
                        new SimulatedDirectory(new Random(1)),
                        time,
                        time,
                        new MetricRegistry());
        new OwnedShards(engine, new NodeId(1), "here:1")
                .follow(OneShardImage.of(engine.folderId(), 0, 1));
        return engine.shard(new ShardId(5)).orElseThrow();
    }

    /** The values of a bucket add up to 100, in some order or other. */
    private static Shard filledShard() throws IOException {
        var shard = shard();
        var rows = Rows.builder();
        int step = BUCKETS / ROWS;
        for (int host = 0; host < SERIES; host++) {
            var series = SeriesKey.of("cpu", Map.of("host", "h" + host));
            var value = new FieldValue.FloatValue((host / step + 0.5) / 50);
            for (int time = host % step; time < BUCKETS; time += step) {
                rows.add(series, time, new Stamp(1, 1, 1), Map.of("v", value));
            }
        }
        shard.store(rows.build());
        return shard;
    }

    private static Answer ask(Shard shard, int cores, Executor helpers) throws IOException {
        var held = new AtomicLong();
        var peak = new AtomicLong();
        Holding holding = bytes -> peak.accumulateAndGet(held.addAndGet(bytes), Math::max);
        var times = new ReadTimes(0, BUCKETS - 1, new TimeBuckets(1, 0, ZoneOffset.UTC), true, 0);
        var question =
                new TotalsQuestion(
                        new SeriesPredicate.MeasurementIs("cpu"),
                        new Aggregation(List.of(), List.of(SUM), times));
        var sums = new ArrayList<Double>();
        try (var view = shard.view();
                var totals = question.answer(view, new Question.Means(helpers, cores, holding))) {
            for (var run : totals.points(totals.keys().next(), SUM, true)) {
                for (int bucket = 0; bucket < run.size(); bucket++) {
                    sums.add(Double.longBitsToDouble(run.bits(bucket)));
                }
            }
        }
        assertThat(sums).hasSize(BUCKETS).allMatch(sum -> Math.abs(sum - 100) < 1e-9);
        return new Answer(sums, peak.get());
    }

    @Test
    void manyCoresDoNotHoldEachBucketAsManyTimes() throws IOException {
        var shard = filledShard();

        assertThat(ask(shard, 64, PROMPT).peakBytes).isLessThan(8 * ask(shard, 1, NONE).peakBytes);
    }

    @Test
    void partsAreMergedAsTheyComeAndHelpersChangeNoDigit() throws IOException {
        var shard = filledShard();
        long ofOneCore = ask(shard, 1, NONE).peakBytes;
        for (int cores : new int[] {2, 64}) {
            var alone = ask(shard, cores, NONE);

            assertThat(alone.sums).isEqualTo(ask(shard, cores, PROMPT).sums);
            assertThat(alone.peakBytes).isLessThan(ofOneCore * 3 / 2);
        }
    }
}
