package io.annealdb.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Downsampling, copies, sums of rates and other statements over many series, on three processes.
 * Each is run three times, just after the load; printed are its time and the CPU of all data nodes.
 */
@Tag("bench")
class ManyGroupsBenchIT {
    private static final int NODES = 3;
    private static final int RUNS = 3;
    private static final int BATCH_LINES = 10_000;
    private static final int METRICS = 2_000;
    private static final int PODS = 500;
    private static final int HOSTS = 1_000;
    private static final int TWO_HOURS = 7_200;
    private static final int STEPS_A_YEAR = 52 * 7 * 12;
    private static final int WEEKS = 52;
    private static final int MINUTES_A_DAY = 1_440;
    private static final int CONTAINERS = 50_000;
    private static final int STEPS_AN_HOUR = 240;

    private static final int AGENTS = 300;
    private static final int SPARSE_SERIES = 200_000;

    /** Twenty of Telegraf's, with about as many fields and series as each has on a host. */
    private static final List<Plugin> PLUGINS =
            List.of(
                    new Plugin("cpu", 10, 9),
                    new Plugin("disk", 7, 6),
                    new Plugin("diskio", 11, 8),
                    new Plugin("docker_container_blkio", 10, 6),
                    new Plugin("docker_container_cpu", 6, 12),
                    new Plugin("docker_container_mem", 32, 6),
                    new Plugin("docker_container_net", 8, 6),
                    new Plugin("interrupts", 1, 20),
                    new Plugin("kernel", 5, 1),
                    new Plugin("mem", 34, 1),
                    new Plugin("net", 8, 4),
                    new Plugin("netstat", 13, 1),
                    new Plugin("nginx", 7, 1),
                    new Plugin("nstat", 110, 1),
                    new Plugin("processes", 10, 1),
                    new Plugin("procstat", 45, 4),
                    new Plugin("sensors", 3, 8),
                    new Plugin("swap", 6, 1),
                    new Plugin("system", 7, 1),
                    new Plugin("systemd_units", 3, 30));

    private record Plugin(String name, int fields, int series) {
        /** The series of all agents, one after the other, at 30 s. */
        String line(int row) {
            int number = row % (AGENTS * series);
            StringJoiner values = new StringJoiner(",");
            for (int field = 0; field < fields; field++) {
                values.add(name + field + "=" + (row + 31 * field) % 997 + ".5");
            }
            return "%s,host=h%d,id=%d %s %d000000000"
                    .formatted(
                            name,
                            number / series,
                            number % series,
                            values,
                            30 * (row / (AGENTS * series)));
        }
    }

    @TempDir Path dir;

    @Test
    void aMillionSeriesOfTwoThousandMetrics() throws IOException {
        try (DevCluster cluster = DevCluster.forBench(dir, NODES, 1, "--replication", "1")) {
            cluster.query(1, "", "CREATE DATABASE d");
            cluster.query(1, "", "CREATE DATABASE out");
            for (int minute = 0; minute < RUNS; minute++) {
                int seconds = 60 * minute;
                write(cluster, METRICS * PODS, series -> sample(series, seconds));
            }
            measure(
                    cluster,
                    run ->
                            ("SELECT mean(*) INTO out..:MEASUREMENT FROM /.*/ WHERE time >= %dm"
                                            + " AND time < %dm GROUP BY time(1m), *")
                                    .formatted(run, run + 1));
            measure(cluster, run -> "SELECT last(value) FROM /^metric_1/ GROUP BY *");
            measure(cluster, run -> "SELECT last(value) FROM /.*/ GROUP BY * SLIMIT 10");
        }
    }

    @Test
    void fiveThousandMetricsWithThreeLabelsOfTheirOwn() throws IOException {
        try (DevCluster cluster = DevCluster.forBench(dir, NODES, 1, "--replication", "1")) {
            cluster.query(1, "", "CREATE DATABASE d");
            cluster.query(1, "", "CREATE DATABASE out");
            write(
                    cluster,
                    10_000,
                    series ->
                            "m%1$d,a%1$d=x,b%1$d=x,c%1$d=x,host=h%2$d value=1 0"
                                    .formatted(series / 2, series % 2));
            measure(
                    cluster,
                    _ ->
                            "SELECT mean(*) INTO out..:MEASUREMENT FROM /.*/ WHERE time >= 0m AND time < 1m GROUP BY time(1m), *");
        }
    }

