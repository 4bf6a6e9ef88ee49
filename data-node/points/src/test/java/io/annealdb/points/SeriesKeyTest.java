package io.annealdb.points;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class SeriesKeyTest {
    @Test
    void aKeyDoesNotGrowWhenItsTagsAreRead() {
        SeriesKey key = SeriesKey.ofCanonical("cpu,host=a");

        assertThat(key.tags()).containsEntry("host", "a");
        assertThat(key).extracting("parsed").isNull();
    }

    @Test
    void tagsAreSortedByTheirBytesAndEmptyOnesLeftOut() {
        SeriesKey key = SeriesKey.of("m", Map.of("b", "1", "a", "2", "c", ""));
        assertThat(key).hasToString("m,a=2,b=1");
        // in UTF-16 the emoji would come first
        assertThat(SeriesKey.of("m", Map.of("\uFF5E", "1", "\uD83D\uDE00", "2")))
                .hasToString("m,\uFF5E=1,\uD83D\uDE00=2");
    }

    @Test
    void namesSurviveTheirEscapes() {
        SeriesKey key = SeriesKey.of("a b,c=d", Map.of("k =,", "v =,", "plain", "\"q\""));
        SeriesKey back = SeriesKey.ofCanonical(key.toString());
        assertThat(back).isEqualTo(key);
        assertThat(back.measurement()).isEqualTo("a b,c=d");
        assertThat(back.tags()).isEqualTo(Map.of("k =,", "v =,", "plain", "\"q\""));
        assertThat(back.tag("missing")).isEmpty();
    }

    @Test
    void severalTagsAreThoseOfOneQuestionEach() {
        SeriesKey key = SeriesKey.ofCanonical("m,a=1,b=2,b=3,c=4,d=5");
        for (String[] keys :
                new String[][] {
                    {"a", "b", "c", "d"},
                    {"d", null, "b", "a"},
                    {"b", "x", "c", ""},
                    {"a", "a"},
                    {},
                    {"d", "a", "d"},
                    {"c", null, "a", "c", "d", "a"}
                }) {
            assertThat(key.tags(keys)).as(String.join(" ", keys)).isEqualTo(parsed(key, keys));
        }
        assertThat(key.tags(new String[] {"b", "c"})).containsExactly("3", "4");
    }

    /** The same out of all tags of the key. */
    private static String[] parsed(SeriesKey key, String[] keys) {
        Map<String, String> tags = SeriesKey.ofCanonical(key.toString()).tags();
        return Arrays.stream(keys)
                .map(tag -> tag == null ? null : tags.getOrDefault(tag, ""))
                .toArray(String[]::new);
    }

    @Test
    void aNameThatLooksLikePartOfAKeyIsNoTag() {
        SeriesKey key = SeriesKey.of("m", Map.of("a", "1", "b", "2"));
        assertThat(key.tags(new String[] {"a=1,b", "b"})).containsExactly("", "2");
    }

    @Test
    void eachPartOfAKeyIsAKeyInItself() {
        Map<String, String> tags = Map.of("k =,", "v =,", "a", "\\b", "plain", "q");
        byte[] key = SeriesKey.of(",a b", tags).bytes();
        Map<String, String> found = new HashMap<>();
        int end = SeriesKey.partEnd(key, 0);
        assertThat(SeriesKey.ofCanonical(key, 0, end)).isEqualTo(SeriesKey.of(",a b", Map.of()));
        for (int part = end; part < key.length; part = end) {
            end = SeriesKey.partEnd(key, part);
            SeriesKey tag = SeriesKey.ofCanonical(key, part, end);
            assertThat(tag.tags()).hasSize(1);
            found.putAll(tag.tags());
        }
        assertThat(found).isEqualTo(tags);
    }

    @Test
    void bytesThatAreNoKeyAreReadWithoutAnError() {
        Random random = new Random(1);
        byte[] letters = ",=\\ ab".getBytes(StandardCharsets.UTF_8);
        for (int i = 0; i < 20_000; i++) {
            byte[] bytes = new byte[random.nextInt(9)];
            for (int at = 0; at < bytes.length; at++) {
                bytes[at] = letters[random.nextInt(letters.length)];
            }
            SeriesKey key = SeriesKey.ofCanonical(bytes, 0, bytes.length);
            String[] words = {"a", "", "b", " ", "a,", "ab"};
            assertThat(key.tags(words)).as("%s", key).isEqualTo(parsed(key, words));
            assertThat(key.tags()).doesNotContainKey(null);
        }
    }
}
