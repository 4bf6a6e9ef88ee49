package io.annealdb.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a node keeps on the heap does not grow with the history that statements reach. */
@Tag("long")
class SmallHeapIT {
    private static final long WEEK_NANOS = Duration.ofDays(7).toNanos();

    // The statistics of their blocks are 144 MB: 40 bytes for each field, host and week.
    private static final int WEEKS = 40;
    private static final int HOSTS = 3_000;
    private static final int FIELDS = 30;

    /** So many rows of each host fill a cache. */
    private static final int ROUNDS = 25;

    @Test
    void aggregatesReadMoreStatisticsThanTheHeapHolds(@TempDir Path dir) throws IOException {
        try (DevCluster cluster = DevCluster.withHeap(dir, "128m")) {
            cluster.query(1, "", "CREATE DATABASE d");
            for (int week = 0; week < WEEKS; week++) {
                cluster.mustWrite(1, "d", "one", lines(week));
            }
            for (int round = 0; round < 3; round++) {
                DevCluster.Reply reply =
                        cluster.query(1, "d", "SELECT count(f0), sum(f7) FROM cpu");
                assertThat(reply.json().at("/results/0/series/0/values/0").toString())
                        .as(reply.body())
                        .endsWith("," + WEEKS * HOSTS + "," + WEEKS * HOSTS * 7 + "]");
            }
        }
    }

    /** Unpacked, the delete takes half a megabyte; it goes to 300 shards. */
    @Test
    void thousandsOfHostsAreDroppedFromYearsWhileAnAgentWrites(@TempDir Path dir)
            throws IOException {
        try (DevCluster cluster = DevCluster.withHeap(dir, "128m")) {
            cluster.query(1, "", "CREATE DATABASE d");
            cluster.mustWrite(
                    1,
                    "d",
                    "one",
                    IntStream.range(0, 600)
                            .mapToObj(
                                    row -> "cpu,host=h" + row % 2 + " v=1 " + row / 2 * WEEK_NANOS)
                            .collect(Collectors.joining("\n")));
            String hosts =
                    IntStream.rangeClosed(1, 3_000)
                            .mapToObj(host -> "host = 'h" + host + "'")
                            .collect(Collectors.joining(" OR "));
            cluster.mustWrite(1, "d", "one", "agent v=1");
            CompletableFuture<DevCluster.Reply> drop =
                    CompletableFuture.supplyAsync(
                            () -> cluster.query(1, "d", "DROP SERIES WHERE " + hosts));
            while (!drop.isDone()) {
                cluster.mustWrite(1, "d", "one", "agent v=1");
            }
            assertThat(drop.join().body()).doesNotContain("error");
            assertThat(cluster.query(1, "d", "SELECT count(v) FROM cpu").body()).contains(",300]");
        }
    }

    @Test
    void rowsOfThousandsOfFieldsAreMergedAndShown(@TempDir Path dir) throws IOException {
        try (DevCluster cluster = DevCluster.withHeap(dir, "192m")) {
            cluster.query(1, "", "CREATE DATABASE d");
            String fields =
                    IntStream.range(0, 2_000)
                            .mapToObj(field -> "f" + field + "=1")
                            .collect(Collectors.joining(","));
            for (int from = 0; from < 12 * 1_000; from += 120) {
                cluster.mustWrite(
                        1,
                        "d",
                        "one",
                        IntStream.range(from, from + 120)
                                .mapToObj(row -> "m,h=" + row % 12 + " " + fields + " " + row)
                                .collect(Collectors.joining("\n")));
            }
            for (String columns : List.of("*", "difference(*)")) {
                String statement = "SELECT " + columns + " FROM m LIMIT 2 OFFSET 11990";
                DevCluster.Reply reply = cluster.query(1, "d", statement);
                assertThat(reply.json().at("/results/0/series/0/values")).as(statement).hasSize(2);
            }
        }
    }

    /** Tags order these rows, which have one time: those of the limit take 40 MB a statement. */
    @Test
    void eightStatementsAtOnceAskForTheFirstRowsOfSeriesWithLongKeys(@TempDir Path dir)
            throws IOException {
        try (DevCluster cluster = DevCluster.withHeap(dir, "192m")) {
            cluster.query(1, "", "CREATE DATABASE d");
            for (int from = 0; from < 20_000; from += 500) {
                cluster.mustWrite(
                        1,
                        "d",
                        "one",
                        IntStream.range(from, from + 500)
                                .mapToObj(series -> "m,id=" + "x".repeat(1_500) + series + " v=1 0")
                                .collect(Collectors.joining("\n")));
            }
            String statement = "SELECT * FROM m LIMIT 2 OFFSET 9990";
            List<CompletableFuture<DevCluster.Reply>> replies =
                    IntStream.range(0, 8)
                            .mapToObj(any ->
                                    CompletableFuture.supplyAsync(
                                            () -> cluster.query(1, "d", statement),
                                            task -> new Thread(task).start()))
                            .toList();
            for (CompletableFuture<DevCluster.Reply> reply : replies) {
                assertThat(reply.join().json().at("/results/0/series/0/values"))
                        .as(reply.join().body())
                        .hasSize(2);
            }
        }
    }

