package io.annealdb.query;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Random;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A percentile of many rows is found in two passes, and is the point that one pass finds. */
@Tag("long")
class LargePercentileTest {
    private static final int ROWS = 80_000;
    private static final int HOSTS = 40;
    private static final FakeCluster CLUSTER = cluster();

    @TempDir Path folder;

    private static FakeCluster cluster() {
        FakeCluster cluster = new FakeCluster(1_000, 2, 500).create("db");
        Random random = new Random(1);
        for (int row = 0; row < ROWS; row++) {
            cluster.write(
                    "db",
                    "m,h=h"
                            + row % HOSTS
                            + ",z=z"
                            + row % 4
                            + " i="
                            + random.nextInt(20)
                            + "i,f="
                            + 9 * random.nextGaussian()
                            + ",zero="
                            + (row % 3 == 0 ? "-0.0 " : "0.0 ")
                            + row / HOSTS);
        }
        return cluster.write("db", "m,h=lone i=3i 5", "other,h=h1 i=2.5 5");
    }

    private String answer(String statement, long share) {
        return LittleMemory.answer(CLUSTER, statement, QueryLimits.NONE, 1 << 26, share, folder);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT percentile(i, 95), h, f FROM m",
                "SELECT percentile(i, 20), z FROM m GROUP BY h ORDER BY time DESC",
                "SELECT percentile(f, 99.9) * 2 FROM m WHERE f > -20 AND i != 3 GROUP BY z",
                "SELECT percentile(f::integer, 70) FROM m",
                "SELECT percentile(zero, 60), h FROM m GROUP BY z",
                "SELECT percentile(i, 50) FROM m, other",
                "SELECT max(p), z FROM (SELECT percentile(i, 50) AS p FROM m GROUP BY z)"
            })
    void thePointIsThatOfOnePass(String statement) {
        int totals = CLUSTER.totals();

        String found = answer(statement, 400_000);

        assertThat(CLUSTER.totals()).as("owners have counted values").isGreaterThan(totals);
        assertThat(found).contains(" | ").isEqualTo(Answer.fromRows(CLUSTER, statement));
    }

    @Test
    void theFirstScanIsGivenUpAndTheSecondGivesFewRows() {
        int open = CLUSTER.openScans();
        int rows = CLUSTER.rowsScanned();
        try (QueryMemory.Room room =
                new QueryMemory(1 << 26, 400_000, new SpillFolder(folder, 0)).enter()) {
            Answer.read(CLUSTER, "SELECT percentile(f, 95) FROM m", Contexts.in(room));
        }

        assertThat(CLUSTER.openScans()).isEqualTo(open);
        assertThat(CLUSTER.rowsScanned() - rows)
                .as("probed, counted, and one")
                .isLessThanOrEqualTo(2 * ROWS + 1);
    }

    @Test
    void eachRowCountsOnceTowardsTheLimit() {
        String statement = "SELECT percentile(f, 95) FROM m GROUP BY z";
        QueryLimits all = new QueryLimits(ROWS, 0, 0);
        QueryLimits fewer = new QueryLimits(ROWS - 1, 0, 0);

        for (long share : new long[] {400_000, 10_000}) {
            assertThat(LittleMemory.answer(CLUSTER, statement, all, 1 << 26, share, folder))
                    .isEqualTo(answer(statement, share));
            assertThat(LittleMemory.answer(CLUSTER, statement, fewer, 1 << 26, share, folder))
                    .contains("max-select-point");
        }
    }

    @Test
    void theSameCallInTwoSpellingsIsNotAlone() {
        String statement = "SELECT percentile(i, 50), percentile(i, 50.0) FROM m";

        assertThat(answer(statement, 400_000)).isEqualTo(Answer.fromRows(CLUSTER, statement));
    }

    @Test
    void groupsThatMemoryHasNoRoomForAreReadInOnePass() {
        String statement = "SELECT percentile(i, 90) FROM m GROUP BY h";

        assertThat(answer(statement, 30_000)).isEqualTo(Answer.fromRows(CLUSTER, statement));
    }

    @Test
    void aPointThatIsOverwrittenBetweenThePassesIsNotShown() {
        String statement = "SELECT percentile(i, 100) FROM m";
        CLUSTER.write("db", "m,h=lone i=1000i 5");
        int afterFirstPass = CLUSTER.totals() + 4;
        BooleanSupplier overwriting =
                () -> {
                    if (CLUSTER.totals() >= afterFirstPass) {
                        CLUSTER.write("db", "m,h=lone i=3i 5");
                    }
                    return false;
                };
        QueryContext context =
                new QueryContext(
                        "db",
                        null,
                        Answer.NOW,
                        QueryLimits.NONE,
                        overwriting,
                        new QueryMemory(1 << 26, 400_000).enter(),
                        note -> {});

        assertThat(Answer.of(CLUSTER, statement, context))
                .endsWith(" 19")
                .isEqualTo(Answer.fromRows(CLUSTER, statement));
    }
}
