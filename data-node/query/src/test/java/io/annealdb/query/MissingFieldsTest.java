package io.annealdb.query;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A dashboard also asks for times, and of hosts, that do not have its fields. */
class MissingFieldsTest {
    private final FakeCluster cluster =
            new FakeCluster(1_000, 1, 2).create("db").write("db", "m f=4 0");

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "abs(f - g) | f",
                "pow(f, g) | f",
                "round(sqrt(g * 2)) | f",
                "round(max(g) * 100) | max(f)",
                "abs(max(g)) | max(f)",
                "floor(abs(last(g))) | max(f)"
            })
    void mathOfAMissingFieldIsNull(String math, String beside) {
        String statement = "SELECT " + math + " AS x, " + beside + " AS y FROM m";
        assertThat(Answer.of(cluster, statement)).isEqualTo("m | time x y | 0 null 4.0");
        assertThat(Answer.of(cluster, statement + " WHERE time > 5000")).isEmpty();
    }
}
