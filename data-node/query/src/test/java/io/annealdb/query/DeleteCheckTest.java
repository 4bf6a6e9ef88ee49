package io.annealdb.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.annealdb.query.ast.DeletingStatement;
import io.annealdb.query.grammar.InfluxQl;
import io.annealdb.query.statement.DeleteCheck;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DeleteCheckTest {
    private final FakeCluster cluster =
            new FakeCluster(2_000, 1, 10)
                    .create("db")
                    .write("db", "m,h=a s=\"x\" 100", "n f=1 9000");

    private boolean passes(String text) {
        QueryContext context =
                Contexts.alone("db", null, Answer.NOW, QueryLimits.NONE, () -> false);
        return new DeleteCheck(cluster, cluster, context)
                .passes((DeletingStatement.Delete) InfluxQl.parse(text, Map.of()).get(0));
    }

    @AfterEach
    void shardsAreClosed() {
        assertThat(cluster.allClosed()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "DELETE FROM m WHERE s != 'x'",
                "DELETE WHERE h = 'a' AND s =~ /x/",
                "DELETE FROM m WHERE nowhere = 1",
                "DELETE FROM n WHERE f > 1 AND time > 8000",
            })
    void aConditionOnValuesIsRefusedByAShardThatHoldsThem(String text) {
        assertThatThrownBy(() -> passes(text))
                .isInstanceOf(QueryException.class)
                .hasMessageMatching(
                        "shard \\d+: fields not supported in WHERE clause during deletion");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "DELETE FROM m",
                "DELETE FROM m WHERE time > 5",
                "DELETE FROM m WHERE h != 'a' OR s::tag = 'x'",
                "DELETE FROM n WHERE s = 'x'",
            })
    void oneOnTagsAndTimePasses(String text) {
        assertThat(passes(text)).isTrue();
        assertThat(cluster.askedByShard()).isZero();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "DELETE FROM nothing WHERE f = 1",
                "DELETE FROM n WHERE f = 1 AND time < 5000",
                "DELETE FROM n WHERE f = 1 AND time < 5 AND time > 10",
            })
    void whatIsNowhereNeedsNoDelete(String text) {
        assertThat(passes(text)).isFalse();
    }
}
