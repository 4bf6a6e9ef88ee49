package io.annealdb.cli.cluster;

import com.google.common.math.Quantiles;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** What a cluster has taken since this was made. */
final class QueryTally {
    private final DevCluster cluster;
    final int nodes;
    private final long cpuBefore;
    private final List<Double> millis = new ArrayList<>();

    QueryTally(DevCluster cluster, int nodes) {
        this.cluster = cluster;
        this.nodes = nodes;
        this.cpuBefore = totalCpuMillis();
    }

    /** In this thread: an HttpClient would take longer than the queries. */
    List<String> ask(List<String> statements) throws IOException {
        List<String> answers = new ArrayList<>();
        for (String statement : statements) {
            URI query =
                    URI.create(
                            "http://127.0.0.1:"
                                    + cluster.httpPort()
                                    + "/query?db=d&q="
                                    + URLEncoder.encode(statement, StandardCharsets.UTF_8));
            long begin = System.nanoTime();
            try (InputStream answer = query.toURL().openStream()) {
                answers.add(new String(answer.readAllBytes(), StandardCharsets.UTF_8));
            }
            millis.add((System.nanoTime() - begin) / 1e6);
        }
        return answers;
    }

    double median() {
        return Quantiles.median().compute(millis);
    }

    long cpuMillis() {
        return totalCpuMillis() - cpuBefore;
    }

    private long totalCpuMillis() {
        return IntStream.rangeClosed(1, nodes)
                .mapToObj(node -> ProcessHandle.of(cluster.pid("data-" + node)).orElseThrow())
                .mapToLong(process -> process.info().totalCpuDuration().orElseThrow().toMillis())
                .sum();
    }
}
