package io.annealdb.query.continuous;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.annealdb.query.QueryException;
import io.annealdb.query.ast.ServerStatement.CreateContinuousQuery;
import io.annealdb.query.ast.Source;
import io.annealdb.query.ast.Statement;
import io.annealdb.query.grammar.InfluxQl;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ContinuousQueryTest {
    private static final String DAY = "2026-12-17T";
    private static final long S = 1_000_000_000;
    private static final int MAX = ContinuousQuery.INTERVALS_MAX;

    private static ContinuousQuery query(String resample, String groupBy) {
        return ContinuousQuery.parse(
                "CREATE CONTINUOUS QUERY q ON db "
                        + resample
                        + " BEGIN SELECT mean(v) INTO x FROM m WHERE h = 'a' OR h = 'b' GROUP BY "
                        + groupBy
                        + " END");
    }

    private static long at(String time) {
        Instant instant = Instant.parse(DAY + time + "Z");
        return instant.getEpochSecond() * S + instant.getNano();
    }

    private static String text(long ns) {
        return Instant.ofEpochSecond(ns / S, ns % S).toString().replace(DAY, "").replace("Z", "");
    }

    /** The first two lines are what an InfluxDB 1.6.7 logged. */
    @ParameterizedTest
    @CsvSource({
        "RESAMPLE EVERY 2m, time(1m), never, 13:19:33, 13:18:00, 13:19:00",
        "RESAMPLE FOR 10m, time(1m), never, 13:19:33, 13:10:00, 13:19:00",
        "'', time(1m), never, 13:20:01, 13:19:00, 13:20:00",
        "'', time(1m), 13:19:00, 13:20:00, 13:19:00, 13:20:00",
        "'', time(1m), 13:10:00, 13:20:01, 13:10:00, 13:20:00",
        "RESAMPLE EVERY 20s, time(1m), 13:19:00, 13:19:20, 13:19:00, 13:20:00",
        "RESAMPLE EVERY 20s, time(1m), 13:19:40, 13:20:00, 13:19:00, 13:20:00",
        "RESAMPLE EVERY 2m, time(1m), 13:18:00, 13:20:30, 13:18:00, 13:20:00",
        "RESAMPLE FOR 5m, time(1m), 13:19:00, 13:20:00, 13:15:00, 13:20:00",
        "'', 'time(1m, 10s)', 13:19:10, 13:20:10, 13:19:10, 13:20:10",
    })
    void aRunCoversWhatIsOverSinceTheLastOne(
            String resample, String groupBy, String ranTo, String now, String start, String end) {
        long last = ranTo.equals("never") ? 0 : at(ranTo);
        ContinuousQuery.Run run =
                query(resample, groupBy).due(at("13:19:33"), last, at(now), MAX).orElseThrow();
        assertThat(text(run.start()) + " " + text(run.end()))
                .isEqualTo(text(at(start)) + " " + text(at(end)));
    }

    @Test
    void nothingIsDueBeforeTheIntervalIsOver() {
        assertThat(query("", "time(1m)").due(0, at("13:19:00"), at("13:19:59"), MAX)).isEmpty();
        assertThat(
                        query("RESAMPLE EVERY 5m", "time(1m)")
                                .due(0, at("13:15:00"), at("13:19:59"), MAX))
                .isEmpty();
    }

    /** Whenever one looks, each interval is covered when it is over, and none by a gap. */
    @ParameterizedTest
    @ValueSource(strings = {"", "RESAMPLE EVERY 30s", "RESAMPLE EVERY 25s", "RESAMPLE EVERY 3m"})
    void aLongGapIsMadeUpForInSteps(String resample) {
        ContinuousQuery query = query(resample, "time(1m)");
        long ranTo = at("00:00:00") - 3 * ContinuousQuery.INTERVALS_MAX * 60 * S;
        long covered = ranTo;
        List<ContinuousQuery.Run> runs = new ArrayList<>();
        Optional<ContinuousQuery.Run> run = query.due(0, ranTo, at("13:19:33"), MAX);
        while (run.isPresent()) {
            runs.add(run.get());
            assertThat(run.get().start()).isLessThanOrEqualTo(covered);
            assertThat(run.get().end() - run.get().start())
                    .isLessThanOrEqualTo(ContinuousQuery.INTERVALS_MAX * 60 * S);
            covered = run.get().end();
            ranTo = run.get().to();
            run = query.due(0, ranTo, at("13:19:33"), MAX);
        }
        assertThat(runs).hasSize(4);
        assertThat(covered).isGreaterThanOrEqualTo(at("13:18:00"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"7m", "10m", "15m", "25m", "30m"})
    void runsOnTimeLeaveOutNoInterval(String every) {
        ContinuousQuery query = query("RESAMPLE EVERY " + every, "time(10m)");
        long ranTo = at("00:00:00");
        long covered = ranTo;
        for (long now = ranTo; now < at("06:00:00"); now += 60 * S) {
            for (ContinuousQuery.Run run : query.due(0, ranTo, now, MAX).stream().toList()) {
                assertThat(run.start()).isLessThanOrEqualTo(covered);
                covered = run.end();
                ranTo = run.to();
            }
        }
        assertThat(covered).isGreaterThanOrEqualTo(at("05:20:00"));
    }

    @Test
    void aSignedDivisorStaysOneInTheTextThatIsKept() {
        Statement select = InfluxQl.parse("SELECT sum(a) / -sum(b) FROM m", Map.of()).get(0);

        assertThat(select).hasToString("SELECT sum(a) / (-1 * sum(b)) FROM m");
    }

    @Test
    void aRunSelectsItsTimeAndKeepsTheOtherConditions() {
        ContinuousQuery query =
                ContinuousQuery.parse(
                        "CREATE CONTINUOUS QUERY q ON db BEGIN SELECT max(v) * 0.0001 INTO x FROM m"
                                + " WHERE time > now() - 1h AND h = 'a' GROUP BY time(1m) fill(0.00001)"
                                + " END");
        assertThat(query.over(new ContinuousQuery.Run(at("13:18:00"), at("13:19:00"), 0)))
                .hasToString(
                        "SELECT max(v) * 0.0001 INTO x FROM m WHERE (h = 'a') AND time >="
                                + " '2026-12-17T13:18:00Z' AND time < '2026-12-17T13:19:00Z'"
                                + " GROUP BY time(1m) fill(0.00001)");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "SELECT v INTO x FROM m|continuous queries must be aggregate queries",
                "SELECT v INTO x FROM m GROUP BY time(1m)|GROUP BY requires at least one aggregate"
                        + " function",
            })
    void whatCouldNeverRunIsRefused(String select, String message) {
        assertThatThrownBy(() ->
                        ContinuousQuery.parse(
                                "CREATE CONTINUOUS QUERY q ON db BEGIN " + select + " END"))
                .isInstanceOf(QueryException.class)
                .hasMessage(message);
    }

    @Test
    void namesAreSaidInFull() {
        CreateContinuousQuery statement =
                (CreateContinuousQuery)
                        InfluxQl.parse(
                                        "CREATE CONTINUOUS QUERY q ON db BEGIN SELECT max(a) INTO"
                                                + " \"r1\".:MEASUREMENT FROM (SELECT max(v) AS a FROM"
                                                + " m, o..n), /[cg]pu/ GROUP BY time(5s) END",
                                        Map.of())
                                .get(0);
        assertThat(
                        QualifiedNames.in(
                                statement.select(),
                                m ->
                                        new Source.Measurement(
                                                m.database() == null ? "db" : m.database(),
                                                m.retentionPolicy() == null
                                                        ? "rp"
                                                        : m.retentionPolicy(),
                                                m.name(),
                                                m.regex())))
                .hasToString(
                        "SELECT max(a) INTO db.r1.:MEASUREMENT FROM (SELECT max(v) AS a FROM"
                                + " db.rp.m, o.rp.n), db.rp./[cg]pu/ GROUP BY time(5s)");
    }
}
