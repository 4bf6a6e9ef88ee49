package io.annealdb.query.exec;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.FieldType;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesColumns.Column;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.SeriesSummary;
import io.annealdb.query.ast.SelectStatement;
import io.annealdb.query.exec.BlockCondition.Rows;
import io.annealdb.query.grammar.InfluxQl;
import io.annealdb.query.plan.CallSpec.Aggregate;
import io.annealdb.query.plan.ColumnRef;
import io.annealdb.query.plan.ReadTimes;
import io.annealdb.query.plan.TimeBuckets;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Of blocks with the integers i and j, the floats f, the booleans b and the strings s. */
class BlockConditionTest {
    private static final Map<String, FieldType> TYPES =
            Map.of(
                    "i", FieldType.INTEGER,
                    "j", FieldType.INTEGER,
                    "f", FieldType.FLOAT,
                    "b", FieldType.BOOLEAN,
                    "s", FieldType.STRING);
    private static final SeriesKey SERIES = SeriesKey.ofCanonical("m,h=a");
    private static final long[] INTEGERS = {-1, 0, 1, 2, 1L << 53, (1L << 53) + 1};
    private static final double[] FLOATS = {-1, -0.0, 0, 1.5, 2, 0x1p53};
    private static final List<String> NAMES =
            List.of("i", "j", "f", "b", "s", "h", "absent", "i::float", "f::integer", "i + 1");
    private static final List<String> LITERALS =
            List.of(
                    "0",
                    "1",
                    "1.5",
                    "-0.0",
                    "9007199254740993",
                    "9007199254740992.0",
                    "true",
                    "false",
                    "'a'",
                    "1h");
    private static final List<String> OPERATORS = List.of("=", "!=", "<", "<=", ">", ">=");

