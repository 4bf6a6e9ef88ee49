package io.annealdb.data.influxd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.Lists;
import io.annealdb.data.node.RealCluster;
import io.annealdb.storage.Shard;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A cluster answers as InfluxDB does after late writes, deletes and restarts, and while it flushes
 * and merges. {@code -Dseed=N} is the first seed, {@code -Dseeds=N} their number.
 */
@Tag("long")
class AgedClusterTest {
    private static final long FIRST_SEED = Long.getLong("seed", 0);
    private static final int SEEDS = Integer.getInteger("seeds", 4);
    private static final int NODES = 3;
    private static final int ROUNDS = 5;
    private static final int STATEMENTS_OF_A_ROUND = 20;

    @TempDir private Path dir;
    private final List<String> differences = new ArrayList<>();
    private final Map<Integer, InfluxApi> ours = new HashMap<>();
    private final Map<String, String> stored = new HashMap<>(); // lines, by time
    private InfluxApi theirs;
    private RealCluster cluster;
    private Random random;
    private String database;
    private boolean oneShardGroup;

    @ParameterizedTest
    @CsvSource({"1, 0", "2, 4k"})
    void answersAsInfluxdDoes(int replication, String queryBuffer) throws Exception {
        assumeTrue(Influxd.installed(), "Debian's influxdb is not installed");
        try (Influxd influxd =
                        Influxd.start(Files.createDirectory(dir.resolve("influxd")), "tsi1");
                RealCluster started = new RealCluster(dir, replication)) {
            theirs = influxd.api();
            cluster = started.with("cluster.query-buffer-size", queryBuffer).start(1, 2, 3);
            for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
                random = new Random(seed * NODES + replication);
                database = "seed" + seed;
                playHistory();
            }
        }
        assertThat(differences).isEmpty();
    }

    private void playHistory() throws Exception {
        RandomSchema schema = RandomSchema.draw(random);
        List<String> lines = RandomPoints.apart(random).churningLines(schema);
        RandomStatements statements = new RandomStatements(random, schema);
        RandomShows deletes = new RandomShows(new Draw(random), schema);
        oneShardGroup = random.nextInt(3) == 0;
        stored.clear();
        compare(createDatabase());
        for (List<String> batch : Lists.partition(lines, lines.size() / ROUNDS + 1)) {
            write(batch);
            if (random.nextInt(3) == 0) {
                write(lines.stream().filter(line -> random.nextInt(20) == 0).toList());
            }
            if (random.nextBoolean()) {
                delete(deletes.wideDelete());
            }
            if (random.nextInt(10) == 0) {
                restart(1 + random.nextInt(NODES));
            }
            compareDuringUpkeep(statements);
        }
        compare("DROP DATABASE " + database);
    }

    private String createDatabase() {
        return "CREATE DATABASE %s WITH SHARD DURATION %s"
                .formatted(database, oneShardGroup ? "500w" : "1h");
    }

    /** InfluxDB is loaded again with what is left: after a delete its index is not reliable. */
    private void delete(String statement) throws IOException {
        assertThat(anyNode().query(database, statement).findValue("error")).isNull();
        JsonNode deleted =
                theirs.query(database, statement.replaceFirst("DELETE|DROP SERIES", "SELECT *"));
        deleted.at("/results/0/series/0/values").forEach(row -> stored.remove(row.get(0).asText()));
        theirs.query("", "DROP DATABASE " + database + "; " + createDatabase());
        write(theirs, stored.values());
    }

    private void restart(int node) throws Exception {
        ours.remove(node);
        cluster.restart(node);
    }

    private void compareDuringUpkeep(RandomStatements statements) throws Exception {
        Random ofUpkeep = new Random(random.nextLong());
        FutureTask<Void> upkeep = new FutureTask<>(() -> flushAndMerge(ofUpkeep));
        new Thread(upkeep, "upkeep").start();
        for (int count = 0; count < STATEMENTS_OF_A_ROUND; count++) {
            String statement = statements.next();
            if (statement.matches("(DELETE|DROP) .*")) {
                delete(statement);
            } else if (isComparable(statement)) {
                compare(statement);
            }
        }
        upkeep.get();
    }

    /**
     * INTO writes at consistency one, so a read may come before the other copy. InfluxDB applies
     * SLIMIT to each shard.
     */
    private boolean isComparable(String statement) {
        return !statement.contains(" INTO ") && (oneShardGroup || !statement.contains(" SLIMIT "));
    }

    private Void flushAndMerge(Random chance) throws IOException {
        for (int node = 1; node <= NODES; node++) {
            for (Shard shard : cluster.copies(node)) {
                if (shard.spec().database().equals(database) && chance.nextInt(4) > 0) {
                    shard.flush();
                    if (chance.nextInt(4) == 0) {
                        shard.compactFully();
                    }
                }
            }
        }
        return null;
    }

    private InfluxApi anyNode() {
        return ours.computeIfAbsent(
                1 + random.nextInt(NODES),
                node -> new InfluxApi(cluster.node(node).httpAddress().getPort()));
    }

    private void write(List<String> lines) throws IOException {
        lines.forEach(line -> stored.put(line.substring(line.lastIndexOf(' ') + 1), line));
        write(theirs, lines);
        write(anyNode(), lines);
    }

    private void write(InfluxApi api, Collection<String> lines) throws IOException {
        assertThat(api.write("consistency=all&db=" + database, String.join("\n", lines)))
                .isEqualTo("204 ");
    }

    private void compare(String statement) throws IOException {
        JsonNode expected = theirs.query(database, statement);
        JsonNode answer = anyNode().query(database, statement);
        if (!OldAnswers.excuseAmongFewPoints(statement, expected, answer)
                && !AnswerComparison.same(statement, expected, answer)) {
            differences.add(
                    "%n%s: %s%s"
                            .formatted(
                                    database,
                                    statement,
                                    AnswerComparison.firstDifference(expected, answer)));
        }
    }
}
