package io.annealdb.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.StringJoiner;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What a viewer of logs asks, of a shard that is being written on three processes: some lines come,
 * then each statement is asked. Printed are the medians of the second half of these rounds.
 */
@Tag("bench")
class LogBenchIT {
    private static final int NODES = 3;
    private static final int HOSTS = 500;
    private static final int APPS = 4;
    private static final int BATCH_LINES = 5_000;
    private static final int BATCHES = 600;
    private static final int ROUNDS = 30;
    private static final long NANOS_A_LINE = 150_000_000;

    private static final List<String> WORDS =
            List.of(
                    "error connection timeout user session opened closed for from port accepted failed request GET POST /api/v1 upstream worker started"
                            .split(" "));

    private static final List<String> STATEMENTS =
            List.of(
                    "SELECT message FROM syslog ORDER BY time DESC LIMIT 100",
                    "SELECT * FROM syslog ORDER BY time DESC LIMIT 1000",
                    "SELECT message FROM syslog WHERE severity = 'err' ORDER BY time DESC LIMIT 100",
                    "SELECT message FROM syslog WHERE message =~ /timeout user/ ORDER BY time DESC LIMIT 1000",
                    "SELECT message FROM syslog GROUP BY appname ORDER BY time DESC LIMIT 100",
                    "SELECT * FROM syslog LIMIT 10000 OFFSET 50000",
                    "SELECT * FROM syslog WHERE procid = 123",
                    "SELECT last(message) FROM syslog GROUP BY appname",
                    "SELECT count(message) FROM syslog WHERE severity = 'err' AND time >= 0s AND time < 6d GROUP BY time(1h)",
                    "SELECT count(message) FROM syslog WHERE message =~ /timeout user/");

    private final Random random = new Random(1);
    private long lines;

    @Test
    void threeMillionLinesOfTwoThousandSeries(@TempDir Path dir) throws IOException {
        try (DevCluster cluster = DevCluster.forBench(dir, NODES, 1, "--replication", "1")) {
            cluster.query(1, "", "CREATE DATABASE d");
            for (int batch = 0; batch < BATCHES; batch++) {
                cluster.mustWrite(1, "d", "all", nextLines(BATCH_LINES));
            }
            run(cluster);
            List<QueryTally> tallies = run(cluster);
            for (int each = 0; each < STATEMENTS.size(); each++) {
                System.out.printf(
                        "%6.1f ms  %s%n", tallies.get(each).median(), STATEMENTS.get(each));
            }
        }
    }

    private List<QueryTally> run(DevCluster cluster) throws IOException {
        List<QueryTally> tallies =
                STATEMENTS.stream().map(any -> new QueryTally(cluster, NODES)).toList();
        for (int round = 0; round < ROUNDS / 2; round++) {
            cluster.mustWrite(1, "d", "all", nextLines(BATCH_LINES / 5));
            for (int each = 0; each < STATEMENTS.size(); each++) {
                assertThat(tallies.get(each).ask(List.of(STATEMENTS.get(each))))
                        .allMatch(answer -> answer.contains("values"));
            }
        }
        return tallies;
    }

    private String nextLines(int count) {
        StringBuilder batch = new StringBuilder();
        for (int line = 0; line < count; line++, lines++) {
            StringJoiner message = new StringJoiner(" ");
            random.ints(12, 0, WORDS.size()).forEach(word -> message.add(WORDS.get(word)));
            batch.append(
                    "syslog,appname=a%d,host=h%d message=\"%s %x\",procid=%di,severity=\"%s\" %d\n"
                            .formatted(
                                    random.nextInt(APPS),
                                    random.nextInt(HOSTS),
                                    message,
                                    random.nextLong(),
                                    lines % 30_000,
                                    random.nextInt(20) == 0 ? "err" : "info",
                                    lines * NANOS_A_LINE));
        }
        return batch.toString();
    }
}
