package io.annealdb.query;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Iterator;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Rows that are computed in columns are those that are computed one by one. A column of unknown
 * type has a statement take the second way.
 */
class ComputedRowsTest {
    private static final int TIMES = 1_500;

    private final Random random = new Random(1);
    private final FakeCluster cluster = new FakeCluster(4_000, 2, 170).create("db");

    ComputedRowsTest() {
        for (int time = 0; time < TIMES; time++) {
            for (String host : time % 500 < 60 ? List.of("a", "b", "c") : List.of("a")) {
                String fields =
                        "g="
                                + random.nextInt(3)
                                + (random.nextInt(9) > 0
                                        ? ",f=" + random.nextInt(-40, 99) / 4.0
                                        : "")
                                + (random.nextInt(3) > 0 ? ",i=" + random.nextInt(-3, 9) + "i" : "")
                                + (random.nextInt(400) == 0
                                        ? ",rare=" + random.nextLong() + "i"
                                        : "");
                cluster.write("db", "m,h=" + host + " " + fields + " " + 10 * time);
            }
        }
    }

    private String any(String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private String expression(String[] inputs, int depth) {
        if (depth == 0 || random.nextInt(3) == 0) {
            return any(inputs).formatted(any("f", "f", "g", "i", "i", "rare"));
        }
        String form =
                random.nextBoolean()
                        ? "(%s " + any("+", "-", "*", "/", "%%") + " %s)"
                        : any(
                                "abs(%s)",
                                "round(%s)",
                                "sqrt(%s)",
                                "ln(%s)",
                                "pow(%s, %s)",
                                "(7 - %s)",
                                "(%s * 0.5)");
        return form.formatted(expression(inputs, depth - 1), expression(inputs, depth - 1));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "%s | nosuch | none",
                "difference(%s);non_negative_derivative(%s);cumulative_sum(%s);integral(%s);moving_average(%s, 3) | difference(nosuch) | none",
                "mean(%s);count(%s);median(%s);derivative(max(%s));elapsed(last(%s)) | max(nosuch) | time(12ns)"
            })
    @Tag("long")
    void bothWaysAgree(String inputs, String unknown, String dimension) {
        for (int statement = 0; statement < 20; statement++) {
            String select =
                    "SELECT %s AS x, %s AS y"
                            .formatted(
                                    expression(inputs.split(";"), 2),
                                    expression(inputs.split(";"), 1));
            String from =
                    " FROM m WHERE time >= 50 AND time < 16000 GROUP BY "
                            + dimension
                            + any("", ", h")
                            + any("", " fill(previous)", " fill(2.5)")
                            + any("", " ORDER BY time DESC")
                            + any("", "", " LIMIT 3 OFFSET 999", " LIMIT 1001");
            String inColumns = select + from;
            String byRow = select + ", " + unknown + from;
            assertThat(Answer.of(cluster, inColumns))
                    .as(inColumns)
                    .doesNotStartWith("!")
                    .isEqualTo(withoutLastColumn(Answer.of(cluster, byRow)));
            String around =
                    any("SELECT x, y FROM (%s)", "SELECT max(x), y FROM (%s)")
                            + (from.contains("DESC") ? " ORDER BY time DESC" : "");
            assertThat(Answer.of(cluster, around.formatted(inColumns)))
                    .as(around, inColumns)
                    .doesNotStartWith("!")
                    .isEqualTo(Answer.of(cluster, around.formatted(byRow)));
        }
    }

    private static String withoutLastColumn(String answer) {
        return answer.replaceAll("(\\| \\S+ \\S+ \\S+) \\S+", "$1");
    }

    @Test
    void onlyNumbersAreComputedInColumns() {
        assertThat(rows("SELECT f + i FROM m")).isInstanceOf(StoredRows.class);
        assertThat(rows("SELECT difference(f) FROM m")).isInstanceOf(StoredRows.class);
        assertThat(rows("SELECT f + i, nosuch FROM m")).isNotInstanceOf(StoredRows.class);
        assertThat(rows("SELECT max(f), max(nosuch) FROM m")).isNotInstanceOf(StoredRows.class);
    }

    private Iterator<Object[]> rows(String statement) {
        try (QueryResult result =
                Answer.begin(cluster, statement, Contexts.in(QueryMemory.ofHeap().enter()))) {
            return result.next().rows();
        }
    }
}
