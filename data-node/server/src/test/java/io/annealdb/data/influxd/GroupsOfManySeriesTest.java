package io.annealdb.data.influxd;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.math.DoubleMath;
import io.annealdb.data.node.RealCluster;
import io.annealdb.storage.Shard;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Aggregates read thousands of series without their keys, and in another order. That changes no
 * answer, also among many equal times and values; a mean of floats may differ in its last digits,
 * which depend on the order. Statements that need keys are among them, and must go on reading them.
 */
@Tag("long")
class GroupsOfManySeriesTest {
    private static final int PODS = 12_000;
    private static final List<String> CALLS =
            List.of(
                    "count(f), sum(f), spread(i), mean(i)",
                    "max(i)",
                    "min(f), pod",
                    "first(s)",
                    "last(i), last(f)",
                    "last(f), pod",
                    "median(f), mode(i), mode(s), percentile(i, 90)",
                    "percentile(f, 50)",
                    "distinct(i)",
                    "count(distinct(s))",
                    "top(i, 3)",
                    "bottom(f, app, 2)");
    private static final List<String> SOURCES =
            List.of(
                    "m WHERE time >= 0",
                    "/./ WHERE time >= 0 AND app != 'a1'",
                    "m WHERE time >= 10s AND i > 2",
                    "m WHERE time >= 0 AND (i > 2 OR app = 'a0')");
    private static final List<String> GROUPS =
            List.of("", " GROUP BY zone", " GROUP BY time(20s), app, zone ORDER BY time DESC");

    /** All rows meet it. */
    private static final String NEEDS_KEYS = "WHERE (i >= 0 OR pod = 'none') AND";

    private static final Comparator<JsonNode> BUT_FOR_ROUNDING =
            (one, other) ->
                    one.isNumber() && other.isNumber()
                            ? DoubleMath.fuzzyCompare(one.doubleValue(), other.doubleValue(), 1e-12)
                            : one.toString().compareTo(other.toString());

    @TempDir private Path dir;

    @ParameterizedTest
    @CsvSource({"0, 4", "4k, 1"})
    void answersAreThoseOfAScanByKeys(String queryBuffer, int sources) throws Exception {
        try (RealCluster cluster = new RealCluster(dir, 1)) {
            cluster.with("cluster.query-buffer-size", queryBuffer).start(1);
            InfluxApi api = new InfluxApi(cluster.node(1).httpAddress().getPort());
            api.query("", "CREATE DATABASE d");
            for (int round = 0; round < 3; round++) {
                for (Shard shard : cluster.copies(1)) {
                    shard.flush();
                }
                write(api, round);
            }

            for (String statement : statements(SOURCES.subList(0, sources))) {
                JsonNode byKeys = api.query("d", statement.replace("WHERE", NEEDS_KEYS));
                assertThat(byKeys.findValue("values")).as(statement).isNotNull();
                assertThat(api.query("d", statement)).as(statement).isEqualTo(byKeys);
            }
            for (String groups : GROUPS) {
                String means = "SELECT mean(f) FROM m WHERE time >= 0 AND time < 80s" + groups;
                JsonNode byKeys = api.query("d", means.replace("WHERE", NEEDS_KEYS));
                assertThat(api.query("d", means).equals(BUT_FOR_ROUNDING, byKeys))
                        .as(means)
                        .isTrue();
            }
        }
    }

    /** A pod has one or two rows, in one or two rounds; sums of its floats are exact. */
    private static void write(InfluxApi api, int round) throws IOException {
        Random random = new Random(round);
        StringBuilder lines = new StringBuilder();
        for (int pod = round * PODS / 4; pod < (round + 2) * PODS / 4; pod++) {
            lines.append(pod % 9 == 0 ? "n" : "m").append(",app=a").append(pod % 4);
            lines.append(",pod=").append(Integer.toHexString(pod * 0x9E3779B1));
            lines.append(pod % 13 == 0 ? "" : ",zone=z" + pod % 5);
            lines.append(
                    " f=%d.5,i=%di,s=\"%d\" %d000000000\n"
                            .formatted(
                                    random.nextInt(9),
                                    random.nextInt(9),
                                    random.nextInt(9),
                                    10 * (1 + round + 3 * random.nextInt(2))));
        }
        assertThat(api.write("db=d", lines.toString())).isEqualTo("204 ");
    }

    private static List<String> statements(List<String> sources) {
        List<String> statements = new ArrayList<>();
        for (String calls : CALLS) {
            for (String source : sources) {
                for (String groups : GROUPS) {
                    statements.add(
                            "SELECT %s FROM %s AND time < 80s%s".formatted(calls, source, groups));
                }
            }
        }
        return statements;
    }
}
