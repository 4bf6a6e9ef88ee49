package io.annealdb.query;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Aggregates of a measurement whose series have fields of their own, as written and as shown. */
class SparseFieldsTest {
    private final FakeCluster cluster = new FakeCluster(100, 2, 3).create("db");

    SparseFieldsTest() {
        for (int row = 0; row < 600; row++) {
            int host = row % 60;
            String fields = "own%d=%d.5".formatted(host, row) + (row % 7 == 0 ? ",text=\"t\"" : "");
            cluster.write("db", "m,h=h%d,z=%d %s %d".formatted(host, host % 2, fields, row / 3));
        }
    }

    private List<String> values(String statement) {
        return Answer.values(cluster, statement);
    }

    /** Rows that are shown have all columns; under a LIMIT they are computed call by call. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "mean(*) %s FROM m WHERE time >= 0 AND time < 300 GROUP BY time(10ns), *",
                "count(*), max(*) %s FROM m GROUP BY h",
                "count(*) %s FROM m WHERE time < 300 GROUP BY time(10ns), z fill(none)",
                "sum(*) %s FROM m WHERE time < 150 GROUP BY time(50ns), h ORDER BY time DESC",
                "last(*) %s FROM m WHERE time < 300 GROUP BY time(10ns), h fill(previous)",
                "max(*) %s FROM m WHERE time < 200 GROUP BY time(100ns), h fill(7)",
                "difference(max(*)) %s FROM m WHERE time < 300 GROUP BY time(10ns), h",
                "median(*), percentile(*, 90), sum(own3) + sum(own4) AS x %s FROM m GROUP BY *",
                "min(*), last(own3) AS a, last(own3) AS b %s FROM m GROUP BY *",
                "spread(*) %s FROM m WHERE own3 > 100 OR z = '0' GROUP BY h"
            })
    @Tag("long")
    void theValuesThatAreWrittenAreThoseThatAreShown(String rest) {
        String shown = "SELECT " + rest.formatted("");

        assertThat(values("SELECT " + rest.formatted("INTO copy")))
                .isNotEmpty()
                .isEqualTo(values(shown))
                .isEqualTo(values(shown + " LIMIT 999"));
        assertThat(cluster.allClosed()).isTrue();
    }

    /** Beside those of the first two calls, which decide what time a selector shows. */
    @Test
    void aWrittenGroupHasNoColumnsForTheFieldsOfOthers() {
        assertThat(Answer.of(cluster, "SELECT mean(/own/) INTO copy FROM m GROUP BY h").lines())
                .hasSize(60)
                .allMatch(line ->
                        line.matches(
                                "m h=h(\\d+) \\| time mean_own0 mean_own1( mean_own\\1)? \\| .*"));
    }
}
