package io.annealdb.data.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.NodeId;
import io.annealdb.query.ast.SelectStatement;
import io.annealdb.query.grammar.InfluxQl;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The SELECTs of a request share a round trip. */
class JointSelectsTest {
    private static final long WEEK = 7L * 24 * 3600 * 1_000_000_000;
    private static final List<String> PANEL =
            List.of(
                    "SELECT max(v) FROM m",
                    "SELECT * FROM n",
                    "SELECT count(v) FROM n GROUP BY host");

    private TestCluster cluster;
    private List<List<String>> alone;

    @BeforeEach
    void start() throws Exception {
        cluster = new TestCluster();
        cluster.run("CREATE DATABASE db");
        for (int week = 0; week < 12; week++) {
            cluster.group("db", week * WEEK);
        }
        cluster.copies.values().forEach(copy -> copy.point("m", 5, 1).point("n,host=a", 6, 2));
        cluster.takesShortCalls = true;
        alone = PANEL.stream().map(cluster::run).toList();
        cluster.shortCalls.clear();
    }

    private List<List<String>> together(List<String> statements) {
        List<SelectStatement> selects =
                InfluxQl.parse(String.join(";", statements), Map.of()).stream()
                        .map(SelectStatement.class::cast)
                        .toList();
        QueryRequest request = new QueryRequest("db", "", ReadMode.CLUSTER, false);
        try (RunningQuery running = cluster.executor.begin(() -> "", "db")) {
            List<List<String>> answers =
                    cluster.executor.prepareTogether(selects, request, running).stream()
                            .map(TestCluster::rows)
                            .toList();
            assertThat(running.room().own()).as("bytes still held").isZero();
            return answers;
        }
    }

    @Test
    void allAreSentBeforeAnyIsWaitedFor() {
        assertThat(together(PANEL)).isEqualTo(alone);

        assertThat(cluster.shortCalls)
                .as("three reads of two peers")
                .hasSize(12)
                .map(event -> event.startsWith("received"))
                .isSorted();
    }

    @Test
    void oneWhoseNamesHaveChangedIsPlannedAgain() {
        cluster.copies.values().forEach(copy -> copy.point("n,rack=r", 7, 3));

        List<List<String>> answers = together(PANEL);

        assertThat(answers.get(1)).contains("[7, null, r, 3.0]");
        assertThat(answers).isEqualTo(PANEL.stream().map(cluster::run).toList());
    }

    @Test
    void oneThatFailsIsLeftWithThoseAfterIt() {
        assertThat(together(List.of(PANEL.get(0), "SELECT v FROM nope.autogen.m", PANEL.get(1))))
                .containsExactly(alone.get(0));
    }

    @Test
    void allAreLeftIfAPeerHasNoRoom() {
        cluster.copies.get(new NodeId(3)).overloaded = true;

        assertThat(together(PANEL)).isEmpty();
    }

    @Test
    void aSilentPeerIsWaitedForOnce() {
        cluster.copies.get(new NodeId(2)).unreachable = true;

        assertThat(together(PANEL)).isEqualTo(alone);

        assertThat(cluster.shortCalls).containsOnlyOnce("received from 2");
    }

    @Test
    void eachSaysWhatItHasNotReadWhole() {
        cluster.copies.values().forEach(copy -> copy.trouble = "damaged");

        assertThat(together(PANEL))
                .hasSameSizeAs(PANEL)
                .allSatisfy(rows -> assertThat(rows).last().asString().contains("incomplete"));
    }
}
