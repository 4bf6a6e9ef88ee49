package io.annealdb.query;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.annealdb.points.FieldValue;
import io.annealdb.points.SeriesKey;
import java.nio.file.Path;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Shards send few of many values that never repeat, and the quantiles are those of all. */
@Tag("long")
class QuantilePassesTest {
    private static final int SHARDS = 2;
    private static final int HOSTS = 64;
    private static final int TIMES = 1_000;
    private static final int FIELDS = 12;
    private static final long VALUE_BYTES = (long) HOSTS * TIMES * FIELDS * Long.BYTES;
    private static final String RANGE = " WHERE time >= 0 AND time < 1000";
    private static final String BY_TIME = RANGE + " GROUP BY time(500ns)";
    private static final FakeCluster CLUSTER = cluster();

    @TempDir Path folder;

    /** Each host has a level of its own, so the first ones say little about the others. */
    private static FakeCluster cluster() {
        FakeCluster cluster = new FakeCluster(TIMES, SHARDS, 250).create("db");
        Random random = new Random(1);
        for (int host = 0; host < HOSTS; host++) {
            SeriesKey series = SeriesKey.ofCanonical("m,h=h" + host + ",z=z" + host / 32);
            for (int time = 0; time < TIMES; time++) {
                Map<String, FieldValue> fields = new TreeMap<>();
                fields.put("i", new FieldValue.IntegerValue(random.nextLong() >> 12));
                for (int field = 1; field < FIELDS; field++) {
                    double value = host - 20 + random.nextGaussian();
                    fields.put("f" + field, new FieldValue.FloatValue(value));
                }
                cluster.put("db", "autogen", series, time, fields);
            }
        }
        return cluster.large();
    }

    private record Run(String answer, int passes, long sentBytes) {}

    private static Run run(FakeCluster cluster, String statement, BooleanSupplier meanwhile) {
        int passes = cluster.totals();
        long sent = cluster.totalsBytes();
        QueryContext context = Contexts.alone("db", null, Answer.NOW, QueryLimits.NONE, meanwhile);
        String answer = Answer.once(cluster, statement, context);
        return new Run(answer, (cluster.totals() - passes) / SHARDS, cluster.totalsBytes() - sent);
    }

