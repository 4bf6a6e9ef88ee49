package io.annealdb.query.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesPredicate;
import io.annealdb.points.SeriesPredicate.All;
import io.annealdb.points.SeriesPredicate.Any;
import io.annealdb.points.SeriesPredicate.Not;
import io.annealdb.points.SeriesPredicate.TagIs;
import io.annealdb.query.ast.Expr;
import io.annealdb.query.ast.SelectStatement;
import io.annealdb.query.grammar.InfluxQl;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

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

    private static SeriesFilter filter(String text) {
        return SeriesFilter.of(condition(text), "v"::equals);
    }

    private static Any hosts(String... names) {
        return new Any(
                Stream.of(names).<SeriesPredicate>map(name -> new TagIs("host", name)).toList());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    host = "a"                 | m,host=a      | false
                    host = "a" OR (host) = "b" | m,host=a      | false
                    host = "a" OR v > 1        | m,host=a      | true
                    host != "a"                | m,host=a      | true
                    host = dc                  | m,dc=a,host=a | true
                    host = _name               | m,host=m      | true
                    host = v                   | m             | true
                    """)
    void aSelectReadsNoSeriesThatMissesOneOfTwoEqualTags(String text, String key, boolean read) {
        SeriesFilter filter = SeriesFilter.ofSelect(condition(text), "v"::equals);
        assertThat(filter.series().matches(SeriesKey.ofCanonical(key))).isEqualTo(read);
        assertThat(filter.exact()).isFalse();
    }

    @Test
    void aChainOfAlternativesIsOneList() {
        assertThat(filter("host = 'a' OR (host = 'b' OR host = 'c') OR host = 'd'"))
                .isEqualTo(new SeriesFilter(hosts("a", "b", "c", "d"), true));
    }

    @Test
    void thresholdsForSingleHostsAreAListOfThese() {
        assertThat(filter("host = 'a' AND v > 1 OR (v > 2 AND host = 'b')"))
                .isEqualTo(new SeriesFilter(hosts("a", "b"), false));
    }

    @Test
    void exceptionsForSingleHostsLeaveOutNoSeries() {
        assertThat(filter("(host != 'a' OR v > 1) AND (host != 'b' OR v > 2)"))
                .isEqualTo(new SeriesFilter(new SeriesPredicate.Every(), false));
    }

    @Test
    void valuesThatAreExcludedOneByOneAreOneList() {
        assertThat(filter("host != 'a' AND dc = 'x' AND (host != 'b' AND host != 'c')").series())
                .isEqualTo(new All(List.of(new TagIs("dc", "x"), new Not(hosts("a", "b", "c")))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"v > 1 OR a = 'a' OR b = 'b'", "a != 'a' AND b != 'b' AND v > 1"})
    void oneTermOnRowsMakesAChainInexact(String chain) {
        assertThat(filter(chain).exact()).isFalse();
    }
}
