package io.annealdb.query;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A group with more buckets of time than memory has room for goes through the disk. */
class LongGroupsTest {
    private static final long BYTES_MAX = 400_000;
    private static final long SHARE = 30_000;
    private static final int END = 12_000;

    private static final FakeCluster CLUSTER = cluster();

    @TempDir Path folder;

    /**
     * Hosts that come and go, with gaps and equal values; one field is rare, and one group is
     * short.
     */
    private static FakeCluster cluster() {
        FakeCluster cluster = new FakeCluster(5_000, 2, 100).create("db");
        Random random = new Random(1);
        for (int host = 0; host < 4; host++) {
            for (int time = 1_000 * host; time < END - 700 * host; time += 1 + random.nextInt(7)) {
                cluster.write(
                        "db",
                        "m,dc=%d,host=%d v=%di,s=\"s%d\"%s %d"
                                .formatted(
                                        host / 3,
                                        host,
                                        random.nextInt(4),
                                        random.nextInt(3),
                                        time / 100 == 61 ? ",rare=1" : "",
                                        time));
            }
        }
        cluster.write("db", "m,dc=00,host=9 v=1i 77");
        cluster.write("db", "n v=1i 77");
        return cluster;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "median(v), percentile(v, 90), count(rare) FROM m",
                "mode(v), mode(s), count(distinct(s)) FROM m",
                "distinct(s) FROM m",
                "max(v), host, s FROM m",
                "top(v, 2), s FROM m",
                "bottom(v, host, 2) FROM m",
                "sample(v, 1) FROM m",
                "percentile(v, 50), host FROM m",
                "derivative(median(v)), mean(rare) FROM m",
                "sum(v), last(s) FROM m, n",
                "sum(v) FROM (SELECT v FROM m)",
            })
    @Tag("long")
    void answersAreThoseOfEnoughMemory(String calls) {
        for (String rest :
                List.of(
                        "time < %d GROUP BY time(3ns)",
                        "time >= 0 AND time < %d GROUP BY time(4ns), dc ORDER BY time DESC",
                        "time < %d GROUP BY time(3ns) fill(none) LIMIT 5 OFFSET 2000")) {
            String statement = "SELECT " + calls + " WHERE " + rest.formatted(END);
            String expected = Answer.of(CLUSTER, statement);
            assertThat(expected).as(statement).contains(" | ");
            assertThat(answer(CLUSTER, statement)).as(statement).isEqualTo(expected);
        }
    }

    @Test
    void longStringsComeBackFromDisk() {
        FakeCluster cluster = new FakeCluster(1_000, 1, 10).create("db");
        for (int time = 0; time < 300; time++) {
            cluster.write("db", "log n=1,text=\"%s\" %d".formatted("x".repeat(3_000 + time), time));
        }
        for (String statement :
                List.of(
                        "SELECT max(n), text FROM log WHERE time < 300 GROUP BY time(1ns)",
                        "SELECT sample(text, 2) FROM log",
                        "SELECT percentile(n, 50), text FROM log")) {
            assertThat(answer(cluster, statement)).isEqualTo(Answer.of(cluster, statement));
        }
    }

    private String answer(FakeCluster cluster, String statement) {
        return LittleMemory.answer(cluster, statement, QueryLimits.NONE, BYTES_MAX, SHARE, folder);
    }
}
