package io.annealdb.query;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A plan takes shards to have the names that they had before, and checks that as it reads. */
class AssumedNamesTest {
    private static final int ROOM = 1 << 20;

    private final FakeCluster assuming = filled().keepingNames(ROOM);
    private final FakeCluster asking = filled().elsewhere();

    private static FakeCluster filled() {
        FakeCluster cluster = new FakeCluster(1_000, 2, 3).create("db");
        for (int time = 0; time < 5_000; time += 500) {
            for (String series : List.of("m,host=b", "m,host=c", "n,host=b")) {
                cluster.write("db", series + " v=" + time + ",w=1i " + time);
            }
        }
        return cluster;
    }

    static Stream<String> ofOneRoundTrip() {
        return Stream.of(
                "SELECT * FROM m",
                "SELECT * FROM m ORDER BY time DESC LIMIT 1",
                "SELECT last(*) FROM m",
                "SELECT difference(*) FROM m GROUP BY host",
                "SELECT max(*) FROM m GROUP BY *",
                "SELECT last(v), host FROM m",
                "SELECT top(v, host, 2) FROM m",
                "SELECT * FROM m, n, o",
                "SELECT * FROM /.*/ LIMIT 1",
                "SELECT count(*) FROM /.*/ GROUP BY *",
                "SELECT count(*) FROM (SELECT * FROM m)",
                "SELECT max(*) FROM (SELECT count(*) FROM /m|o/ GROUP BY *)",
                "SELECT * FROM (SELECT last(*) FROM m GROUP BY host)",
                "SELECT * FROM (SELECT count(*) FROM m), (SELECT count(*) FROM n), (SELECT count(*) FROM o)",
                "SELECT max(v) FROM (SELECT v FROM m WHERE v > 500), (SELECT v FROM /n|o/), n",
                "SELECT * FROM (SELECT last(v) FROM m GROUP BY host), (SELECT v FROM n LIMIT 1)",
                "SELECT sum(*) FROM (SELECT * FROM (SELECT min(v) FROM m), (SELECT max(v) FROM n))",
                "SELECT integral(v), mean(w) FROM m GROUP BY host",
                "SELECT count(v) FROM m GROUP BY host SLIMIT 1",
                "SELECT v FROM m GROUP BY * SLIMIT 2",
                "SELECT * FROM /.*/ GROUP BY * LIMIT 1 SLIMIT 1",
                "SELECT max(x) FROM (SELECT last(v) AS x FROM m) GROUP BY host SLIMIT 1",
                "SELECT v FROM (SELECT v FROM m) GROUP BY host SLIMIT 9",
                "SELECT sum(*) FROM (SELECT max(*) FROM (SELECT * FROM m) GROUP BY host)");
    }

    static Stream<String> all() {
        return Stream.concat(
                ofOneRoundTrip(),
                Stream.of(
                        "SELECT count(v) FROM m GROUP BY host SLIMIT 1 SOFFSET 2",
                        "SELECT difference(v) FROM m GROUP BY host SLIMIT 1",
                        "SELECT mean(x) FROM m",
                        "SELECT count(*) FROM m WHERE time < 5000 GROUP BY time(500ns) LIMIT 2",
                        "SELECT * FROM m WHERE rack = 'r' LIMIT 1"));
    }

    @ParameterizedTest
    @MethodSource("ofOneRoundTrip")
    void aStatementThatWasAskedBeforeTakesOneRoundTrip(String statement) {
        Answer.read(assuming, statement, Contexts.withShare(ROOM));
        if (statement.contains("SLIMIT")) {
            Answer.read(
                    assuming,
                    statement,
                    Contexts.withShare(ROOM)); // its groups are kept once its fields are
        }
        int before = assuming.roundTrips();

        Answer.read(assuming, statement, Contexts.withShare(ROOM));

        assertThat(assuming.roundTrips() - before).isEqualTo(1);
        assertThat(Answer.of(assuming, statement))
                .contains("|")
                .isEqualTo(Answer.of(asking, statement));
    }

    @ParameterizedTest
    @MethodSource("all")
    void whatWasWrittenSinceIsInTheAnswer(String statement) {
        for (String line :
                List.of(
                        "m,host=b x=1 1",
                        "m,host=b,rack=r v=1 2",
                        "o,host=b v=1,y=2 3",
                        "m,host=a v=7 4",
                        "m,host=c w=1.5 4999",
                        "o,zone=z v=\"text\" 2500",
                        "m,host=b x=\"text\",z=1 9000")) {
            Answer.of(assuming, statement);
            assuming.write("db", line);
            asking.write("db", line);

            assertThat(Answer.of(assuming, statement))
                    .as(line)
                    .isEqualTo(Answer.of(asking, statement));
            assertThat(assuming.allClosed()).isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"SELECT mean(s) FROM m", "SELECT mean(s) FROM /m/"})
    void anErrorOfTheNamesBeforeIsNotGiven(String statement) {
        assuming.write("db", "m,host=b s=\"text\" 1");
        assertThat(Answer.of(assuming, statement)).startsWith("!");
        assertThat(Answer.of(assuming, statement)).startsWith("!");

        assuming.write("db", "m,host=b s=2.5 1");

        assertThat(Answer.of(assuming, statement)).isEqualTo("m | time mean | 0 2.5");
    }

    @Test
    void aWarningOfTheNamesBeforeIsNotGiven() {
        String statement = "SELECT count(s) FROM m";
        assuming.write("db", "m,host=b s=1.5 1", "m,host=b s=\"text\" 1001");
        assertThat(notes(statement)).isNotEmpty().isEqualTo(notes(statement));

        assuming.write("db", "m,host=b s=2.5 1001");

        assertThat(notes(statement)).isEmpty();
    }

    @Test
    void pointsThatAnOutdatedPlanHasReadDoNotCountToTheLimit() {
        QueryLimits limits = new QueryLimits(21, 0, 0);
        Answer.of(assuming, "SELECT * FROM m", limits);
        assuming.write("db", "m,host=b x=1 1");

        assertThat(Answer.of(assuming, "SELECT * FROM m", limits)).contains("time host v w x");
    }

    @Test
    void namesAreAssumedWhateverShareOfMemoryAStatementHas() {
        Answer.read(assuming, "SELECT * FROM /.*/", Contexts.withShare(ROOM));
        int before = assuming.roundTrips();

        Answer.read(assuming, "SELECT * FROM /.*/", Contexts.withShare(ROOM / 2));

        assertThat(assuming.roundTrips() - before).isEqualTo(1);
    }

    @Test
    void namesThatAreTooManyAreAskedForEachTime() {
        for (int i = 0; i < 3_000; i++) {
            assuming.write("db", "many" + i + " v=1 0");
        }
        String statement = "SELECT count(v) FROM /many/";
        Answer.read(assuming, statement, Contexts.withShare(1 << 28));
        int before = assuming.roundTrips();

        Answer.read(assuming, statement, Contexts.withShare(1 << 28));

        assertThat(assuming.roundTrips() - before).isEqualTo(2);
    }

    private List<String> notes(String statement) {
        List<String> notes = new ArrayList<>();
        Answer.read(assuming, statement, Contexts.notifying(notes::add));
        return notes;
    }
}
