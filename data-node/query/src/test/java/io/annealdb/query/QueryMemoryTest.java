package io.annealdb.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.annealdb.query.ast.SelectStatement;
import io.annealdb.query.ast.ShowStatement;
import io.annealdb.query.ast.Statement;
import io.annealdb.query.grammar.InfluxQl;
import io.annealdb.query.statement.SelectExecutor;
import io.annealdb.query.statement.ShowExecutor;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class QueryMemoryTest {
    private static final int SERIES = 1_500;

    private static final FakeCluster CLUSTER = cluster();

    private final QueryMemory memory = new QueryMemory(1_000, 500);

    private static FakeCluster cluster() {
        FakeCluster cluster = new FakeCluster(10_000, 1, 2).create("db");
        for (int i = 0; i < SERIES; i++) {
            cluster.write(
                    "db",
                    "m,h=h" + i + " f=" + i + ",s=\"text" + i + "\" 7",
                    "m,h=h0 f=" + i + " " + (100 + i),
                    "other" + i + ",h=a g=1 7");
        }
        return cluster;
    }

    @Test
    void whoAsksForMoreThanThereIsFailsAndTheOthersGoOn() {
        QueryMemory.Room large = memory.enter();
        QueryMemory.Room small = memory.enter();
        large.take(1_000);
        small.take(200);
        assertThatThrownBy(() -> large.take(1))
                .isInstanceOf(QueryException.class)
                .hasMessageContaining("GROUP BY fewer tags")
                .hasMessageContaining("LIMIT helps only without GROUP BY");
        assertThatThrownBy(() -> small.take(100)).isInstanceOf(QueryException.class);
        large.close();
        small.take(600);
        assertThatThrownBy(() -> small.take(200)).isInstanceOf(QueryException.class);
    }

    @Test
    void aPartGivesBackWhatItHeldAndNoMore() {
        QueryMemory.Room query = memory.enter();
        query.take(500);
        QueryMemory.Room part = query.part();
        part.take(400);
        part.close();
        part.close();
        part.take(400);
        query.take(500);
        query.close();
        part.close();
        assertThatCode(() -> memory.enter().take(1_000)).doesNotThrowAnyException();
        assertThatThrownBy(() -> memory.enter().take(251)).isInstanceOf(QueryException.class);
    }

    @Test
    void whatAStatementWroteDownGoesWithIt(@TempDir Path folder) {
        QueryMemory.Room room = new QueryMemory(1_000, 500, new SpillFolder(folder, 0)).enter();
        Spill spill = room.spill();
        long at = spill.append(new long[] {7, 8}, 2);
        room.close();
        assertThatThrownBy(() -> spill.read(at, new long[2], 2)).hasMessageContaining("has ended");
        assertThatThrownBy(() -> spill.append(new long[1], 1)).hasMessageContaining("has ended");
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void aStatementThatIsToEndReadsNoMoreFromDisk(@TempDir Path folder) {
        Runnable killed =
                () -> {
                    throw new QueryException("query interrupted");
                };
        try (QueryMemory.Room query =
                        new QueryMemory(1_000, 500, new SpillFolder(folder, 0)).enter();
                QueryMemory.Room statement = query.statement(killed)) {
            Spill spill = statement.part().spill();
            long at = spill.append(new byte[3], 3);
            assertThatThrownBy(() -> spill.read(at, 3)).hasMessage("query interrupted");

            Spill answer = query.spill(); // holds the error for the client
            assertThat(answer.read(answer.append(new byte[] {7}, 1), 1)).containsExactly(7);
        }
    }

    /** Whatever a statement gathers for each series, or each point. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT last(f) FROM m GROUP BY *",
                "SELECT last(f) FROM m GROUP BY * LIMIT 1",
                "SELECT mean(f), stddev(f) FROM m GROUP BY h",
                "SELECT last(s) FROM m WHERE f >= 0 GROUP BY h",
                "SELECT percentile(f, 50) FROM m",
                "SELECT median(f) FROM m GROUP BY h",
                "SELECT distinct(f) FROM m",
                "SELECT count(distinct(f)) FROM m",
                "SELECT top(f, h, 1500) FROM m",
                "SELECT bottom(f, 1500) FROM m",
                "SELECT sample(f, 1500) FROM m",
                "SELECT f FROM m",
                "SELECT last(f) FROM (SELECT f FROM m GROUP BY h) GROUP BY h",
                "SELECT f FROM (SELECT last(f) AS f FROM m GROUP BY h)",
                "SHOW SERIES CARDINALITY FROM m GROUP BY h",
            })
    void aStatementThatMustHoldTooMuchEndsAndGivesItBack(String text) {
        QueryMemory little = little();
        Statement statement = InfluxQl.parse(text, Map.of()).get(0);
        try (QueryMemory.Room room = little.enter()) {
            assertThatThrownBy(() -> read(statement, room))
                    .isInstanceOfSatisfying(
                            QueryException.class, e -> assertThat(e.isTooCostly()).isTrue());
        }
        assertThatCode(() -> little.enter().take(65_000)).doesNotThrowAnyException();
    }

    /** Groups that are too many, and numbers of which one is picked, go through the disk. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT median(f) FROM m",
                "SELECT percentile(f, 95), mode(f) FROM m GROUP BY time(1s)",
                "SELECT percentile(f, 50), s, h FROM m",
                "SELECT last(f) FROM m GROUP BY *",
                "SELECT mean(f), stddev(f), sum(f), count(s) FROM m GROUP BY h ORDER BY time DESC",
                "SELECT last(s) FROM m WHERE f >= 0 GROUP BY h",
                "SELECT max(f), s FROM m GROUP BY h",
                "SELECT median(f), mode(s), count(distinct(f)) FROM m WHERE time < 50 GROUP BY h",
                "SELECT distinct(f) FROM m WHERE time < 50 GROUP BY h",
                "SELECT top(f, 2), s FROM m GROUP BY h",
                "SELECT bottom(f, s, 2) FROM m GROUP BY h",
                "SELECT sample(f, 3) FROM m GROUP BY h",
                "SELECT top(f, 3000), s FROM m",
                "SELECT top(f, 700), h FROM m ORDER BY time DESC",
                "SELECT bottom(f, 501), h FROM m",
                "SELECT top(f, h, 1400), s FROM m",
                "SELECT bottom(f, s, 300) FROM m",
                "SELECT top(f, 900) FROM m GROUP BY time(1000ns)",
                "SELECT top(f, 1200) FROM m GROUP BY h",
                "SELECT sample(f, 700), h FROM m",
                "SELECT sample(f, 2000), sample(s, 1000) FROM m",
                "SELECT sum(top) FROM (SELECT top(f, 2000) FROM m)",
                "SELECT first(f) FROM m, other1, other2 GROUP BY h",
                "SELECT count(f) FROM m WHERE time < 2000 GROUP BY h, time(50ns) fill(previous)",
                "SELECT f FROM m WHERE time < 50 AND h =~ /^h1[0-4]/ GROUP BY h SLIMIT 2 SOFFSET 3",
                "SELECT mean(f) FROM m, other1 WHERE h =~ /^h1[0-4]/ GROUP BY h SLIMIT 1",
                "SELECT difference(f) FROM m WHERE time < 150 GROUP BY h",
                "SELECT cumulative_sum(mean(f)) FROM m WHERE time < 50 GROUP BY h, time(1ns)",
                "SELECT last(f), count(s) FROM m WHERE h =~ /^h1?[0-4]$/ AND time < 1700"
                        + " GROUP BY h, time(1ns) fill(none) ORDER BY time DESC",
                "SELECT count(f) FROM m GROUP BY time(1ns) fill(none)",
                "SELECT f, g FROM m, other1 WHERE time > 7 AND h = 'h0'",
                "SELECT mean(f), last(s) FROM m GROUP BY time(1ns) fill(none) ORDER BY time DESC",
                "SELECT mean(f) FROM m WHERE time < 1700 GROUP BY time(1ns) fill(linear)",
                "SELECT max(f) FROM m WHERE time < 1700 GROUP BY time(1ns) fill(previous)"
                        + " ORDER BY time DESC",
                "SELECT count(s), stddev(f), min(f) FROM m WHERE time >= 3 AND time < 1620"
                        + " GROUP BY time(1ns) fill(previous)",
                "SELECT derivative(mean(f), 1ns) FROM m WHERE time < 1700 GROUP BY time(1ns)",
                "SELECT max(a) FROM (SELECT mean(f) AS a FROM m GROUP BY time(1ns) fill(none))",
            })
    @Tag("long")
    void whatMemoryHasNoRoomForGoesThroughTheDisk(String text, @TempDir Path folder) {
        Statement statement = InfluxQl.parse(text, Map.of()).get(0);
        QueryMemory little = new QueryMemory(65_000, 32_000, new SpillFolder(folder, 0));
        List<String> answer;
        try (QueryMemory.Room room = little.enter()) {
            answer = read(statement, room);
        }
        assertThat(folder).isEmptyDirectory();
        try (QueryMemory.Room room = new QueryMemory(100_000_000, 100_000_000).enter()) {
            assertThat(answer).isNotEmpty().isEqualTo(read(statement, room));
        }
    }

    /** However many series there are, what a LIMIT shows is all that is held. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT f FROM m LIMIT 1",
                "SELECT * FROM m LIMIT 5",
                "SELECT s FROM m ORDER BY time DESC LIMIT 5 OFFSET 5",
                "SELECT f, s FROM m WHERE f >= 0 LIMIT 5",
                "SELECT * FROM m WHERE s =~ /9$/ LIMIT 5",
            })
    void rowsBehindALimitAreNotHeld(String text) {
        Statement statement = InfluxQl.parse(text, Map.of()).get(0);
        try (QueryMemory.Room room = little().enter()) {
            assertThatCode(() -> read(statement, room)).doesNotThrowAnyException();
        }
    }

    private static QueryMemory little() {
        return new QueryMemory(65_000, 32_000);
    }

    private static List<String> read(Statement statement, QueryMemory.Room room) {
        QueryContext context =
                new QueryContext(
                        "db", null, Answer.NOW, QueryLimits.NONE, () -> false, room, note -> {});
        try (QueryResult answer =
                statement instanceof SelectStatement select
                        ? new SelectExecutor(CLUSTER).execute(select, context)
                        : new ShowExecutor(CLUSTER, CLUSTER)
                                .execute((ShowStatement) statement, context)) {
            List<String> rows = new ArrayList<>();
            answer.forEachRemaining(series ->
                    series.rows()
                            .forEachRemaining(
                                    row -> rows.add(series.tags() + Arrays.toString(row))));
            return rows;
        }
    }
}
