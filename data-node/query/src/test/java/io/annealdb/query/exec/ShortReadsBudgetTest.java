package io.annealdb.query.exec;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.reflect.Reflection;
import io.annealdb.points.FieldType;
import io.annealdb.points.ScanCost;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.ShardContent;
import io.annealdb.query.Holding;
import io.annealdb.query.QueryMemory;
import io.annealdb.query.plan.CallSpec;
import io.annealdb.query.plan.ColumnRef;
import io.annealdb.query.plan.ReadTimes;
import io.annealdb.query.plan.TimeBuckets;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Which shards answer in a short call, and which need a stream. */
class ShortReadsBudgetTest {
    private static final SeriesPredicate ALL = new SeriesPredicate.Every();

    private static ShardContent shard(int series, int blocks) {
        return Reflection.newProxy(
                ShardContent.class,
                (proxy, method, arguments) ->
                        switch (method.getName()) {
                            case "hasAtMost" -> true;
                            case "mayHold" -> (long) arguments[0] < 2_000;
                            case "cost" -> new ScanCost(series, 0, 1, blocks, 0);
                            case "nearEdge" -> arguments[0];
                            default -> List.of();
                        });
    }

    private static boolean hasTotals(
            ShardContent shard, int fields, long interval, Allowance allowance) {
        List<CallSpec.Aggregate> calls =
                IntStream.range(0, fields)
                        .mapToObj(
                                field ->
                                        new CallSpec.Aggregate(
                                                "last",
                                                new ColumnRef("f" + field, FieldType.FLOAT, false),
                                                0,
                                                List.of(),
                                                0))
                        .toList();
        ReadTimes times =
                new ReadTimes(0, 1_000, new TimeBuckets(interval, 0, ZoneOffset.UTC), true, 0);
        Question.Totals question =
                new Question.Totals(ALL, new Aggregation(List.of(), calls, times));
        return ShortReads.totals(shard, question, allowance, Holding.UNBOUNDED).isPresent();
    }

    @Test
    void manyBlocksAreLittleWhereFewColumnsAreDecoded() {
        assertThat(hasTotals(shard(30, 1_000), 1, 10, new Allowance())).isTrue();
        assertThat(hasTotals(shard(30, 1_000), 5, 10, new Allowance())).isFalse();
        assertThat(hasTotals(shard(30, 1_000), 5, 0, new Allowance())).as("by statistics").isTrue();
    }

    @Test
    void oneThreadDecodesOnlyAFewSuchShards() {
        Allowance allowance = new Allowance();
        assertThat(
                        IntStream.range(0, 52)
                                .filter(week -> hasTotals(shard(30, 1_000), 1, 10, allowance))
                                .count())
                .isEqualTo(4);
        assertThat(hasTotals(shard(30, 100), 1, 10, allowance)).as("of few blocks").isTrue();
    }

    @Test
    void anAllowanceShrinksAsMoreQueriesRunAndMoreReadsGoAhead() {
        QueryMemory memory = new QueryMemory(32 << 20, 16 << 20);
        ReadBudget budget = new ReadBudget(memory.enter());
        assertThat(budget.allowance()).isEqualTo(Allowance.BYTES_MAX);
        assertThat(budget.allowanceAhead(4)).isEqualTo(256 << 10);
        assertThat(budget.take(2 << 20)).isTrue();

        IntStream.range(0, 7).forEach(other -> memory.enter());

        assertThat(budget.allowance()).isEqualTo(1 << 20);
        assertThat(budget.take(1)).isFalse();
        budget.giveBack(2 << 20);
        assertThat(budget.take(1 << 20)).isTrue();
    }

    @Test
    void aLimitMakesAScanShort() {
        ShardContent.Scan scan =
                new ShardContent.Scan(ALL, List.of("v"), 0, 9, false, 1_000, List.of());
        assertThat(ShortReads.rows(shard(10, 1_000), scan, new Allowance())).isPresent();
        assertThat(ShortReads.rows(shard(100, 1_000), scan, new Allowance())).isEmpty();
    }

    @Test
    void aShardOfOtherTimesThanTheAllowanceIsNotRead() {
        assertThat(hasTotals(shard(1, 1), 1, 0, new Allowance(1_000, 3_000, 1))).isTrue();
        assertThat(hasTotals(shard(1, 1), 1, 0, new Allowance(2_000, 3_000, 1))).isFalse();
    }
}
