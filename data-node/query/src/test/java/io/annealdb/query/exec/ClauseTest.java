package io.annealdb.query.exec;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.FieldType;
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
}
