package io.annealdb.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.query.ast.SelectStatement;
import io.annealdb.query.grammar.InfluxQl;
import io.annealdb.query.statement.SelectExecutor;
import java.util.Iterator;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What statements over many shard groups read, and keep open, to give the same answers. */
class ManyShardGroupsTest {
    private static final int HOSTS = 12;
    private static final int GROUPS = 10;

    /** Too little for the rows of all hosts, so that groups are read one after the other. */
    private static final long SMALL_SHARE = 64 << 10;

    /** Too long a slice to be picked first: its groups are listed, and read one after the other. */
    private static final String ONE_BY_ONE =
            "SELECT difference(f), difference(g) FROM m GROUP BY h SLIMIT 10000";

    /** Host 5 has twenty times the rows of the others; g is in the third shard group alone. */
    private static FakeCluster cluster(long groupNs) {
        FakeCluster cluster = new FakeCluster(groupNs, 2, 50).create("db");
        for (int host = 0; host < HOSTS; host++) {
            for (int time = host % 2; time < GROUPS * 1_000; time += host == 5 ? 5 : 100) {
                String fields = "f=" + (time * 7 + host) % 101 + (time / 1_000 == 2 ? ",g=1" : "");
                cluster.write("db", "m,h=h" + host + " " + fields + " " + time);
            }
        }
        return cluster.write("db", "n f=1 4321");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT * FROM m",
                "SELECT * FROM m, m WHERE h = 'h1' OR h = 'h3' ORDER BY time DESC",
                "SELECT * FROM m GROUP BY h",
                "SELECT * FROM m WHERE f > 90 GROUP BY h ORDER BY time DESC LIMIT 3 OFFSET 1",
                "SELECT * FROM m GROUP BY h ORDER BY time DESC LIMIT 1",
                "SELECT g FROM m, m, n GROUP BY h LIMIT 2",
                "SELECT f FROM m WHERE time > 950 GROUP BY h LIMIT 12 OFFSET 11",
                "SELECT difference(f), difference(g) FROM m GROUP BY h",
                "SELECT cumulative_sum(f) FROM m WHERE time > 700 GROUP BY h SLIMIT 9 SOFFSET 1",
                "SELECT count(f) FROM (SELECT f FROM m WHERE f > 9 GROUP BY h LIMIT 20)",
                "SELECT last(f), last(g) FROM m",
                "SELECT last(f), last(nowhere) FROM m",
                "SELECT first(g), f FROM m WHERE f > 97 AND h = 'h5'",
                "SELECT last(f) FROM m, n WHERE time < 7500",
                "SELECT first(*) FROM /.*/ ORDER BY time DESC",
                "SELECT * FROM /.*/ LIMIT 1",
                "SELECT * FROM n, m, m ORDER BY time DESC LIMIT 70 OFFSET 300",
                "SELECT g, h FROM /.*/ LIMIT 3",
                "SELECT f * 2 FROM /.*/ WHERE f > 99 OR f = 1 LIMIT 5",
                "SELECT f FROM /.*/ WHERE h != 'h4' LIMIT 2000",
                "SELECT * FROM /.*/ GROUP BY * LIMIT 2 SLIMIT 2",
                "SELECT last(f) FROM m, m, n GROUP BY h, nowhere SLIMIT 3 SOFFSET 10",
                "SELECT count(f) FROM /.*/ GROUP BY nowhere SLIMIT 1",
                "SELECT g FROM m WHERE h =~ /1/ GROUP BY h ORDER BY time DESC SLIMIT 2 SOFFSET 1"
            })
    @Tag("long")
    void theAnswerIsThatOfOneShardGroup(String statement) {
        String expected = Answer.of(cluster(1_000_000), statement);
        assertThat(expected).contains(" | ");
        FakeCluster cluster = cluster(1_000);
        assertThat(Answer.of(cluster, statement)).isEqualTo(expected);
        cluster.elsewhere();
        for (long share : new long[] {1, 16 << 10, SMALL_SHARE, 1 << 20}) {
            assertThat(Answer.of(cluster, statement, Contexts.withShare(share)))
                    .as("with a share of %d bytes", share)
                    .isEqualTo(expected);
        }
    }

    @Test
    void lastAndFirstEndAtTheGroupThatHasTheirPoints() {
        assertThat(scans(cluster(1_000), "SELECT last(f) FROM m")).isEqualTo(2);
        assertThat(scans(cluster(1_000), "SELECT first(f), first(g) FROM m")).isEqualTo(3 * 2);
        assertThat(scans(cluster(1_000), "SELECT last(f) FROM m GROUP BY h")).isEqualTo(GROUPS * 2);
    }

    @Test
    void aLimitOfSeveralMeasurementsEndsWhereEachHasItsRows() {
        assertThat(scans(cluster(1_000).write("db", "n f=1 7321"), "SELECT f FROM /.*/ LIMIT 1"))
                .as("the first group, and the shard of the fifth that has n")
                .isEqualTo(2 + 1);
        assertThat(scans(cluster(1_000).write("db", "n f=1 3"), "SELECT f FROM /.*/ LIMIT 1"))
                .isEqualTo(2);
    }

    @Test
    void seriesThatHaveEndedAreNotListedForTheirRows() {
        FakeCluster cluster = new FakeCluster(1_000, 1, 50).create("db");
        for (int pod = 0; pod < 12; pod++) {
            cluster.write("db", "m,pod=p" + pod + " f=1 " + pod * 10);
        }

        assertThat(scans(cluster, "SELECT f FROM m WHERE time >= 100"))
                .as("one a series")
                .isEqualTo(2);
    }

    @Test
    void theSeriesOfOneGroupAreCountedAndNotListed() {
        assertThat(questionsForRowsOf(400)).isEqualTo(questionsForRowsOf(40));
    }

    private static int questionsForRowsOf(int pods) {
        FakeCluster cluster = new FakeCluster(1_000, 1, 50).create("db");
        for (int pod = 0; pod < pods; pod++) {
            cluster.write("db", "m,pod=p" + pod + " f=" + (pods - pod) + " " + pod);
        }
        assertThat(Answer.of(cluster, "SELECT pod, f FROM m WHERE f = 1"))
                .contains("p" + (pods - 1));
        return cluster.questions();
    }

    @ParameterizedTest
    @ValueSource(strings = {"sample(f, 1000)", "percentile(f, 95)"})
    void onlyTheRowsOfASliceAreRead(String call) {
        FakeCluster cluster = cluster(1_000);
        String sliced = "SELECT " + call + " FROM m GROUP BY h SLIMIT 1";
        Answer.read(cluster, sliced, Contexts.withShare(1 << 20));
        assertThat(cluster.rowsScanned()).isEqualTo(GROUPS * 10);
        assertThat(Answer.of(cluster, sliced))
                .isEqualTo(
                        Answer.of(cluster, "SELECT " + call + " FROM m WHERE h = 'h0' GROUP BY h"));
    }

    @Test
    void manySeriesAreMergedAFewShardGroupsAtATime() {
        int pods = 300;
        FakeCluster cluster = new FakeCluster(pods, 1, 50).create("db");
        for (int pod = 0; pod < 4 * pods; pod++) {
            cluster.write("db", "m,pod=p" + pod + " f=1 " + pod);
        }
        try (QueryResult result =
                Answer.begin(cluster, "SELECT f FROM m", Contexts.withShare(1 << 20))) {
            Iterator<Object[]> rows = result.next().rows();
            assertThat(rows.next()[0]).isEqualTo(0L);
            assertThat(cluster.rowsScanned()).isLessThan(4 * pods);
            for (long time = 1; time < 4 * pods; time++) {
                assertThat(rows.next()[0]).isEqualTo(time);
            }
            assertThat(rows).isExhausted();
        }
    }

    @Test
    void aSliceHasTheGroupsThatComeFirstInAnyShard() {
        FakeCluster cluster = new FakeCluster(100, 2, 50).create("db");
        for (int pod = 0; pod < 60; pod++) {
            cluster.write(
                    "db",
                    "m,app=a" + (79 - pod) / 2 + ",pod=p" + pod + " f=" + pod + "i " + pod * 10);
        }
        assertThat(Answer.of(cluster, "SELECT sum(f) FROM m GROUP BY app SLIMIT 2 SOFFSET 1"))
                .isEqualTo(
                        Answer.of(
                                cluster, "SELECT sum(f) FROM m WHERE app =~ /a1[12]/ GROUP BY app"))
                .contains("a12");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT * FROM /.*/",
                "SELECT count(f) FROM /.*/ GROUP BY * SLIMIT 1 SOFFSET 1"
            })
    @Tag("long")
    void namesThatFitNoMessageAreAskedForInParts(String statement) {
        String padding = "x".repeat(60_000);
        FakeCluster longNames = new FakeCluster(10, 2, 50).create("db");
        FakeCluster shortNames = new FakeCluster(10, 2, 50).create("db");
        for (int row = 0; row < 18 * 2; row++) {
            String line = (100 + row % 18) + ",h=h" + row / 18 + " f=" + row + " " + row / 18 * 10;
            longNames.write("db", padding + line);
            shortNames.write("db", line);
        }
        assertThat(Answer.of(longNames.elsewhere(), statement).replace(padding, ""))
                .isEqualTo(Answer.of(shortNames, statement))
                .contains("117");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT sum(f) FROM (SELECT last(f) AS f FROM %s GROUP BY h)",
                "SELECT f, h FROM (SELECT f, g FROM %s GROUP BY h) LIMIT 2",
                "SELECT g FROM (SELECT f, g FROM %s)",
                "SELECT difference(f) FROM (SELECT f FROM %s GROUP BY * SLIMIT 2) GROUP BY h",
                "SELECT count(g) FROM (SELECT g FROM (SELECT * FROM %s LIMIT 3)) GROUP BY h",
                "SELECT first(t) FROM (SELECT t FROM %s)"
            })
    void aSubqueryOfManyMeasurementsReadsEachOnceAndGivesWhatEachWould(String statement) {
        FakeCluster cluster = new FakeCluster(100, 2, 50).create("db");
        for (int row = 0; row < 20 * 6; row++) {
            String text = row % 2 == 0 ? "t=1" : "t=\"one\"";
            String fields = " f=" + row + ",g=1," + text + " " + row * 2;
            cluster.write("db", "m" + (10 + row % 20) + ",h=h" + row % 3 + fields);
        }
        String together = Answer.once(cluster, statement.formatted("/.*/"));
        assertThat(cluster.rowsScanned()).isBetween(20, 20 * 6);
        assertThat(Answer.of(cluster, statement.formatted("/.*/"))).isEqualTo(together);
        for (int measurement = 10; measurement < 30; measurement++) {
            String alone = Answer.of(cluster, statement.formatted("m" + measurement));
            assertThat(together).contains(alone);
            assertThat(alone).contains("m" + measurement);
        }
    }

    @Test
    void aSubqueryOfManyMeasurementsIsOneScanOfEachShard() {
        FakeCluster cluster = new FakeCluster(100, 1, 50).create("db");
        for (int row = 0; row < 20 * 3; row++) {
            cluster.write("db", "m" + row % 20 + " f=1 " + row * 5);
        }
        assertThat(scans(cluster, "SELECT sum(f) FROM (SELECT f FROM /.*/)")).isEqualTo(3);
    }

    @Test
    void aGroupOfManySeriesReadsNoneOfOtherGroups() {
        FakeCluster cluster = new FakeCluster(1_000, 1, 50).create("db");
        for (int row = 0; row < 10 * 20 * 2; row++) {
            String host = row % 10 == 0 ? "" : ",h=h" + row % 10;
            cluster.write("db", "m,d=d" + row / 10 % 20 + host + " f=1,g=2 " + row);
        }
        Answer.read(cluster, ONE_BY_ONE);
        assertThat(cluster.rowsScanned())
                .as("nine groups their own rows, the one without the tag all")
                .isEqualTo(9 * 40 + 400);
        assertThat(Answer.of(cluster, ONE_BY_ONE).lines()).hasSizeGreaterThanOrEqualTo(10);
    }

    @Test
    void groupsOnOtherNodesShareTheirScans() {
        FakeCluster cluster = new FakeCluster(1_000, 1, 500).create("db");
        for (int row = 0; row < 3 * 11_000; row++) { // more in each shard than a short read takes
            cluster.write("db", "m,h=h" + row % 100 + " f=1,g=2 " + row / 11);
        }
        assertThat(scans(cluster, ONE_BY_ONE.replace(" SLIMIT 10000", "")))
                .as("together")
                .isEqualTo(3);
        assertThat(scans(cluster, ONE_BY_ONE)).isEqualTo(100 * 3);
        assertThat(scans(cluster.elsewhere(), ONE_BY_ONE)).as("three windows").isEqualTo(3 * 3);
    }

    @Test
    @Tag("long")
    void groupsWithManySeriesInSomeShardsAreFetchedTogetherToo() {
        FakeCluster cluster = new FakeCluster(100, 1, 50).create("db");
        for (int row = 0; row < 60 * 20; row++) {
            String line = "m,d=d" + row % 20 + (row < 20 ? "" : ",h=h" + row / 20) + " f=" + row;
            cluster.write("db", line + ",g=1 " + row % 20);
            if (row % 20 < 5) {
                cluster.write("db", line + ",g=2 " + (100 + row % 20));
            }
        }
        String statement = ONE_BY_ONE.replace("GROUP", "WHERE d != 'd1' GROUP");
        String expected = Answer.of(cluster, statement);
        assertThat(scans(cluster.elsewhere(), statement)).as("two windows").isEqualTo(2 * 2);
        assertThat(Answer.of(cluster, statement)).isEqualTo(expected);
    }

    @Test
    void theNewestRowOfEachGroupTakesTheMemoryOfOneShardGroup() {
        FakeCluster cluster = new FakeCluster(10, 1, 50).create("db");
        for (int row = 0; row < 40 * 300; row++) {
            cluster.write("db", "m,h=h" + row % 300 + " f=1 " + row / 300 * 10);
        }
        int before = cluster.scans();
        read(
                cluster,
                "SELECT * FROM m GROUP BY h ORDER BY time DESC LIMIT 1",
                Contexts.withShare(256 << 10),
                () -> {});
        assertThat(cluster.scans() - before).as("one pass").isEqualTo(40);
    }

    @Test
    void fewScansAreOpenAtOnce() {
        FakeCluster cluster = cluster(1_000);
        assertThat(mostOpenScans(cluster, "SELECT * FROM m")).isBetween(1, 64);
        String tooDeepForShards = "f" + " + 0".repeat(300) + " > 9";
        assertThat(
                        mostOpenScans(
                                cluster,
                                "SELECT * FROM m WHERE "
                                        + tooDeepForShards
                                        + " GROUP BY h LIMIT 1"))
                .as("neither those of later shard groups, nor those of earlier hosts")
                .isEqualTo(1);
    }

    @Test
    void scansOfASliceThatWasTooLongAreEnded() {
        FakeCluster cluster = new FakeCluster(1_000_000, 1, 10).create("db");
        for (int row = 0; row < 4_000; row++) {
            cluster.write("db", "m,h=h" + row % 40 + " f=1 " + row);
        }
        int[] most = {0};
        read(
                cluster,
                "SELECT f FROM m",
                Contexts.withShare(20_000),
                () -> most[0] = Math.max(most[0], cluster.openScans()));
        assertThat(cluster.scans()).as("it was read in slices").isGreaterThan(2);
        assertThat(most[0]).isZero();
    }

    private static int scans(FakeCluster cluster, String statement) {
        int before = cluster.scans();
        read(cluster, statement, Contexts.withShare(1 << 28), () -> {});
        return cluster.scans() - before;
    }

    private static int mostOpenScans(FakeCluster cluster, String statement) {
        int before = cluster.openScans();
        int[] most = {0};
        read(
                cluster,
                statement,
                Contexts.withShare(1),
                () -> most[0] = Math.max(most[0], cluster.openScans() - before));
        return most[0];
    }

    private static void read(
            FakeCluster cluster, String statement, QueryContext context, Runnable atEachRow) {
        SelectStatement select = (SelectStatement) InfluxQl.parse(statement, Map.of()).get(0);
        try (QueryResult result = new SelectExecutor(cluster).execute(select, context)) {
            result.forEachRemaining(
                    series -> series.rows().forEachRemaining(row -> atEachRow.run()));
        }
    }
}
