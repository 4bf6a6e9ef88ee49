package io.annealdb.query;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A slice that is picked first is the one that listing all series gives. */
class SeriesSliceTest {
    private static final List<String> SLICES =
            List.of(
                    "SLIMIT 1",
                    "SLIMIT 3",
                    "SLIMIT 2 SOFFSET 1",
                    "SLIMIT 3 SOFFSET 4",
                    "SLIMIT 2 SOFFSET 6",
                    "SLIMIT 50 SOFFSET 2",
                    "SLIMIT 1 SOFFSET 50");

    /**
     * @param values of the tag, between bars; one series is without it
     */
    @ParameterizedTest
    @ValueSource(strings = {"b|a|ab|a!|A|a0|a~", "a|b|c|d|\uD83D\uDE00|\uFF21|é"})
    @Tag("long")
    void equalsTheSliceOfAllSeries(String values) {
        FakeCluster cluster = new FakeCluster(100, 2, 50).create("db");
        int row = 0;
        for (String value : values.split("\\|")) {
            for (int pod = 0; pod < 3; pod++, row++) {
                cluster.write("db", "m,h=" + value + ",p=" + row + " f=" + row + " " + row * 17);
            }
        }
        cluster.write("db", "m,p=none f=1 5").write("db", "other,h=0 f=1 5");
        assertSlices(cluster);
        assertSlices(cluster.elsewhere());
    }

    private static void assertSlices(FakeCluster cluster) {
        for (String where : List.of("", "WHERE p != 'none'", "WHERE p =~ /1/", "WHERE f > 4")) {
            for (String slice : SLICES) {
                assertSlice(cluster, where + " GROUP BY h " + slice);
            }
        }
        assertThat(Answer.of(cluster, "SELECT sum(f) FROM m GROUP BY h SLIMIT 3").lines())
                .hasSize(3);
    }

    /** As InfluxDB 1.6.7 answers. */
    @Test
    void aValueThatIsNotTheLastComesAfterThoseThatBeginWithIt() {
        FakeCluster cluster = new FakeCluster(100, 2, 50).create("db");
        cluster.write("db", "m,h=h1,r=eu f=1 1").write("db", "m,h=h10,r=eu f=2 1");
        assertThat(Answer.of(cluster, "SELECT f FROM m GROUP BY * SLIMIT 1")).contains("h10");
        assertThat(Answer.of(cluster, "SELECT f FROM m GROUP BY h SLIMIT 1"))
                .contains("h1")
                .doesNotContain("h10");
    }

    /** Values begin with one another, some series miss tags, and some groups have several. */
    @Test
    @Tag("long")
    void aSliceOfSeveralTagsEqualsThatOfAllSeries() {
        List<String> words =
                List.of("a", "a1", "a10", "a1~", "a2", "a~", "b", "b-", "c", "a|b", "é");
        for (int seed = 0; seed < 15; seed++) {
            Random random = new Random(seed);
            FakeCluster cluster = new FakeCluster(100, 1 + seed % 2, 50).create("db");
            int[] wordsOfTag = random.ints(3, 1, seed % 5 == 0 ? 12 : 10).toArray();
            for (int row = 0; row < 80; row++) {
                StringBuilder line = new StringBuilder("m");
                for (int tag = 0; tag < 3; tag++) {
                    if (seed % 3 > 0 || random.nextInt(30) > 0) {
                        line.append(",t" + tag + "=" + words.get(random.nextInt(wordsOfTag[tag])));
                    }
                }
                cluster.write("db", line + " f=" + row + " " + row * (1 + seed % 4));
                if (row % 3 == 0) {
                    cluster.write("db", "other" + line.substring(1) + " f=" + row + " " + row);
                }
            }
            for (String slice : SLICES) {
                assertSlice(cluster, "GROUP BY * " + slice);
                assertSlice(cluster, "WHERE t1 != 'a2' GROUP BY t0, t2 " + slice);
            }
        }
    }

    @Test
    void manyMeasurementsReadOnlyThePickedGroups() {
        FakeCluster cluster = new FakeCluster(100, 1, 50).create("db");
        for (int row = 0; row < 1_100 * 4; row++) {
            cluster.write("db", "m" + row / 4 + ",h=h" + row / 2 % 2 + ",p=" + row % 2 + " f=1 1");
        }

        assertThat(Answer.once(cluster, "SELECT f FROM /m/ GROUP BY h SLIMIT 1").lines())
                .hasSize(1_100)
                .allMatch(table -> table.contains("h=h0"));
        assertThat(cluster.rowsScanned()).isEqualTo(1_100 * 2);
    }

