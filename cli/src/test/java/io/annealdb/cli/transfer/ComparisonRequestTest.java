package io.annealdb.cli.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.transfer.lines.Tally;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ComparisonRequestTest {
    private static Tally.Measurement measurement(String policy, String name, LongStream numbers) {
        var days = new TreeMap<Long, Tally.Day>();
        numbers.forEach(day -> days.put(day, new Tally.Day()));
        return new Tally.Measurement(new Tally.Name("db", policy, name), days);
    }

    private static FieldKeys fields(String prefix, int count) {
        return new FieldKeys(
                IntStream.range(0, count)
                        .mapToObj(i -> new FieldKeys.Key(prefix + i, "float"))
                        .toList());
    }

    private static List<ComparisonRequest> cut(
            Stream<Tally.Measurement> all, Function<Tally.Name, FieldKeys> fields) {
        return all.gather(ComparisonRequest.cut(fields)).toList();
    }

    private static List<Long> days(ComparisonRequest request) {
        return request.statements().values().stream()
                .flatMap(List::stream)
                .flatMap(each -> each.days().keySet().stream())
                .toList();
    }

    @Test
    void measurementsShareARequestAndThoseWithEqualFieldsAStatement() {
        var all =
                IntStream.range(0, 1_200).mapToObj(i -> measurement("", "m" + i, LongStream.of(5)));

        assertThat(cut(all, name -> fields(name.measurement().endsWith("7") ? "a" : "b", 2)))
                .hasSize(3)
                .allMatch(request -> request.statements().size() == 2);
    }

    @Test
    void yearsOfThousandsOfFieldsAreAskedForInPartsEachDayOnce() {
        var wide = fields("f", 5_000);

        var requests = cut(Stream.of(measurement("", "m", LongStream.range(-500, 500))), _ -> wide);

        assertThat(requests).allMatch(request -> days(request).size() < 10);
        assertThat(requests.stream().flatMap(request -> days(request).stream()))
                .isEqualTo(LongStream.range(-500, 500).boxed().toList());
    }

    @Test
    void theDaysBetweenThoseOfTheSourceCountAndPoliciesStayApart() {
        var all =
                Stream.of(
                        measurement("", "a", LongStream.of(0)),
                        measurement("", "b", LongStream.of(9_000)),
                        measurement("rp", "c", LongStream.of(9_000)));

        assertThat(cut(all, _ -> fields("f", 50))).hasSize(3);
    }
}
