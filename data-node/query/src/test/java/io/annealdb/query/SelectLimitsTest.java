package io.annealdb.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.annealdb.query.ast.SelectStatement;
import io.annealdb.query.grammar.InfluxQl;
import io.annealdb.query.statement.SelectExecutor;
import java.util.Iterator;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class SelectLimitsTest {
    private final FakeCluster cluster = new FakeCluster(1_000, 1, 2).create("db");

    SelectLimitsTest() {
        for (int i = 0; i < 100; i++) {
            cluster.write("db", "m,h=h" + i % 40 + " f=" + i + " " + i * 10);
        }
    }

    @Test
    void tooManySeriesAreRefused() {
        String text = "SELECT f FROM m";
        assertThat(Answer.of(cluster, text, new QueryLimits(0, 39, 0)))
                .isEqualTo("! max-select-series limit exceeded: (40/39)");
        assertThat(Answer.of(cluster, "SELECT count(f) FROM m", new QueryLimits(0, 39, 0)))
                .isEqualTo("! max-select-series limit exceeded: (40/39)");
        assertThat(Answer.of(cluster, text, new QueryLimits(0, 40, 0))).startsWith("m | time f");
    }

    @Test
    void tooManyPointsAreRefused() {
        assertThat(Answer.of(cluster, "SELECT mean(f) FROM m", new QueryLimits(50, 0, 0)))
                .startsWith("! max-select-point limit exceeed: (");
    }

    @Test
    void rowsWithoutAValueInTheTypeWantedDoNotCountToALimit() {
        cluster.write("db", "t a=true 0", "t a=true 10", "t a=true,b=1 20", "t b=2 30");
        assertThat(Answer.of(cluster, "SELECT a::float, b FROM t LIMIT 2"))
                .isEqualTo("t | time a b | 20 null 1.0 | 30 null 2.0");
        cluster.write("db", "t a=5 5000");
        assertThat(Answer.of(cluster, "SELECT a, b FROM t LIMIT 3"))
                .as("where a shard has another type than the rest")
                .isEqualTo("t | time a b | 0 true null | 10 true null | 20 true 1.0");
    }

    @Test
    void tooManyBucketsAreRefused() {
        assertThat(
                        Answer.of(
                                cluster,
                                "SELECT mean(f) FROM m WHERE time >= 0 AND time <= 1000 GROUP BY"
                                        + " time(10ns)",
                                new QueryLimits(0, 0, 99)))
                .as("that of the range's last moment does not count, as in InfluxDB")
                .isEqualTo("! max-select-buckets limit exceeded: (100/99)");
        assertThat(
                        Answer.of(
                                cluster,
                                "SELECT mean(f) FROM m GROUP BY time(1s)",
                                new QueryLimits(0, 0, 99)))
                .as("from the first point on")
                .isEqualTo("! max-select-buckets limit exceeded: (1001/99)");
    }

    @Test
    void anAbsurdNumberOfBucketsIsRefusedWithoutALimit() {
        assertThat(Answer.of(cluster, "SELECT mean(f) FROM m GROUP BY time(1ns)"))
                .isEqualTo("! max-select-buckets limit exceeded: (1000000000001/10000000)");
        assertThat(
                        Answer.of(
                                cluster,
                                "SELECT mean(f) FROM m WHERE time > -9223372036854775806 GROUP BY"
                                        + " time(1ns)"))
                .startsWith("! max-select-buckets limit exceeded: (");
        assertThat(Answer.of(cluster, "SELECT mean(f) FROM m GROUP BY time(1ns) fill(none)"))
                .startsWith("m | time mean | 0 0.0 | 10 1.0");
    }

    @Test
    void aCancelledStatementEnds() {
        SelectStatement select =
                (SelectStatement) InfluxQl.parse("SELECT f FROM m", Map.of()).get(0);
        AtomicInteger asked = new AtomicInteger();
        QueryContext context =
                Contexts.alone("db", null, 0, QueryLimits.NONE, () -> asked.incrementAndGet() > 20);
        try (QueryResult result = new SelectExecutor(cluster).execute(select, context)) {
            assertThatThrownBy(() -> result.next().rows().forEachRemaining(row -> {}))
                    .isInstanceOf(QueryException.class)
                    .hasMessage("query interrupted");
        }
        assertThat(cluster.allClosed()).isTrue();
    }

    @Test
    void aCancelledStatementEndsAlsoAmongEmptyBuckets() {
        SelectStatement select =
                (SelectStatement)
                        InfluxQl.parse(
                                        "SELECT count(f) FROM m WHERE time >= 0 AND time < 9000000"
                                                + " GROUP BY time(1ns)",
                                        Map.of())
                                .get(0);
        AtomicBoolean killed = new AtomicBoolean();
        QueryContext context = Contexts.alone("db", null, 0, QueryLimits.NONE, killed::get);
        try (QueryResult result = new SelectExecutor(cluster).execute(select, context)) {
            Iterator<Object[]> rows = result.next().rows();
            rows.next();
            killed.set(true);
            assertThatThrownBy(() -> rows.forEachRemaining(row -> {}))
                    .hasMessage("query interrupted");
        }
    }

    @Test
    void rowsOfManySeriesComeInOrderOfTime() {
        String answer = Answer.of(cluster, "SELECT f FROM m LIMIT 3 OFFSET 50");
        assertThat(answer).isEqualTo("m | time f | 500 50.0 | 510 51.0 | 520 52.0");
        assertThat(Answer.of(cluster, "SELECT f FROM m ORDER BY time DESC LIMIT 2"))
                .isEqualTo("m | time f | 990 99.0 | 980 98.0");
    }

    @Test
    void theFirstRowsOfManySeriesAreAskedForInPredicatesThatCanTravel() {
        String longName = "x".repeat(100);
        for (int i = 0; i < 17_000; i++) {
            cluster.write("db", "wide,h=" + longName + i + " f=1 0");
        }
        String answer = Answer.of(cluster, "SELECT f FROM wide GROUP BY h LIMIT 1");
        assertThat(answer.lines().count()).isEqualTo(17_000);
    }

    @Test
    void anAggregateScansEachShardOnce() {
        cluster.write("db", "m,h=h0 f=1 5000");
        Answer.read(
                cluster,
                "SELECT mean(f), max(f) FROM m GROUP BY h, time(100ns) fill(none) LIMIT 9");
        assertThat(cluster.scans()).isEqualTo(2);
    }

    @Test
    void aLimitEndsTheWorkBeforeOtherShardGroupsAreRead() {
        for (int group = 0; group < 30; group++) {
            cluster.write("db", "long,h=a f=" + group + " " + group * 1_000);
        }
        assertThat(Answer.of(cluster, "SELECT f FROM long ORDER BY time DESC LIMIT 1"))
                .isEqualTo("long | time f | 29000 29.0");
        assertThat(cluster.scans()).isEqualTo(1);
        assertThat(Answer.of(cluster, "SELECT f FROM long WHERE f > 1 LIMIT 2 OFFSET 1"))
                .isEqualTo("long | time f | 3000 3.0 | 4000 4.0");
        assertThat(cluster.scans()).as("one group, then four").isEqualTo(1 + 5);
        assertThat(Answer.of(cluster, "SELECT f FROM long WHERE f > 28 LIMIT 2"))
                .isEqualTo("long | time f | 29000 29.0");
        assertThat(Answer.of(cluster, "SELECT f FROM long WHERE f > 29 LIMIT 2")).isEmpty();
    }

    @Test
    void aStatementWithoutDatabaseIsRefused() {
        SelectStatement select =
                (SelectStatement) InfluxQl.parse("SELECT f FROM m", Map.of()).get(0);
        QueryContext context = Contexts.alone(null, "", 0, QueryLimits.NONE, () -> false);
        assertThatThrownBy(() -> new SelectExecutor(cluster).execute(select, context))
                .hasMessage("database name required");
    }

    @Test
    void typesThatDifferBetweenShardsAreCastToTheFirst() {
        cluster.write("db", "t f=1i 100", "t f=2.5 5000", "t f=\"x\" 9000", "t f=3i 9000");
        assertThat(Answer.of(cluster, "SELECT f FROM t"))
                .isEqualTo("t | time f | 100 1.0 | 5000 2.5 | 9000 3.0");
        assertThat(Answer.of(cluster, "SELECT sum(f) FROM t")).isEqualTo("t | time sum | 0 6.5");
    }

    @Test
    void aCastFindsTheValuesOfShardsThatHaveAFieldInThatType() {
        cluster.write("db", "t f=1i 100", "t f=\"x\" 5000", "t f=2.5 9000");
        assertThat(Answer.of(cluster, "SELECT f::string FROM t LIMIT 1"))
                .isEqualTo("t | time f | 5000 x");
        assertThat(Answer.of(cluster, "SELECT count(f::string) FROM t"))
                .isEqualTo("t | time count | 0 1");
    }

    @Test
    void theRequestsPolicyAppliesUnlessAnotherIsNamed() {
        cluster.create("db", "rp").writeTo("db", "rp", "m f=42 0");
        SelectStatement select =
                (SelectStatement) InfluxQl.parse("SELECT f FROM m", Map.of()).get(0);
        QueryContext context = Contexts.alone("db", "rp", 0, QueryLimits.NONE, () -> false);
        try (QueryResult result = new SelectExecutor(cluster).execute(select, context)) {
            assertThat(result.next().rows().next()).containsExactly(0L, 42.0);
        }
        assertThat(Answer.of(cluster, "SELECT count(f) FROM rp.m"))
                .isEqualTo("m | time count | 0 1");
    }
}
