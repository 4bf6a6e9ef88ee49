package io.annealdb.query;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Aggregates of a measurement whose series have fields of their own, as written and as shown. */
class WrittenTotalsTest {
    private final FakeCluster cluster = new FakeCluster(100, 2, 3).create("db");

    WrittenTotalsTest() {
        for (int row = 0; row < 600; row++) {
            int host = row % 60;
            String fields = "own%d=%d.5".formatted(host, row) + (row % 7 == 0 ? ",all=1i" : "");
            cluster.write("db", "m,h=h%d,z=%d %s %d".formatted(host, host % 2, fields, row / 3));
        }
    }

    private List<String> values(String statement) {
        return Answer.values(cluster, statement);
    }

    /** A LIMIT that is never reached has the rows computed call by call. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "mean(*) %s FROM m WHERE time >= 0 AND time < 300 GROUP BY time(10ns), *",
                "count(*), max(*) %s FROM m WHERE time >= 0 AND time < 300 GROUP BY time(10ns), h",
                "count(*) %s FROM m WHERE time < 300 GROUP BY time(10ns), z fill(none)",
                "sum(*) %s FROM m WHERE time < 150 GROUP BY time(50ns), h ORDER BY time DESC",
                "min(*), last(own3) AS a, last(own3) AS b %s FROM m GROUP BY *",
                "max(own3) %s FROM m GROUP BY *",
                "spread(*) %s FROM m WHERE own3 > 100 OR z = '0' GROUP BY h"
            })
    void areThoseThatAreComputedCallByCall(String rest) {
        for (String into : List.of("INTO copy", "")) {
            String statement = "SELECT " + rest.formatted(into);
            assertThat(values(statement)).isNotEmpty().isEqualTo(values(statement + " LIMIT 999"));
        }
        assertThat(cluster.allClosed()).isTrue();
    }

    @Test
    void aGroupHasNoColumnsForTheFieldsOfOthers() {
        assertThat(Answer.of(cluster, "SELECT mean(/own/) INTO copy FROM m GROUP BY h").lines())
                .hasSize(60)
                .allMatch(line -> line.matches("m h=h(\\d+) \\| time mean_own\\1 \\| .*"));
    }
}
