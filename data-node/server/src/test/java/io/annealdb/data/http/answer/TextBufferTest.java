package io.annealdb.data.http.answer;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class TextBufferTest {
    /** Around each power of two and of ten. */
    private static long[] numbers() {
        return LongStream.concat(
                        LongStream.range(0, 64).map(bit -> 1L << bit),
                        LongStream.iterate(1, power -> 10 * power).limit(19))
                .flatMap(power -> LongStream.of(power - 1, power, power + 1, power / 7 * 5))
                .toArray();
    }

    private static String text(TextBuffer buffer) {
        return new String(buffer.bytes(), 0, buffer.size(), StandardCharsets.US_ASCII);
    }

    @Test
    void wholeNumbersOfEveryLength() {
        for (long number : numbers()) {
            TextBuffer buffer = new TextBuffer(64);
            buffer.putNumber(number);
            buffer.putNumber(-number);
            assertThat(text(buffer)).isEqualTo(Long.toString(number) + -number);
        }
    }

    @Test
    void thePointStandsAnywhereAmongTheDigitsOrBeforeThem() {
        for (long digits : LongStream.of(numbers()).filter(number -> number > 0).toArray()) {
            for (int decimals = 1; decimals <= 24; decimals++) {
                TextBuffer buffer = new TextBuffer(1);
                buffer.putFraction(digits, decimals);
                assertThat(text(buffer))
                        .isEqualTo(BigDecimal.valueOf(digits, decimals).toPlainString());
            }
        }
    }
}
