package io.annealdb.query;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What needs a list of all groups or series goes through the disk where they are too many. */
class ManyGroupsTest {
    private static final long BYTES_MAX = 64_000;
    private static final int PODS = 320;
    private static final int JOBS = 60;

    private static final FakeCluster CLUSTER = cluster();

    @TempDir Path folder;

    /** Some series miss a tag, a field, or one of the two shard groups. */
    private static FakeCluster cluster() {
        FakeCluster cluster = new FakeCluster(100, 2, 100).create("db");
        for (int pod = 0; pod < PODS; pod++) {
            String series = "pods" + (pod % 9 == 0 ? "" : ",app=a" + pod % 7) + ",pod=p" + pod;
            for (int row = pod % 4; row < 4 - pod % 3; row++) {
                String fields = pod % 5 == 0 ? "n=%di" : pod % 5 == 1 ? "f=%d" : "f=%d,n=7i";
                cluster.write(
                        "db", series + " " + fields.formatted(pod * row % 31) + " " + 50 * row);
            }
            cluster.write("db", series + " g=1 199");
        }
        for (int job = 0; job < JOBS; job++) {
            cluster.write("db", "jobs,pod=p" + 2 * job + " f=" + job + " " + job % 200);
        }
        return cluster;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT * FROM pods GROUP BY *",
                "SELECT f FROM pods, jobs GROUP BY pod ORDER BY time DESC LIMIT 1",
                "SELECT f FROM pods WHERE n > 3 OR f > 9 GROUP BY app, pod LIMIT 2",
                "SELECT mean(f) FROM pods GROUP BY app, pod",
                "SELECT count(f) FROM /s$/ WHERE time < 200 GROUP BY time(50ns), pod",
                "SELECT last(f), n FROM pods GROUP BY pod ORDER BY time DESC",
                "SELECT cumulative_sum(f) FROM pods, jobs GROUP BY *",
                "SELECT cumulative_sum(f), count(n) FROM pods GROUP BY pod",
                "SELECT cumulative_sum(n), max(f) FROM pods GROUP BY pod ORDER BY time DESC",
                "SELECT * FROM (SELECT max(g), count(f) FROM pods GROUP BY pod) GROUP BY pod",
                "SELECT sum(g) FROM (SELECT * FROM pods GROUP BY *) GROUP BY pod",
                "SELECT cumulative_sum(g), sum(f) FROM (SELECT * FROM pods) GROUP BY pod",
            })
    @Tag("long")
    void slicesAreThoseOfEnoughMemory(String statement) {
        for (String slice :
                List.of("", " SLIMIT 20", " SLIMIT 20 SOFFSET 250", " SLIMIT 260 SOFFSET 7")) {
            String expected = Answer.of(CLUSTER, statement + slice);
            assertThat(expected).contains(" | ");
            assertThat(answer(statement + slice, QueryLimits.NONE)).as(slice).isEqualTo(expected);
        }
        assertThat(answer(statement + " SOFFSET 250", QueryLimits.NONE)).isEmpty();
    }

    /** Whatever memory there is, a list that just fits is not kept at the cost of the totals. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT mean(f) FROM m GROUP BY path SLIMIT 999",
                "SELECT integral(f), mean(f) FROM m GROUP BY path"
            })
    @Tag("long")
    void aListLeavesRoomForTotals(String statement) {
        FakeCluster cluster = new FakeCluster(100, 1, 100).create("db");
        for (int path = 0; path < 100; path++) {
            cluster.write("db", "m,path=" + path + "x".repeat(1_000) + " f=1 1");
        }
        String expected = Answer.of(cluster, statement);
        assertThat(expected).contains(" | ");
        for (long bytes = 140_000; bytes < 400_000; bytes += 32_000) {
            assertThat(answer(cluster, statement, QueryLimits.NONE, bytes))
                    .as("%d", bytes)
                    .isEqualTo(expected);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT count(f) FROM pods, jobs",
                "SELECT f FROM pods, jobs LIMIT 3",
                "SELECT * FROM pods, jobs GROUP BY *",
                "SELECT cumulative_sum(f) FROM pods, jobs GROUP BY app",
                "SELECT max(f) FROM pods, jobs GROUP BY pod SLIMIT 9 SOFFSET 3",
            })
    void seriesAreCountedOnDisk(String statement) {
        int series = PODS + JOBS;
        assertThat(answer(statement, new QueryLimits(0, series, 0)))
                .isEqualTo(Answer.of(CLUSTER, statement));
        assertThat(answer(statement, new QueryLimits(0, series - 1, 0)))
                .contains("max-select-series limit exceeded: (380/379)");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT max(g) FROM pods",
                "SELECT max(g) FROM (SELECT g FROM pods GROUP BY pod)",
                "SELECT g FROM (SELECT g FROM pods GROUP BY pod) GROUP BY pod SLIMIT 1"
            })
    void seriesAreNotListedWhereTheirCountsAreWithinTheLimit(String statement) {
        int before = CLUSTER.questions();
        String expected = Answer.of(CLUSTER, statement);
        int unlimited = CLUSTER.questions() - before;
        assertThat(Answer.of(CLUSTER, statement, new QueryLimits(0, 2 * PODS, 0)))
                .isEqualTo(expected);
        assertThat(CLUSTER.questions() - before)
                .as("counted for two plans at most")
                .isLessThanOrEqualTo(2 * (unlimited + 4));
        assertThat(Answer.of(CLUSTER, statement, new QueryLimits(0, PODS - 1, 0)))
                .contains("max-select-series limit exceeded: (320/319)");
        before = CLUSTER.questions();
        assertThat(Answer.of(CLUSTER, statement, new QueryLimits(0, 9, 0)))
                .contains("max-select-series limit exceeded");
        assertThat(CLUSTER.questions() - before).isLessThanOrEqualTo(unlimited + 4);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SHOW SERIES CARDINALITY GROUP BY app",
                "SHOW SERIES CARDINALITY GROUP BY *",
                "SHOW MEASUREMENT CARDINALITY GROUP BY pod",
                "SHOW TAG KEY CARDINALITY GROUP BY pod",
                "SHOW TAG VALUES CARDINALITY WITH KEY = pod GROUP BY app",
                "SHOW FIELD KEY CARDINALITY GROUP BY pod",
            })
    void cardinalitiesAreThoseOfEnoughMemory(String statement) {
        String expected = Answer.of(CLUSTER, statement);
        assertThat(expected).contains(" | count | ");
        assertThat(answer(statement, QueryLimits.NONE)).isEqualTo(expected);
    }

    @Test
    void aTagHasNoValuesToCountInAnyGroup() {
        assertThat(answer("SELECT count(pod) FROM pods GROUP BY *", QueryLimits.NONE)).isEmpty();
    }

    private String answer(String statement, QueryLimits limits) {
        return answer(CLUSTER, statement, limits, BYTES_MAX);
    }

    private String answer(
            FakeCluster cluster, String statement, QueryLimits limits, long bytesMax) {
        String answer =
                LittleMemory.answer(cluster, statement, limits, bytesMax, bytesMax / 2, folder);
        assertThat(cluster.allClosed()).isTrue();
        return answer;
    }
}
