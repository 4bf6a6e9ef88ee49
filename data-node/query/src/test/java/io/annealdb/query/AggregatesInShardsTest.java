package io.annealdb.query;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Shards aggregate their own rows, also with a condition on fields and with columns beside a
 * selector. The answer is the one computed from the rows, however series are spread over shards.
 */
class AggregatesInShardsTest {
    /** Few values and times, so that many points are equal in both. */
    private static FakeCluster cluster(int shards) {
        FakeCluster cluster = new FakeCluster(100, shards, 4).create("db");
        for (int row = 0; row < 600; row++) {
            int host = row % 20;
            String tags = ",h=h" + host + (host % 5 == 0 ? "" : ",z=z" + host % 3);
            String fields =
                    "f=%d.5,s=\"s%d\",b=%b".formatted(row * 7 % 13, row % 7, row % 3 == 0)
                            + (row % 11 == 0 ? "" : ",i=" + row * 31 % 3 + "i");
            cluster.write("db", "m" + tags + " " + fields + " " + row / 20 * 10);
        }
        return cluster;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT count(i), sum(f) FROM m WHERE f > 3 AND s != 's2' GROUP BY z",
                "SELECT mean(i) FROM m WHERE (b = true OR h = 'h3') AND time < 250 GROUP BY time(70ns)",
                "SELECT count(*) FROM m WHERE s =~ /s[12]/ OR abs(f::integer - 9) % 2 = 1",
                "SELECT spread(f) FROM m WHERE i < 18446744073709551615 OR f > 1s OR h = z OR i = 1",
                "SELECT max(i), h, s FROM m",
                "SELECT min(i), * FROM m GROUP BY z ORDER BY time DESC",
                "SELECT last(i), f, z, nowhere FROM m WHERE f < 9",
                "SELECT last(*) FROM m GROUP BY h",
                "SELECT last(nowhere), last(i), count(h) FROM m GROUP BY z",
                "SELECT percentile(f, 50), max(nowhere) FROM m",
                "SELECT max(f), count(nowhere) FROM m WHERE time < 300 GROUP BY time(20ns) LIMIT 3",
                "SELECT sum(f), derivative(sum(f)) FROM m WHERE time > 95 AND time < 235 GROUP BY time(40ns), z",
                "SELECT sum(f), moving_average(median(i), 2) FROM m WHERE time > 95 AND time < 215 GROUP BY time(40ns) ORDER BY time DESC",
                "SELECT first(i), s, h FROM m WHERE time > 10 GROUP BY z ORDER BY time DESC",
                "SELECT first(b), h FROM m WHERE time >= 30 AND time < 300 GROUP BY time(50ns)",
                "SELECT top(i, 7), h, f FROM m",
                "SELECT bottom(i, h, 3), s FROM m WHERE f > 2 GROUP BY z",
                "SELECT top(f, z, h, 5) FROM m ORDER BY time DESC",
                "SELECT sample(i, 3), h, f FROM m WHERE f > 2 GROUP BY z",
                "SELECT sample(/^[fib]$/, 2) FROM m WHERE time >= 0 AND time < 300 GROUP BY time(70ns) ORDER BY time DESC",
                "SELECT median(f), percentile(f, 10), percentile(f, 90), difference(percentile(f, 90)) FROM m WHERE time >= 70 AND time < 300 GROUP BY time(70ns), z",
                "SELECT median(f), percentile(i, 60), mean(f) FROM m WHERE i > 0 GROUP BY z",
                "SELECT percentile(f, 90) FROM m WHERE time >= 0 AND time < 300 GROUP BY time(70ns)",
                "SELECT distinct(s) FROM m GROUP BY z ORDER BY time DESC",
                "SELECT count(distinct(f)), mode(s), mode(b) FROM m",
                "SELECT mode(i), mode(f) FROM m WHERE i > 0 GROUP BY z ORDER BY time DESC",
                "SELECT max(top) FROM (SELECT top(f, 2), i FROM m WHERE i > 0 GROUP BY h)"
            })
    void theAnswerIsThatOfTheRows(String statement) {
        FakeCluster rows = cluster(1);
        String expected = Answer.fromRows(rows, statement);
        assertThat(expected).contains(" | ");
        assertThat(rows.totals()).isZero();
        for (int shards = 1; shards <= 3; shards++) {
            FakeCluster cluster = cluster(shards);
            assertThat(Answer.of(cluster, statement)).as("%d shards", shards).isEqualTo(expected);
            assertThat(cluster.totals()).isPositive();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "top(f, 300)",
                "percentile(f, 50)",
                "sample(i, 300)",
                "sample(s, 2)",
                "sample(i, 2), s"
            })
    void whatWouldBeLargeIsComputedFromTheRows(String call) {
        FakeCluster cluster = cluster(2);
        assertThat(Answer.of(cluster, "SELECT " + call + " FROM m WHERE i > 0")).contains(" | ");
        assertThat(cluster.totals()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"sum(f)", "mean(f)", "sum(f), last(f)"})
    void floatsOfASeriesAddUpAlikeInWhicheverShardItLies(String calls) {
        Set<String> answers = new HashSet<>();
        for (int shards = 1; shards <= 4; shards++) {
            FakeCluster cluster = new FakeCluster(100, shards, 4).create("db");
            Random random = new Random(1);
            for (int row = 0; row < 600; row++) {
                cluster.write(
                        "db",
                        "m,h=h"
                                + row % 20
                                + " f="
                                + random.nextInt(10_000) / 100.0
                                + " "
                                + row / 20 * 30);
            }
            answers.add(Answer.of(cluster, "SELECT " + calls + " FROM m GROUP BY h"));
        }
        assertThat(answers).singleElement().asString().contains("h19");
    }

    @Test
    void topByATagHoldsOnlyTheValuesThatMayBeShown() {
        FakeCluster cluster = new FakeCluster(100, 2, 4).create("db");
        for (int pod = 0; pod < 3_000; pod++) {
            cluster.write("db", "m,pod=p" + pod + " v=" + pod * 7 % 3_000 + "i 1");
        }
        cluster.write("db", "m,pod=p1 v=5000i 200", "m,pod=p2 v=2998i 200");
        QueryMemory small = new QueryMemory(200_000, 100_000);
        QueryContext context =
                new QueryContext(
                        "db", null, 0, QueryLimits.NONE, () -> false, small.enter(), note -> {});
        assertThat(Answer.of(cluster, "SELECT top(v, pod, 3) FROM m", context))
                .isEqualTo("m | time top pod | 1 2999 p857 | 1 2998 p1714 | 200 5000 p1");
    }

    @ParameterizedTest
    @ValueSource(ints = {200, 400})
    void aConditionMayBeDeeperThanWhatIsSent(int terms) {
        String statement = "SELECT count(f) FROM m WHERE i = 1" + " OR i = 7".repeat(terms);
        assertThat(Answer.of(cluster(2), statement))
                .isEqualTo(Answer.of(cluster(2), "SELECT count(f) FROM m WHERE i = 1"));
    }

    @Test
    void percentilesOfOneFieldKeepItsValuesOnce() {
        FakeCluster cluster = new FakeCluster(100_000, 1, 1_000).create("db");
        for (int row = 0; row < 10_000; row++) {
            cluster.write("db", "m v=" + (1 + row * 7 % 10_000) * 1_001 + "i " + row);
        }
        QueryMemory small = new QueryMemory(500_000, 500_000);
        QueryContext context =
                new QueryContext(
                        "db", null, 0, QueryLimits.NONE, () -> false, small.enter(), note -> {});

        assertThat(
                        Answer.of(
                                cluster,
                                "SELECT percentile(v, 0), percentile(v, 1), percentile(v, 5), percentile(v, 9), percentile(v, 100) FROM m",
                                context))
                .endsWith(" 100100 500500 900900 10010000");
    }

    @Test
    void aSubquerysOldestBucketCountsBesideADerivativeWhereTimeDescends() {
        String statement =
                "SELECT derivative(max(x)), count(x) FROM (SELECT max(f) AS x FROM m GROUP BY time(50ns) ORDER BY time DESC) WHERE time > 70 AND time < 200 GROUP BY time(50ns) ORDER BY time DESC";

        assertThat(Answer.of(cluster(2), statement)).contains("| 50 ").endsWith(" 1");
    }
}
