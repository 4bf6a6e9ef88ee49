package io.annealdb.query;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A LIMIT on a transformation of stored values ends the scan of each series. */
class LimitedTransformationsTest {
    private static final int ROWS = 600;

    private final FakeCluster cluster = new FakeCluster(100, 2, 4).create("db");

    /** Three series with the same times; few rows have the field r. */
    LimitedTransformationsTest() {
        for (int row = 0; row < ROWS; row++) {
            cluster.write(
                    "db",
                    "m,h=h%d v=%d%s %d"
                            .formatted(
                                    row % 3,
                                    row * row % 17,
                                    row % 41 == 0 ? ",r=" + row : "",
                                    row / 3));
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "derivative(v) | true",
                "difference(v) | true",
                "elapsed(v) | true",
                "cumulative_sum(v) | true",
                "moving_average(v, 4) | true",
                "non_negative_difference(v) | false"
            })
    void theFirstResultsAreThoseWithoutALimit(String call, boolean endsEarly) {
        for (String rest : List.of("", "ORDER BY time DESC", "WHERE h = 'h1' GROUP BY h")) {
            String statement = "SELECT " + call + " FROM m " + rest;
            int before = cluster.rowsScanned();
            Answer.read(cluster, statement + " LIMIT 3 OFFSET 2");
            assertThat(cluster.rowsScanned() - before < ROWS / 10)
                    .as(statement)
                    .isEqualTo(endsEarly);
            assertThat(rows(statement + " LIMIT 3 OFFSET 2"))
                    .isEqualTo(rows(statement).subList(2, 5));
        }
    }

    @Test
    void aRareFieldBesideAnotherHasItsResults() {
        assertThat(rows("SELECT difference(v), difference(r) FROM m LIMIT 1"))
                .hasSize(2)
                .last()
                .asString()
                .startsWith("13 ");
    }

    private List<String> rows(String statement) {
        return Arrays.stream(Answer.of(cluster, statement).split(" [|] ")).skip(2).toList();
    }
}
