package io.annealdb.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.query.ast.Expr;
import io.annealdb.query.ast.Operator;
import io.annealdb.query.ast.SelectStatement;
import io.annealdb.query.grammar.InfluxQl;
import io.annealdb.query.plan.Arithmetic;
import io.annealdb.query.plan.MathFunction;
import io.annealdb.query.plan.RowExpr;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Conditions on columns pick the rows that they pick when each row is judged by itself. */
class RowConditionTest {
    private final Random random = new Random(1);
    private final FakeCluster cluster = new FakeCluster(1_000, 1, 130).create("db");
    private final List<Map<String, Object>> rows = new ArrayList<>();

    RowConditionTest() {
        for (int time = 0; time < 200; time++) {
            Map<String, Object> row =
                    new TreeMap<>(
                            Map.of(
                                    "f",
                                    random.nextInt(-4, 9) / 2.0,
                                    "i",
                                    random.nextLong(-2, 6),
                                    "b",
                                    random.nextBoolean(),
                                    "c",
                                    random.nextBoolean(),
                                    "s",
                                    any("ab", "b", "éa"),
                                    "t",
                                    any("ab", "b")));
            row.keySet().removeIf(field -> !field.equals("c") && random.nextInt(5) == 0);
            rows.add(row);
            String host = List.of("ab", "b", "éa", "").get(time / 7 % 4);
            String disk = List.of("ab", "b").get(time / 50 % 2);
            StringBuilder line =
                    new StringBuilder(
                            "m,d=" + disk + (host.isEmpty() ? "" : ",h=" + host) + " n=1i");
            row.forEach((field, value) ->
                    line.append(
                            (value instanceof String
                                            ? ",%s=\"%s\""
                                            : value instanceof Long ? ",%s=%si" : ",%s=%s")
                                    .formatted(field, value)));
            cluster.write("db", line + " " + time);
            row.putAll(Map.of("h", host, "d", disk));
        }
    }

