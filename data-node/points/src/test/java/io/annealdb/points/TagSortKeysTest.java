package io.annealdb.points;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class TagSortKeysTest {
    /** As Latin-1, of UTF-8 that is whole, cut short or none. */
    private static final List<String> VALUES =
            List.of(
                    "",
                    "a",
                    "ab",
                    "a\\ b",
                    "a\0",
                    "\u00C3\u00A4",
                    "a\u00C3",
                    "\u00F0\u009F\u0098\u0080",
                    "\u00EF\u00BC\u00A1",
                    "\u00FF");

    @Test
    void theyOrderSeriesAsTheValuesOfTheirTagsDo() {
        List<SeriesKey> series = new ArrayList<>();
        for (String x : VALUES) {
            for (String y : VALUES) {
                for (String other : List.of("", ",a=b\\,c")) {
                    String key =
                            "m"
                                    + other
                                    + (x.isEmpty() ? "" : ",x=" + x)
                                    + (y.isEmpty() ? "" : ",y=" + y);
                    byte[] bytes = key.getBytes(StandardCharsets.ISO_8859_1);
                    series.add(SeriesKey.ofCanonical(bytes, 0, bytes.length));
                }
            }
        }
        TagFinder tags = new TagFinder("y", "none", "x");
        TagSortKeys sortKeys = new TagSortKeys(List.of("y", "none", "x"));
        for (SeriesKey one : series) {
            assertThat(series)
                    .allMatch(
                            other ->
                                    Integer.signum(sortKeys.of(one).compareTo(sortKeys.of(other)))
                                            == Integer.signum(
                                                    Arrays.compare(
                                                            tags.values(one), tags.values(other))),
                            "ordered as by tags beside " + one);
        }
    }
}