    private final Random random = new Random(1);

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    i >= 3                 | ALL
                    i > 3                  | UNKNOWN
                    5.5 < i                | NONE
                    i != 0                 | ALL
                    i = 4                  | UNKNOWN
                    i = '4'                | NONE
                    j != 0                 | NONE
                    i > 3 OR h = 'a'       | ALL
                    i > 9 OR h =~ /b/      | NONE
                    i > 0 AND i * 2 > 0    | UNKNOWN
                    i > 9 AND i * 2 > 0    | NONE
                    i = 2 OR i = 6         | NONE
                    i = 2 OR i = 5         | UNKNOWN
                    i != 2.5 AND 5.5 != i  | ALL
                    i != 2.5 AND i != 3.0  | UNKNOWN
                    i != '1' AND i != '2'  | NONE
                    i > 9 OR h = 'b' OR h = 'a' | ALL
                    h = 'a' AND i > 2 OR h = 'b' AND i > 4 | ALL
                    h = 'a' AND i > 4 OR h = 'b' AND i > 2 | UNKNOWN
                    h = 'c' AND i > 2 OR h = 'b' AND i > 2 | NONE
                    (h != 'c' OR i > 9) AND (h != 'b' OR i > 9) | ALL
                    (h != 'a' OR i > 9) AND (h != 'b' OR i > 2) | NONE
                    (s != 'a' OR i > 9) AND (s != 'b' OR i > 9) | NONE
                    """)
    void aBlockOfThreeAndFiveIsDecidedByItsBounds(String condition, Rows expected) {
        Aggregation what = countOfI(condition, Set.of());
        Column[] columns =
                what.fields().stream()
                        .map(name -> name.equals("i") ? integers(3, 5) : Column.MISSING)
                        .toArray(Column[]::new);

        assertThat(rowsOf(what, columns)).isEqualTo(expected);
    }

    @Test
    void whatIsDecidedHoldsOfEachRow() {
        Map<Rows, Integer> decisions = new EnumMap<>(Rows.class);
        for (int round = 0; round < 4_000; round++) {
            String condition = condition(2);
            boolean mixed = round % 2 == 0;
            Aggregation what = countOfI(condition, mixed ? Set.of("j") : Set.of());
            if (!BlockCondition.appliesTo(what.filter())) {
                continue;
            }
            for (int block = 0; block < 10; block++) {
                Column[] columns = what.fields().stream().map(this::column).toArray(Column[]::new);
                SeriesColumns rows = new SeriesColumns(SERIES, new long[] {1, 2}, columns);
                Rows decided = rowsOf(what, columns);
                decisions.merge(decided, 1, Integer::sum);
                if (decided != Rows.UNKNOWN) {
                    assertThat(what.filter().counted(what.reader().read(rows), false).size())
                            .as("%s in round %d", condition, round)
                            .isEqualTo(decided == Rows.ALL ? 2 : 0);
                }
            }
        }
        assertThat(decisions)
                .hasSize(3)
                .allSatisfy((rows, count) -> assertThat(count).isGreaterThan(1_000));
    }

    private static Rows rowsOf(Aggregation what, Column[] block) {
        return new BlockCondition(what.filter(), what.reader()).rowsOf(summary(block));
    }

    private static Aggregation countOfI(String condition, Set<String> mixed) {
        SelectStatement select =
                (SelectStatement)
                        InfluxQl.parse("SELECT i FROM m WHERE " + condition, Map.of()).get(0);
        Aggregate count =
                new Aggregate(
                        "count", new ColumnRef("i", FieldType.INTEGER, false), 0, List.of(), 0);
        return new Aggregation(
                        List.of(), List.of(count), new ReadTimes(0, 9, TimeBuckets.NONE, true, 0))
                .with(List.of(), RowFilter.of(select.condition(), TYPES, mixed, List.of()));
    }

    private String condition(int depth) {
        if (depth > 0 && random.nextBoolean()) {
            String joint = random.nextBoolean() ? " AND " : " OR ";
            return "(" + condition(depth - 1) + joint + condition(depth - 1) + ")";
        }
        String name = any(NAMES);
        if (random.nextInt(4) == 0) {
            return list(name);
        }
        String operator = " " + any(OPERATORS) + " ";
        return switch (random.nextInt(8)) {
            case 0 -> name + any(List.of(" =~ /a/", " !~ /a/"));
            case 1 -> any(LITERALS) + operator + name;
            case 2, 3 -> name + operator + any(NAMES);
            default -> name + operator + any(LITERALS);
        };
    }

    private String list(String name) {
        boolean excluding = random.nextBoolean();
        return Stream.generate(() -> name + (excluding ? " != " : " = ") + any(LITERALS))
                .limit(random.nextInt(2, 5))
                .collect(Collectors.joining(excluding ? " AND " : " OR ", "(", ")"));
    }

    private String any(List<String> texts) {
        return texts.get(random.nextInt(texts.size()));
    }

    /** Two rows; in some blocks j has floats. */
    private Column column(String name) {
        if (random.nextInt(8) == 0) {
            return Column.MISSING;
        }
        FieldType type =
                name.equals("j") && random.nextBoolean() ? FieldType.FLOAT : TYPES.get(name);
        long[] bits = {value(type), value(type)};
        byte[][] texts = type == FieldType.STRING ? new byte[][] {{'a'}, {'b'}} : null;
        return new Column(type, bits, null, texts);
    }

    private long value(FieldType type) {
        return switch (type) {
            case INTEGER -> INTEGERS[random.nextInt(INTEGERS.length)];
            case FLOAT -> Double.doubleToRawLongBits(FLOATS[random.nextInt(FLOATS.length)]);
            default -> random.nextInt(2);
        };
    }

    private static Column integers(long... values) {
        return new Column(FieldType.INTEGER, values, null, null);
    }

    private static SeriesSummary summary(Column[] columns) {
        int[] fields =
                IntStream.range(0, columns.length)
                        .filter(at -> columns[at].type() != null)
                        .toArray();
        SeriesSummary.Column[] bounds =
                IntStream.of(fields)
                        .mapToObj(at -> bounds(columns[at]))
                        .toArray(SeriesSummary.Column[]::new);
        return new SeriesSummary(SERIES, 1, 2, 2, fields, bounds, true);
    }

    private static SeriesSummary.Column bounds(Column column) {
        Comparator<Long> order =
                column.type() == FieldType.FLOAT
                        ? Comparator.comparingDouble(Double::longBitsToDouble)
                        : Comparator.naturalOrder();
        List<Long> sorted = LongStream.of(column.bits()).boxed().sorted(order).toList();
        return new SeriesSummary.Column(column.type(), sorted.get(0), sorted.get(1), 0, 0, 0);
    }
}