    /** Nearly each point has other fields than all before it. */
    @Test
    void optionalFieldsDoNotFillTheHeap(@TempDir Path dir) throws IOException {
        try (DevCluster cluster = DevCluster.withHeap(dir, "192m")) {
            cluster.query(1, "", "CREATE DATABASE d");
            Random random = new Random(1);
            for (int from = 0; from < 400_000; from += 2_000) {
                StringBuilder lines = new StringBuilder();
                for (int row = from; row < from + 2_000; row++) {
                    lines.append("m,h=").append(row % 20).append(" always=1");
                    for (int field = 0; field < 40; field++) {
                        lines.append(random.nextBoolean() ? ",f" + field + "=1" : "");
                    }
                    lines.append(' ').append(row).append('\n');
                }
                cluster.mustWrite(1, "d", "one", lines.toString());
            }
            assertThat(cluster.query(1, "d", "SELECT sum(always) FROM m").body())
                    .contains(",400000]");
        }
    }

    /**
     * Names hold what should be tags: of fields as some plugins do, of measurements as Graphite
     * does.
     */
    @Test
    void identifiersInNamesDoNotFillTheHeap(@TempDir Path dir) throws IOException {
        try (DevCluster cluster = DevCluster.withHeap(dir, "192m")) {
            cluster.query(1, "", "CREATE DATABASE d");
            cluster.mustWrite(
                    1, "d", "one", lines(0, 8_000, job -> "jobs job" + job + "=1 " + job));
            for (int from = 0; from < 200_000; from += 5_000) {
                cluster.mustWrite(
                        1,
                        "d",
                        "one",
                        lines(from, 5_000, host -> "servers.host" + host + ".load value=1 1"));
            }
            assertThat(cluster.query(1, "d", "SELECT job7999 FROM jobs").body()).contains(",1]]");
            DevCluster.Reply reply = cluster.query(1, "d", "SELECT last(value) FROM /7[.]load/");
            assertThat(reply.json().at("/results/0/series")).as(reply::body).hasSize(20_000);
            assertThat(
                            cluster.query(1, "d", "SHOW MEASUREMENTS")
                                    .json()
                                    .at("/results/0/series/0/values"))
                    .hasSize(200_001);
            assertThat(cluster.query(1, "d", "SHOW FIELD KEYS").json().at("/results/0/series"))
                    .hasSize(200_001);
        }
    }

    /** Each begins while another cache takes the rows, and reads on when all are flushed. */
    @Test
    void clientsThatPauseDoNotKeepFlushedCaches(@TempDir Path dir) throws Exception {
        List<BufferedReader> paused = new ArrayList<>();
        try (DevCluster cluster = DevCluster.withHeap(dir, "160m")) {
            cluster.query(1, "", "CREATE DATABASE d");
            URI select =
                    URI.create(
                            "http://127.0.0.1:%d/query?db=d&q=SELECT+*+FROM+cpu+WHERE+time+%%3C+%d+GROUP+BY+*"
                                    .formatted(cluster.httpPort(), ROUNDS));
            for (int round = 0; round < 10 * ROUNDS; round++) {
                if (round > 0 && round % ROUNDS == 0) {
                    URLConnection client = select.toURL().openConnection();
                    client.setRequestProperty("Accept", "text/csv");
                    paused.add(
                            new BufferedReader(
                                    new InputStreamReader(
                                            client.getInputStream(), StandardCharsets.UTF_8)));
                }
                cluster.mustWrite(1, "d", "one", floats(round));
            }
            for (BufferedReader answer : paused) {
                try (answer) {
                    assertThat(answer.lines().count()).isEqualTo(1 + ROUNDS * HOSTS);
                }
            }
        }
    }

    private static String floats(int time) {
        String fields =
                IntStream.range(0, FIELDS)
                        .mapToObj(field -> "f" + field + "=" + (time + field) + ".125")
                        .collect(Collectors.joining(","));
        return lines(0, HOSTS, host -> "cpu,host=h" + host + " " + fields + " " + time);
    }

    /** Parsed at once, the rows of the first, or the errors of the second, exceed the heap. */
    @Test
    void largeBodiesOfShortLinesDoNotFillTheHeap(@TempDir Path dir) throws IOException {
        try (DevCluster cluster = DevCluster.withHeap(dir, "144m")) {
            cluster.query(1, "", "CREATE DATABASE d");
            cluster.mustWrite(1, "d", "one", lines(0, 600_000, id -> "m,i=" + id + " v=1 1"));
            assertThat(
                            cluster.tryWrite(1, "d", "one", "x\n".repeat(2_000_000))
                                    .orElseThrow()
                                    .body())
                    .endsWith(" more lines\"}\n");
            assertThat(cluster.query(1, "d", "SELECT count(v) FROM m").body()).contains(",600000]");
        }
    }

    /** Labels as cAdvisor's. */
    @Test
    void longKeysDoNotFillTheHeap(@TempDir Path dir) throws IOException {
        try (DevCluster cluster = DevCluster.withHeap(dir, "192m")) {
            cluster.query(1, "", "CREATE DATABASE d");
            String labels = ",image=" + "x".repeat(2_000);
            for (int from = 0; from < 100_000; from += 1_000) {
                cluster.mustWrite(
                        1, "d", "one", lines(from, 1_000, id -> "m,id=" + id + labels + " v=1 1"));
            }
            assertThat(cluster.query(1, "d", "SELECT count(v) FROM m").body()).contains(",100000]");
        }
    }

    private static String lines(int from, int count, IntFunction<String> line) {
        return IntStream.range(from, from + count).mapToObj(line).collect(Collectors.joining("\n"));
    }

    private static String lines(int week) {
        String fields =
                IntStream.range(0, FIELDS)
                        .mapToObj(field -> "f" + field + "=" + field)
                        .collect(Collectors.joining(","));
        return IntStream.range(0, HOSTS)
                .mapToObj(host -> "cpu,host=h" + host + " " + fields + " " + week * WEEK_NANOS)
                .collect(Collectors.joining("\n"));
    }
}
