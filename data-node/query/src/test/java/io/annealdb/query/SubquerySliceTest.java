package io.annealdb.query;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Under SLIMIT a subquery reads only its first groups, and gives the answer of one that reads all.
 * An SLIMIT of its own in place of {@code $} has it read all.
 */
class SubquerySliceTest {
    private static final int HOSTS = 40;
    private static final int ROWS_OF_HOST = 4;

    private final Random random = new Random(1);

    /** Host {@code h10} has the value 10, and so on. */
    private static FakeCluster hosts() {
        FakeCluster cluster = new FakeCluster(100, 2, 50).create("db");
        for (int row = 0; row < HOSTS * ROWS_OF_HOST; row++) {
            int host = 10 + row % HOSTS;
            cluster.write("db", "m,d=d" + host / 10 + ",h=h" + host + " f=" + host + " " + row);
        }
        return cluster;
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "SELECT x FROM (SELECT f * 2 AS x FROM m$) GROUP BY h SLIMIT 3; 3",
                "SELECT x FROM (SELECT f AS x FROM m GROUP BY *$) GROUP BY * SLIMIT 2 SOFFSET 3; 5",
                "SELECT max(x) FROM (SELECT difference(f) AS x FROM m GROUP BY h$) GROUP BY d"
                        + " SLIMIT 1; 10",
                "SELECT x FROM (SELECT x FROM (SELECT f AS x FROM m$)) GROUP BY h SLIMIT 2; 2",
                "SELECT x FROM (SELECT f AS x FROM m$) WHERE h =~ /9/ GROUP BY h SLIMIT 2; 2",
                "SELECT x FROM (SELECT f AS x FROM m$) GROUP BY h SLIMIT 40; 40",
            })
    void readsOnlyTheHostsOfTheFirstGroups(String statement, int hostsRead) {
        FakeCluster cluster = hosts();

        String answer = Answer.once(cluster, statement.replace("$", ""));

        assertThat(cluster.rowsScanned()).isEqualTo(hostsRead * ROWS_OF_HOST);
        assertThat(answer).contains("|").isEqualTo(ofAllGroups(cluster, statement));
    }

    /** The first attempt is enough for host 10, the second up to 25. */
    @ParameterizedTest
    @ValueSource(ints = {10, 11, 25, 26, 49})
    void groupsWithoutRowsAreNotCounted(int first) {
        String statement =
                "SELECT count(f) FROM (SELECT f FROM m WHERE f >= "
                        + first
                        + ") GROUP BY h SLIMIT 1";

        assertThat(Answer.of(hosts(), statement)).contains("h=h" + first).hasLineCount(1);
    }

    /** A condition on the measurement is not given to the subquery. */
    @Test
    void groupsThatTheOuterConditionLeavesOutAreNotCounted() {
        String statement =
                "SELECT count(f) FROM (SELECT f FROM m) WHERE h = 'h30' OR _name = 'n' GROUP BY h SLIMIT 1";

        assertThat(Answer.of(hosts(), statement)).contains("h=h30");
    }

    @Test
    void onlyThePointsOfTheLastAttemptCountTowardsTheLimit() {
        String statement = "SELECT f FROM (SELECT f FROM m WHERE f != 10) GROUP BY h SLIMIT 2";
        int points = (2 * 16 - 1) * ROWS_OF_HOST;

        assertThat(Answer.of(hosts(), statement, new QueryLimits(points, 0, 0))).hasLineCount(2);
        assertThat(Answer.of(hosts(), statement, new QueryLimits(points - 1, 0, 0)))
                .contains("max-select-point");
    }

    @Test
    void theLimitOfSeriesCountsAllGroups() {
        String statement = "SELECT f FROM (SELECT f FROM m) GROUP BY h SLIMIT 2";

        assertThat(Answer.of(hosts(), statement, new QueryLimits(0, HOSTS - 1, 0)))
                .contains("max-select-series");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("long")
    void generatedStatementsKeepTheirAnswers(boolean elsewhere) {
        assertSameAnswers(elsewhere, 60);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("long")
    void manyMoreKeepTheirAnswers(boolean elsewhere) {
        assertSameAnswers(elsewhere, 400);
    }

    private void assertSameAnswers(boolean elsewhere, int count) {
        FakeCluster cluster = sparse();
        if (elsewhere) {
            cluster.keepingNames(1 << 20);
        }
        int withRows = 0;
        for (int i = 0; i < count; i++) {
            String statement = outer();
            String expected = ofAllGroups(cluster, statement);
            assertThat(Answer.of(cluster, statement.replace("$", "")))
                    .as(statement)
                    .doesNotStartWith("!")
                    .isEqualTo(expected);
            withRows += expected.contains("|") ? 1 : 0;
        }
        assertThat(withRows).isGreaterThan(count / 2);
        assertThat(cluster.allClosed()).isTrue();
    }

    private static String ofAllGroups(FakeCluster cluster, String statement) {
        return Answer.of(cluster, statement.replace("$", " SLIMIT 999"));
    }

    /** Series have few points, some miss a tag, and {@code n} has fewer groups than {@code m}. */
    private FakeCluster sparse() {
        FakeCluster cluster = new FakeCluster(200, 2, 7).create("db");
        for (int row = 0; row < 200; row++) {
            boolean few = row % 8 == 0;
            cluster.write(
                    "db",
                    (few ? "n" : "m")
                            + any("", ",d=a", ",d=a1", ",d=b", ",d=c")
                            + (row % 31 == 0 ? "" : ",h=h" + random.nextInt(few ? 3 : 40))
                            + any(" f=", " f=", " g=")
                            + random.nextInt(10)
                            + " "
                            + row * 2);
        }
        return cluster;
    }

    private String any(String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private String outer() {
        boolean raw = random.nextBoolean();
        String statement =
                "SELECT "
                        + (raw
                                ? any("x", "difference(x)")
                                : any("sum(x)", "last(x)", "top(x, h, 2)", "percentile(x, 60)"))
                        + " AS x FROM "
                        + sources()
                        + " WHERE time >= 50 AND time < 390"
                        + any("", "", " AND x > 4", " AND h =~ /2/", " AND (d = 'b' OR x = 1)")
                        + " GROUP BY "
                        + any("h", "h", "d", "d, h", "*")
                        + (raw ? "" : any("", ", time(100ns)"))
                        + any("", " ORDER BY time DESC")
                        + any("", " LIMIT 2")
                        + any(" SLIMIT 1", " SLIMIT 2", " SLIMIT 4", " SLIMIT 2 SOFFSET 3");
        return random.nextInt(6) > 0 || statement.contains("DESC")
                ? statement
                : "SELECT count(x) FROM (" + statement + ") GROUP BY d";
    }

    private String sources() {
        return any(
                inner(),
                inner(),
                inner() + ", " + inner(),
                "(SELECT x FROM " + inner() + " WHERE x < 7)",
                "(SELECT max(x) AS x FROM " + inner() + ", " + inner() + " GROUP BY h)");
    }

    private String inner() {
        boolean raw = random.nextBoolean();
        return "(SELECT "
                + (raw ? any("f", "g + 1", "difference(f)") : any("max(f)", "count(g)"))
                + " AS x FROM "
                + any("m", "m", "/m|n/", "n, m")
                + any("", "", " WHERE f > 6", " WHERE h != 'h1'", " WHERE d = 'c'")
                + " GROUP BY "
                + any("h", "d", "*")
                + (raw ? any("", " LIMIT 1") : any("", ", time(100ns)", ", time(100ns) fill(0)"))
                + "$)";
    }
}
