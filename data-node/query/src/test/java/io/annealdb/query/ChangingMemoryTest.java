package io.annealdb.query;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Random;
import java.util.StringJoiner;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Other queries take and free memory while a statement runs: it fails, or answers as alone. */
@Tag("long")
class ChangingMemoryTest {
    private static final int TIMES = 12_000;
    private static final int BYTES_MAX = 1 << 20;
    private static final String[] CALLS = {
        "count(v)",
        "sum(v)",
        "max(v), min(v)",
        "first(v), count(v)",
        "last(v)",
        "spread(v)",
        "difference(sum(v))",
        "median(v)",
        "top(v, 2)"
    };
    private static final String[] FILLS = {"", "fill(none)", "fill(previous)", "fill(linear)"};

    @TempDir private Path folder;

    private static FakeCluster cluster() {
        FakeCluster cluster = new FakeCluster(TIMES / 3, 2, 500).create("db");
        for (int time = 0; time < TIMES; time++) {
            if (time % 1_000 > 20) {
                cluster.write("db", "m,h=h" + time % 2 + " v=" + time * 31 % 97 + "i " + time);
            }
        }
        return cluster;
    }

    /** Its bounds mostly lie inside buckets. */
    private static String statement(Random random) {
        return "SELECT %s FROM m WHERE time >= %d AND time < %d GROUP BY time(%dns, %dns)%s %s%s"
                .formatted(
                        CALLS[random.nextInt(CALLS.length)],
                        30 + random.nextInt(100),
                        TIMES - random.nextInt(100),
                        3 + random.nextInt(2),
                        random.nextInt(3),
                        random.nextBoolean() ? ", h" : "",
                        FILLS[random.nextInt(FILLS.length)],
                        random.nextInt(3) == 0 ? " ORDER BY time DESC" : "");
    }

    /** Asked wherever the statement looks whether it is to end. */
    private static BooleanSupplier comingAndGoing(QueryMemory memory, Random random) {
        QueryMemory.Room[] others = new QueryMemory.Room[6];
        return () -> {
            synchronized (others) {
                int other = random.nextInt(others.length);
                if (others[other] == null) {
                    others[other] = memory.enter();
                    others[other].take(random.nextInt(BYTES_MAX / 16));
                } else {
                    others[other].close();
                    others[other] = null;
                }
                return false;
            }
        };
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " ORDER BY time DESC"})
    void partsOfTimeCrossCenturiesWithoutValuesInFewSteps(String order) {
        FakeCluster cluster = cluster();
        cluster.write("db", "m v=1i -9000000000000000000", "m v=1i 9000000000000000000");
        String statement =
                "SELECT sum(v) FROM m WHERE time <= 9000000000000000000 GROUP BY time(1ns) fill(none)"
                        + order;
        try (QueryMemory.Room room = new QueryMemory(BYTES_MAX, BYTES_MAX).enter()) {
            AtomicInteger checks = new AtomicInteger();
            BooleanSupplier endless = () -> checks.incrementAndGet() > 1_000_000;
            QueryContext context =
                    new QueryContext(
                            "db", null, Answer.NOW, QueryLimits.NONE, endless, room, note -> {});

            assertThat(Answer.of(cluster, statement, context))
                    .isEqualTo(Answer.of(cluster, statement))
                    .contains("| 9000000000000000000 1");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void manyCallsOfOneGroupGoThroughTheDiskOrInParts(boolean diskHasRoom) {
        FakeCluster cluster = new FakeCluster(400, 2, 500).create("db");
        for (int time = 0; time < 1_000; time++) {
            StringJoiner fields = new StringJoiner(",", "m,h=h" + time % 2 + " ", " " + time);
            for (int field = 0; field < 60; field++) {
                fields.add("f" + field + "=" + time * field % 97 + "i");
            }
            cluster.write("db", fields.toString());
        }
        String statement = "SELECT sum(*) FROM m WHERE time >= 1 AND time < 999 GROUP BY time(2ns)";
        SpillFolder disk = new SpillFolder(folder, diskHasRoom ? 0 : Long.MAX_VALUE / 2);
        try (QueryMemory.Room room = new QueryMemory(BYTES_MAX, BYTES_MAX, disk).enter()) {
            QueryContext context =
                    new QueryContext(
                            "db",
                            null,
                            Answer.NOW,
                            QueryLimits.NONE,
                            () -> false,
                            room,
                            note -> {});

            assertThat(Answer.of(cluster, statement, context))
                    .isEqualTo(Answer.of(cluster, statement))
                    .contains("| 998 ");
        }
    }

    @Test
    void theAnswerDoesNotDependOnIt() {
        FakeCluster cluster = cluster();
        int answered = 0;
        for (int seed = 0; seed < 30; seed++) {
            Random random = new Random(seed);
            String statement = statement(random);
            QueryMemory memory = new QueryMemory(BYTES_MAX, BYTES_MAX, new SpillFolder(folder, 0));
            BooleanSupplier others = comingAndGoing(memory, random);
            try (QueryMemory.Room room = memory.enter()) {
                QueryContext context =
                        new QueryContext(
                                "db", null, Answer.NOW, QueryLimits.NONE, others, room, note -> {});
                String answer = Answer.of(cluster, statement, context);
                if (!answer.startsWith("!")) {
                    assertThat(answer).as(statement).isEqualTo(Answer.of(cluster, statement));
                    answered++;
                }
            }
        }
        assertThat(answered).isGreaterThan(20);
    }
}
