package io.annealdb.query;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code SELECT … INTO … GROUP BY *} of fields passes rows on as shards give them. */
class SeriesCopyTest {
    private final FakeCluster cluster = new FakeCluster(100, 2, 3).create("db");

    /** Fields differ by series and row; {@code mixed} is a text in the last shard group. */
    SeriesCopyTest() {
        for (int row = 0; row < 240; row++) {
            int host = row % 6;
            String fields =
                    "own%d=%d.5,mixed=%s".formatted(host, row, row < 200 ? row + "i" : "\"x\"")
                            + (row % 5 == 0 ? ",text=\"t" + row + "\",up=true" : "");
            String series = (row % 4 == 0 ? "a" : "b") + ",h=h" + host + (host < 2 ? ",z=1" : "");
            cluster.write("db", series + " " + fields + " " + row);
        }
    }

    private List<String> values(String statement) {
        return Answer.values(cluster, statement);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "* INTO other..:MEASUREMENT FROM /.*/ GROUP BY *",
                "* INTO copy FROM b GROUP BY * ORDER BY time DESC",
                "up AS x, own1, up AS y INTO b FROM b WHERE time >= 50 GROUP BY *",
                "mixed::float, /own[23]/ INTO other..:MEASUREMENT FROM b, a GROUP BY h, *",
                "text INTO copy FROM b WHERE own1 > 30 OR h = 'h3' GROUP BY *",
                "own0, own1 INTO copy FROM a GROUP BY * fill(7)",
                "own1, h INTO copy FROM b GROUP BY *",
                "own1 * 2 INTO copy FROM b GROUP BY *",
                "* INTO copy FROM b GROUP BY z"
            })
    void givesTheValuesOfSortedGroups(String rest) {
        assertThat(values("SELECT " + rest))
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(values("SELECT " + rest + " LIMIT 999"));
        assertThat(cluster.allClosed()).isTrue();
    }

    @Test
    void aSeriesHasNoColumnsForTheFieldsOfOthers() {
        assertThat(Answer.of(cluster, "SELECT /own/ INTO copy FROM b GROUP BY *").lines())
                .isNotEmpty()
                .allMatch(line -> line.matches("b h=h(\\d).* \\| time own\\1 \\| .*"));
    }

    @Test
    void aShardIsReadWhenThoseBeforeItHavePassed() {
        QueryContext context =
                Contexts.alone("db", null, Answer.NOW, QueryLimits.NONE, () -> false);
        String statement = "SELECT * INTO copy FROM b GROUP BY *";
        try (QueryResult result = Answer.begin(cluster.large(), statement, context)) {
            assertThat(result.next().rows()).hasNext();
            assertThat(cluster.scans()).isOne();
        }
        assertThat(cluster.allClosed()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"one FROM a, b", "other..:MEASUREMENT FROM b, b"})
    void rowsThatMayReplaceOthersKeepTheirOrder(String rest) {
        String statement = "SELECT * INTO " + rest + " GROUP BY *";
        assertThat(Answer.of(cluster, statement))
                .contains(" | ")
                .isEqualTo(Answer.of(cluster, statement + " LIMIT 999"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"LIMIT 2", "LIMIT 9 OFFSET 2", "SLIMIT 1"})
    void limitsHold(String limit) {
        String statement = "SELECT mixed %s FROM b GROUP BY * " + limit;
        assertThat(values(statement.formatted("INTO copy")))
                .isNotEmpty()
                .isEqualTo(values(statement.formatted("")));
    }
}
