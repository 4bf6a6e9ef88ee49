package io.annealdb.query;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rows that can neither be held nor read in slices of time go through the disk. */
class RowsOnDiskTest {
    private static final long BYTES_MAX = 200_000;
    private static final int PODS = 700;
    private static final int HOSTS = 24;

    /** Pods have rows at the same three times, hosts many at times that some of them share. */
    private static final FakeCluster CLUSTER = cluster();

    @TempDir Path folder;

    private static FakeCluster cluster() {
        FakeCluster cluster = new FakeCluster(10_000, 2, 100).create("db");
        for (int row = 0; row < 3 * PODS; row++) {
            int pod = row % PODS;
            String tags =
                    (pod < 120 ? ",app=a" : pod % 5 == 0 ? "" : ",app=a" + pod % 7)
                            + ",pod=p"
                            + pod;
            tags += ",size=" + (pod < 120 ? "a" + pod / 4 : pod < 690 ? "large" : "z");
            cluster.write("db", "pods" + tags + " " + fields(row) + " " + 10 * (row / PODS));
        }
        for (int row = 0; row < 250 * HOSTS; row++) {
            int host = row % HOSTS;
            long time = 3L * (row / HOSTS) + host % 3 - 100;
            cluster.write(
                    "db", "m,dc=d" + host % 2 + ",h=h" + host + " " + fields(row) + " " + time);
        }
        return cluster;
    }

    private static String fields(int row) {
        return "f=%d.5,n=%di".formatted(row * 31 % 101, 50 - row % 97)
                + (row % 3 == 0 ? "" : ",b=" + (row % 2 == 0))
                + (row % 4 == 0 ? "" : ",a=\"é" + row % 11 + "\"");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT f FROM pods",
                "SELECT * FROM pods",
                "SELECT app, f FROM pods, pods ORDER BY time DESC",
                "SELECT a, n * 2 FROM pods WHERE f > 3 ORDER BY time DESC LIMIT 900 OFFSET 400",
                "SELECT * FROM pods GROUP BY size",
                "SELECT f FROM pods GROUP BY size ORDER BY time DESC LIMIT 1000",
                "SELECT difference(f) FROM pods GROUP BY size",
                "SELECT difference(f), difference(n), elapsed(a) FROM pods GROUP BY *",
                "SELECT * FROM pods GROUP BY pod ORDER BY time DESC LIMIT 2",
                "SELECT max FROM (SELECT max(f) FROM pods GROUP BY pod) WHERE max > 9 GROUP BY pod",
                "SELECT * FROM (SELECT * FROM pods GROUP BY pod) GROUP BY size LIMIT 5 OFFSET 1",
                "SELECT difference(f), difference(n) FROM (SELECT * FROM pods) GROUP BY pod",
                "SELECT f, a FROM pods GROUP BY size LIMIT 5",
                "SELECT cumulative_sum(n), difference(f) FROM pods",
                "SELECT * FROM (SELECT * FROM m)",
                "SELECT * FROM (SELECT * FROM m GROUP BY h)",
                "SELECT * FROM (SELECT * FROM m GROUP BY h) ORDER BY time DESC",
                "SELECT * FROM (SELECT * FROM m GROUP BY h) LIMIT 7 OFFSET 30",
                "SELECT * FROM (SELECT * FROM m GROUP BY h) WHERE h =~ /1/ AND f > 50 LIMIT 2000",
                "SELECT * FROM (SELECT * FROM m) GROUP BY dc",
                "SELECT * FROM (SELECT * FROM m GROUP BY *) GROUP BY h ORDER BY time DESC",
                "SELECT * FROM (SELECT * FROM m) GROUP BY h SLIMIT 2 SOFFSET 20",
                "SELECT * FROM (SELECT * FROM (SELECT * FROM m GROUP BY h) WHERE n > 0)",
                "SELECT f FROM (SELECT f, n FROM m GROUP BY h), (SELECT f FROM m), m",
                "SELECT * FROM (SELECT last(f), count(a) FROM pods GROUP BY pod) WHERE last > 9",
                "SELECT difference(f) FROM (SELECT * FROM m GROUP BY h)",
                "SELECT difference(f), cumulative_sum(n) FROM (SELECT * FROM m)",
                "SELECT difference(f), moving_average(n, 3) FROM (SELECT * FROM m) GROUP BY dc",
                "SELECT integral(f), mean(n) FROM pods GROUP BY pod",
                "SELECT integral(f), count(a) FROM pods WHERE n > 9 GROUP BY * ORDER BY time DESC",
                "SELECT elapsed(a), count(b) FROM pods, m WHERE time < 20 GROUP BY pod",
                "SELECT integral(f), max(n) FROM (SELECT * FROM pods) GROUP BY pod",
                "SELECT * FROM (SELECT difference(f) FROM pods GROUP BY pod) ORDER BY time DESC",
            })
    @Tag("long")
    void theAnswerIsThatOfEnoughMemory(String statement) {
        String expected = Answer.of(CLUSTER, statement);
        assertThat(expected).contains(" | ");
        // The smaller share makes more chunks than are merged at once.
        for (long share : new long[] {BYTES_MAX / 2, 20_000}) {
            assertThat(answer(CLUSTER, statement, share, QueryLimits.NONE)).isEqualTo(expected);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT * FROM m GROUP BY h",
                "SELECT sum(d) FROM (SELECT difference(f) AS d FROM m GROUP BY h)"
            })
    void groupsOfManyRowsThatAreTooManyToBeListedAreSortedOnDisk(String statement) {
        FakeCluster cluster = new FakeCluster(10_000, 1, 100).create("db");
        for (int row = 0; row < 20 * PODS; row++) {
            cluster.write("db", "m,h=h" + row % PODS + " f=" + row % 13 + " " + row / PODS);
        }
        assertThat(answer(cluster, statement, BYTES_MAX / 2, QueryLimits.NONE))
                .isEqualTo(Answer.of(cluster, statement));
    }

    @Test
    void rowsThatALimitOfPointsCountsAreReadOnce() {
        QueryLimits exactly = new QueryLimits(250 * HOSTS, 0, 0);
        assertThat(answer(CLUSTER, "SELECT f FROM m WHERE h != 'h0'", BYTES_MAX / 2, exactly))
                .isEqualTo(Answer.of(CLUSTER, "SELECT f FROM m WHERE h != 'h0'"));
    }

    @Test
    void aSubqueryOfOneSeriesEndsWithTheLimitAroundIt() {
        FakeCluster cluster = new FakeCluster(100_000, 1, 100).create("db");
        for (int row = 0; row < 5_000; row++) {
            cluster.write("db", "m f=" + row + " " + row);
        }
        QueryLimits half = new QueryLimits(2_500, 0, 0);
        assertThat(
                        Answer.of(
                                cluster,
                                "SELECT * FROM (SELECT cumulative_sum(f) AS f FROM m) WHERE f > 2 LIMIT 1",
                                half))
                .isEqualTo("m | time f | 2 3.0");
        assertThat(cluster.allClosed()).isTrue();
    }

    private String answer(FakeCluster cluster, String statement, long share, QueryLimits limits) {
        return LittleMemory.answer(cluster, statement, limits, BYTES_MAX, share, folder);
    }
}
