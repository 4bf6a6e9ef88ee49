package io.annealdb.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Iterables;
import io.annealdb.points.FieldValue;
import io.annealdb.points.SeriesColumns;
import io.annealdb.points.SeriesKey;
import io.annealdb.points.TimeRange;
import io.annealdb.query.ast.SelectStatement;
import io.annealdb.query.exec.ShardCatalog;
import io.annealdb.query.grammar.InfluxQl;
import io.annealdb.query.statement.SelectExecutor;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A statement that is read series by series has the rows of its answer by {@code GROUP BY *}. */
class SeriesScanTest {
    @TempDir Path folder;

    /** Shard groups of 100 ns. {@code m2} has integers, {@code m3} a string in one group. */
    private static FakeCluster cluster() {
        FakeCluster cluster = new FakeCluster(100, 3, 4).create("db");
        Random random = new Random(1);
        for (int series = 0; series < 160; series++) {
            int metric = series % 5;
            for (int time = random.nextInt(99); time < 500; time += random.nextInt(1, 40)) {
                String value =
                        metric == 3 && time / 100 == 2 ? "\"s\"" : time + (metric == 2 ? "i" : "");
                String field = metric == 4 || random.nextInt(9) == 0 ? "other=" : "value=";
                cluster.write(
                        "db", "m" + metric + ",h=h" + series + " " + field + value + " " + time);
            }
        }
        return cluster.keepingNames(1 << 20);
    }

    /** A line for each series as {@link Answer} has it, in the order in which they come. */
    private static List<String> scan(ShardCatalog shards, String statement, QueryContext context) {
        List<SeriesKey> keys = new ArrayList<>();
        List<String> lines = new ArrayList<>();
        new SelectExecutor(shards)
                .scan(
                        (SelectStatement) InfluxQl.parse(statement, Map.of()).get(0),
                        context,
                        run -> {
                            SeriesKey key = run.series();
                            if (!key.equals(Iterables.getLast(keys, null))) {
                                keys.add(key);
                                lines.add(
                                        key.measurement() + " h=" + key.tag("h") + " | time value");
                            }
                            lines.add(lines.remove(lines.size() - 1) + rows(run));
                        });
        return lines;
    }