    private String any(String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private String operand() {
        return any(
                "f",
                "i",
                "i",
                "b",
                "s",
                "t",
                "i / 2",
                "7 / i",
                "f / i",
                "i % 3",
                "f % i",
                "i & 1",
                "f & 1",
                "abs(i - 3)",
                "sqrt(f)",
                "abs(s)",
                "b | c",
                "b ^ i",
                "b + c",
                "(f > i)");
    }

    private String condition(int depth) {
        if (depth > 0) {
            return "(" + condition(depth - 1) + any(" AND ", " OR ") + condition(depth - 1) + ")";
        }
        return random.nextInt(8) == 0
                ? any("s", "s", "i") + any(" =~ ", " !~ ") + any("/a/", "/^.a$/", "/^(b|éa)$/")
                : operand()
                        + any(" = ", " != ", " = ", " != ", " < ", " <= ", " > ", " >= ")
                        + any(operand(), operand(), "1", "1.5", "-0.0", "2.0", "true", "'b'");
    }

    /** Comparisons of a name with constants, mostly of one kind; sometimes another among them. */
    private String list() {
        boolean excluding = random.nextBoolean();
        String name = any("f", "i", "s", "t", "b");
        int kind = random.nextInt(8) == 0 ? 2 : "st".contains(name) ? 2 : random.nextInt(2);
        StringJoiner list = new StringJoiner(excluding ? " AND " : " OR ", "(", ")");
        for (int left = random.nextInt(2, 7); left > 0; left--) {
            String operator = excluding == random.nextInt(12) > 0 ? " != " : " = ";
            String constant = constant(random.nextInt(8) == 0 ? random.nextInt(3) : kind);
            list.add(
                    switch (random.nextInt(12)) {
                        case 0 -> condition(0);
                        case 1 -> constant + operator + name;
                        case 2 -> "((" + name + ")" + operator + "(" + constant + "))";
                        default -> name + operator + constant;
                    });
        }
        return list.toString();
    }

    /** Conditions that each apply to a value of the tags h and d, or of the field s. */
    private String cases() {
        boolean excluding = random.nextBoolean();
        StringJoiner cases = new StringJoiner(excluding ? " AND " : " OR ", "(", ")");
        for (int left = random.nextInt(2, 9); left > 0; left--) {
            List<String> parts = new ArrayList<>(List.of(any(condition(0), "i > 1", "c = true")));
            for (int guards = random.nextInt(4); guards > 0; guards--) {
                String operator = excluding == random.nextInt(12) > 0 ? " != " : " = ";
                String name = any("h", "h", "d", "s");
                parts.add(any(name + operator + constant(2), constant(2) + operator + name));
            }
            Collections.shuffle(parts, random);
            cases.add("(" + String.join(excluding ? " OR " : " AND ", parts) + ")");
        }
        return cases.toString();
    }

    private String constant(int kind) {
        return switch (kind) {
            case 0 -> String.valueOf(random.nextInt(-3, 7));
            case 1 -> any("-0.0", String.valueOf(random.nextInt(-5, 10) / 2.0));
            default -> any("'ab'", "'b'", "'éa'", "''", "'a'", "'1'");
        };
    }

    @Test
    void columnsAndRowsAgree() {
        for (int statement = 0; statement < 600; statement++) {
            assertAgree(condition(statement % 3));
        }
    }

    @Test
    void listsOfValuesHoldWhereTheirComparisonsDo() {
        for (int statement = 0; statement < 600; statement++) {
            assertAgree(statement % 2 == 0 ? list() : list() + any(" AND ", " OR ") + list());
        }
    }

    @Test
    void casesOfTagsHoldWhereTheirOperandsDo() {
        for (int statement = 0; statement < 200; statement++) {
            assertAgree(cases());
        }
    }

    @Test
    void eachOfManyFieldsIsComparedWithItsOwnBound() {
        for (int time = 0; time < 30; time++) {
            int high = time;
            cluster.write(
                    "db",
                    IntStream.range(0, 20)
                            .mapToObj(field ->
                                    "f%d=%di".formatted(field, field == high ? field + 1 : field))
                            .collect(Collectors.joining(",", "wide ", " " + time)));
        }
        String anyAbove =
                IntStream.range(0, 20)
                        .mapToObj("f%1$d > %1$d"::formatted)
                        .collect(Collectors.joining(" OR "));

        assertThat(Answer.of(cluster, "SELECT count(f0) FROM wide WHERE h = 'a' OR " + anyAbove))
                .isEqualTo("wide | time count | 0 20");
    }

    @Test
    void aListComparesIntegersExactlyUnlessASideIsAFloat() {
        cluster.write("db", "large i=9007199254740993i,f=9007199254740992 1");
        String select = "SELECT count(i) FROM large WHERE ";
        String found = "large | time count | 0 1";

        assertThat(Answer.of(cluster, select + "i = 1 OR i = 9007199254740992")).isEmpty();
        assertThat(Answer.of(cluster, select + "i = 1 OR i = 9007199254740993")).isEqualTo(found);
        assertThat(Answer.of(cluster, select + "i = 1.0 OR i = 9007199254740992.0"))
                .isEqualTo(found);
        assertThat(Answer.of(cluster, select + "f = 1 OR f = 9007199254740993")).isEqualTo(found);
    }

    @ParameterizedTest
    @CsvSource({
        "i > 9007199254740992, true",
        "i > 9007199254740992.0, false",
        "i <= 9007199254740992.0, true",
        "f < 9007199254740993, false",
        "i < -9223372036854775807 - 1, false",
        "i <= 9223372036854775807, true",
        "sqrt(0 - f) != 1, true",
        "sqrt(0 - f) < 1, false",
        "sqrt(0 - f) >= f, false"
    })
    void aConstantAtTheEdgeOfItsTypeIsComparedAsAColumnIs(String where, boolean holds) {
        cluster.write("db", "large i=9007199254740993i,f=9007199254740992 1");

        assertThat(Answer.of(cluster, "SELECT count(i) FROM large WHERE f = 0 OR " + where))
                .isEqualTo(holds ? "large | time count | 0 1" : "");
    }

    @Test
    void aListOfATagBesideAFieldTakesAMissingTagForTheEmptyOne() {
        cluster.write(
                "db",
                "tagged,h=a v=1i 1",
                "tagged,h=b v=2i 2",
                "tagged v=3i 3",
                "tagged,h=c v=4i 4");
        String select = "SELECT v FROM tagged WHERE v = 4 OR ";

        assertThat(Answer.of(cluster, select + "h = 'a' OR h = ''"))
                .isEqualTo("tagged | time v | 1 1 | 3 3 | 4 4");
        assertThat(Answer.of(cluster, select + "h != 'a' AND h != 'c'"))
                .isEqualTo("tagged | time v | 2 2 | 3 3 | 4 4");
        assertThat(Answer.of(cluster, select + "h != 1 AND h != 2"))
                .isEqualTo("tagged | time v | 4 4");
    }

    private void assertAgree(String where) {
        String select = "SELECT n FROM m WHERE " + where;
        Expr condition = conditionOf(select);
        String expected =
                IntStream.range(0, rows.size())
                        .filter(time -> Boolean.TRUE.equals(value(condition, rows.get(time))))
                        .mapToObj(" | %d 1"::formatted)
                        .collect(Collectors.joining());
        assertThat(Answer.of(cluster, select).replace("m | time n", ""))
                .as(select)
                .isEqualTo(expected);
    }

    private static Expr conditionOf(String select) {
        return ((SelectStatement) InfluxQl.parse(select, Map.of()).get(0)).condition();
    }

    private static Object value(Expr expr, Map<String, Object> row) {
        if (expr instanceof Expr.Paren paren) {
            return value(paren.inner(), row);
        }
        if (expr instanceof Expr.Call call) {
            return MathFunction.named(call.name())
                    .orElseThrow()
                    .of(Collections.singletonList(value(call.arguments().get(0), row)));
        }
        if (expr instanceof Expr.Binary binary) {
            Object left = value(binary.left(), row);
            return binary.right() instanceof Expr.Regex regex
                    ? left instanceof String text
                            && regex.compiled().find(text)
                                    == (binary.operator() == Operator.MATCHES)
                    : value(left, binary.operator(), value(binary.right(), row));
        }
        return expr instanceof Expr.VarRef ref ? row.get(ref.name()) : RowExpr.amongRows(expr);
    }

    private static Object value(Object left, Operator operator, Object right) {
        if (operator.logical()) {
            return Arithmetic.of(
                    operator == Operator.AND ? Operator.BIT_AND : Operator.BIT_OR, left, right);
        }
        if (operator == Operator.DIV && left instanceof Long a && right instanceof Long b) {
            return b == 0 ? 0 : a / b;
        }
        return operator.comparison()
                ? Arithmetic.compare(operator, left, right)
                : Arithmetic.of(operator, left, right);
    }
}