    @Test
    void fiftyMinutesOfTwentyPlugins() throws IOException {
        try (DevCluster cluster = DevCluster.forBench(dir, NODES, 1, "--replication", "1")) {
            cluster.query(1, "", "CREATE DATABASE d");
            cluster.query(1, "", "CREATE DATABASE out");
            for (Plugin plugin : PLUGINS) {
                write(cluster, AGENTS * plugin.series * 100, plugin::line);
            }
            String statement =
                    "SELECT mean(*) INTO out..:MEASUREMENT FROM /.*/ WHERE time >= %dm"
                            + " AND time < %dm GROUP BY time(5m), *";
            measure(cluster, run -> statement.formatted(5 * run, 5 * run + 5));
            measure(cluster, run -> statement.formatted(0, 50));
        }
    }

    @Test
    void twoThousandMetricsAsFieldsOfOneMeasurement() throws IOException {
        try (DevCluster cluster = DevCluster.forBench(dir, NODES, 1, "--replication", "1")) {
            cluster.query(1, "", "CREATE DATABASE d");
            cluster.query(1, "", "CREATE DATABASE out");
            write(cluster, 10 * SPARSE_SERIES, ManyGroupsBenchIT::tenOfAllMetrics);
            measure(cluster, "SELECT * INTO out..copy%d FROM metrics GROUP BY *"::formatted);
            measure(cluster, "SELECT mean(*) INTO out..mean%d FROM metrics GROUP BY *"::formatted);
            measure(cluster, "SELECT mean(metric_%d) FROM metrics GROUP BY *"::formatted);
        }
    }

    /** With {@code ANNEAL_HEAP=256m} the buckets go through the disk. */
    @Test
    void aDayOfTwoHostsWithTwoThousandFields() throws IOException {
        try (DevCluster cluster = DevCluster.forBench(dir, NODES, 1, "--replication", "1")) {
            cluster.query(1, "", "CREATE DATABASE d");
            for (int minute = 0; minute < MINUTES_A_DAY; minute++) {
                cluster.mustWrite(1, "d", "all", allMetrics(0, minute) + allMetrics(1, minute));
            }
            String byMinute = " FROM jvm WHERE time >= 0s AND time < 1d GROUP BY time(1m)";
            measure(cluster, run -> "SELECT mean(*)" + byMinute);
            measure(cluster, run -> "SELECT mean(*)" + byMinute + ", host");
            measure(cluster, run -> "SELECT median(*)" + byMinute);
        }
    }

    @Test
    void aYearOfAThousandHosts() throws IOException {
        try (DevCluster cluster = DevCluster.forBench(dir, NODES, 1, "--replication", "2")) {
            cluster.query(1, "", "CREATE DATABASE d");
            write(cluster, HOSTS * STEPS_A_YEAR, row -> cpu(row % HOSTS, row / HOSTS));
            for (int run = 0; run < RUNS; run++) {
                cluster.query(1, "", "CREATE DATABASE out" + run);
            }
            measure(cluster, "SELECT * INTO out%d..copy FROM cpu GROUP BY *"::formatted);
            measure(
                    cluster,
                    "SELECT mean(*) INTO out%d..days FROM cpu WHERE time >= 0s AND time < 52w GROUP BY time(1d), *"
                            ::formatted);
        }
    }

    @Test
    void anHourOfFiftyThousandContainers() throws IOException {
        try (DevCluster cluster = DevCluster.forBench(dir, NODES, 1, "--replication", "1")) {
            cluster.query(1, "", "CREATE DATABASE d");
            write(
                    cluster,
                    CONTAINERS * STEPS_AN_HOUR,
                    row -> container(row % CONTAINERS, row / CONTAINERS));
            String rate =
                    "(SELECT non_negative_derivative(max(v), 1s) AS x FROM net GROUP BY time(1m), %s)";
            List<String> selects =
                    List.of(
                            "sum(v) FROM net",
                            "sum(x) FROM (SELECT v * 8 AS x FROM net)",
                            "sum(x) FROM " + rate.formatted("*"),
                            "sum(x) FROM " + rate.formatted("pod, container"),
                            "sum(x) FROM " + rate.formatted("pod"),
                            "top(v, pod, 5) FROM net",
                            "percentile(v, 95) FROM net");
            // The first round shares the cores with flushes, merges and the compilers.
            for (String select : Iterables.concat(selects, selects, selects)) {
                measure(
                        cluster,
                        run ->
                                "SELECT "
                                        + select
                                        + " WHERE time >= 1w AND time < 1w + 1h GROUP BY time(1m), namespace");
            }
        }
    }

