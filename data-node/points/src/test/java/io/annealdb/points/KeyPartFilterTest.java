package io.annealdb.points;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class KeyPartFilterTest {
    private static final byte[] CHARACTERS = {
        'a', 'a', 'b', 'b', ',', ',', '=', '=', '\\', ' ', '"', 0, (byte) 0xE9
    };

    /** A key that it ruled out wrongly would show deleted points. */
    @Test
    void noKeyIsRuledOutForANameThatItHasWhateverItsBytes() {
        Random random = new Random(1);
        for (int round = 0; round < 100_000; round++) {
            byte[] bytes = new byte[1 + random.nextInt(12)];
            for (int at = 0; at < bytes.length; at++) {
                bytes[at] = CHARACTERS[random.nextInt(CHARACTERS.length)];
            }
            SeriesKey key = SeriesKey.ofCanonical(bytes, 0, bytes.length);

            assertPasses(key, null, key.measurement());
            assertPasses(key, "a", key.tag("a"));
            key.tags().forEach((tag, value) -> assertPasses(key, tag, value));
        }
    }

    @Test
    void mostKeysWithOtherNamesAreRuledOut() {
        KeyPartFilter filter = new KeyPartFilter(500);
        IntStream.range(0, 500).forEach(host -> filter.add("host", "h" + host));

        assertThat(
                        IntStream.range(500, 10_500)
                                .mapToObj(
                                        host -> SeriesKey.ofCanonical("cpu,dc=a\\ b,host=h" + host))
                                .filter(filter::mayHaveAny))
                .hasSizeLessThan(300);
    }

    private static void assertPasses(SeriesKey key, String tag, String value) {
        KeyPartFilter filter = new KeyPartFilter(1);
        filter.add(tag, value);
        assertThat(filter.mayHaveAny(key)).as("%s with %s=%s", key, tag, value).isTrue();
    }
}
