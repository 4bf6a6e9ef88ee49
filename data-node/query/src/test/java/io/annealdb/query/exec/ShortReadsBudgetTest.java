package io.annealdb.query.exec;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.reflect.Reflection;
import io.annealdb.points.FieldType;
import io.annealdb.points.Page;
import io.annealdb.points.ScanEstimate;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.ShardContent;
import io.annealdb.points.TagValue;
import io.annealdb.query.QueryMemory;
import io.annealdb.query.plan.CallSpec;
import io.annealdb.query.plan.ColumnRef;
import io.annealdb.query.plan.ReadTimes;
import io.annealdb.query.plan.TimeBuckets;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Which shards answer in a short call, and which need a stream. */
class ShortReadsBudgetTest {
    private static final SeriesPredicate ALL = new SeriesPredicate.MeasurementIs("m");
    private static final ShardContent.Scan ALL_ROWS =
            new ShardContent.Scan(ALL, List.of("v"), 0, 9, false);

    private int partsRead;

    /** Each block has 100 rows in the time that is read. */
    private ShardContent shard(int series, int blocks) {
        return shard(series, blocks, List.of());
    }

    private ShardContent shard(int series, int blocks, List<ShardContent.Part> parts) {
        Optional<ScanEstimate> estimate =
                Optional.of(new ScanEstimate(series, blocks, 0, 100L * blocks));
        return Reflection.newProxy(
                ShardContent.class,
                (proxy, method, arguments) ->
                        switch (method.getName()) {
                            case "mayHold" -> (long) arguments[0] < 2_000;
                            case "estimate" -> estimate.filter(any -> series <= (int) arguments[1]);
                            case "tagValues" -> values((Set<?>) arguments[1]);
                            case "nearEdge" -> arguments[0];
                            default -> parts;
                        });
    }

    /** There is one region, and more hosts than a page has. */
    private static Page<TagValue> values(Set<?> tags) {
        return new Page<>(List.of(new TagValue("m", "region", "west")), tags.contains("host"));
    }

    /** Gives one run of a series. */
    private ShardContent.Part part(String series, int rows) {
        SeriesColumns run =
                new SeriesColumns(
                        SeriesKey.ofCanonical(series), new long[rows], new SeriesColumns.Column[0]);
        return Reflection.newProxy(
                ShardContent.Part.class,
                (proxy, method, arguments) -> {
                    partsRead++;
                    return List.of(run).iterator();
                });
    }

    private static Aggregation sums(int fields, long interval, String... tags) {
        List<CallSpec.Aggregate> calls =
                IntStream.range(0, fields)
                        .mapToObj(field -> new ColumnRef("f" + field, FieldType.FLOAT, false))
                        .map(field -> new CallSpec.Aggregate("sum", field, 0, List.of(), 0))
                        .toList();
        ReadTimes times =
                new ReadTimes(0, 1_000, new TimeBuckets(interval, 0, ZoneOffset.UTC), true, 0);
        return new Aggregation(List.of(tags), calls, times);
    }

    private static boolean hasTotals(ShardContent shard, Aggregation what, Allowance allowance) {
        TotalsQuestion question = new TotalsQuestion(ALL, what);
        return ShortReads.totals(
                        shard,
                        new ColumnQuestion.Planned("", FieldChoice.ALL, question, allowance),
                        Question.Means.ALONE)
                .isPresent();
    }

    private static Optional<List<SeriesColumns>> rows(ShardContent shard, ShardContent.Scan scan) {
        return ShortReads.rows(shard, scan, new Allowance(), Question.Means.ALONE);
    }

    @Test
    void manyBlocksAreReadWhereFewColumnsAreDecoded() {
        ShardContent shard = shard(30, 10_000);
        assertThat(hasTotals(shard, sums(1, 10), new Allowance())).isTrue();
        assertThat(hasTotals(shard, sums(5, 10), new Allowance())).isFalse();
        assertThat(hasTotals(shard, sums(5, 0), new Allowance())).as("by statistics").isTrue();
    }

    @Test
    void manySeriesAreReadWhereTheirTotalsAreSmall() {
        ShardContent shard = shard(5_000, 5_000);
        assertThat(hasTotals(shard, sums(1, 10), new Allowance())).isTrue();
        assertThat(hasTotals(shard, sums(1, 0, "host"), new Allowance())).isTrue();
        assertThat(hasTotals(shard, sums(1, 10, "host"), new Allowance())).isFalse();
        assertThat(hasTotals(shard, sums(1, 10, "region"), new Allowance())).isTrue();
        assertThat(hasTotals(shard(50_000, 0), sums(1, 0), new Allowance())).isFalse();
    }

