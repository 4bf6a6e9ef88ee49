package io.annealdb.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.annealdb.points.SeriesKey;
import java.nio.file.Path;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Where each group is one series, shards send the results of mode() and count(distinct()). */
class PickedDistinctValuesTest {
    private static final int SHARDS = 2;
    private static final int HOSTS = 60;
    private static final int TIMES = 120;
    private static final String BY_HOST =
            " FROM m WHERE time >= 0 AND time < 120 GROUP BY time(30ns), h";
    private static final String ALL_TYPES = "SELECT mode(*), count(distinct(s))" + BY_HOST;
    private static final FakeCluster CLUSTER = cluster();

    @TempDir Path folder;

    private record Run(int passes, long sentBytes) {}

    /** Runs of 25 rows end within buckets; one field is optional, and modes are often tied. */
    private static FakeCluster cluster() {
        FakeCluster cluster = new FakeCluster(TIMES, SHARDS, 25).create("db");
        Random random = new Random(1);
        for (int host = 0; host < HOSTS; host++) {
            for (int time = 0; time < TIMES; time++) {
                String optional = host % 7 > 0 && time / 40 != host % 3 ? ",o=" + time % 4 : "";
                cluster.write(
                        "db",
                        "m,h=h%d,z=a f=%d.5,i=%di,b=%b,s=\"s%d\"%s %d"
                                .formatted(
                                        host,
                                        random.nextInt(1_000),
                                        random.nextInt(12),
                                        random.nextBoolean(),
                                        random.nextInt(20),
                                        optional,
                                        time));
            }
        }
        return cluster.large();
    }

    private static Run exactRun(FakeCluster cluster, String statement) {
        int totals = cluster.totals();
        long sent = cluster.totalsBytes();
        QueryContext context =
                Contexts.alone("db", null, Answer.NOW, QueryLimits.NONE, () -> false);
        String answer = Answer.once(cluster, statement, context);
        Run run = new Run((cluster.totals() - totals) / SHARDS, cluster.totalsBytes() - sent);
        assertThat(answer).contains(" | ").isEqualTo(Answer.fromRows(cluster, statement));
        return run;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                ALL_TYPES,
                ALL_TYPES + " ORDER BY time DESC",
                "SELECT count(distinct(f)), mean(i), median(f), percentile(f, 90)" + BY_HOST,
                "SELECT difference(mode(f))" + BY_HOST + " fill(0)",
                "SELECT mode(f) FROM m WHERE i > 2 GROUP BY *"
            })
    @Tag("long")
    void onlyResultsAreSent(String statement) {
        FakeCluster earlier = cluster();
        earlier.ignoreQuantilePassesInOneShard();

        Run run = exactRun(CLUSTER, statement);

        assertThat(run.passes).isOne();
        assertThat(run.sentBytes).isLessThan(exactRun(earlier, statement).sentBytes / 2);
    }

    private static int shardOf(String series) {
        return Math.floorMod(SeriesKey.ofCanonical(series).hashCode(), SHARDS);
    }

    @Test
    void aGroupWithASeriesInEachShardIsReadAgain() {
        FakeCluster cluster = cluster();
        String second =
                IntStream.range(0, 100)
                        .mapToObj(z -> "m,h=h33,z=" + z)
                        .filter(series -> shardOf(series) != shardOf("m,h=h33,z=a"))
                        .findFirst()
                        .orElseThrow();
        cluster.write("db", second + " f=1,i=1i,b=true,s=\"other\" 50");

        assertThat(exactRun(cluster.large(), ALL_TYPES).passes).isEqualTo(2);
        assertThat(
                        LittleMemory.answer(
                                cluster, ALL_TYPES, QueryLimits.NONE, 1 << 26, 60_000, folder))
                .isEqualTo(Answer.fromRows(cluster, ALL_TYPES));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT distinct(i)" + BY_HOST,
                "SELECT mode(f) FROM m GROUP BY z",
                "SELECT mode(f) FROM m"
            })
    void otherStatementsTakeOnePassOfAllValues(String statement) {
        assertThat(exactRun(CLUSTER, statement).passes).isOne();
    }

    @Test
    void resultsGoThroughTheDisksOfPeerAndCoordinator() {
        QueryMemory memory = new QueryMemory(1 << 26, 200_000, new SpillFolder(folder, 0));
        FakeCluster cluster = cluster().servedIn(memory);
        String statement = ALL_TYPES.replace("30ns", "2ns");

        assertThat(exactRun(cluster, statement).passes).isOne();
        assertThat(
                        LittleMemory.answer(
                                cluster, statement, QueryLimits.NONE, 1 << 26, 60_000, folder))
                .isEqualTo(Answer.fromRows(cluster, statement));
        assertThatCode(() -> memory.enter().take(1 << 26)).doesNotThrowAnyException();
    }

    /** Its values are on the peer's disk, from where they cannot be sent. */
    @Test
    void aSeriesThatIsTooLargeForMemoryIsReadAgain() {
        FakeCluster cluster = new FakeCluster(20_000, SHARDS, 250).create("db");
        for (int time = 0; time < 20_000; time++) {
            cluster.write("db", "m,h=large i=%di %d".formatted(time % 19_999, time));
        }
        for (int host = 0; host < HOSTS; host++) {
            cluster.write("db", "m,h=h%d i=1i 1".formatted(host));
        }
        cluster.large().servedIn(new QueryMemory(1 << 26, 2_000_000, new SpillFolder(folder, 0)));

        assertThat(exactRun(cluster, "SELECT count(distinct(i)), mode(i) FROM m GROUP BY h").passes)
                .isEqualTo(2);
    }
}