    private static String rows(SeriesColumns run) {
        StringBuilder out = new StringBuilder();
        for (int row = 0; row < run.size(); row++) {
            Object value =
                    switch (run.columns()[0].type()) {
                        case FLOAT -> Double.longBitsToDouble(run.columns()[0].bits()[row]);
                        case STRING -> "s";
                        default -> run.columns()[0].bits()[row];
                    };
            out.append(" | ").append(run.times()[row]).append(' ').append(value);
        }
        return out.toString();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "m0",
                "m0 WHERE time > 110 AND time < 190",
                "m2 WHERE time > 110 AND time < 290 AND h::tag =~ /1/",
                "m3",
                "/m/",
                "/m/ WHERE time >= 200 AND time < 300",
                "/m/ WHERE _name != 'm1' AND h::tag != 'h5'"
            })
    void eachSeriesComesOnceWithAllItsRows(String from) {
        FakeCluster cluster = cluster();
        String statement = "SELECT value FROM " + from;
        List<String> expected = Answer.of(cluster, statement + " GROUP BY *").lines().toList();
        assertThat(expected).hasSizeGreaterThan(5);

        for (long share : new long[] {1 << 24, 40_000, 1}) {
            for (SpillFolder disk : List.of(new SpillFolder(folder, 0), SpillFolder.NONE)) {
                try (QueryMemory.Room room = new QueryMemory(1 << 30, share, disk).enter()) {
                    assertThat(scan(cluster, statement, Contexts.in(room)))
                            .containsExactlyInAnyOrderElementsOf(expected);
                    assertThat(room.own()).isZero();
                }
            }
        }
        assertThat(cluster.allClosed()).isTrue();
    }

    @Test
    void rowsOfSeveralShardGroupsNeedMemoryOrDisk() {
        FakeCluster cluster = cluster().large();
        QueryMemory noDisk = new QueryMemory(4_000, 2_000);
        QueryMemory disk = new QueryMemory(4_000, 2_000, new SpillFolder(folder, 0));
        String all = "SELECT value FROM /m/";

        assertThat(scan(cluster, all + " WHERE time < 100", Contexts.in(noDisk.enter())))
                .hasSizeGreaterThan(100);
        assertThatThrownBy(() -> scan(cluster, all, Contexts.in(noDisk.enter())))
                .hasMessageContaining("must hold in memory");
        try (QueryMemory.Room room = disk.enter()) {
            assertThat(scan(cluster, all, Contexts.in(room))).hasSize(128);
        }
        assertThat(cluster.allClosed()).isTrue();
        assertThat(cluster.openScans()).isZero();
    }

    @Test
    void theCallerCanRefuseRowsWhileTheyAreGathered() {
        FakeCluster cluster = cluster().large();
        RunSink refusing =
                new RunSink() {
                    @Override
                    public void add(SeriesColumns run) {}

                    @Override
                    public void expect(long rows) {
                        throw new IllegalStateException(rows + " are too many");
                    }
                };
        SelectStatement select =
                (SelectStatement) InfluxQl.parse("SELECT value FROM m0", Map.of()).get(0);

        assertThatThrownBy(() -> new SelectExecutor(cluster).scan(select, limited(0, 0), refusing))
                .hasMessageContaining("too many");
        assertThat(cluster.scans()).isOne();
        assertThat(cluster.allClosed()).isTrue();
    }

    @Test
    void rowsThatWereWrittenToAGroupAfterItsCutStandInOrder() {
        FakeShard cut = new FakeShard(1, new TimeRange(0, 100), 9);
        FakeShard next = new FakeShard(2, new TimeRange(50, 100), 2);
        SeriesKey key = SeriesKey.ofCanonical("m,h=a");
        for (long time : new long[] {10, 55, 60, 70, 99}) {
            cut.put(key, time, Map.of("value", new FieldValue.IntegerValue(1)));
        }
        for (long time : new long[] {50, 60, 65, 80}) {
            next.put(key, time, Map.of("value", new FieldValue.IntegerValue(1)));
        }
        ShardCatalog shards = (database, policy, from, to) -> List.of(next.open(), cut.open());

        assertThat(scan(shards, "SELECT value FROM m", Contexts.withShare(1 << 20)))
                .containsExactly(
                        "m h=a | time value | 10 1 | 50 1 | 55 1 | 60 1 | 60 1 | 65 1 | 70 1"
                                + " | 80 1 | 99 1");
    }

    @Test
    void knownNamesTakeOneRoundTripAndNewOnesAreSeen() {
        FakeCluster cluster = cluster();
        QueryContext context = Contexts.withShare(1 << 24);
        String statement = "SELECT value FROM /m[0129]/";
        int series = scan(cluster, statement, context).size();
        int before = cluster.roundTrips();

        assertThat(scan(cluster, statement, context)).hasSize(series);
        assertThat(cluster.roundTrips()).isEqualTo(before + 1);

        cluster.write("db", "m9,h=new value=1 5");
        assertThat(scan(cluster, statement, context)).hasSize(series + 1);
    }

    @Test
    void theLimitsOfTheNodeHold() {
        FakeCluster cluster = cluster();
        String statement = "SELECT value FROM /m[01]/";

        assertThat(scan(cluster, statement, limited(0, 64))).hasSize(64);
        assertThatThrownBy(() -> scan(cluster, statement, limited(0, 63)))
                .hasMessageContaining("max-select-series");
        assertThatThrownBy(() -> scan(cluster, statement, limited(100, 0)))
                .hasMessageContaining("max-select-point");
        assertThat(cluster.allClosed()).isTrue();
        assertThat(cluster.openScans()).isZero();
    }

    private static QueryContext limited(long points, long series) {
        return Contexts.withShare(1 << 24).withLimits(new QueryLimits(points, series, 0));
    }
}