    @Test
    void fewBlocksAreNotReadWhereTheirTotalsAreLarge() {
        ShardContent shard = shard(200, 200);
        assertThat(hasTotals(shard, sums(1, 10, "host"), new Allowance())).isTrue();
        assertThat(hasTotals(shard, sums(300, 10, "host"), new Allowance())).isFalse();
        assertThat(hasTotals(shard, sums(300, 10, "region"), new Allowance())).isTrue();
    }

    @Test
    void aNodeReadsOnlySomeSuchShards() {
        Allowance allowance = new Allowance();
        assertThat(IntStream.range(0, 52))
                .filteredOn(week -> hasTotals(shard(1_000, 3_000), sums(1, 10), allowance))
                .containsExactly(0, 1, 2, 3);
        assertThat(hasTotals(shard(30, 100), sums(1, 10), allowance)).as("of few blocks").isTrue();
    }

    @Test
    void anAllowanceShrinksAsMoreQueriesRunAndMoreReadsGoAhead() {
        QueryMemory memory = new QueryMemory(32 << 20, 16 << 20);
        ReadBudget budget = new ReadBudget(memory.enter());
        assertThat(budget.allowance(1)).isEqualTo(Allowance.BYTES_MAX);
        assertThat(budget.allowance(52)).as("of one of four nodes").isEqualTo(1 << 20);
        assertThat(budget.allowanceAhead(4)).isEqualTo(256 << 10);
        assertThat(budget.take(2 << 20)).isTrue();

        IntStream.range(0, 7).forEach(other -> memory.enter());

        assertThat(budget.allowance(1)).isEqualTo(1 << 20);
        assertThat(budget.take(1)).isFalse();
        budget.giveBack(2 << 20);
        assertThat(budget.take(1 << 20)).isTrue();
    }

    @Test
    void aLimitMakesAScanShort() {
        ShardContent shard = shard(1_000, 10_000);
        assertThat(rows(shard, ALL_ROWS)).isEmpty();
        assertThat(rows(shard, new ShardContent.Scan(ALL, List.of("v"), 0, 9, false, 5, List.of())))
                .isPresent();
    }

    @Test
    void theRowsOfPartsKeepTheirOrder() {
        ShardContent shard = shard(1_000, 1_000, List.of(part("a", 1), part("b", 1)));
        assertThat(rows(shard, ALL_ROWS).orElseThrow())
                .map(run -> run.series().toString())
                .containsExactly("a", "b");
    }

    @Test
    void aScanThatGivesTwiceTheAllowanceIsGivenUpEarly() {
        List<ShardContent.Part> parts = Collections.nCopies(16, part("m", 64 << 10));
        assertThat(rows(shard(1_000, 1_000, parts), ALL_ROWS)).isEmpty();
        assertThat(partsRead).isEqualTo(2);
    }

    @Test
    void oneSeriesMayHaveMoreThanItsShare() {
        List<ShardContent.Part> parts = new ArrayList<>(Collections.nCopies(16, part("m", 1)));
        parts.set(0, part("busy", 64 << 10));
        assertThat(rows(shard(1_000, 1_000, parts), ALL_ROWS)).isPresent();
    }

    @Test
    void aScanThatStandsInForAStreamIsOfLittleOnly() {
        Question.FewRows question = new Question.FewRows(ALL_ROWS);
        assertThat(question.answer(shard(30, 30), Question.Means.ALONE)).isPresent();
        assertThat(question.answer(shard(1_000, 1_000), Question.Means.ALONE)).isEmpty();
        Question.FewRows limited =
                new Question.FewRows(
                        new ShardContent.Scan(ALL, List.of("v"), 0, 9, false, 1_000, List.of()));
        assertThat(limited.answer(shard(10, 1_000), Question.Means.ALONE)).isPresent();
    }

    @Test
    void aShardOfOtherTimesThanTheAllowanceIsNotRead() {
        assertThat(hasTotals(shard(1, 1), sums(1, 0), new Allowance(1_000, 3_000, 1))).isTrue();
        assertThat(hasTotals(shard(1, 1), sums(1, 0), new Allowance(2_000, 3_000, 1))).isFalse();
    }
}
