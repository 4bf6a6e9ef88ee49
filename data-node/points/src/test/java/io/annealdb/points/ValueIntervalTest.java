package io.annealdb.points;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ValueIntervalTest {
    private static final long[] INTEGERS = {
        Long.MIN_VALUE,
        Long.MIN_VALUE + 1,
        -(1L << 53) - 1,
        -2,
        -1,
        0,
        1,
        2,
        (1L << 53) - 1,
        1L << 53,
        (1L << 53) + 1,
        (1L << 53) + 3,
        Long.MAX_VALUE - 1,
        Long.MAX_VALUE
    };
    private static final double[] BOUNDS = {
        Double.NEGATIVE_INFINITY,
        -0x1p63,
        -0x1p53,
        -1.5,
        -1,
        -Double.MIN_VALUE,
        -0.0,
        0,
        Double.MIN_VALUE,
        0.5,
        2,
        0x1p53 - 1,
        0x1p53,
        0x1p53 + 4,
        0x1p63,
        Double.POSITIVE_INFINITY
    };

    private static boolean has(ValueInterval interval, long bits) {
        return interval.rowsOfWord(new long[] {bits}, 1, 0) == 1;
    }

    @Test
    void integersAreComparedExactly() {
        for (long least : INTEGERS) {
            for (long greatest : INTEGERS) {
                for (long value : INTEGERS) {
                    assertThat(has(ValueInterval.ofIntegers(least, greatest), value))
                            .as("%d <= %d <= %d", least, value, greatest)
                            .isEqualTo(least <= value && value <= greatest);
                }
            }
        }
    }

    @Test
    void floatsHaveOneZeroAndNoPlaceForNaN() {
        for (double least : BOUNDS) {
            for (double greatest : BOUNDS) {
                ValueInterval interval = ValueInterval.of(FieldType.FLOAT, least, greatest);
                for (double value : BOUNDS) {
                    assertThat(has(interval, Double.doubleToLongBits(value)))
                            .as("%s <= %s <= %s", least, value, greatest)
                            .isEqualTo(least <= value && value <= greatest);
                }
                assertThat(has(interval, Double.doubleToLongBits(Double.NaN))).isFalse();
                assertThat(has(interval, -1)).as("a negative NaN").isFalse();
            }
        }
    }

    @Test
    void noIntegerIsLeftOutThatLiesBetweenFloats() {
        for (double least : BOUNDS) {
            for (double greatest : BOUNDS) {
                ValueInterval interval = ValueInterval.of(FieldType.INTEGER, least, greatest);
                for (long value : INTEGERS) {
                    boolean between = least <= value && value <= greatest;
                    if (between || Math.abs((double) value) < 0x1p52) {
                        assertThat(has(interval, value))
                                .as("%s <= %d <= %s", least, value, greatest)
                                .isEqualTo(between);
                    }
                }
            }
        }
    }

    @Test
    void aWordEndsWithTheRows() {
        long[] values = Arrays.copyOf(LongStream.range(0, 70).toArray(), 200);
        ValueInterval interval = ValueInterval.ofIntegers(0, 65);

        assertThat(interval.rowsOfWord(values, 70, 0)).isEqualTo(-1);
        assertThat(interval.rowsOfWord(values, 70, 1)).isEqualTo(0b11);
    }
}
