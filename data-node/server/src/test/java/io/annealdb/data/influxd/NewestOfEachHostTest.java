package io.annealdb.data.influxd;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.ImmutableList;
import io.annealdb.data.node.RealCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Shards leave out series that others of their node have answered. The answer is that of a
 * statement which reads them all, though hosts and fields come and go.
 */
class NewestOfEachHostTest {
    private static final int HOSTS = 900;
    private static final int HOURS = 10;

    @TempDir private Path dir;

    @Test
    @Tag("long")
    void theAnswerIsThatOfAllRows() throws Exception {
        try (RealCluster two = new RealCluster(dir, 1)) {
            InfluxApi api =
                    new InfluxApi(two.start(1, 2).awaitCaughtUp().node(1).httpAddress().getPort());
            api.query("", "CREATE DATABASE db WITH SHARD DURATION 1h");
            assertThat(api.write("consistency=all&precision=s&db=db", lines())).isEqualTo("204 ");
            api.query("db", "DELETE FROM m WHERE zone = 'z1' AND time >= 8h");

            for (String select :
                    List.of("last(a)", "last(b), a", "last(*)", "first(*)", "first(c)")) {
                for (String condition : List.of("", "WHERE a > 60", "WHERE b > 0 OR c = true")) {
                    assertEqualToSubquery(api, select, condition, "host");
                    assertEqualToSubquery(api, select, condition, "zone");
                }
            }
            for (String statement :
                    List.of(
                            "SELECT * FROM m GROUP BY host ORDER BY time DESC",
                            "SELECT b FROM m GROUP BY host",
                            "SELECT a FROM m WHERE a > 40 GROUP BY host ORDER BY time DESC")) {
                assertFirstRows(series(api, statement + " LIMIT 2"), series(api, statement));
            }
        }
    }

    /** A subquery reads all rows. */
    private static void assertEqualToSubquery(
            InfluxApi api, String select, String condition, String tag) throws Exception {
        String statement = "SELECT " + select + " FROM %s " + condition + " GROUP BY " + tag;
        assertThat(series(api, statement.formatted("m")))
                .as(statement)
                .isEqualTo(series(api, statement.formatted("(SELECT * FROM m GROUP BY *)")));
    }

    private static void assertFirstRows(JsonNode limited, JsonNode all) {
        assertThat(limited).hasSameSizeAs(all);
        for (int group = 0; group < all.size(); group++) {
            List<JsonNode> rows = ImmutableList.copyOf(all.get(group).get("values"));
            assertThat(limited.get(group).get("values"))
                    .containsExactlyElementsOf(rows.subList(0, Math.min(2, rows.size())));
        }
    }

    private static JsonNode series(InfluxApi api, String statement) throws Exception {
        JsonNode series = api.query("db", statement).at("/results/0/series");
        assertThat(series).as(statement).isNotEmpty();
        return series;
    }

    /** No two rows have the same time; the field c is in some of the hours. */
    private static String lines() {
        Random random = new Random(3);
        StringBuilder lines = new StringBuilder();
        for (int second = 0; second < HOURS * 3_600; second++) {
            int host = second % HOSTS;
            int hour = second / 3_600;
            if (hour >= host % 3 && hour < HOURS - host % 5 && random.nextInt(3) > 0) {
                int kind = random.nextInt(4);
                lines.append("m,host=h" + host + ",zone=z" + host % 7 + " ")
                        .append(kind == 0 ? "b=" : "a=")
                        .append(random.nextInt(100))
                        .append(kind == 1 ? ",b=" + second : "")
                        .append(hour % 4 == 1 && kind > 1 ? ",c=true " : " ")
                        .append(second + "\n");
            }
        }
        return lines.toString();
    }
}
