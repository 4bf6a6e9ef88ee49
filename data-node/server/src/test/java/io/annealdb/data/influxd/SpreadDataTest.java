package io.annealdb.data.influxd;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.annealdb.data.node.RealCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Three nodes, each with a part of the data, answer random statements like one node that has all of
 * it, whichever of them is asked, and however little a query may hold at once.
 */
class SpreadDataTest {
    private static final int SEEDS = 6;
    private static final int STATEMENTS_OF_A_SEED = 25;

    @TempDir private Path dir;

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    @Tag("long")
    void aClusterAnswersLikeOneNodeWithAllData(int replication) throws Exception {
        List<String> differences = new ArrayList<>();
        try (RealCluster alone = new RealCluster(Files.createDirectory(dir.resolve("one")), 1);
                RealCluster three =
                        new RealCluster(Files.createDirectory(dir.resolve("three")), replication)) {
            alone.start(1);
            three.with("cluster.query-buffer-size", replication == 1 ? "0" : "4k")
                    .start(1, 2, 3)
                    .awaitCaughtUp();
            InfluxApi all = api(alone, 1);
            List<InfluxApi> parts = List.of(api(three, 1), api(three, 2), api(three, 3));
            for (int seed = 0; seed < SEEDS; seed++) {
                Random random = new Random(seed);
                RandomSchema schema = RandomSchema.draw(random);
                boolean tied = seed % 3 == 2;
                RandomPoints points = tied ? RandomPoints.tied(random) : RandomPoints.apart(random);
                String lines = String.join("\n", points.lines(schema));
                String database = "db" + seed;
                for (InfluxApi api : List.of(all, parts.get(seed % 3))) {
                    api.query("", "CREATE DATABASE " + database);
                    assertThat(api.write("consistency=all&db=" + database, lines))
                            .isEqualTo("204 ");
                }
                RandomStatements statements = new RandomStatements(random, schema);
                for (int n = 0; n < STATEMENTS_OF_A_SEED; n++) {
                    String statement = tied ? statements.rowsOfOneMeasurement() : statements.next();
                    if (replication > 1 && statement.contains(" INTO ")) {
                        continue; // written at consistency one: a read may come before the copy
                    }
                    JsonNode expected = all.query(database, statement);
                    JsonNode answer = parts.get(n % 3).query(database, statement);
                    boolean same =
                            tied
                                    ? expected.equals(answer)
                                    : AnswerComparison.same(statement, expected, answer);
                    if (!same) {
                        differences.add(
                                "seed %d: %s%n  one node: %s%n  three:    %s"
                                        .formatted(seed, statement, expected, answer));
                    }
                }
            }
        }
        assertThat(differences).isEmpty();
    }

