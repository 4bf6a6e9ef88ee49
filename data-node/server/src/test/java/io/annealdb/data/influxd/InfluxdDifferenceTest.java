package io.annealdb.data.influxd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.annealdb.data.node.RealCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.io.TempDir;

class InfluxdDifferenceTest {
    private static final int STATEMENTS_OF_A_SEED = 25;
    private static final int SHOWN_MAX = 1_000;

    @TempDir static Path dir;
    private static Influxd influxd;
    private static RealCluster cluster;
    private static InfluxApi theirs;
    private static InfluxApi ours;

    @BeforeAll
    static void start() throws Exception {
        assumeTrue(
                Influxd.installed(),
                "Debian's influxdb is not installed: nothing is compared with a real influxd");
        influxd = Influxd.start(Files.createDirectory(dir.resolve("influxd")));
        cluster = new RealCluster(dir, 1).start(1);
        theirs = influxd.api();
        ours = new InfluxApi(cluster.node(1).httpAddress().getPort());
    }

    @AfterAll
    static void stop() throws IOException {
        if (influxd != null) {
            influxd.close();
        }
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    void statementsAnswerAsInfluxdDoes() throws Exception {
        compare(0, 12, RandomPoints::apart, RandomStatements::next);
    }

    @Test
    @Tag("campaign")
    void fiveThousandStatementsAnswerAsInfluxdDoes() throws Exception {
        compare(Long.getLong("seed", 1_000), 200, RandomPoints::apart, RandomStatements::next);
    }

    @Test
    void rowsOfOneTimeStandAsInInfluxd() throws Exception {
        compare(0, 6, RandomPoints::tied, RandomStatements::rowsOfOneMeasurement);
    }

    @Test
    void subqueriesLookBackAsFarAsInInfluxd() throws Exception {
        RandomRates rates = new RandomRates(new Random(1));
        writeToBoth("rates", rates.lines());
        for (int n = 0; n < 150; n++) {
            assertSameText("rates", rates.next());
        }
    }

    /** On other processors Go fuses multiplications with additions. */
    @Test
    @EnabledOnOs(architectures = {"amd64", "x86_64"})
    void transformationsHaveInfluxdsLastDigit() throws Exception {
        Random random = new Random(1);
        writeToBoth(
                "digits",
                IntStream.range(0, 100)
                        .mapToObj(row -> "m v=" + random.nextDouble(100) + " " + 7 * row)
                        .collect(Collectors.joining("\n")));
        assertSameText("digits", "SELECT derivative(v, 1m), cumulative_sum(v) FROM m");
        for (String function :
                List.of(
                        "moving_average",
                        "exponential_moving_average",
                        "double_exponential_moving_average",
                        "triple_exponential_moving_average",
                        "triple_exponential_derivative",
                        "relative_strength_index",
                        "chande_momentum_oscillator",
                        "kaufmans_efficiency_ratio",
                        "kaufmans_adaptive_moving_average")) {
            assertSameText("digits", "SELECT " + function + "(v, 5) FROM m");
        }
    }

    private static void writeToBoth(String database, String linesInSeconds) throws IOException {
        for (InfluxApi api : List.of(theirs, ours)) {
            api.query("", "CREATE DATABASE " + database);
            assertThat(api.write("precision=s&db=" + database, linesInSeconds)).isEqualTo("204 ");
        }
    }

    private static void assertSameText(String database, String statement) throws IOException {
        assertThat(ours.query(database, statement).toString())
                .as(statement)
                .contains("values")
                .isEqualTo(theirs.query(database, statement).toString());
    }

    @Test
    void linesAreTakenAndRefusedAsInfluxdDoes() throws Exception {
        compareLines(0, 20);
    }

    private static void compareLines(long firstSeed, int seeds) throws Exception {
        List<String> differences = new ArrayList<>();
        for (long seed = firstSeed; seed < firstSeed + seeds; seed++) {
            RandomLines lines = new RandomLines(new Random(seed));
            String database = "lines" + seed;
            theirs.query("", "CREATE DATABASE " + database);
            ours.query("", "CREATE DATABASE " + database);
            for (int n = 0; n < STATEMENTS_OF_A_SEED; n++) {
                String parameters = "db=" + database + "&precision=" + lines.precision();
                String body = lines.next();
                String expected = theirs.write(parameters, body);
                String reply = ours.write(parameters, body);
                if (!reply.equals(expected)) {
                    differences.add(
                            "seed %d: %s%n%s%n  influxd: %s  ours:    %s"
                                    .formatted(seed, parameters, body, expected, reply));
                }
            }
            String stored =
                    "SELECT f, i, s, b::boolean, \"f x\" FROM /.*/ WHERE time < '2000-01-01'"
                            + " GROUP BY a, \"a=x\"";
            String difference = difference(database, stored);
            if (difference != null) {
                differences.add("seed " + seed + ": " + difference);
            }
        }
        assertThat(differences).isEmpty();
    }

    private static void compare(
            long firstSeed,
            int seeds,
            Function<Random, RandomPoints> points,
            Function<RandomStatements, String> next)
            throws Exception {
        List<String> differences = new ArrayList<>();
        for (long seed = firstSeed; seed < firstSeed + seeds; seed++) {
            Random random = new Random(seed);
            RandomSchema schema = RandomSchema.draw(random);
            String lines = String.join("\n", points.apply(random).lines(schema));
            String database = "db" + seed;
            for (InfluxApi api : List.of(theirs, ours)) {
                api.query("", "CREATE DATABASE " + database);
                assertThat(api.write("db=" + database, lines)).isEqualTo("204 ");
            }
            RandomStatements statements = new RandomStatements(random, schema);
            for (int n = 0; n < STATEMENTS_OF_A_SEED; n++) {
                String difference = difference(database, next.apply(statements));
                if (difference != null) {
                    differences.add("seed " + seed + ": " + difference);
                }
            }
            for (InfluxApi api : List.of(theirs, ours)) {
                api.query("", "DROP DATABASE " + database);
            }
        }
        assertThat(differences).isEmpty();
    }

    /** Null if both answer alike. */
    private static String difference(String database, String statement) throws IOException {
        JsonNode expected = theirs.query(database, statement);
        JsonNode answer = ours.query(database, statement);
        boolean alike =
                OldAnswers.excuse(statement, expected, answer)
                        || AnswerComparison.same(statement, expected, answer);
        return alike
                ? null
                : "%s%n  influxd: %s%n  ours:    %s"
                        .formatted(statement, cut(expected), cut(answer));
    }

    private static String cut(JsonNode answer) {
        String text = answer.toString();
        return text.length() > SHOWN_MAX ? text.substring(0, SHOWN_MAX) + "…" : text;
    }
}
