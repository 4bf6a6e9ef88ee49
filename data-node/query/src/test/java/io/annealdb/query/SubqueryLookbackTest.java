package io.annealdb.query;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What calls see of a subquery before the range of their statement. */
class SubqueryLookbackTest {
    private final Random random = new Random(1);
    private final FakeCluster cluster = new FakeCluster(200, 2, 7).create("db");

    private void write(int hosts, int step) {
        for (int host = 0; host < hosts; host++) {
            for (int time = host % 7; time < 600; time += step) {
                cluster.write(
                        "db",
                        "%s,h=h%d v=%di %d"
                                .formatted(
                                        host % 4 == 3 ? "n" : "m", host, random.nextInt(20), time));
            }
        }
    }

    private String any(String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    /** Series, time and value of each row that has one there. */
    private static List<String> firstColumn(String answer) {
        assertThat(answer).doesNotStartWith("!");
        List<String> points = new ArrayList<>();
        for (String series : answer.split("\n")) {
            String[] rows = series.split(" \\| ");
            for (int row = 2; row < rows.length; row++) {
                String[] cells = rows[row].split(" ");
                if (!cells[1].equals("null")) {
                    points.add(rows[0] + " " + cells[0] + " " + cells[1]);
                }
            }
        }
        return points;
    }

    private String subquery(int depth, String order) {
        String column = any("v", "sum(v)", "cumulative_sum(sum(v))");
        return "(SELECT "
                + column
                + " AS v FROM "
                + (depth == 0 ? any("m", "m, n") : subquery(depth - 1, order))
                + any("", "", "", " WHERE time < 160", " WHERE time > 440")
                + " GROUP BY h"
                + (column.equals("v") ? "" : any(", time(50ns)", ", time(10ns) fill(previous)"))
                + order
                + any("", "", " LIMIT 3")
                + ")";
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("long")
    void aCallHasTheSameValuesBesideOneThatReadsFurtherBack(boolean elsewhere) {
        write(4, 17);
        if (elsewhere) {
            cluster.keepingNames(1 << 20);
        }
        int withRows = 0;
        for (int statement = 0; statement < 200; statement++) {
            String order = any("", " ORDER BY time DESC");
            String first = "SELECT " + any("sum(v)", "percentile(v, 90)", "difference(max(v))");
            String rest =
                    " FROM "
                            + subquery(random.nextInt(2), order)
                            + any("", "", ", n")
                            + " WHERE time > 170 AND time < 430"
                            + any("", " AND v < 12")
                            + " GROUP BY time(50ns)"
                            + any("", ", h")
                            + any("", " fill(none)")
                            + order;
            String all =
                    first
                            + any(
                                    ", derivative(sum(v))",
                                    ", min(v), moving_average(sum(v), 3)",
                                    ", derivative(max(nowhere))")
                            + rest;
            List<String> alone = firstColumn(Answer.of(cluster, first + rest));
            assertThat(firstColumn(Answer.of(cluster, all))).as(all).isEqualTo(alone);
            withRows += alone.isEmpty() ? 0 : 1;
        }
        assertThat(withRows).isGreaterThan(100);
        assertThat(cluster.allClosed()).isTrue();
    }

    @Test
    void onlyTheOutermostStatementBoundsWhatASubqueryLooksBackAt() {
        cluster.write("db", "m v=1i 0", "m v=3i 10", "m v=7i 20", "m v=15i 30");
        String rates =
                " FROM (SELECT difference(max(v)) AS d FROM m GROUP BY time(10ns)) WHERE time >= 20 AND time < 40 GROUP BY time(10ns)";

        assertThat(Answer.of(cluster, "SELECT sum(d)" + rates)).endsWith("| 20 null | 30 8");
        assertThat(Answer.of(cluster, "SELECT * FROM (SELECT sum(d)" + rates + ")"))
                .endsWith("| 20 4 | 30 8");
        assertThat(Answer.of(cluster, "SELECT cumulative_sum(sum(d))" + rates))
                .endsWith("| 20 4 | 30 12");
        assertThat(Answer.of(cluster, "SELECT moving_average(sum(d), 2)" + rates))
                .endsWith("| 20 3.0 | 30 6.0");
    }

    @Test
    void noBucketBeforeTheRangeIsWritten() {
        IntStream.range(0, 50).forEach(time -> cluster.write("db", "m v=" + time + "i " + time));
        String statement =
                "SELECT sum(d), difference(max(d)) %s FROM (SELECT difference(v) AS d FROM m) WHERE time >= 20 AND time < 30 GROUP BY time(10ns)";

        assertThat(firstColumn(Answer.of(cluster, statement.formatted(""))))
                .containsExactly("m 10 9", "m 20 10");
        assertThat(firstColumn(Answer.of(cluster, statement.formatted("INTO x"))))
                .containsExactly("m 20 10");
        assertThat(
                        firstColumn(
                                Answer.of(
                                        cluster,
                                        statement.formatted("INTO x") + " ORDER BY time DESC")))
                .containsExactly("m 20 -10");
    }

    @Test
    void aLookbackOfCenturiesEndsAtTheOutermostBound() {
        cluster.write("db", "m v=1i -5", "m v=3i 2000000000000000000");

        assertThat(
                        Answer.of(
                                cluster,
                                "SELECT * FROM (SELECT difference(max(v)) FROM m WHERE time < '2040-01-01' GROUP BY time(15000w)) WHERE time > '2024-01-01'"))
                .isEmpty();
    }

    @Test
    void callsWhoseRangesAreCutToTheSameShareARun() {
        write(1, 10);
        String statement = "SELECT v FROM m";
        for (int depth = 0; depth < 12; depth++) {
            statement =
                    "SELECT max(v) AS v, difference(max(v)) FROM ("
                            + statement
                            + ") GROUP BY time(50ns)";
        }
        QueryLimits oneRun = new QueryLimits(1_000, 0, 0);

        assertThat(
                        firstColumn(
                                Answer.of(
                                        cluster,
                                        "SELECT v FROM ("
                                                + statement
                                                + ") WHERE time > 20 AND time < 600",
                                        oneRun)))
                .hasSize(12);
    }

    @Test
    void groupsThatGoThroughTheDisk(@TempDir Path folder) {
        write(1_000, 100);
        String rest =
                " FROM (SELECT cumulative_sum(sum(v)) AS v FROM m GROUP BY time(100ns), h) WHERE time > 103 AND time < 500 AND v < 15 GROUP BY time(100ns), h";
        String all = "SELECT max(v), difference(max(v))" + rest;

        assertThat(
                        firstColumn(
                                LittleMemory.answer(
                                        cluster, all, QueryLimits.NONE, 4 << 20, 40_000, folder)))
                .hasSizeGreaterThan(500)
                .isEqualTo(firstColumn(Answer.of(cluster, "SELECT max(v)" + rest)));
    }
}
