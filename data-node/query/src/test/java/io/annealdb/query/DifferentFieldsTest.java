package io.annealdb.query;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Wildcards over measurements that each have fields of their own. */
class DifferentFieldsTest {
    private final FakeCluster cluster = new FakeCluster(1_000, 2, 3).create("db");
    private final Map<String, String> types = new TreeMap<>();
    private final List<String> measurements = new ArrayList<>();

    /**
     * The first measurement has floats alone, the last has one field; the others begin with texts.
     */
    private void write(int count, int fields) {
        Random random = new Random(7);
        for (int m = 0; m < count; m++) {
            String name = "m%03d".formatted(m);
            measurements.add(name);
            for (int point = 0; point < 12; point++) {
                List<String> values = new ArrayList<>();
                for (int f = 0; f < (m == count - 1 ? 1 : fields); f++) {
                    boolean text = f == 0 && m > 0 && m < count - 1;
                    String field = "%s_%02d".formatted(name, f);
                    types.put(field, text ? "string" : "float");
                    int value = random.nextInt(9);
                    values.add(field + "=" + (text ? "\"s" + value + "\"" : value));
                }
                String series = name + ",zone=z" + point % 3;
                cluster.write(
                        "db",
                        series + " " + String.join(",", values) + " " + (point / 3 * 700 + 5));
            }
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    mean       | GROUP BY time(500ns), zone
                    mean       | GROUP BY time(500ns) fill(previous) ORDER BY time DESC
                    mean       | GROUP BY time(500ns) fill(3)
                    max        | GROUP BY zone SLIMIT 1
                    median     | LIMIT 1
                    difference | GROUP BY zone LIMIT 2 OFFSET 1
                    """)
    void callsAnswerAsForEachMeasurementAlone(String function, String rest) {
        write(8, 20);
        String named =
                types.keySet().stream()
                        .filter(field -> types.get(field).equals("float"))
                        .map(field -> "%s(%s::float) AS %1$s_%2$s".formatted(function, field))
                        .collect(Collectors.joining(", "));
        assertAsAlone(function + "(*)", named, rest);
    }

    @ParameterizedTest
    @CsvSource({"LIMIT 5", "ORDER BY time DESC", "GROUP BY zone", "fill(1)"})
    void rowsOfOneTimeKeepTheirOrder(String rest) {
        write(8, 20);
        String named =
                types.keySet().stream()
                        .map(field -> field + "::" + types.get(field))
                        .collect(Collectors.joining(", "));
        assertAsAlone("*::field", named, rest);
    }

    private void assertAsAlone(String wildcard, String named, String rest) {
        String statement = "SELECT %s FROM %s WHERE time >= 0 AND time < 2500 " + rest;
        String expected =
                (rest.contains("DESC") ? Lists.reverse(measurements) : measurements)
                        .stream()
                                .map(name -> Answer.of(cluster, statement.formatted(named, name)))
                                .collect(Collectors.joining("\n"));
        assertThat(Answer.of(cluster, statement.formatted(wildcard, "/.*/")))
                .startsWith("m00")
                .isEqualTo(expected);
        assertThat(cluster.allClosed()).isTrue();
    }

    @Test
    void aSelectorOnTheOnlyFieldOfItsPartDoesNotShowTheTimeOfItsPoint() {
        cluster.write("db", "a v=1 5", "b v=2 6");
        for (int f = 0; f < 40; f++) {
            cluster.write("db", "c v=\"text\",w" + f + "=1 7");
        }
        assertThat(Answer.of(cluster, "SELECT last(*) FROM /.*/").lines())
                .hasSize(3)
                .allMatch(line -> line.contains(" | 0 "));
    }

    @Test
    void aSubqueryHasAllItsColumns() {
        write(8, 20);
        assertThat(Answer.of(cluster, "SELECT max(count_m006_19) FROM (SELECT count(*) FROM /.*/)"))
                .isEqualTo("m006 | time max | 0 12");
    }

    @Test
    void aShardIsNotAskedForTheFieldsOfAllMeasurements() {
        write(30, 20);
        assertThat(Answer.of(cluster, "SELECT mean(*) FROM /.*/ GROUP BY *")).startsWith("m000");
        assertThat(Answer.of(cluster, "SELECT * FROM /.*/")).startsWith("m000");
        assertThat(cluster.widestScan()).isBetween(20, 80);
    }

    @Test
    void intoOfASubqueryIsIgnored() {
        write(8, 20);
        String statement = "SELECT * FROM (SELECT count(*) %s FROM /.*/)";
        assertThat(Answer.of(cluster, statement.formatted("INTO other..:MEASUREMENT")))
                .startsWith("m000")
                .isEqualTo(Answer.of(cluster, statement.formatted("")));
    }

    @Test
    void aNarrowMeasurementIsNotReadForTheFieldsOfAWideNeighbour() {
        cluster.write("db", "narrow v=1 5");
        for (int f = 0; f < 100; f++) {
            cluster.write("db", "wide w" + f + "=1 5");
        }
        assertThat(Answer.once(cluster, "SELECT sum(*) FROM /.*/").lines()).hasSize(2);
        assertThat(cluster.totals()).isEqualTo(2 * cluster.open("db", null, 0, 9).size());
    }

    /** As Telegraf writes the metrics of Prometheus: gauges and histograms in any order. */
    @ParameterizedTest
    @CsvSource({"sum(*), ASC", "sum(*), DESC", "*, ASC"})
    void copiesAreReadByTheirFieldsWhateverTheirNames(String columns, String order) {
        String buckets =
                IntStream.range(0, 20)
                        .mapToObj(bucket -> "le" + bucket + "=" + bucket)
                        .collect(Collectors.joining(","));
        for (int m = 100; m < 300; m++) {
            cluster.write("db", "m%d %s 5".formatted(m, m % 2 == 0 ? "gauge=" + m : buckets));
        }
        String statement = "SELECT %s INTO other..:MEASUREMENT FROM /.*/ ORDER BY time %s";

        List<String> series =
                Answer.once(cluster, statement.formatted(columns, order)).lines().toList();

        assertThat(series).hasSize(200);
        assertThat(series.subList(0, 100))
                .allMatch(line ->
                        line.matches("m(\\d+) \\| time \\S+( \\S+)? \\| \\d \\1.0( null)?"));
        assertThat(series.subList(100, 200)).allMatch(line -> line.endsWith(" 8.0 9.0"));
        assertThat(cluster.allClosed()).isTrue();
        assertThat(cluster.scans()).isLessThanOrEqualTo(2 * cluster.open("db", null, 0, 9).size());
    }

    @Test
    void theMeasurementThatIsWrittenIsReadBeforeAnyRowIsGiven() {
        write(30, 20);
        assertThat(Answer.once(cluster, "SELECT count(*) INTO m020 FROM /.*/").lines()).hasSize(30);
        assertThat(cluster.totals())
                .as("once each shard")
                .isEqualTo(cluster.open("db", null, 0, 9_000).size());
    }

    @Test
    void requestsDoNotGrowWithTheMeasurements() {
        for (int m = 0; m < 400; m++) {
            for (int f = 0; f < 20; f++) {
                cluster.write("db", "m%03d f%d_%d=1 5".formatted(m, m, f));
            }
        }
        String statement = "SELECT sum(*) INTO other..:MEASUREMENT FROM /.*/";
        assertThat(Answer.of(cluster, statement).lines()).hasSize(400);
        int shards = 2;
        assertThat(cluster.totals()).isBetween(2 * shards, 64 * shards);
    }

    /** As the metrics of Prometheus: few labels of many each. The last has none at all. */
    private void writeOwnTags() {
        for (int m = 0; m < 60; m++) {
            String name = "m%03d".formatted(m);
            measurements.add(name);
            for (int point = 0; point < 8; point++) {
                String tags =
                        ",own%d=%d,zone=z%d".formatted(m, point % 2, point / 2 % 2)
                                + (point % 3 == 0 ? ",rare" + m + "=x" : "");
                cluster.write(
                        "db",
                        "%s%s v=%d,w%d=1 %d"
                                .formatted(
                                        name, m == 59 ? "" : tags, point * m, m % 7, point * 300));
            }
        }
    }

    /** What INTO writes of an answer: neither empty tags nor nulls. */
    private List<String> points(String statement) {
        List<String> points = new ArrayList<>();
        QueryContext context =
                Contexts.alone("db", null, Answer.NOW, QueryLimits.NONE, () -> false);
        try (QueryResult result = Answer.begin(cluster, statement, context)) {
            result.forEachRemaining(series -> addPoints(series, points));
        }
        return points;
    }

    private static void addPoints(ResultSeries series, List<String> points) {
        var tags = Maps.filterValues(new TreeMap<>(series.tags()), value -> !value.isEmpty());
        while (series.rows().hasNext()) {
            Object[] row = series.rows().next();
            for (int column = 1; column < row.length; column++) {
                String name = series.columns().get(column);
                if (row[column] != null && name.matches("(.*_)?v|own3")) {
                    points.add(
                            "%s %s %s=%s %s"
                                    .formatted(series.name(), tags, name, row[column], row[0]));
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    mean(*)                 | time(500ns), *
                    max(*)                  | time(500ns), * fill(7)
                    difference(sum(v)) AS v | time(500ns), /^[or].*[^2]$/, absent
                    v * 2                   | *
                    v, own3                 | *
                    count(v) AS v           | * SLIMIT 2 SOFFSET 1
                    """)
    void copiesHaveTheGroupsOfTheAnswer(String columns, String groups) {
        writeOwnTags();
        String statement = "SELECT %s %s FROM /.*/ WHERE time >= 0 AND time < 2500 GROUP BY %s";

        assertThat(points(statement.formatted(columns, "INTO other..:MEASUREMENT", groups)))
                .hasSizeGreaterThan(100)
                .containsExactlyInAnyOrderElementsOf(
                        points(statement.formatted(columns, "", groups)));
    }

    @Test
    void copiesAreNotGroupedByTheTagsOfAllMeasurements() {
        writeOwnTags();
        String statement = "SELECT mean(v) INTO other..:MEASUREMENT FROM /.*/ GROUP BY *";

        assertThat(Answer.once(cluster, statement).lines())
                .hasSizeGreaterThan(300)
                .allMatch(line -> line.split("=").length < 40);
    }

    @Test
    void aTagThatAMeasurementHasGainedSinceTheLastCopyKeepsItsSeriesApart() {
        cluster.elsewhere().keepingNames(1 << 20);
        writeOwnTags();
        String statement = "SELECT sum(v) AS v INTO other..:MEASUREMENT FROM /.*/ GROUP BY *";
        points(statement);

        cluster.write("db", "m001,own1=0,own50=new,zone=z0 v=9 5");

        assertThat(points(statement)).contains("m001 {own1=0, own50=new, zone=z0} v=9.0 0");
    }
}
