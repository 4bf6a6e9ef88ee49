package io.annealdb.query;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Where there is much to read, shards compute a subquery's calls and add its floats. But for the
 * last digits the answer is that of the subquery run as it is written; an SLIMIT in place of {@code
 * $} has it run so.
 */
class LargeSubqueriesTest {

    private static final Pattern FLOAT = Pattern.compile("-?\\d+\\.\\d+([eE]-?\\d+)?");
    private static final String RATE = "non_negative_derivative(max(i), 1ns)";

    private final Random random = new Random(1);

    /** Two shard groups of 200 ns, each of two shards; rows and fields have gaps. */
    private FakeCluster cluster(int hosts) {
        FakeCluster cluster = new FakeCluster(200, 2, 5).create("db");
        for (int host = 0; host < hosts; host++) {
            String key = "m" + (host % 7 == 0 ? "" : ",d=d" + host % 3) + ",h=h" + host;
            for (int time = host % 9; time < 400; time += random.nextInt(5, 45)) {
                cluster.write(
                        "db",
                        key
                                + " g="
                                + random.nextInt(3)
                                + "i"
                                + (random.nextInt(9) > 0
                                        ? ",f=" + random.nextInt(-99, 999) / 8.0
                                        : "")
                                + (random.nextInt(4) > 0
                                        ? ",i=" + random.nextInt(time, time + 60) + "i"
                                        : "")
                                + " "
                                + time);
            }
        }
        return cluster.keepingNames(1 << 20);
    }

    private String any(String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private static String rounded(String answer) {
        return FLOAT.matcher(answer)
                .replaceAll(
                        number -> "~" + Math.floor(Double.parseDouble(number.group()) * 1e5 + .31));
    }

    /** Whether shards have computed the subquery. */
    private static boolean assertSameAnswer(FakeCluster cluster, String statement) {
        String expected = Answer.of(cluster, statement.replace("$", " SLIMIT 999"));
        int before = cluster.subqueries();

        assertThat(rounded(Answer.of(cluster, statement.replace("$", ""))))
                .as(statement)
                .doesNotStartWith("!")
                .isEqualTo(rounded(expected));
        assertThat(cluster.allClosed()).isTrue();
        return cluster.subqueries() > before;
    }

    @Test
    @Tag("long")
    void generatedStatementsKeepTheirAnswers() {
        int count = 300;
        FakeCluster cluster = cluster(280).large();
        int inShards = 0;
        for (int statement = 0; statement < count; statement++) {
            inShards += assertSameAnswer(cluster, statement()) ? 1 : 0;
        }
        assertThat(inShards).isBetween(count / 4, count - 1);
    }

    private String statement() {
        boolean buckets = random.nextBoolean();
        return "SELECT "
                + any(
                        "sum(x)",
                        "mean(x), count(y)",
                        "max(x)",
                        "min(y), sum(y)",
                        "first(x)",
                        "last(y)",
                        "median(x)",
                        "count(distinct(y))",
                        "sum(x::integer)",
                        "top(x, h, 3)",
                        "bottom(y, d, 2)",
                        buckets ? "derivative(max(x))" : "spread(x)",
                        buckets ? "sum(x), difference(sum(x))" : "top(x, 2)")
                + " FROM "
                + subquery()
                + " WHERE "
                + any(
                        "time >= 0 AND time < 200",
                        "time > 253 AND time < 377",
                        "time > 67 AND time < 190",
                        "time >= 50 AND time < 400")
                + any("", "", " AND x > 0.5", " AND d != 'd1'", " AND (y < 3 OR h = 'h4')")
                + " GROUP BY "
                + any("none", "d")
                + (buckets ? any(", time(50ns)", ", time(70ns)") : "")
                + any("", "", "", " LIMIT 3 OFFSET 1", " ORDER BY time DESC");
    }

    private String subquery() {
        String aggregates =
                any(
                        "last(f) AS x",
                        "max(f) AS x, last(i) AS y",
                        "mean(f) * 8 AS x, count(i) AS y",
                        "sum(i) / spread(g) AS x, first(i) + min(g) AS y",
                        "sqrt(min(f)) AS x, mode(g) AS y");
        String rates =
                any(
                        RATE + " AS x, difference(last(g)) AS y",
                        "derivative(mean(f)) * 8 AS x, non_negative_difference(count(i)) AS y",
                        "derivative(max(i)) AS x, max(i) AS y",
                        "derivative(max(i)) AS x, min(g) AS y");
        String ofRows =
                any(
                        "f / 3 AS x, i + g AS y",
                        "non_negative_derivative(i, 1ns) AS x, difference(g) AS y",
                        "derivative(f, 2ns) + difference(i) AS x, difference(i) AS y");
        boolean buckets = random.nextBoolean();
        return "(SELECT "
                + any(aggregates, buckets ? rates : ofRows)
                + " FROM m"
                + any("", "", " WHERE g > 0", " WHERE d = 'd1' OR h =~ /[1-8]/", " WHERE time > 90")
                + " GROUP BY "
                + any("*", "h", "h, d", "d")
                + (buckets
                        ? any(", time(25ns)", ", time(60ns)")
                                + any("", "", " fill(none)", " fill(0)")
                        : "")
                + "$)";
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "sum(x) | f / 3 | '' | 400 | true",
                "sum(x) | RATE | GROUP BY time(25ns), * | 200 | true",
                "sum(x) | RATE | GROUP BY time(25ns), h, d | 200 | true",
                "sum(x) | RATE | GROUP BY time(25ns), h | 200 | true",
                "sum(x) | mean(f) | GROUP BY time(25ns), h | 400 | false",
                "top(x, h, 3) | RATE | GROUP BY time(25ns), * | 200 | true",
                "sum(x) | difference(f) | GROUP BY * | 200 | true",
                "sum(x) | last(f) | GROUP BY * | 200 | true",
                "sum(x) | mean(f) | GROUP BY time(25ns), * | 400 | true",
                "sum(x) | mean(f) | GROUP BY time(60ns), * | 400 | false",
                "sum(x) | last(f) | GROUP BY * | 400 | false",
                "sum(x) | RATE | GROUP BY time(25ns), * | 400 | false",
                "sum(x) | RATE | GROUP BY time(25ns), d | 200 | false",
                "sum(x) | count(f) | GROUP BY time(25ns), * fill(0) | 200 | false",
                "max(x), h | RATE | GROUP BY time(25ns), * | 200 | false"
            })
    @Tag("long")
    void shardsComputeWhatNeedsNoOtherShard(
            String outer, String inner, String groups, int end, boolean inShards) {
        String statement =
                "SELECT %s FROM (SELECT %s AS x FROM m %s$) WHERE time >= 0 AND time < %d"
                        .formatted(outer, inner.replace("RATE", RATE), groups, end);

        assertThat(assertSameAnswer(cluster(280).large(), statement)).isEqualTo(inShards);
    }