    private static Run exactRun(FakeCluster cluster, String statement) {
        Run run = run(cluster, statement, () -> false);
        assertThat(run.answer).contains(" | ").isEqualTo(Answer.fromRows(cluster, statement));
        return run;
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            textBlock =
                    """
                    percentile(*, 95); ''; 2
                    median(*); ''; 2
                    median(*), percentile(*, 99), percentile(*, 0), percentile(*, 100), mean(i); ''; 2
                    percentile(*, 10); ', z ORDER BY time DESC'; 2
                    percentile(*, 95); ', h'; 1
                    median(*), percentile(*, 99), percentile(*, 0.01), count(i); ', *'; 1
                    """)
    void fewValuesAreSent(String calls, String more, int passes) {
        Run run = exactRun(CLUSTER, "SELECT " + calls + " FROM m" + BY_TIME + more);

        assertThat(run.passes).isEqualTo(passes);
        assertThat(run.sentBytes).isLessThan(VALUE_BYTES / 2);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT median(*) FROM m WHERE time >= 0 AND time < 1000 GROUP BY time(10ns)",
                "SELECT median(*), mode(i) FROM m",
                "SELECT median(f1), max(*) FROM m"
            })
    void whereASecondPassWouldCostMoreThereIsNone(String statement) {
        assertThat(exactRun(CLUSTER, statement).passes).isOne();
    }

    /** Of 640 or 320 values each, which are too few for a sample. */
    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            textBlock =
                    """
                    percentile(*, 95); time(10ns)
                    percentile(*, 99), percentile(*, 100), percentile(*, 90), count(i); time(10ns)
                    percentile(*, 95); time(10ns), z ORDER BY time DESC
                    """)
    void ofSmallBucketsOnlyTheGreatestValuesAreSent(String calls, String groups) {
        Run run = exactRun(CLUSTER, "SELECT " + calls + " FROM m" + RANGE + " GROUP BY " + groups);

        assertThat(run.passes).isOne();
        assertThat(run.sentBytes).isLessThan(VALUE_BYTES / 2);
    }

    /** A shard takes the others to be like itself, and has all the greatest values of far more. */
    @Test
    void aTailThatIsTooShortIsReadAgain() {
        FakeCluster cluster = new FakeCluster(TIMES, SHARDS, 250).create("db");
        Random random = new Random(1);
        for (int host = 0; host < 16 * HOSTS; host++) {
            SeriesKey series = SeriesKey.ofCanonical("m,h=h" + host);
            boolean few = Math.floorMod(series.hashCode(), SHARDS) == 0;
            for (int time = 0; time < (few && host >= 2 * HOSTS ? 0 : 400); time++) {
                FieldValue value = new FieldValue.FloatValue((few ? 10 : 0) + random.nextDouble());
                Map<String, FieldValue> fields = new TreeMap<>();
                for (int field = 0; field < (few ? FIELDS : 1); field++) {
                    fields.put("f" + field, value);
                }
                cluster.put("db", "autogen", series, time, fields);
            }
        }
        String statement =
                "SELECT percentile(*, 95) FROM m WHERE time >= 0 AND time < 400 GROUP BY time(4ns)";

        assertThat(exactRun(cluster.large(), statement).passes).isEqualTo(2);
    }

    /** Lists of 1,024 values in each bucket of each field are more than a peer may hold. */
    @Test
    void bucketsThatMemoryHasNoRoomForAreSampledFromTheirFirstValues() {
        QueryMemory memory = new QueryMemory(1 << 26, 2_800_000, new SpillFolder(folder, 0));

        Run run =
                exactRun(
                        cluster().servedIn(memory),
                        "SELECT median(*) FROM m" + RANGE + " GROUP BY time(100ns)");

        assertThat(run.passes).isEqualTo(2);
        assertThat(run.sentBytes).isLessThan(VALUE_BYTES / 2);
    }

    @Test
    void aGroupWithASeriesInEachShardIsReadAgain() {
        FakeCluster cluster = new FakeCluster(TIMES, SHARDS, 250).create("db");
        for (int time = 0; time < 100; time++) {
            for (int host = 0; host < HOSTS; host++) {
                cluster.write("db", "m,h=h%d,z=a i=%di %d".formatted(host, host * time, time));
            }
            cluster.write("db", "m,h=h1,z=b i=%di %d".formatted(1_000 + time, time));
        }

        Run run = exactRun(cluster.large(), "SELECT median(i) FROM m GROUP BY h");

        assertThat(run.passes).isEqualTo(2);
    }

    @Test
    void valuesThatLeaveTheirRangesBetweenThePassesAreReadWhole() {
        FakeCluster cluster = cluster();
        String statement = "SELECT percentile(*, 95) FROM m" + BY_TIME;
        boolean[] written = {false};
        BooleanSupplier writing =
                () -> {
                    if (!written[0] && cluster.totals() == SHARDS && cluster.isIdle()) {
                        written[0] = true;
                        for (int row = 0; row < 5_000; row++) {
                            cluster.write("db", "m,h=new" + row / 500 + " f1=1e9 " + row % 500);
                        }
                    }
                    return false;
                };

        Run run = run(cluster, statement, writing);

        assertThat(run.passes).isEqualTo(3);
        assertThat(run.answer).isEqualTo(Answer.fromRows(cluster, statement));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ", h"})
    void aShardOfAnEarlierReleaseSendsAll(String more) {
        FakeCluster cluster = cluster();
        cluster.ignoreQuantilePassesInOneShard();

        Run run = exactRun(cluster, "SELECT median(*), percentile(*, 95) FROM m" + BY_TIME + more);

        assertThat(run.passes).isLessThan(3);
        assertThat(run.sentBytes).isGreaterThan(VALUE_BYTES / 3);
    }

    @Test
    void tailsAreMergedWithAllValuesOfAnEarlierRelease() {
        FakeCluster cluster = cluster();
        cluster.ignoreQuantilePassesInOneShard();

        Run run =
                exactRun(
                        cluster,
                        "SELECT percentile(*, 95) FROM m" + RANGE + " GROUP BY time(10ns)");

        assertThat(run.passes).isOne();
        assertThat(run.sentBytes).isBetween(VALUE_BYTES / 3, VALUE_BYTES * 3 / 4);
    }

    @ParameterizedTest
    @ValueSource(longs = {300_000, 2_500_000, 4_000_000})
    void tailsInLittleMemoryGiveTheSameAnswer(long share) {
        String statement = "SELECT percentile(*, 95) FROM m" + RANGE + " GROUP BY time(10ns)";

        assertThat(
                        LittleMemory.answer(
                                CLUSTER, statement, QueryLimits.NONE, 2 * share, share, folder))
                .isEqualTo(Answer.fromRows(CLUSTER, statement));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ", z", ", h"})
    void throughTheDiskAndUnderALimitOnPointsTheAnswerIsTheSame(String more) {
        String statement = "SELECT median(*), percentile(*, 95) FROM m" + BY_TIME + more;
        QueryLimits all = new QueryLimits(HOSTS * TIMES, 0, 0);
        QueryLimits fewer = new QueryLimits(HOSTS * TIMES - 1, 0, 0);

        assertThat(LittleMemory.answer(CLUSTER, statement, all, 1 << 26, 300_000, folder))
                .isEqualTo(Answer.fromRows(CLUSTER, statement));
        assertThat(LittleMemory.answer(CLUSTER, statement, fewer, 1 << 26, 300_000, folder))
                .contains("max-select-point");
    }

    /** Their values fit into memory, and the results would not. */
    @Test
    void manyPercentilesOfFewValuesGoThroughTheDisk() {
        String calls =
                IntStream.range(50, 100)
                        .mapToObj("percentile(f1, %d)"::formatted)
                        .collect(joining(", "));
        String statement =
                "SELECT " + calls + " FROM m" + RANGE + " AND h = 'h1' GROUP BY time(2ns)";

        assertThat(
                        LittleMemory.answer(
                                CLUSTER, statement, QueryLimits.NONE, 1 << 26, 600_000, folder))
                .isEqualTo(Answer.fromRows(CLUSTER, statement));
    }

    /** Neither the samples, nor what lies in the ranges, nor the picked values stay in memory. */
    @ParameterizedTest
    @CsvSource({"'time(500ns), z', 2, 3000000", "'time(20ns), h', 1, 800000"})
    void aPeerSendsThroughItsDiskWhatItHasThinned(String groups, int passes, long share) {
        QueryMemory memory = new QueryMemory(1 << 26, share, new SpillFolder(folder, 0));
        String calls = "median(*), percentile(*, 20), percentile(*, 80)";

        Run run =
                exactRun(
                        cluster().servedIn(memory),
                        "SELECT "
                                + calls
                                + " FROM m WHERE time >= 0 AND time < 1000 GROUP BY "
                                + groups);

        assertThat(run.passes).isEqualTo(passes);
        assertThatCode(() -> memory.enter().take(1 << 26)).doesNotThrowAnyException();
    }
}
