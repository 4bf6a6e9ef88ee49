package io.annealdb.data.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.NodeId;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A short statement over many shards costs one exchange with each peer. */
class PeersAreAskedOnceTest {
    private static final long WEEK = 7L * 24 * 3600 * 1_000_000_000;

    private TestCluster cluster;

    @BeforeEach
    void start() throws Exception {
        cluster = new TestCluster();
        cluster.run("CREATE DATABASE db");
    }

    private FakeCopy copy(NodeId node) {
        return cluster.copies.get(node);
    }

    private void manyShards() throws Exception {
        for (int week = 0; week < 12; week++) {
            cluster.group("db", week * 7 * 86_400_000_000_000L);
        }
        cluster.copies.values().forEach(copy -> copy.point("m", 5, 1));
    }

    @Test
    void aPeerIsAskedOnceWhatAllItsShardsHold() throws Exception {
        manyShards();
        assertThat(cluster.run("SHOW MEASUREMENTS")).containsExactly("[m]");
        assertThat(cluster.exchanges)
                .as("node 1 has most of them itself")
                .containsExactlyInAnyOrder(new NodeId(2), new NodeId(3));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT v FROM m",
                "SELECT * FROM m",
                "SELECT sum(v) FROM m",
                "SELECT cumulative_sum(v) FROM m"
            })
    void aShortSelectOverManyShardsAsksEachPeerOnce(String statement) throws Exception {
        for (int week = 0; week < 60; week++) {
            cluster.group("db", week * WEEK);
        }
        cluster.copies.values().forEach(copy -> copy.point("m", 5, 1));
        List<String> first = cluster.run(statement);
        cluster.exchanges.clear();
        cluster.copies.values().forEach(copy -> copy.calls = 0);
        assertThat(cluster.run(statement)).isNotEmpty().isEqualTo(first);
        assertThat(cluster.exchanges).containsExactlyInAnyOrder(new NodeId(2), new NodeId(3));
        assertThat(cluster.copies.values().stream().mapToInt(copy -> copy.calls).sum())
                .as("one look at each shard")
                .isEqualTo(cluster.image().shards().size());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT mean(v) FROM m",
                "SELECT last(v) FROM m GROUP BY host",
                "SELECT v FROM m GROUP BY host ORDER BY time DESC LIMIT 1"
            })
    void aSelectOfAThousandHostsLooksAtEachShardOnce(String statement) throws Exception {
        for (int week = 0; week < 3; week++) {
            cluster.group("db", week * WEEK);
        }
        for (FakeCopy copy : cluster.copies.values()) {
            IntStream.range(0, 1_000).forEach(host -> copy.point("m,host=h" + host, 5, 1));
        }
        List<String> first = cluster.run(statement);
        cluster.copies.values().forEach(copy -> copy.calls = 0);
        assertThat(cluster.run(statement)).isNotEmpty().isEqualTo(first);
        assertThat(cluster.copies.values().stream().mapToInt(copy -> copy.calls).sum())
                .isEqualTo(cluster.image().shards().size());
    }

    @Test
    void theNewestRowsAreAskedOfTheNewestShardsFirst() throws Exception {
        manyShards();
        cluster.run("SELECT v FROM m GROUP BY host ORDER BY time DESC LIMIT 1");
        assertThat(copy(new NodeId(1)).limitedAcross)
                .hasSizeGreaterThan(2)
                .map(shard -> -shard.value())
                .isSorted();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT first(v) FROM m WHERE time >= %d",
                "SELECT * FROM m WHERE time >= %d LIMIT 1"
            })
    void aSelectThatEndsEarlyAsksEachPeerOnce(String statement) throws Exception {
        for (int week = 0; week < 20; week++) {
            long time = week * WEEK;
            cluster.group("db", time);
            cluster.copies.values().forEach(copy -> copy.point("m", time, 1));
        }
        for (int week = 0; week < 3; week++) { // the first shard is on each node in turn
            List<String> first = cluster.run(statement.formatted(week * WEEK));
            cluster.exchanges.clear();
            cluster.copies.values().forEach(copy -> copy.calls = 0);
            assertThat(cluster.run(statement.formatted(week * WEEK))).hasSize(1).isEqualTo(first);
            assertThat(cluster.copies.values().stream().mapToInt(copy -> copy.calls).sum())
                    .as("one look at each shard")
                    .isEqualTo(20 - week);
            assertThat(cluster.exchanges).containsExactlyInAnyOrder(new NodeId(2), new NodeId(3));
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "SELECT sum(v) FROM m, n, o, p | 2",
                "SELECT v FROM m, n, o, p | 2",
                "SHOW FIELD KEYS FROM m, n, o, p | 1",
                "SHOW TAG KEYS FROM m, n, o, p | 1",
                "SHOW SERIES FROM m, n, o, p | 1",
                "SHOW MEASUREMENTS WHERE host = 'm' OR (host =~ /n/ OR host = 'p') | 1"
            })
    void aListIsNotAskedForNameByName(String statement, int exchanges) throws Exception {
        manyShards();
        for (String name : List.of("m", "n", "p", "unlisted")) {
            cluster.copies.values().forEach(copy -> copy.point(name + ",host=" + name, 5, 1));
        }
        assertThat(cluster.run(statement)).hasSizeGreaterThanOrEqualTo(3);
        assertThat(cluster.exchanges).filteredOn(new NodeId(2)::equals).hasSize(exchanges);
    }

    @Test
    void valuesTooManyToBeHeldByGroupAreFetchedOnceAllTheSame() throws Exception {
        manyShards();
        for (FakeCopy copy : cluster.copies.values()) {
            copy.runRows = 1_000;
            for (int time = 0; time < 8_000; time++) {
                copy.point("m,host=a", time, 1);
            }
        }
        String statement = "SELECT difference(v) FROM m WHERE host = 'a' GROUP BY host LIMIT 1";
        cluster.run(statement);
        cluster.copies.values().forEach(copy -> copy.calls = 0);
        assertThat(cluster.run(statement)).containsExactly("[1, 0.0]");
        assertThat(cluster.copies.values().stream().mapToInt(copy -> copy.calls).sum())
                .as("one look at each shard")
                .isEqualTo(cluster.image().shards().size());
    }

    @Test
    void aTagThatIsNewSinceTheLastQueryIsShown() throws Exception {
        manyShards();
        assertThat(cluster.run("SELECT * FROM m")).contains("[5, 1.0]");
        copy(new NodeId(2)).point("m,host=a", 6, 2);
        copy(new NodeId(3)).point("m,host=a", 6, 2);
        assertThat(cluster.run("SELECT * FROM m")).contains("[5, null, 1.0]", "[6, a, 2.0]");
    }

    @Test
    void aTagThatIsNewIsShownAlsoWhereALimitEndsTheReadEarly() throws Exception {
        manyShards();
        assertThat(cluster.run("SELECT * FROM m LIMIT 1")).containsExactly("[5, 1.0]");
        copy(new NodeId(3)).point("m,host=a", 6, 2);
        assertThat(cluster.run("SELECT * FROM m LIMIT 1")).containsExactly("[5, null, 1.0]");
    }

    @Test
    void aMeasurementThatIsNewSinceTheLastQueryIsRead() throws Exception {
        manyShards();
        assertThat(cluster.run("SELECT v FROM n")).isEmpty();
        cluster.copies.values().forEach(copy -> copy.point("n", 6, 2));
        assertThat(cluster.run("SELECT v FROM n")).contains("[6, 2.0]");
    }

    @Test
    void onePeerThatDoesNotAnswerIsReplacedWithoutAskingAllAgain() throws Exception {
        manyShards();
        FakeCopy away = copy(new NodeId(2));
        away.unreachable = true;
        assertThat(cluster.run("SHOW MEASUREMENTS")).containsExactly("[m]");
        assertThat(away.calls).isEqualTo(1);
        assertThat(cluster.exchanges).hasSizeLessThanOrEqualTo(3);
    }

    @Test
    void namesAreCheckedWhileRowsAreRead() throws Exception {
        List<String> first = askedOnceByShortCalls("SELECT * FROM /m/");

        assertThat(cluster.run("SELECT * FROM /m/")).isNotEmpty().isEqualTo(first);

        assertThat(cluster.shortCalls)
                .as("fields, tags and rows of two peers")
                .hasSize(12)
                .map(event -> event.startsWith("received"))
                .isSorted();
    }

    @Test
    void aSilentPeerIsWaitedForOnceThoughItWasAskedSeveralThings() throws Exception {
        List<String> first = askedOnceByShortCalls("SELECT * FROM /m/");
        copy(new NodeId(2)).unreachable = true;

        assertThat(cluster.run("SELECT * FROM /m/")).isEqualTo(first);

        assertThat(cluster.shortCalls).containsOnlyOnce("received from 2");
    }

    private List<String> askedOnceByShortCalls(String statement) throws Exception {
        manyShards();
        cluster.takesShortCalls = true;
        List<String> first = cluster.run(statement);
        cluster.shortCalls.clear();
        return first;
    }
}
