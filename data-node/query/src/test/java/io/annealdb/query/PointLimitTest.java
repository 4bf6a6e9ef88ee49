package io.annealdb.query;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * {@code max-select-point} counts each stored row that meets the condition once, and changes
 * neither an answer nor what shards are asked.
 */
class PointLimitTest {
    private static final int HOSTS = 150;

    @TempDir Path folder;

    /** 40 rows of each host in four shard groups; a fourth of them has {@code i = 0}. */
    private static FakeCluster cluster() {
        FakeCluster cluster = new FakeCluster(100, 2, 20).create("db");
        for (int row = 0; row < 40 * HOSTS; row++) {
            int step = row / HOSTS;
            cluster.write(
                    "db",
                    "m,h=h%d f=%d.5,i=%di %d".formatted(row % HOSTS, row, step % 4, step * 10));
        }
        return cluster.keepingNames(1 << 20);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    6000 | SELECT mean(f), max(i) FROM m
                    1500 | SELECT median(f) FROM m WHERE i = 0 GROUP BY h
                    3000 | SELECT count(f) FROM m WHERE time < 200 GROUP BY time(50ns)
                    6000 | SELECT top(f, 3), h FROM m
                    6000 | SELECT max(x) FROM (SELECT f + i AS x FROM m)
                    6000 | SELECT max(x) FROM (SELECT sample(f, 99) AS x FROM m GROUP BY h)
                    1500 | SELECT max(x) FROM (SELECT difference(i) AS x FROM m GROUP BY *) WHERE time < 100
                    6000 | SELECT f FROM m
                    6000 | SELECT f FROM m GROUP BY h
                    1500 | SELECT f FROM m WHERE i = 0
                    6000 | SELECT derivative(f) FROM m GROUP BY h
                    """)
    @Tag("long")
    void aStatementMayReadJustSoManyRows(long rows, String statement) {
        FakeCluster cluster = cluster();
        assertLimit(cluster, rows, statement, 1 << 24);
        assertLimit(cluster.large(), rows, statement, 40_000);
    }

    private void assertLimit(FakeCluster cluster, long rows, String statement, long share) {
        int before = cluster.totals() + cluster.scans();
        String free = answer(cluster, statement, 0, share);
        int asked = cluster.totals() + cluster.scans() - before;

        assertThat(answer(cluster, statement, rows, share)).contains(" | ").isEqualTo(free);
        assertThat(cluster.totals() + cluster.scans()).isEqualTo(before + 2 * asked);
        assertThat(answer(cluster, statement, rows - 1, share))
                .contains("max-select-point limit exceeed: (" + rows + "/");
        assertThat(cluster.allClosed()).isTrue();
    }

    @Test
    void theLastPointOfASeriesCountsAsOneInEachShardThatIsRead() {
        for (String groups : List.of("", " GROUP BY h")) {
            assertThat(answer(cluster(), "SELECT last(f) FROM m" + groups, 4 * HOSTS, 1 << 24))
                    .endsWith("| 390 " + (groups.isEmpty() ? 5999.5 : 5949.5));
        }
    }

    @Test
    void bucketsThatAreReadInPartsCountTheirRowsOnce() {
        int rows = 6_000;
        FakeCluster cluster = new FakeCluster(2_000, 1, 100).create("db");
        for (int row = 0; row < rows; row++) {
            cluster.write("db", "m f=" + row + " " + row);
        }
        String statement = "SELECT mean(f), max(f) FROM m WHERE time < 6000 GROUP BY time(1ns)";

        assertThat(answer(cluster, statement, rows, 400_000)).endsWith("| 5999 5999.0 5999.0");
        assertThat(cluster.totals()).as("parts").isGreaterThan(20);
        assertThat(answer(cluster, statement, rows - 1, 400_000)).contains("max-select-point");
    }

    @Test
    void aStatementEndsAtTheShardThatIsTooMuch() {
        FakeCluster cluster = cluster().large();

        assertThat(answer(cluster, "SELECT mean(f) FROM m", 10, 1 << 24))
                .contains("max-select-point");
        assertThat(cluster.totals()).isOne();
    }

    private String answer(FakeCluster cluster, String statement, long limit, long share) {
        QueryLimits limits = new QueryLimits(limit, 0, 0);
        return LittleMemory.answer(cluster, statement, limits, 1 << 26, share, folder);
    }
}
