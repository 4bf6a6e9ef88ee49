package io.annealdb.points;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TagFinderTest {
    private static final String[] WORDS = {
        "a",
        "ab",
        "abc",
        "b",
        "host",
        "hostname",
        "a_long_name_of_a_tag",
        "a b",
        "a,b",
        "a=b",
        "a\\",
        "ä",
        "z\0"
    };

    @Test
    void oneFinderGivesOfEachKeyWhatParsingItGives() {
        Random random = new Random(1);
        for (int round = 0; round < 500; round++) {
            int words = round % 2 == 0 ? 7 : WORDS.length;
            String[] asked =
                    IntStream.range(0, random.nextInt(5))
                            .mapToObj(i ->
                                    random.nextInt(5) == 0 ? null : WORDS[random.nextInt(words)])
                            .toArray(String[]::new);
            TagFinder finder = new TagFinder(asked);
            for (int each = 0; each < 20; each++) {
                SeriesKey key = randomKey(random, words);
                Map<String, String> tags = SeriesKey.ofCanonical(key.toString()).tags();
                assertThat(finder.values(key))
                        .as("%s of %s", Arrays.toString(asked), key)
                        .isEqualTo(
                                Arrays.stream(asked)
                                        .map(tag -> tag == null ? null : tags.getOrDefault(tag, ""))
                                        .toArray());
            }
        }
    }

    private static SeriesKey randomKey(Random random, int words) {
        Map<String, String> tags = new HashMap<>();
        for (int tag = random.nextInt(6); tag > 0; tag--) {
            tags.put(WORDS[random.nextInt(words)], WORDS[random.nextInt(words)]);
        }
        return SeriesKey.of(WORDS[random.nextInt(words)], tags);
    }

    @Test
    void plainKeysNeedNoParsing() {
        TagFinder finder = new TagFinder("rack", null, "host");
        assertThat(finder.find(SeriesKey.ofCanonical("cpu,host=a1,hostname=b,zone=ä"))).isTrue();
        assertThat(finder.measurementEnd()).isEqualTo(3);
        assertThat(finder.begin(0)).isEqualTo(finder.end(0));
        assertThat(new int[] {finder.begin(2), finder.end(2)}).containsExactly(9, 11);
        assertThat(finder.find(SeriesKey.ofCanonical("cpu,host=a\\ 1"))).isFalse();
    }
}
