package io.annealdb.query;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The lines are those of InfluxDB 1.6.7 for the same points. */
class ExplainTest {
    private static final String FILES =
            " | NUMBER OF FILES: 0 | NUMBER OF BLOCKS: 0 | SIZE OF BLOCKS: 0";

    private final FakeCluster cluster =
            new FakeCluster(2_000, 1, 10)
                    .create("db")
                    .write("db", "cpu,h=a v=1,w=2i 1000", "cpu,h=b v=2 1000", "cpu,h=a v=3 5000");

    @AfterEach
    void nothingIsReadAndShardsAreClosed() {
        assertThat(cluster.allClosed()).isTrue();
        assertThat(cluster.scans()).isZero();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '@',
            value = {
                "SELECT mean(v) FROM cpu GROUP BY h @ EXPRESSION: mean(v::float) | NUMBER OF"
                        + " SHARDS: 2 | NUMBER OF SERIES: 3 | CACHED VALUES: 3",
                "SELECT v, h FROM cpu WHERE time < 2000 @ EXPRESSION: <nil> | AUXILIARY FIELDS:"
                        + " v::float, h::tag | NUMBER OF SHARDS: 1 | NUMBER OF SERIES: 2 | CACHED"
                        + " VALUES: 2",
                "SELECT derivative(mean(v)) FROM cpu WHERE h = 'b' AND time > 0 GROUP BY time(1u) @"
                        + " EXPRESSION: mean(v::float) | NUMBER OF SHARDS: 1 | NUMBER OF SERIES: 1 |"
                        + " CACHED VALUES: 1",
                "SELECT mean(m) FROM (SELECT max(w) AS m FROM cpu WHERE time < 2000) @ EXPRESSION:"
                        + " max(w::integer) | NUMBER OF SHARDS: 1 | NUMBER OF SERIES: 2 | CACHED"
                        + " VALUES: 2",
            })
    void eachExpressionHasItsCost(String select, String plan) {
        assertThat(Answer.of(cluster, "EXPLAIN " + select))
                .isEqualTo("null | QUERY PLAN | " + plan + FILES);
    }

    @Test
    void aShardIsAskedOnceForAllMeasurements() {
        for (int measurement = 0; measurement < 50; measurement++) {
            cluster.write("db", "m" + measurement + " v=1 1000", "m" + measurement + " v=1 5000");
        }
        assertThat(Answer.of(cluster, "EXPLAIN SELECT v FROM /m/"))
                .contains("NUMBER OF SHARDS: 2 | NUMBER OF SERIES: 100 | CACHED VALUES: 100");
        // Two shards, each for fields and for the cost; Answer runs a statement twice.
        assertThat(cluster.questions()).isEqualTo(2 * 2 * 2);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '@',
            value = {
                "SELECT v FROM nope @ null | QUERY PLAN |",
                "SELECT v FROM nope..m @ ! database not found: nope",
            })
    void whatIsNotThereCostsNothing(String select, String answer) {
        assertThat(Answer.of(cluster, "EXPLAIN " + select)).isEqualTo(answer);
    }
}