    /** The keys of the picked series are more than one request may name. */
    @Test
    void longKeysOfManyMeasurementsArePickedInSeveralRequests() {
        FakeCluster cluster = new FakeCluster(100, 2, 50).create("db");
        String label = ",label=" + "x".repeat(10_000);
        for (int row = 0; row < 50 * 3; row++) {
            cluster.write("db", "m" + row / 3 + ",h=h" + row % 3 + label + " f=" + row + " 1");
        }

        for (String select : List.of("f", "max(f)", "cumulative_sum(f)", "percentile(f, 99)")) {
            String statement = "SELECT " + select + " FROM /m/ GROUP BY * SLIMIT 2 SOFFSET 1";
            long before = cluster.rowsScanned();
            String picked = Answer.once(cluster, statement);
            assertThat(picked.lines().map(table -> table.split(" ")[1]))
                    .as(statement)
                    .hasSize(50 * 2)
                    .doesNotContain("h=h0");
            assertThat(cluster.rowsScanned() - before).as(statement).isEqualTo(50 * 2);
        }
    }

    @Test
    void moreGroupsThanAreHeldAtOnceArePickedInRangesOfMeasurements() {
        FakeCluster cluster = new FakeCluster(100, 1, 50).create("db");
        for (int row = 0; row < 5 * 4; row++) {
            cluster.write("db", "m" + row / 4 + ",h=h" + row % 4 + " f=" + row + " 1");
        }

        assertThat(
                        Answer.once(
                                        cluster,
                                        "SELECT f FROM /m/, m0 GROUP BY h SLIMIT 3000 SOFFSET 3")
                                .lines())
                .hasSize(5)
                .allMatch(table -> table.contains("h=h3"));
        assertThat(cluster.rowsScanned()).isEqualTo(5 + 1);
    }

    @Test
    void firstGroupsOfSeveralPagesTakeOnePass() {
        FakeCluster cluster = new FakeCluster(100, 1, 50).create("db");
        for (int row = 0; row < 400; row++) {
            cluster.write("db", "m" + row % 2 + ",h=h" + row + " f=1 1");
        }
        String statement = "SELECT f FROM /m/ GROUP BY h SLIMIT 20";

        assertThat(Answer.once(cluster, statement, Contexts.withShare(2 << 10)).lines())
                .hasSize(40);
        assertThat(cluster.passes()).isEqualTo(1);
    }

    @Test
    void aListedSliceHoldsOnlyItsOwnGroupsOfEachShard() {
        FakeCluster cluster = new FakeCluster(100, 1, 50).create("db");
        for (int row = 0; row < 60 * 100; row++) {
            cluster.write("db", "m,h=h" + row % 60 + " f=1 " + row / 60 * 100);
        }
        cluster.countInexactly();
        QueryMemory.Room room = QueryMemory.ofHeap().enter();
        AtomicLong peak = new AtomicLong();
        QueryContext context =
                new QueryContext(
                        "db",
                        null,
                        Answer.NOW,
                        new QueryLimits(0, Integer.MAX_VALUE, 0),
                        () -> peak.accumulateAndGet(room.own(), Math::max) < 0,
                        room,
                        note -> {});

        assertThat(Answer.of(cluster, "SELECT f FROM m GROUP BY h SLIMIT 1", context).lines())
                .hasSize(1);
        assertThat(peak).as("all groups would take 4 MB").hasValueLessThan(1L << 20);
    }

    private static void assertSlice(FakeCluster cluster, String clauses) {
        cluster.countInexactly();
        for (String select : List.of("sum(f) FROM m", "sum(f) FROM m, other", "f FROM /./")) {
            String statement = "SELECT " + select + " " + clauses;
            int passes = cluster.passes();
            String expected = Answer.of(cluster, statement, Contexts.countingSeries());
            assertThat(cluster.passes()).as("no groups are picked first").isEqualTo(passes);
            for (long share : new long[] {1, 2 << 10, 1 << 20}) {
                assertThat(Answer.of(cluster, statement, Contexts.withShare(share)))
                        .as("%s with a share of %d", statement, share)
                        .isEqualTo(expected);
            }
        }
    }
}
