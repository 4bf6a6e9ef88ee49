package io.annealdb.data.influxd;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.Lists;
import io.annealdb.data.node.RealCluster;
import io.annealdb.storage.Shard;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Statements for which shards decode few strings answer as all rows together say. The lines of a
 * log lie in files and caches of two nodes, and many have the same time.
 */
class LogLinesTest {
    private static final long HOUR = 3_600_000_000_000L;

    @TempDir private static Path dir;
    private static RealCluster cluster;
    private static InfluxApi api;

    @BeforeAll
    static void write() throws Exception {
        cluster = new RealCluster(dir, 1).start(1, 2);
        api = new InfluxApi(cluster.node(1).httpAddress().getPort());
        api.query("", "CREATE DATABASE d WITH SHARD DURATION 1h");
        Random random = new Random(1);
        for (int batch = 0; batch < 2; batch++) {
            for (int node = 1; node <= 2; node++) {
                for (Shard shard : cluster.copies(node)) {
                    shard.flush();
                }
            }
            StringBuilder lines = new StringBuilder();
            for (int line = 0; line < 3_000; line++) {
                int host = random.nextInt(300);
                lines.append("log,app=a%d,host=h%d ".formatted(host % 3, host))
                        .append(
                                random.nextInt(4) > 0
                                        ? "message=\"m%d\",".formatted(random.nextInt(999))
                                        : "")
                        .append("level=\"%s\",".formatted(random.nextInt(5) > 0 ? "info" : "error"))
                        .append(
                                "pid=%di %d\n"
                                        .formatted(line, random.nextInt(3 * 120) * HOUR / 120));
            }
            assertThat(api.write("db=d", lines.toString())).isEqualTo("204 ");
        }
    }

    @AfterAll
    static void stop() throws Exception {
        cluster.close();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    SELECT message FROM log ORDER BY time DESC                                  |   7 |     0
                    SELECT * FROM log WHERE time > 70m                                          | 300 |     0
                    SELECT pid, host FROM log ORDER BY time DESC                                |  20 |   400
                    SELECT message, pid FROM log WHERE level = 'error' AND time < 170m ORDER BY time DESC | 30 | 5
                    SELECT message FROM log GROUP BY app ORDER BY time DESC                     |   1 |     0
                    SELECT pid FROM log WHERE message =~ /m1/ GROUP BY app                      |  25 |     0
                    SELECT pid FROM log GROUP BY app ORDER BY time DESC                         |  10 |   900
                    """)
    void aLimitGivesTheFirstRowsOfEachGroup(String statement, int limit, int offset)
            throws IOException {
        assertThat(groups("%s LIMIT %d OFFSET %d".formatted(statement, limit, offset)))
                .isEqualTo(
                        Lists.transform(
                                groups(statement), rows -> rows.subList(offset, offset + limit)));
    }

    /** Beside a call that is no selector of an edge, all rows are read. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    last(message)              | FROM log
                    first(message)             | FROM log WHERE time > 10m GROUP BY app
                    last(message), last(level) | FROM log GROUP BY app
                    last(message)              | FROM log WHERE level = 'error' GROUP BY app
                    last(message)              | FROM log WHERE time < 100m GROUP BY app
                    first(pid)                 | FROM log WHERE level = 'error'
                    count(message), count(pid) | FROM log WHERE time >= 0 AND time < 3h GROUP BY time(7m), app
                    count(message)             | FROM log WHERE level = 'error' AND pid > 9 GROUP BY app
                    count(message)             | FROM log WHERE message =~ /m1/
                    """)
    void callsThatSkipValuesGiveWhatTheyGiveOfAllValues(String calls, String rest)
            throws IOException {
        List<List<JsonNode>> alone = groups("SELECT %s %s".formatted(calls, rest));
        List<List<JsonNode>> beside =
                groups("SELECT %s, mode(message), mode(pid) %s".formatted(calls, rest));

        int columns = calls.split(",").length;
        assertThat(values(alone, columns)).isEqualTo(values(beside, columns));
    }

    /** Without times, which are those of the point only where a selector stands alone. */
    private static List<JsonNode> values(List<List<JsonNode>> groups, int columns) {
        List<JsonNode> values = new ArrayList<>();
        for (List<JsonNode> rows : groups) {
            for (JsonNode row : rows) {
                values.addAll(Lists.newArrayList(row).subList(1, 1 + columns));
            }
        }
        return values;
    }

    private static List<List<JsonNode>> groups(String statement) throws IOException {
        List<List<JsonNode>> groups = new ArrayList<>();
        JsonNode answer = api.query("d", statement);
        answer.at("/results/0/series")
                .forEach(series -> groups.add(Lists.newArrayList(series.get("values"))));
        assertThat(groups).as(() -> statement + ": " + answer).isNotEmpty();
        return groups;
    }
}
