package io.annealdb.points.codec;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;

class DecimalsTest {
    @Test
    void aQuotientHasTheBitsOfADivision() {
        Random random = new Random(1);
        for (int bits = 0; bits < Long.SIZE; bits++) {
            long power = 1L << bits;
            for (long size : new long[] {power - 1, power, power + 1, random.nextLong() >>> bits}) {
                for (double divisor : new double[] {1, 100, 3600, 1e15}) {
                    assertDivides(size, divisor);
                    assertDivides(-size, divisor);
                }
            }
        }
    }

    private static void assertDivides(long mantissa, double divisor) {
        assertThat(Double.doubleToRawLongBits(Decimals.quotient(mantissa, divisor)))
                .as("%d / %s", mantissa, divisor)
                .isEqualTo(Double.doubleToRawLongBits(mantissa / divisor));
    }
}
