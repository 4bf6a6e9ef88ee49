package io.annealdb.query.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.query.ast.Expr;
import io.annealdb.query.ast.SelectStatement;
import io.annealdb.query.grammar.InfluxQl;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SeriesFilterTest {
    private static Expr condition(String text) {
        return text == null
                ? null
                : ((SelectStatement)
                                InfluxQl.parse("SELECT v FROM m WHERE " + text, Map.of()).get(0))
                        .condition();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
        host = 'a' AND (dc =~ /x/ OR dc != 'y')       |
        (host = 'a' OR host = 'b') AND v > 1          | v > 1
        v > 1 AND (host = 'a' AND v < 9) AND dc = 'x' | v > 1 AND v < 9
        dc = 'x' AND (host = 'a' OR v > 1)            | (host = 'a' OR v > 1)
        host = dc AND dc = 'x'                        | host = dc
        """)
    void rowsAreTestedForWhatSeriesDoNotDecide(String whole, String residual) {
        assertThat(SeriesFilter.residual(condition(whole), "v"::equals))
                .isEqualTo(condition(residual));
    }
}
