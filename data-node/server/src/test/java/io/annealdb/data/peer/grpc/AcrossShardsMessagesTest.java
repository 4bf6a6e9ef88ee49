package io.annealdb.data.peer.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.FieldType;
import io.annealdb.points.ScanProgress;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.ShardContent;
import io.annealdb.points.ShardId;
import io.annealdb.query.exec.Aggregation;
import io.annealdb.query.exec.QuantilePass;
import io.annealdb.query.exec.QuantileRanges;
import io.annealdb.query.exec.SampleLimits;
import io.annealdb.query.exec.TailLimits;
import io.annealdb.query.exec.TotalsQuestion;
import io.annealdb.query.partial.Quantiles;
import io.annealdb.query.plan.CallSpec;
import io.annealdb.query.plan.ColumnRef;
import io.annealdb.query.plan.ReadTimes;
import io.annealdb.query.plan.TimeBuckets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A peer leaves out series that other shards have answered, or values, only if it may. */
class AcrossShardsMessagesTest {
    private static final ShardId SHARD = new ShardId(7);
    private static final SeriesPredicate ALL = new SeriesPredicate.Every();

    private static ShardContent.Scan received(ShardContent.Scan scan) {
        return ReadMessages.decode(ReadMessages.encode(SHARD, scan, false));
    }

    private static TotalsQuestion received(TotalsQuestion question) {
        return ReadMessages.decode(ReadMessages.encode(SHARD, question, false));
    }

    @Test
    void ofALimit() {
        ShardContent.Scan scan =
                new ShardContent.Scan(ALL, List.of("v"), 0, 9, false, 3, List.of());

        assertThat(received(scan).progress()).isEmpty();
        assertThat(received(scan.limitedAcrossShards()).progress().orElseThrow().groupTags())
                .isEmpty();
        for (List<String> tags : List.of(List.<String>of(), List.of("host"))) {
            ShardContent.Scan byGroup = scan.limitedAcrossShards(Optional.of(tags));
            assertThat(received(byGroup).progress().flatMap(ScanProgress::groupTags))
                    .contains(tags);
        }
    }

    @Test
    void ofTheLastValues() {
        ColumnRef column = new ColumnRef("v", FieldType.INTEGER, false);
        TotalsQuestion last =
                new TotalsQuestion(
                        ALL,
                        new Aggregation(
                                List.of("host"),
                                List.of(new CallSpec.Aggregate("last", column, 0, List.of(), 0)),
                                new ReadTimes(0, 9, TimeBuckets.NONE, true, 0)));

        assertThat(received(last).progress()).isEmpty();
        assertThat(received(last.acrossShards()).progress().flatMap(ScanProgress::groupTags))
                .contains(List.of("host"));
    }

    @Test
    void ofTheValuesOfQuantiles() {
        ColumnRef column = new ColumnRef("v", FieldType.INTEGER, false);
        TotalsQuestion median =
                new TotalsQuestion(
                        ALL,
                        new Aggregation(
                                List.of("host"),
                                List.of(new CallSpec.Aggregate("median", column, 0, List.of(), 0)),
                                new ReadTimes(0, 9, TimeBuckets.NONE, true, 0)));
        Quantiles picked = new Quantiles(List.of(99.9), true);
        QuantilePass first =
                QuantilePass.first(new SampleLimits(512, 11), new TailLimits(0.05, 3), picked, 24);
        QuantilePass second = first.second(new QuantileRanges());

        assertThat(received(median).pass()).isSameAs(QuantilePass.WHOLE);
        assertThat(received(median.in(first)).pass()).isEqualTo(first);
        assertThat(received(median.in(second)).pass().ranges()).isPresent();
        QuantilePass picking = QuantilePass.picking(picked, 24);
        assertThat(received(median.in(picking)).pass()).isEqualTo(picking);
        assertThat(ReadMessages.encode(SHARD, median.in(picking), false).hasQuantilePass())
                .as("what a peer of an earlier release reads")
                .isFalse();
    }
}
