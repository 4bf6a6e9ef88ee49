package io.annealdb.query.transform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.annealdb.query.Holding;
import io.annealdb.query.QueryException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TransformationsTest {
    private static final Transformations.Grouping UNGROUPED =
            new Transformations.Grouping(0, true, time -> 0, time -> 0, Holding.UNBOUNDED);
    private static final Transformations.Grouping BY_TEN =
            new Transformations.Grouping(
                    10,
                    true,
                    time -> Math.floorDiv(time, 10L) * 10,
                    time -> Math.floorDiv(time, 10L) * 10 + 10,
                    Holding.UNBOUNDED);

    private record Result(long time, Object value) {}

    /** Feeds values at the times 0, 10, 20, … */
    private static List<Result> results(
            String function,
            List<Object> parameters,
            Transformations.Grouping grouping,
            double... values) {
        Transformation transformation = Transformations.of(function, parameters, false, grouping);
        List<Result> out = new ArrayList<>();
        for (int i = 0; i < values.length; i++) {
            transformation.add(
                    i * 10L,
                    Double.doubleToRawLongBits(values[i]),
                    (time, value) -> out.add(new Result(time, Double.longBitsToDouble(value))));
        }
        while (transformation.end(
                (time, value) -> out.add(new Result(time, Double.longBitsToDouble(value))))) {
            assertThat(out).hasSizeLessThan(1_000_000);
        }
        return out;
    }

    private static List<Double> values(String function, List<Object> parameters, double... values) {
        return results(function, parameters, UNGROUPED, values).stream()
                .map(result -> (Double) result.value())
                .toList();
    }

    /** A deviation of one value is none, and a row all the same. */
    @ParameterizedTest
    @ValueSource(strings = {"non_negative_difference", "non_negative_derivative"})
    void whatCannotBeComparedIsNotNegative(String function) {
        assertThat(values(function, List.of(), 1, Double.NaN, 3))
                .containsExactly(Double.NaN, Double.NaN);
        assertThat(values(function, List.of(), 3, 1)).isEmpty();
    }

    @Test
    void anExponentialAverageIsHeldBackUntilItIsWarm() {
        assertThat(values("exponential_moving_average", List.of(3L, -1L, "simple"), 1, 2, 3, 4, 8))
                .containsExactly(2.0, 3.0, 5.5);
        assertThat(values("exponential_moving_average", List.of(3L, 0L, "simple"), 1, 2, 3))
                .containsExactly(1.0, 1.5, 2.0);
    }

    @Test
    void averagesOfAveragesFollowAConstantRiseWithoutLag() {
        double[] rising = new double[60];
        for (int i = 0; i < rising.length; i++) {
            rising[i] = 5 + 2 * i;
        }
        for (String function :
                List.of("double_exponential_moving_average", "triple_exponential_moving_average")) {
            List<Double> all = values(function, List.of(4L), rising);
            assertThat(all.get(all.size() - 1)).as(function).isCloseTo(rising[59], within(1e-6));
        }
    }

    @Test
    void oscillatorsOfValuesThatOnlyRiseAreAtTheirTop() {
        assertThat(values("relative_strength_index", List.of(2L), 1, 2, 3, 4, 5))
                .containsExactly(100.0, 100.0, 100.0);
        assertThat(values("chande_momentum_oscillator", List.of(3L), 1, 2, 3, 4, 5))
                .containsExactly(100.0, 100.0, 100.0);
        assertThat(values("chande_momentum_oscillator", List.of(3L), 3, 5, 3, 5, 3))
                .containsExactly(0.0, 100 * (2.0 / 6), 100 * (-2.0 / 6));
        assertThat(values("kaufmans_efficiency_ratio", List.of(2L), 1, 2, 3, 4, 3))
                .containsExactly(1.0, 1.0, 0.0);
    }

    @Test
    void whatDoesNotChangeHasNoRateOfChange() {
        assertThat(values("triple_exponential_derivative", List.of(2L), 7, 7, 7, 7))
                .containsExactly(0.0, 0.0);
        assertThat(values("kaufmans_adaptive_moving_average", List.of(2L), 7, 7, 7, 7))
                .containsExactly(7.0, 7.0);
    }

    @Test
    void anIntegralIsCutWhereABucketEnds() {
        Transformations.Grouping byFifteen =
                new Transformations.Grouping(
                        15,
                        true,
                        time -> Math.floorDiv(time, 15L) * 15,
                        time -> Math.floorDiv(time, 15L) * 15 + 15,
                        Holding.UNBOUNDED);
        assertThat(results("integral", List.of(1L), byFifteen, 0, 10, 20, 30))
                .containsExactly(new Result(0, 112.5), new Result(15, 337.5));
    }

    @Test
    void aMovingAverageOfWholeNumbersIsReckonedWhole() {
        Transformation average = Transformations.of("moving_average", List.of(2L), true, UNGROUPED);
        List<Object> out = new ArrayList<>();
        for (long value : new long[] {Long.MAX_VALUE / 2, Long.MAX_VALUE / 2, 1, 2}) {
            average.add(0, value, (time, result) -> out.add(Double.longBitsToDouble(result)));
        }
        assertThat(out.get(out.size() - 1)).isEqualTo(1.5);
    }

    @Test
    void aForecastGoesOnAtTheIntervalOfItsValues() {
        List<Result> forecast =
                results("holt_winters", List.of(3L, 0L), BY_TEN, 1, 2, 3, 4, 5, 6, 7, 8);
        assertThat(forecast).extracting(Result::time).containsExactly(80L, 90L, 100L);
        assertThat((Double) forecast.get(0).value()).isCloseTo(9, within(0.5));
        List<Result> fit =
                results("holt_winters_with_fit", List.of(2L, 2L), BY_TEN, 1, 3, 1, 3, 1, 3, 1, 3);
        assertThat(fit).hasSize(10);
        assertThat((Double) fit.get(8).value()).isCloseTo(1, within(0.2));
        assertThat((Double) fit.get(9).value()).isCloseTo(3, within(0.2));
    }

    /** The expected values are the answer of InfluxDB 1.6.7. */
    @Test
    void aForecastWithSeasonsHasInfluxDbsDigits() {
        double[] values = {12, 31, 24, 7, 15, 36, 22, 9, 19, 41, 30, 8, 23, 44, 33, 14};

        assertThat(results("holt_winters", List.of(3L, 4L), BY_TEN, values))
                .extracting(Result::value)
                .containsExactly(24.081639448435414, 35.124605655535255, 32.0319873071212);
    }

    @Test
    void oneValueHasNoForecast() {
        assertThat(results("holt_winters", List.of(3L, 0L), BY_TEN, 1)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "moving_average",
                "chande_momentum_oscillator",
                "kaufmans_efficiency_ratio",
                "kaufmans_adaptive_moving_average",
                "relative_strength_index"
            })
    void aWindowTakesNoMoreMemoryThanItsValues(String function) {
        for (long window : new long[] {2_000_000_000L, (1L << 32) + 2}) {
            assertThat(values(function, List.of(window), 1, 2, 3, 4)).isEmpty();
        }
    }

    @Test
    void aForecastIsMadeAsItIsAskedFor() {
        Transformation forecast =
                Transformations.of("holt_winters", List.of(Long.MAX_VALUE, 0L), false, BY_TEN);
        List<Long> times = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            forecast.add(i * 10L, Double.doubleToRawLongBits(i), (time, value) -> {});
        }
        assertThat(forecast.end((time, value) -> times.add(time))).isTrue();
        int first = times.size();
        assertThat(forecast.end((time, value) -> times.add(time))).isTrue();
        assertThat(times).startsWith(40L, 50L).hasSizeGreaterThan(first);
        assertThat(times.get(first)).isEqualTo(times.get(first - 1) + 10);
    }

    @Test
    void aForecastNeedsBoundedMemoryAndEndsWithItsStatement() {
        double[] values = new double[3_000];
        Arrays.setAll(values, i -> i % 7);
        assertThatThrownBy(() -> results("holt_winters", List.of(1L, 3_000L), BY_TEN, values))
                .hasMessage("holt_winters takes seasons of at most 2500, got 3000");
        Transformations.Grouping ended =
                new Transformations.Grouping(
                        10,
                        true,
                        BY_TEN.bucket(),
                        BY_TEN.bucketEnd(),
                        bytes -> {
                            throw new QueryException("killed");
                        });
        assertThatThrownBy(() -> results("holt_winters", List.of(1L, 2_000L), ended, values))
                .hasMessage("killed");
        Transformation farApart =
                Transformations.of("holt_winters", List.of(1L, 0L), false, BY_TEN);
        farApart.add(0, Double.doubleToRawLongBits(1.0), (time, value) -> {});
        farApart.add(Long.MAX_VALUE / 2, Double.doubleToRawLongBits(1.0), (time, value) -> {});
        assertThatThrownBy(() -> farApart.end((time, value) -> {}))
                .hasMessageStartingWith("max-select-buckets limit exceeded: (");
    }

    @Test
    void aForecastCountsItsValuesUntilItIsFitted() {
        List<Long> held = new ArrayList<>(List.of(0L));
        Holding holding =
                bytes -> {
                    if (bytes != 0) {
                        held.add(held.get(held.size() - 1) + bytes);
                    }
                };
        Transformations.Grouping counted =
                new Transformations.Grouping(
                        10, true, BY_TEN.bucket(), BY_TEN.bucketEnd(), holding);
        Transformation forecast =
                Transformations.of("holt_winters", List.of(1L, 0L), false, counted);
        List<Object> out = new ArrayList<>();
        for (int i = 0; i < 4_000; i++) {
            forecast.add(
                    i / 1_000 * 10L,
                    Double.doubleToRawLongBits(1.0),
                    (time, value) -> out.add(value));
        }
        forecast.end((time, value) -> out.add(value));
        assertThat(out).hasSize(1);
        assertThat(held).anyMatch(bytes -> bytes > 100_000).endsWith(0L);
    }

    @Test
    void manyValuesOfFewerBucketsThanASeasonGiveNoForecast() {
        Transformation forecast =
                Transformations.of("holt_winters", List.of(3L, 4L), false, BY_TEN);
        List<Object> out = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            forecast.add(
                    i / 5 * 10, Double.doubleToRawLongBits(i), (time, value) -> out.add(value));
        }
        assertThat(forecast.end((time, value) -> out.add(value))).isFalse();
        assertThat(out).isEmpty();
    }
}