    @Test
    @Tag("long")
    void answersThatAreReadInPartsAreLikeThoseReadAtOnce() throws Exception {
        try (RealCluster alone = new RealCluster(Files.createDirectory(dir.resolve("one")), 1);
                RealCluster two = new RealCluster(Files.createDirectory(dir.resolve("two")), 1)) {
            InfluxApi atOnce = api(alone.start(1), 1);
            InfluxApi inParts =
                    api(
                            two.with("cluster.query-buffer-size", "64k")
                                    .start(1, 2)
                                    .awaitCaughtUp(),
                            1);
            for (InfluxApi api : List.of(atOnce, inParts)) {
                api.query("", "CREATE DATABASE db WITH SHARD DURATION 1h");
                // On one node the numbers of pods differ in their high halves, too.
                String others = otherSeries(api == atOnce ? 1 << 16 : 1);
                for (String lines : List.of(podsThatComeAndGo(0), others, podsThatComeAndGo(1))) {
                    assertThat(api.write("consistency=all&precision=s&db=db", lines))
                            .isEqualTo("204 ");
                }
            }
            for (String statement :
                    List.of(
                            "SELECT * FROM m",
                            "SELECT pod, v FROM m WHERE v % 3 = 0 ORDER BY time DESC",
                            "SELECT * FROM m ORDER BY time DESC LIMIT 2500 OFFSET 3",
                            "SELECT * FROM m ORDER BY time DESC LIMIT 7",
                            "SELECT last(v), pod FROM m",
                            "SELECT first(v) FROM m",
                            "SELECT * FROM m WHERE v % 2 = 0 GROUP BY pod LIMIT 2",
                            "SELECT * FROM m GROUP BY zone",
                            "SELECT * FROM m GROUP BY pod LIMIT 2",
                            "SELECT * FROM m GROUP BY pod SLIMIT 3 SOFFSET 700",
                            "SELECT difference(v) FROM m GROUP BY zone",
                            "SELECT max(v), pod FROM m GROUP BY zone, time(10m) fill(none)",
                            "SELECT sum(v), median(v) FROM m GROUP BY pod",
                            "SELECT count(v) FROM m WHERE v > 100 GROUP BY zone",
                            "SELECT max(v), mean(v), first(v), spread(v) FROM m GROUP BY pod",
                            "SELECT min(v) FROM m GROUP BY zone",
                            "SELECT * FROM (SELECT v FROM m GROUP BY pod) WHERE v < 900",
                            "SELECT * FROM m WHERE v % 97 = 5 ORDER BY time DESC LIMIT 9",
                            "SELECT percentile(v, 95), median(v) FROM m",
                            "SELECT count(distinct(v)) FROM m GROUP BY zone",
                            "SELECT distinct(v) FROM m WHERE v < 20",
                            "SELECT last(x) FROM (SELECT sqrt(900 - v) AS x FROM m) GROUP BY zone",
                            "SELECT count(distinct(pod)) FROM (SELECT v, pod FROM m) WHERE v > 9",
                            "SHOW SERIES FROM m")) {
                JsonNode expected = atOnce.query("db", statement);
                assertThat(expected.at("/results/0/series")).as(statement).isNotEmpty();
                assertThat(expected.equals(inParts.query("db", statement))).as(statement).isTrue();
            }
        }
    }

    @Test
    void lastShowsAFieldThatAnOldShardHasGotSinceItWasAskedBefore() throws Exception {
        try (RealCluster two = new RealCluster(dir, 1)) {
            InfluxApi api = api(two.start(1, 2).awaitCaughtUp(), 1);
            api.query("", "CREATE DATABASE db WITH SHARD DURATION 1h");
            String write = "consistency=all&precision=h&db=db";
            assertThat(api.write(write, "m v=0 0\nm v=1 1\nm v=2 2\nm v=3 3")).isEqualTo("204 ");
            String values = "/results/0/series/0/values/0";
            assertThat(api.query("db", "SELECT last(*) FROM m").at(values)).hasSize(2);
            assertThat(api.write(write, "m w=7 0")).isEqualTo("204 ");
            assertThat(api.query("db", "SELECT last(*) FROM m").at(values)).hasToString("[0,3,7]");
        }
    }

    private static String otherSeries(int count) {
        return IntStream.range(0, count)
                .mapToObj(series -> "other,s=" + series + " v=1i 0")
                .collect(Collectors.joining("\n"));
    }

    /**
     * Four hours, in each more pods than a short read takes; a value is the number of its pod.
     *
     * @param parity of the pods' numbers
     */
    private static String podsThatComeAndGo(int parity) {
        StringBuilder lines = new StringBuilder();
        for (int second = 0; second < 4 * 3_600; second += 2) {
            int pod = second / 8 + second * 37 % 601;
            if (pod % 2 == parity) {
                lines.append(
                        "m,pod=p" + pod + ",zone=z" + pod % 3 + " v=" + pod + "i " + second + "\n");
            }
        }
        return lines.toString();
    }

    private static InfluxApi api(RealCluster cluster, int node) {
        return new InfluxApi(cluster.node(node).httpAddress().getPort());
    }
}
