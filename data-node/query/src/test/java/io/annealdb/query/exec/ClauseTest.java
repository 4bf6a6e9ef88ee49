package io.annealdb.query.exec;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesKey;
import io.annealdb.query.ast.SelectStatement;
import io.annealdb.query.grammar.InfluxQl;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ClauseTest {
    private static RowFilter filter(String condition) {
        SelectStatement select =
                (SelectStatement)
                        InfluxQl.parse("SELECT i FROM m WHERE " + condition, Map.of()).get(0);
        return RowFilter.of(
                select.condition(), Map.of("i", FieldType.INTEGER), Set.of(), List.of());
    }

    @Test
    void thousandsOfComparisonsAreOneListThatShardsTest() {
        RowFilter filter =
                filter(
                        IntStream.range(0, 5_000)
                                .mapToObj("i = %d"::formatted)
                                .collect(Collectors.joining(" OR ")));
        ValueList list = (ValueList) filter.condition().clause();

        assertThat(filter.canBeSent()).isTrue();
        assertThat(
                        IntStream.range(-5_000, 10_000)
                                .filter(i -> list.holdsOf(FieldType.INTEGER, i))
                                .toArray())
                .isEqualTo(IntStream.range(0, 5_000).toArray());
    }

    @Test
    void aListStandsWhereItsFirstComparisonDoes() {
        Clause.Chain chain =
                (Clause.Chain)
                        filter("i > 9 OR i = 1 OR (i < 0 OR i = 2) OR i = 3.5")
                                .condition()
                                .clause();

        assertThat(chain.parts())
                .map(part -> part instanceof ValueList)
                .containsExactly(false, true, false, false);
    }

    @Test
    void aSeriesIsLeftWithTheOneThresholdAmongThousandsThatNamesIt() {
        String thresholds =
                IntStream.range(0, 5_000)
                        .mapToObj(each ->
                                "dc = 'x' AND host = 'h%d' AND disk = 'd%d' AND i > %d"
                                        .formatted(each / 5, each % 5, each))
                        .collect(Collectors.joining(" OR "));
        RowFilter filter = filter(thresholds);
        SeriesKey series = SeriesKey.ofCanonical("m,dc=x,disk=d2,host=h7");

        TagCases hosts = (TagCases) filter.condition().clause();
        TagCases disks = (TagCases) hosts.of(series);

        assertThat(disks.of(series))
                .isEqualTo(
                        filter("dc = 'x' AND host = 'h7' AND disk = 'd2' AND i > 37")
                                .condition()
                                .clause());
        assertThat(filter.canBeSent()).isTrue();
    }
}
