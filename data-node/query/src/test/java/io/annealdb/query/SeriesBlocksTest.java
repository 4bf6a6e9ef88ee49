package io.annealdb.query;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which series come in blocks; {@link Answer#of} compares each block with its series. */
class SeriesBlocksTest {
    private final FakeCluster cluster = new FakeCluster(100, 2, 50).create("db");

    /** How many series each block has. */
    private List<Integer> blocks(String statement) {
        List<Integer> sizes = new ArrayList<>();
        try (QueryResult result = Answer.begin(cluster, statement, Contexts.withShare(64 << 20))) {
            result.blocks().ifPresent(all -> all.forEachRemaining(one -> sizes.add(one.size())));
        }
        return sizes;
    }

    @ParameterizedTest
    @ValueSource(strings = {"f", "f * 2", "mean(f)", "max(f) + 1"})
    void measurementsShareABlock(String shown) {
        cluster.write("db", "a,h=x f=1 1").write("db", "a,h=y f=2 1").write("db", "b f=3 2");
        String statement = "SELECT " + shown + " FROM /./ GROUP BY *";
        assertThat(blocks(statement)).containsExactly(3);
        assertThat(Answer.of(cluster, statement).lines()).hasSize(3);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT * FROM nothing",
                "SELECT mean(*) FROM nothing",
                "SELECT /nothing/ FROM a, b",
                "SELECT /nothing/ FROM (SELECT f FROM a, b) GROUP BY h",
                "SELECT * FROM a WHERE time > 1000d",
                "SELECT count(f::float) FROM a WHERE time >= 1000d GROUP BY time(1ms)"
            })
    void aStatementThatReadsNothingHasNone(String statement) {
        cluster.write("db", "a,h=x f=1 1").write("db", "b f=3 2");
        assertThat(blocks(statement)).isEmpty();
        assertThat(Answer.of(cluster, statement)).isEmpty();
    }

    @Test
    void longStringsEndABlockAndVeryLongOnesAreLeftToSingleSeries() {
        for (String name : List.of("a", "b", "c", "d", "e")) {
            String text = "x".repeat(name.equals("d") ? 600_000 : 300_000);
            cluster.write("db", name + " s=\"" + text + "\" 1");
        }
        assertThat(blocks("SELECT s FROM /./")).containsExactly(2, 1);
        assertThat(Answer.of(cluster, "SELECT s FROM /./").lines().count()).isEqualTo(5);
    }
}
