package io.annealdb.data.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.NodeId;
import io.annealdb.query.QueryException;
import io.annealdb.query.ast.Statement;
import io.annealdb.query.grammar.InfluxQl;
import java.util.ArrayList;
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
        return together(statements, false);
    }

    /** An error ends them, and stands in place of its answer. */
    private List<List<String>> together(List<String> statements, boolean complete) {
        QueryRequest request = new QueryRequest("db", "", ReadMode.CLUSTER, complete);
        List<Statement> parsed = InfluxQl.parse(String.join(";", statements), Map.of());
        List<List<String>> answers = new ArrayList<>();
        try (RunningQuery running = cluster.executor.begin(() -> "", "db")) {
            try (Statements.Joint joint =
                    cluster.executor.beginTogether(parsed, request, running)) {
                for (var next = joint.next(false); next.isPresent(); next = joint.next(false)) {
                    answers.add(TestCluster.rows(next.get()));
                }
            } catch (QueryException e) {
                answers.add(List.of(e.getMessage()));
            }
            assertThat(running.room().own()).as("bytes still held").isZero();
        }
        return answers;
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
    void oneThatFailsDoesSoInItsTurn() {
        assertThat(together(List.of(PANEL.get(0), "SELECT v FROM nope.autogen.m", PANEL.get(1))))
                .containsExactly(alone.get(0), List.of("database not found: nope"));
    }

    @Test
    void noneIsReadBeforeAChangeThatComesFirst() {
        for (String change : List.of("DELETE FROM n", "SELECT v INTO n FROM m")) {
            assertThat(together(List.of(PANEL.get(0), PANEL.get(1), change, PANEL.get(2))))
                    .isEqualTo(alone.subList(0, 2));
        }
    }

    @Test
    void aPeerThatHasNoRoomFailsTheFirst() {
        cluster.copies.get(new NodeId(3)).overloaded = true;

        assertThat(together(PANEL)).singleElement().asString().contains("memory nearly full");
    }

    @Test
    void silentPeersAreNotWaitedForAgainAfterAFailure() {
        cluster.copies.get(new NodeId(2)).unreachable = true;
        cluster.copies.get(new NodeId(3)).unreachable = true;

        assertThat(together(PANEL, true))
                .singleElement()
                .asString()
                .contains("complete answer required");

        assertThat(cluster.shortCalls).containsOnlyOnce("received from 2", "received from 3");
    }

    @Test
    void aLimitOfBucketsIsReadInTheSameRoundTrip() {
        String limited =
                "SELECT max(v) FROM m WHERE time >= 0 AND time < 12w GROUP BY time(1w) LIMIT 1";
        List<String> answer = cluster.run(limited);
        cluster.shortCalls.clear();

        assertThat(together(List.of(limited, PANEL.get(0)))).containsExactly(answer, alone.get(0));

        assertThat(cluster.shortCalls)
                .hasSize(8)
                .map(event -> event.startsWith("received"))
                .isSorted();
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
