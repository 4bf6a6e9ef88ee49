package io.annealdb.query;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The short reads of a statement share a round trip. */
class ReadsAheadTest {
    private static final int ROOM = 1 << 24;
    private static final int SHARDS = 8;

    private final FakeCluster remote = filled().keepingNames(ROOM);
    private final FakeCluster local = filled();

    /** Six measurements with 40 fields of their own: a wildcard reads them in three parts. */
    private static FakeCluster filled() {
        FakeCluster cluster = new FakeCluster(1_000, 2, 3).create("db");
        for (int m = 0; m < 6; m++) {
            String fields = each(40, "f" + m + "_%d=1.5");
            for (int time = 0; time < 4_000; time += 500) {
                for (String host : new String[] {"a", "b", "c"}) {
                    cluster.write(
                            "db", "m%d,host=%s v=%d,%s %3$d".formatted(m, host, time, fields));
                }
            }
        }
        return cluster;
    }

    private static String each(int count, String form) {
        return IntStream.range(0, count).mapToObj(form::formatted).collect(Collectors.joining(","));
    }

    static Stream<String> statements() {
        return Stream.of(
                "SELECT mean(*) FROM /.*/ GROUP BY host",
                "SELECT last(*) FROM /.*/ GROUP BY host",
                "SELECT last(*) FROM /.*/",
                "SELECT * FROM /.*/ WHERE v > 500 ORDER BY time DESC",
                "SELECT * FROM /.*/ LIMIT 1",
                "SELECT difference(*) FROM /.*/ GROUP BY host",
                "SELECT sum(max) FROM " + each(6, "(SELECT max(v) FROM m%d GROUP BY host)"));
    }

    @ParameterizedTest
    @MethodSource("statements")
    void takeOneRoundTripAndReadNothingTwice(String statement) {
        Answer.read(remote, statement, Contexts.withShare(ROOM));
        int trips = remote.roundTrips();
        int rows = remote.rowsScanned();
        Answer.read(remote, statement, Contexts.withShare(ROOM));

        assertThat(remote.roundTrips() - trips).as(statement).isEqualTo(1);
        assertThat(remote.rowsScanned() - rows).isPositive().isEqualTo(rows);
        assertThat(Answer.of(remote, statement))
                .contains("|")
                .isEqualTo(Answer.of(local, statement));
    }

    @ParameterizedTest
    @MethodSource("statements")
    void answersWithoutRoomAreReadAgain(String statement) {
        for (int share : new int[] {1 << 8, 1 << 12, 1 << 15}) {
            assertThat(Answer.of(remote, statement, Contexts.withShare(share)))
                    .isEqualTo(Answer.of(local, statement));
        }
        assertThat(remote.allClosed()).isTrue();
    }

    @Test
    void shardsThatATimeCutsAreAskedForNamesWithTheOthers() {
        assertThat(Answer.of(remote, "SHOW TAG VALUES FROM m1 WITH KEY = host WHERE time > 1200"))
                .isEqualTo(Answer.of(local, "SHOW TAG VALUES FROM m1 WITH KEY = host"));
        int trips = remote.roundTrips();
        Answer.read(
                remote,
                "SHOW TAG VALUES FROM m1 WITH KEY = host WHERE time > 1200",
                Contexts.withShare(ROOM));
        assertThat(remote.roundTrips() - trips).isEqualTo(1);
    }

    @Test
    void aFieldThatAMeasurementHasNotIsNotSearchedFor() {
        Answer.read(remote, "SELECT last(f0_0), last(f1_0) FROM m0, m1", Contexts.withShare(ROOM));

        assertThat(remote.rowsScanned()).as("of two groups of the four").isEqualTo(2 * 2 * 3 * 2);
    }

    @Test
    void answersThatWaitAreBounded() {
        String statement = "SELECT sum(v) FROM (SELECT v FROM m0), (SELECT v FROM m1)";
        Answer.read(remote, statement, Contexts.withShare(ROOM));
        int rows = remote.rowsScanned();

        Answer.read(remote, statement, Contexts.withShare(1 << 8));

        assertThat(remote.rowsScanned() - rows)
                .as("the second is read again")
                .isGreaterThanOrEqualTo(rows * 3 / 2);
    }

    @Test
    void manyReadsTakeARoundTripForEachSixteen() {
        String statement =
                "SELECT sum(max) FROM " + each(40, "(SELECT max(v) FROM m0 WHERE v != %d)");
        Answer.read(remote, statement, Contexts.withShare(ROOM));
        int trips = remote.roundTrips();

        Answer.read(remote, statement, Contexts.withShare(ROOM));

        assertThat(remote.roundTrips() - trips).isEqualTo(3);
    }

    @Test
    void readsThatCostTooMuchTogetherAreMadeOneByOne() {
        String statement = "SELECT sum(max) FROM " + each(3, "(SELECT max(v) FROM m%d)");
        Answer.read(remote, statement, Contexts.withShare(ROOM));
        remote.refuseNextAfter(SHARDS + 1);

        assertThat(Answer.of(remote, statement))
                .contains("|")
                .isEqualTo(Answer.of(local, statement));
    }

    @Test
    void aSubqueryThatFailsDoesSoInItsTurn() {
        String statement =
                "SELECT * FROM (SELECT max(v) FROM m0), (SELECT max(v) FROM m1"
                        + " WHERE time >= 0 AND time < 4000 GROUP BY time(1ns))";
        QueryLimits limits = new QueryLimits(0, 0, 10);

        assertThat(Answer.of(remote, statement, limits))
                .startsWith("! max-select-buckets")
                .isEqualTo(Answer.of(local, statement, limits));
        assertThat(remote.allClosed()).isTrue();
    }
}