    @ParameterizedTest
    @ValueSource(strings = {"d0", "d2", "d3", "d4"})
    void aSecondSeriesOfAGroupIsFoundInWhicheverShardItIs(String other) {
        FakeCluster cluster = cluster(280).write("db", "m,d=" + other + ",h=h277 i=9999i 150");

        assertThat(
                        assertSameAnswer(
                                cluster.large(),
                                "SELECT sum(x) FROM (SELECT max(i) AS x FROM m GROUP BY h$) WHERE time < 200"))
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource({"sum, derivative, false", "max, mean, false", "max, derivative, true"})
    void theFloatsOfFewSeriesKeepTheirDigits(String outer, String inner, boolean inShards) {
        String statement =
                "SELECT %s(x) FROM (SELECT %s(f) AS x FROM m GROUP BY *$) WHERE time < 200";

        assertThat(assertSameAnswer(cluster(20).large(), statement.formatted(outer, inner)))
                .isEqualTo(inShards);
    }

    @Test
    void firstAsksAllShardsWhereItsPointIsBeforeTheirTime() {
        for (int host = 0; host < 4; host++) {
            FakeCluster cluster = cluster(20).write("db", "m,h=most" + host + " i=9999i 7");
            String statement =
                    "SELECT first(x) FROM (SELECT sum(i) AS x FROM m GROUP BY *$) WHERE time > -50 AND time < 200";

            assertThat(assertSameAnswer(cluster.large(), statement)).isTrue();
        }
    }

    @Test
    void aShortReadThatMemoryHasNoRoomForEndsNoStatement() {
        FakeCluster cluster = cluster(20);
        String statement =
                "SELECT max(x) FROM (SELECT mean(f) AS x FROM m GROUP BY time(25ns), d) WHERE time >= 0 AND time < 200";
        String expected = Answer.of(cluster, statement);
        cluster.refuseNextAfter(1);

        assertThat(Answer.of(cluster, statement)).contains("|").isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"f / 3", "derivative(f)", "max(f)"})
    void whatShortReadsBringTakesOneRoundTrip(String inner) {
        FakeCluster cluster = cluster(280);
        String statement =
                "SELECT sum(x) FROM (SELECT %s AS x FROM m GROUP BY *$) WHERE time < 200"
                        .formatted(inner);
        assertThat(assertSameAnswer(cluster, statement)).isFalse();
        int trips = cluster.roundTrips();

        Answer.read(cluster, statement.replace("$", ""));

        assertThat(cluster.roundTrips() - trips).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({"32000, true", "33000, false"})
    void aSeriesWithTooManyResultsTravels(int buckets, boolean inShards) {
        FakeCluster cluster = new FakeCluster(100_000, 1, 5).create("db");
        cluster.write("db", "m,h=a i=1i 5", "m,h=b i=2i 31000").keepingNames(1 << 20).large();
        String statement =
                "SELECT max(x) FROM (SELECT max(i) AS x FROM m GROUP BY time(1ns), * fill(none)$)"
                        + " WHERE time >= 0 AND time < "
                        + buckets;

        assertThat(assertSameAnswer(cluster, statement)).isEqualTo(inShards);
    }

    @ParameterizedTest
    @CsvSource({"10000, true", "8000, false"})
    void groupsTravelWhereMemoryHasNoRoomToListTheirSeries(long share, boolean inShards) {
        FakeCluster cluster = cluster(280).large();
        String statement =
                "SELECT max(x) FROM (SELECT max(i) AS x FROM m GROUP BY h) WHERE time >= 0 AND time < 200";

        Answer.read(cluster, statement, Contexts.withShare(share));

        assertThat(cluster.subqueries() > 0).isEqualTo(inShards);
    }
}
