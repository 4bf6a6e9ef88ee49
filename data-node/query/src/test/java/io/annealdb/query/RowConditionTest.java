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
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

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
            StringBuilder line = new StringBuilder("m n=1i");
            row.forEach(
                    (field, value) ->
                            line.append(
                                    (value instanceof String
                                                    ? ",%s=\"%s\""
                                                    : value instanceof Long ? ",%s=%si" : ",%s=%s")
                                            .formatted(field, value)));
            cluster.write("db", line + " " + time);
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
                        + any(operand(), operand(), "1", "1.5", "true", "'b'");
    }

    @Test
    void columnsAndRowsAgree() {
        for (int statement = 0; statement < 600; statement++) {
            String select = "SELECT n FROM m WHERE " + condition(statement % 3);
            Expr condition =
                    ((SelectStatement) InfluxQl.parse(select, Map.of()).get(0)).condition();
            String expected =
                    IntStream.range(0, rows.size())
                            .filter(time -> Boolean.TRUE.equals(value(condition, rows.get(time))))
                            .mapToObj(" | %d 1"::formatted)
                            .collect(Collectors.joining());
            assertThat(Answer.of(cluster, select).replace("m | time n", ""))
                    .as(select)
                    .isEqualTo(expected);
        }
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
