package io.annealdb.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.SeriesPredicate;
import io.annealdb.query.ast.SelectStatement;
import io.annealdb.query.exec.Inquiry;
import io.annealdb.query.exec.NameQuestion;
import io.annealdb.query.exec.ShardCatalog;
import io.annealdb.query.exec.ShardSource;
import io.annealdb.query.grammar.InfluxQl;
import io.annealdb.query.statement.SelectExecutor;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One field name with several types: nothing of it is left out in silence. */
class MixedTypesTest {
    /** Groups of 1,000 ns: boiler and log change their types between them. */
    private final FakeCluster cluster = new FakeCluster(1_000, 1, 2).create("db");

    private final List<String> notes = new ArrayList<>();

    MixedTypesTest() {
        cluster.write(
                "db",
                "boiler,unit=a v=71.5 0",
                "boiler,unit=a v=\"off\" 1000",
                "log v=\"up\",n=1i 0",
                "log v=\"down\",n=2.5 1000",
                "pump,unit=a v=3i,w=4 0",
                "valve,unit=a v=true 0");
    }

    private String answer(String statement) {
        notes.clear();
        QueryContext context = Contexts.notifying(notes::add);
        SelectStatement select = (SelectStatement) InfluxQl.parse(statement, Map.of()).get(0);
        new SelectExecutor(cluster).execute(select, context).close();
        return Answer.of(cluster, statement);
    }

    @Test
    void eachMeasurementIsShownInItsOwnTypes() {
        assertThat(answer("SELECT v FROM /.*/"))
                .isEqualTo(
                        """
                        boiler | time v | 0 71.5 | 1000 off
                        log | time v | 0 up | 1000 down
                        pump | time v | 0 3
                        valve | time v | 0 true\
                        """);
        assertThat(notes).isEmpty();
        assertThat(answer("SELECT v FROM boiler, valve ORDER BY time DESC"))
                .isEqualTo("valve | time v | 0 true\nboiler | time v | 1000 off | 0 71.5");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    GROUP BY pod | 0 7.5,1000 s7,2000 7,3000 true
                    GROUP BY pod ORDER BY time DESC LIMIT 3 | 3000 true,2000 7,1000 s7
                    WHERE pod =~ /7$/ LIMIT 1 OFFSET 200 | 1000 s1007
                    """)
    @Tag("long")
    void groupsThatFindNoRoomKeepTheTypeOfEachValue(String rest, String rows, @TempDir Path disk) {
        for (int pod = 0; pod < 2_000; pod++) {
            String[] values = {pod + ".5", "\"s" + pod + "\"", pod + "i", "true"};
            for (int group = 0; group < values.length; group++) {
                cluster.write("db", "m,pod=p" + pod + " v=" + values[group] + " " + group * 1_000);
            }
        }
        String statement = "SELECT v FROM m " + rest;
        QueryMemory little = new QueryMemory(100_000, 20_000, new SpillFolder(disk, 0));
        try (QueryMemory.Room room = little.enter()) {
            assertThat(Answer.of(cluster, statement, Contexts.in(room)))
                    .isEqualTo(Answer.of(cluster, statement))
                    .contains(rows.replace(",", " | "));
        }
    }

    @Test
    void aLimitEndsTheScanOfValuesThatAreShownInTheirOwnTypes() {
        for (int time = 1; time < 2_000; time++) {
            cluster.write("db", "boiler,unit=a v=" + (time < 1_000 ? "1.5 " : "\"on\" ") + time);
        }

        assertThat(
                        Answer.once(
                                cluster,
                                "SELECT * FROM boiler GROUP BY * ORDER BY time DESC LIMIT 1"))
                .isEqualTo("boiler unit=a | time v | 1999 on");
        assertThat(cluster.rowsScanned()).isLessThan(10);
        assertThat(answer("SELECT v::float FROM boiler ORDER BY time DESC LIMIT 1"))
                .isEqualTo("boiler | time v | 999 1.5");
    }

    @Test
    void shardsAreAskedOneByOneOnlyForMeasurementsWithSeveralTypes() {
        cluster.write("db", "log v=5 10");
        List<SeriesPredicate> asked = new ArrayList<>();
        ShardCatalog watched =
                new ShardCatalog() {
                    @Override
                    public List<ShardSource> open(String db, String policy, long from, long to) {
                        return cluster.open(db, policy, from, to);
                    }

                    @Override
                    public void ask(List<Inquiry<?>> inquiries) {
                        for (Inquiry<?> each : inquiries) {
                            if (each.question()
                                    instanceof NameQuestion.FieldsByMeasurement fields) {
                                asked.add(fields.where());
                            }
                        }
                        cluster.ask(inquiries);
                    }
                };
        SelectStatement select =
                (SelectStatement) InfluxQl.parse("SELECT v FROM /.*/", Map.of()).get(0);

        new SelectExecutor(watched).execute(select, Contexts.withShare(1 << 20)).close();

        assertThat(asked)
                .singleElement()
                .satisfies(series -> assertThat(series.onlyMeasurements()).contains(Set.of("log")));
    }

    @Test
    void whatIsWrittenKeepsItsTypeToTheNumber() {
        assertThat(answer("SELECT * INTO copy..:MEASUREMENT FROM /.*/ GROUP BY *"))
                .isEqualTo(
                        """
                        boiler unit=a | time v | 0 71.5
                        boiler unit=a | time v | 1000 off
                        log | time n v | 0 1.0 up
                        log | time n v | 1000 2.5 down
                        pump unit=a | time v w | 0 3 4.0
                        valve unit=a | time v | 0 true\
                        """);
        assertThat(notes).isEmpty();
    }

    @Test
    void conditionsCompareEachValueAsItIs() {
        assertThat(answer("SELECT v FROM boiler, log WHERE v = 'off' OR v = 'up' OR v > 70"))
                .isEqualTo("boiler | time v | 0 71.5 | 1000 off\nlog | time v | 0 up");
    }

    @Test
    void functionsTakeEachMeasurementInItsOwnType() {
        assertThat(answer("SELECT last(v) FROM log, pump, valve"))
                .isEqualTo(
                        "log | time last | 1000 down\npump | time last | 0 3\n"
                                + "valve | time last | 0 true");
        assertThat(notes).isEmpty();
        assertThat(answer("SELECT last(x) FROM (SELECT v AS x FROM log, pump)"))
                .isEqualTo("log | time last | 1000 down\npump | time last | 0 3");
    }

    @Test
    void theClientIsNotifiedOfWhatAFunctionCannotTake() {
        assertThat(answer("SELECT mean(v) FROM log, pump")).isEqualTo("pump | time mean | 0 3.0");
        assertThat(notes).singleElement().asString().contains("v of log other than integer");
        assertThat(answer("SELECT last(v) FROM boiler")).isEqualTo("boiler | time last | 0 71.5");
        assertThat(notes).singleElement().asString().contains("v of boiler other than float");
        assertThat(answer("SELECT last(v::string) FROM boiler"))
                .isEqualTo("boiler | time last | 1000 off");
        assertThat(notes).isEmpty();
    }

    @Test
    void theClientIsNotifiedOfTypesThatScansOfAShardLeaveOut() {
        cluster.write("db", "log v=5 10");
        answer("SELECT v FROM log");
        assertThat(notes)
                .singleElement()
                .asString()
                .contains("several types of one field")
                .contains("v of log")
                .doesNotContain("cast");
        answer("SELECT n FROM log");
        assertThat(notes).isEmpty();
    }
}