    @Test
    void aYearOfMetricsWithDifferentTypes() throws IOException {
        List<List<String>> values =
                List.of(List.of("1.5"), List.of("1.5", "2i"), List.of("1.5", "2i", "\"up\""));
        try (DevCluster cluster = DevCluster.forBench(dir, NODES, 1, "--replication", "1")) {
            cluster.query(1, "", "CREATE DATABASE d");
            for (List<String> inTurn : values) {
                write(cluster, METRICS * WEEKS, row -> weekly(inTurn, row));
            }
            for (int round = 0; round < RUNS; round++) {
                for (List<String> inTurn : values) {
                    String from = " FROM /^types" + inTurn.size() + "/";
                    measure(cluster, run -> "SELECT last(value)" + from);
                    measure(cluster, run -> "SELECT count(value)" + from);
                }
            }
        }
    }

    private static String allMetrics(int host, int minute) {
        StringJoiner fields = new StringJoiner(",");
        for (int field = 0; field < METRICS; field++) {
            fields.add("metric_" + field + "=" + (host + 7 * minute + 31 * field) % 997 + ".5");
        }
        return "jvm,host=h%d %s %d000000000\n".formatted(host, fields, 60 * minute);
    }

    private static String tenOfAllMetrics(int row) {
        int series = row % SPARSE_SERIES;
        StringJoiner fields = new StringJoiner(",");
        for (int field = 0; field < 10; field++) {
            fields.add("metric_" + (10 * series + field) % METRICS + "=1.5");
        }
        return "metrics,id=%d %s %d000000000".formatted(series, fields, 30 * (row / SPARSE_SERIES));
    }

    /** Metrics that follow one another have the values in turn. */
    private static String weekly(List<String> inTurn, int row) {
        int metric = row % METRICS;
        return "types%d_%04d value=%s %d"
                .formatted(
                        inTurn.size(),
                        metric,
                        inTurn.get(metric % inTurn.size()),
                        Duration.ofDays(7L * (row / METRICS)).toNanos());
    }

    /** Three of each pod; the counter of each rises at a pace of its own. */
    private static String container(int number, int step) {
        int pod = number / 3;
        return "net,container=c%d,namespace=ns-%d,node=node-%d,pod=pod-%08x v=%d.%02d %d000000000"
                .formatted(
                        number % 3,
                        pod % 37,
                        pod % 211,
                        pod * 0x9E3779B1,
                        number % 997 * step,
                        (number + 31 * step) % 100,
                        Duration.ofDays(7).toSeconds() + 15 * step);
    }

    private static String sample(int series, int seconds) {
        int pod = series / METRICS;
        return "metric_%d,instance=10.0.%d.%d:9100,namespace=ns-%d,pod=pod-%08x value=%d.5 %d000000000"
                .formatted(
                        series % METRICS,
                        pod / 250,
                        pod % 250,
                        pod % 37,
                        pod * 0x9E3779B1,
                        (series + seconds) % 1_000,
                        seconds);
    }

    private static String cpu(int host, int step) {
        return "cpu,host=h%d,region=r%d a=%d.5,b=%di,c=%d %d000000000"
                .formatted(
                        host,
                        host % 9,
                        (host + 7 * step) % 100,
                        host * step,
                        step % 5,
                        step * TWO_HOURS);
    }

    private static void write(DevCluster cluster, int lines, IntFunction<String> line) {
        Iterable<String> all = () -> IntStream.range(0, lines).mapToObj(line).iterator();
        for (List<String> batch : Iterables.partition(all, BATCH_LINES)) {
            cluster.mustWrite(1, "d", "all", String.join("\n", batch));
        }
    }

    private static void measure(DevCluster cluster, IntFunction<String> statement)
            throws IOException {
        List<String> runs = new ArrayList<>();
        for (int run = 0; run < RUNS; run++) {
            QueryTally tally = new QueryTally(cluster, NODES);
            String answer = tally.ask(List.of(statement.apply(run))).get(0);
            assertThat(answer.contains("values") && !answer.contains("error")).isTrue();
            runs.add("%.2f s, %.1f CPU-s".formatted(tally.median() / 1e3, tally.cpuMillis() / 1e3));
        }
        System.out.printf("%s%n    %s%n", statement.apply(0), String.join("; ", runs));
    }
}
