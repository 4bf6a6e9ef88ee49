package io.annealdb.data.node;

import static io.annealdb.data.node.RealCluster.T0;
import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.data.write.Consistency;
import io.annealdb.data.write.WriteOutcome;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Aggregates are computed where the rows lie, and only partial results travel: over real gRPC the
 * answer is the same through each node, though each has other rows.
 */
class RemoteAggregatesTest {
    private static final String PORTABLE =
            "count(v), sum(v), mean(v), min(v), max(v), first(v), last(v), spread(v), stddev(v)";
    private static final String BY_TIME = " FROM m WHERE time >= 0 GROUP BY time(7s), h fill(none)";

    @TempDir private Path root;
    private RealCluster cluster;

    /** Half of the series are on each node. */
    @BeforeEach
    void twoNodesOneCopy() throws Exception {
        cluster = new RealCluster(root, 1);
        cluster.start(1, 2);
        cluster.createDatabase("db");
        Random random = new Random(5);
        String[] lines = new String[600];
        for (int i = 0; i < lines.length; i++) {
            String field = i % 7 == 0 ? "other=1i" : "v=" + random.nextInt(1000) / 8.0;
            lines[i] = "m,h=" + i % 20 + " " + field + " " + (T0 + i * 100_000_000L);
        }
        assertThat(cluster.write(1, Consistency.ALL, lines))
                .isEqualTo(new WriteOutcome.Written(List.of(), 0));
        for (int node = 1; node <= 2; node++) {
            assertThat(cluster.parts(node).calls().status().getShards(0).getRows()).isPositive();
        }
    }

    @AfterEach
    void close() throws IOException {
        cluster.close();
    }

    private String ask(int node, String statement) throws IOException, InterruptedException {
        InetSocketAddress address = cluster.node(node).httpAddress();
        String query = URLEncoder.encode(statement, StandardCharsets.UTF_8);
        URI uri = URI.create("http://127.0.0.1:" + address.getPort() + "/query?db=db&q=" + query);
        return HttpClient.newHttpClient()
                .send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString())
                .body();
    }

    @Test
    void eachNodeGivesTheSameAnswer() throws Exception {
        cluster.awaitCaughtUp();
        String statement = "SELECT " + PORTABLE + BY_TIME;
        String answer = ask(1, statement);
        assertThat(answer).contains("\"h\":\"17\"").doesNotContain("error");
        assertThat(ask(2, statement)).isEqualTo(answer);
    }

    /** So many series are read without their keys; postings give the tags that are named. */
    @Test
    void aConditionOnTagsOrFieldsHoldsAmongManySeries() throws Exception {
        String[] lines = new String[10_000];
        for (int i = 0; i < lines.length; i++) {
            lines[i] = "n,dc=%d,pod=%d,rack=%d v=%di %d".formatted(i % 2, i, i % 5, i, T0);
        }
        cluster.write(1, Consistency.ALL, lines);
        cluster.awaitCaughtUp();
        String where = " FROM n WHERE rack = '3' OR v < 10";

        assertThat(ask(1, "SELECT count(v)" + where + " GROUP BY dc"))
                .containsSubsequence("\"0\"", ",1004]", "\"1\"", ",1004]");
        assertThat(ask(1, "SELECT max(v)" + where + " GROUP BY rack SLIMIT 4"))
                .containsSubsequence(",5]", ",6]", ",7]", ",9998]");
        assertThat(ask(1, "SELECT count(v) FROM n WHERE dc = rack")).contains(",2000]");
    }

    /** The range cuts the first block, whose last row is merged together with the next block. */
    @Test
    void theFloatsOfOneSeriesAreAddedInOrderOfTime() throws Exception {
        cluster.write(
                1,
                Consistency.ALL,
                "n v=5,w=0 " + T0,
                "n v=1e16,w=0 " + (T0 + 1),
                "n v=1 " + (T0 + 2),
                "n v=1 " + (T0 + 3));
        for (int node = 1; node <= 2; node++) {
            cluster.copies(node).get(0).flush();
        }
        cluster.awaitCaughtUp();

        for (String condition : List.of("", " AND v > 0")) {
            assertThat(ask(1, "SELECT sum(v) FROM n WHERE time > " + T0 + condition))
                    .contains(",10000000000000000]");
        }
    }

    @Test
    void theRowsStayWhereTheyAre() throws Exception {
        cluster.awaitCaughtUp();
        String plan = ask(1, "EXPLAIN ANALYZE SELECT " + PORTABLE + BY_TIME);
        assertThat(plan.split("aggregated_there: 1", -1)).as(plan).hasSize(3);
    }
}
