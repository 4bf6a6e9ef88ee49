package io.annealdb.query;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Values at the edges of their types. The answers are InfluxDB's. */
class EdgeValuesTest {
    private final FakeCluster cluster = new FakeCluster(1_000_000, 2, 2).create("db");

    private String answer(String statement) {
        return Answer.of(cluster, statement);
    }

    @Test
    void theTwoZerosAreOneValue() {
        String[] values = {"0", "-0.0", "0", "-0.0", "5", "5", "5"};
        for (int at = 0; at < values.length; at++) {
            cluster.write("db", "z v=" + values[at] + " " + (at + 1));
        }
        assertThat(answer("SELECT count(distinct(v)) FROM z")).isEqualTo("z | time count | 0 2");
        assertThat(answer("SELECT distinct(v) FROM z"))
                .isEqualTo("z | time distinct | 0 0.0 | 0 5.0");
        assertThat(answer("SELECT mode(v) FROM z")).endsWith("0.0");
        assertThat(answer("SELECT bottom(v, 1) FROM z")).isEqualTo("z | time bottom | 1 0.0");
    }

    @Test
    void aCallOfATagIsFilledAndOneOfAnUnknownNameIsNot() {
        cluster.write("db", "m,h=a f=1 1");

        assertThat(
                        answer(
                                "SELECT first(h), max(x), last(f) FROM m WHERE time >= 0 AND time < 10 GROUP BY time(10ns) fill(7.5)"))
                .isEqualTo("m | time first max last | 0 7.5 null 1.0");
    }

    @Test
    void aConstantHasNoDeviationAndTheLeastChangeHasOne() {
        cluster.write(
                "db",
                IntStream.range(0, 1_000)
                        .mapToObj(t ->
                                "c v=0.1,w=" + (t % 2 == 0 ? "1e14" : "100000000000002") + " " + t)
                        .toArray(String[]::new));
        cluster.write(
                "db",
                IntStream.range(0, 360)
                        .mapToObj(t -> "i v=1775230182151820297i " + t)
                        .toArray(String[]::new));
        assertThat(answer("SELECT stddev(v) FROM i")).isEqualTo("i | time stddev | 0 0.0");
        assertThat(answer("SELECT stddev(v) FROM c")).isEqualTo("c | time stddev | 0 0.0");
        assertThat(answer("SELECT stddev(w) FROM c")).startsWith("c | time stddev | 0 1.000");
    }

    @Test
    void theMedianOfLargeIntegersIsRoundedOnce() {
        cluster.write("db", "m v=9007199254740993i 1", "m v=9007199254740995i 2");
        assertThat(answer("SELECT median(v) FROM m")).endsWith(" 9.007199254740992E15");
    }

    @Test
    void whatIsWholeOrBelowAHalfIsNotRoundedUp() {
        cluster.write("db", "m v=0.49999999999999994 1", "m v=4503599627370497 2", "m v=-2.5 3");
        assertThat(answer("SELECT round(v) FROM m"))
                .isEqualTo("m | time round | 1 0.0 | 2 4.503599627370497E15 | 3 -3.0");
    }

    @Test
    void aMissingBooleanIsFalseBesideAnother() {
        cluster.write("db", "m a=true 1", "m b=false 2");
        assertThat(answer("SELECT a | b FROM m")).isEqualTo("m | time a_b | 1 true | 2 false");
    }

    @Test
    void ofAnHourThatComesTwiceBerlinMeansTheSecond() {
        cluster.write("db", "m v=1 1635640200000000000", "m v=2 1635643800000000000");
        assertThat(answer("SELECT v FROM m WHERE time = '2021-10-31 02:30:00' tz('Europe/Berlin')"))
                .endsWith(" 2.0");
    }

    @Test
    void aValueOfSeveralTagsCountsOnce() {
        cluster.write("db", "net,src=a,dst=b,dc=x v=1 1", "net,src=b,dst=a,dc=x v=1 2");
        String show = "SHOW TAG VALUES CARDINALITY WITH KEY IN (src, dst)";
        assertThat(answer(show)).isEqualTo("net | count | 2");
        assertThat(answer(show + " GROUP BY dc")).isEqualTo("net dc=x | count | 2");
    }
}
