package io.annealdb.query;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A subquery that is narrowed, or aggregated by shards, gives the answer of one that is run as it
 * is written. An SLIMIT in place of {@code $} has it run so.
 */
class SubqueryRewritesTest {
    private static final int HOSTS = 4;
    private static final int TIMES = 60;

    private final Random random = new Random(1);
    private final FakeCluster cluster = new FakeCluster(200, 4, 7).create("db");

    /** One host has no tag h, and times of its own. */
    SubqueryRewritesTest() {
        for (int row = 0; row < HOSTS * TIMES; row++) {
            int host = row % HOSTS;
            cluster.write(
                    "db",
                    "m,d=d"
                            + host % 2
                            + (host == 0 ? "" : ",h=h" + host)
                            + " g="
                            + random.nextInt(3)
                            + "i"
                            + any("", ",s=\"h1\"", ",s=\"up\"")
                            + (random.nextInt(9) > 0
                                    ? ",f=" + random.nextInt(-300, 999) / 100.0
                                    : "")
                            + (random.nextInt(4) > 0 ? ",i=" + random.nextInt(-1, 9) + "i" : "")
                            + " "
                            + (row / HOSTS * 10 + (host == 0 ? 3 : 0)));
        }
    }

    private String any(String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private String assertSameAnswer(String statement) {
        String expected = Answer.of(cluster, statement.replace("$", " SLIMIT 99"));
        assertThat(Answer.of(cluster, statement.replace("$", "")))
                .as(statement)
                .doesNotStartWith("!")
                .isEqualTo(expected);
        return expected;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("long")
    void generatedStatementsKeepTheirAnswers(boolean elsewhere) {
        assertSameAnswers(elsewhere, 100);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("long")
    void manyMoreKeepTheirAnswers(boolean elsewhere) {
        assertSameAnswers(elsewhere, 500);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    (SELECT g FROM m$)               | d = h   | 240
                    (SELECT g FROM m$)               | d != h  | 0
                    (SELECT g FROM m GROUP BY h$)    | h = d   | 60
                    (SELECT g FROM m GROUP BY h$)    | h != d  | 180
                    (SELECT g FROM m GROUP BY *$)    | h = h   | 240
                    m                                | h = h   | 180
                    m                                | h != h  | 60
                    m, (SELECT g FROM m GROUP BY *$) | h = h   | 420
                    (SELECT g FROM m GROUP BY *$), m | h != h  | 60
                    """)
    void twoMissingTagsAreEqualInASubqueryAlone(String from, String condition, int rows) {
        String count = "SELECT count(g) FROM %s WHERE %s".formatted(from, condition);

        assertThat(assertSameAnswer(count)).matches(rows == 0 ? "" : "(?s).*\\b" + rows + "\\s*");
    }

    private void assertSameAnswers(boolean elsewhere, int count) {
        if (elsewhere) {
            cluster.keepingNames(1 << 20);
        }
        int withRows = 0;
        for (int statement = 0; statement < count; statement++) {
            withRows += assertSameAnswer(outer()).contains("|") ? 1 : 0;
        }
        assertThat(withRows).isGreaterThan(count / 2);
        assertThat(cluster.allClosed()).isTrue();
    }

    private String outer() {
        boolean raw = random.nextInt(3) == 0;
        return "SELECT "
                + (raw
                        ? any("x", "y, z", "*", "difference(x)")
                        : any(
                                "mean(x)",
                                "sum(x), count(y)",
                                "stddev(y)",
                                "last(x), last(y)",
                                "first(x)",
                                "max(x)",
                                "max(x), z",
                                "top(x, 2)",
                                "median(x::integer)",
                                "mode(y)",
                                "distinct(z)",
                                "count(z), min(x)"))
                + " FROM "
                + inner()
                + any("", "", "", ", " + inner())
                + " WHERE time >= 20 AND time < 590"
                + any(
                        "",
                        " AND " + comparison(),
                        " AND (" + comparison() + any(" AND ", " OR ") + comparison() + ")")
                + " GROUP BY "
                + any("none", "none", "h", "d")
                + (raw ? "" : any("", ", time(100ns)", ", time(130ns)"))
                + any("", " ORDER BY time DESC")
                + any("", " LIMIT 2", " LIMIT 3 OFFSET 4")
                + any("", "", "", " SLIMIT 1");
    }

    private String comparison() {
        return any(
                "x > 1",
                "x < 2",
                "x != 1",
                "x = 0.5",
                "x / 2 = 1",
                "x > y",
                "x::integer = 1",
                "(x > 1) = false",
                "h = 'h1'",
                "h != 'h1'",
                "d =~ /1/",
                "d !~ /1/",
                "z::tag != 'h1'",
                "_name = 'm'",
                "z != 'h1'",
                "z = ''",
                "z =~ /1/",
                "z = h");
    }

    private String inner() {
        String rowByRow =
                any("f", "i / g", "i + g", "f * i", "sqrt(f)", "ln(g)")
                        + " AS x, "
                        + any("i", "f - g")
                        + " AS y, "
                        + any("h", "s")
                        + " AS z";
        return "(SELECT "
                + any(
                        rowByRow,
                        rowByRow,
                        rowByRow,
                        "difference(f) AS x, difference(i) AS y",
                        "max(f) AS x, min(i) AS y")
                + " FROM m"
                + any("", "", " WHERE g > 0", " WHERE d = 'd1'", " WHERE time > 150 AND time < 430")
                + any("", " GROUP BY h", " GROUP BY *")
                + any("", "", "", "", " fill(previous)", " LIMIT 9", " OFFSET 2")
                + "$)";
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT max(x) FROM (SELECT mean(f) AS x FROM m GROUP BY *$) WHERE h = 'h1'",
                "SELECT x FROM (SELECT x FROM (SELECT max(f) AS x FROM m$)$) WHERE h = 'h1' GROUP BY h",
                "SELECT x FROM (SELECT f + i AS x, h AS host FROM m$) WHERE host = 'h2'",
                "SELECT x FROM (SELECT f AS x FROM m$) WHERE x > 9",
                "SELECT x FROM (SELECT f AS x FROM m$) WHERE x > 9 OR d = 'd1'",
                "SELECT x FROM (SELECT f AS x FROM m$) WHERE d != 'd1' LIMIT 2",
                "SELECT x FROM (SELECT max(f) AS x FROM m GROUP BY h$) WHERE h = 'h1' OR d = 'd1'",
                "SELECT x FROM (SELECT f + i AS x FROM m$) ORDER BY time DESC LIMIT 2",
                "SELECT x FROM (SELECT f + i AS x FROM m$) WHERE x > 0 LIMIT 2",
                "SELECT x FROM (SELECT difference(f) AS x FROM m$) GROUP BY h LIMIT 1"
            })
    void fewRowsAreRead(String statement) {
        Answer.read(cluster, statement.replace("$", ""));
        assertThat(cluster.rowsScanned()).isBetween(1, HOSTS * TIMES / 3);
        assertThat(assertSameAnswer(statement)).contains("|");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT max(x) FROM (SELECT mean(f) AS x FROM m GROUP BY h$) WHERE d = 'd1'",
                "SELECT x FROM (SELECT f AS x FROM m$) WHERE d =~ /1/ AND x > 1 GROUP BY h SLIMIT 1",
                "SELECT x FROM (SELECT x FROM (SELECT max(f) AS x FROM m GROUP BY d$)$) WHERE d = 'd1'"
            })
    void nothingIsReadForATagThatTheSubqueryDoesNotGroupBy(String statement) {
        Answer.read(cluster, statement.replace("$", ""));
        assertThat(cluster.rowsScanned()).isZero();
        assertThat(assertSameAnswer(statement)).doesNotContain("|");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "max(x), count(x) | GROUP BY d | true",
                "sum(y) | AND x > 1 | true",
                "distinct(h) | GROUP BY d | true",
                "mean(x) | GROUP BY h, time(100ns) | true",
                "mean(x) | AND h = 'h1' GROUP BY d, time(100ns) | true",
                "mean(x) | GROUP BY d, time(100ns) | false",
                "mean(x) | GROUP BY h, time(130ns) | false",
                "mean(x) | AND time < 11 GROUP BY h | false",
                "max(x), h | GROUP BY d | false"
            })
    void shardsAggregateWhereTheOrderOfRowsDoesNotShow(
            String calls, String rest, boolean inShards) {
        String statement =
                "SELECT %s FROM (SELECT f / 7 AS x, i + g AS y, h FROM m$) WHERE time >= 0 AND time < 600 %s"
                        .formatted(calls, rest);
        assertThat(assertSameAnswer(statement)).contains("|");
        assertThat(cluster.totals() > 0).isEqualTo(inShards);

        cluster.keepingNames(1 << 20);
        Answer.read(cluster, statement.replace("$", ""));
        int trips = cluster.roundTrips();
        int rows = cluster.rowsScanned();
        Answer.read(cluster, statement.replace("$", ""));
        assertThat(cluster.roundTrips() - trips).isEqualTo(1);
        assertThat(cluster.rowsScanned() - rows).isLessThanOrEqualTo(HOSTS * TIMES);
    }

    @Test
    void aLongConditionStaysOutside() {
        String deep = "h = 'h1' OR (h != 'h2' AND (".repeat(140) + "d = 'd1'" + "))".repeat(140);
        assertThat(
                        assertSameAnswer(
                                "SELECT max(f) FROM (SELECT f FROM m GROUP BY *$) WHERE " + deep))
                .contains("|");
    }

    @Test
    void theBucketsOfASubqueryCountTowardsTheirLimit() {
        String statement =
                "SELECT max(f) FROM (SELECT f FROM m WHERE time > 0) GROUP BY time(1s) fill(none)";
        assertThat(Answer.of(cluster, statement, new QueryLimits(0, 0, 9)))
                .contains("max-select-buckets");
    }

    @Test
    void pointsCountTowardsTheirLimit() {
        assertThat(
                        Answer.of(
                                cluster,
                                "SELECT max(x) FROM (SELECT f + g AS x FROM m)",
                                new QueryLimits(TIMES, 0, 0)))
                .contains("max-select-point");
    }
}
