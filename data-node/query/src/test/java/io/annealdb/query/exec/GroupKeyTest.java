package io.annealdb.query.exec;

import static org.assertj.core.api.Assertions.assertThat;

import io.annealdb.points.SeriesKey;
import io.annealdb.points.codec.ByteReader;
import io.annealdb.points.codec.ByteWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Keys of groups tell and order them as their parts do, whatever letters these are made of. */
class GroupKeyTest {
    private static final List<String> TAGS = List.of("a", "b");

    private static final String[] LETTERS = {
        "x", "y", "\0", "\1", "é", "\uFFFD", ",", " ", "=", "\\"
    };

    @Test
    void aGroupIsNamedByTheSeriesInIt() {
        SeriesKey series = SeriesKey.of("cpu", Map.of("b", "2", "c", "3"));
        GroupKey group = GroupKey.of(series, TAGS);
        assertThat(group.measurement()).isEqualTo("cpu");
        assertThat(group.tagMap()).containsExactly(Map.entry("a", ""), Map.entry("b", "2"));
        assertThat(group).isEqualTo(GroupKey.of("cpu", TAGS, List.of("", "2")));
    }

    @Test
    void aKeyTravelsAsItsTexts() {
        Random random = new Random(4);
        ByteWriter scratch = new ByteWriter(16);
        for (int i = 0; i < 300; i++) {
            List<String> parts = List.of("m" + word(random), word(random), word(random));
            ByteWriter texts = new ByteWriter(16);
            parts.forEach(texts::writeText);
            ByteReader in = new ByteReader(texts.array(), 0, texts.size());
            GroupKey key = GroupKey.read(in, TAGS, scratch);
            assertThat(key).isEqualTo(GroupKey.of(parts.get(0), TAGS, parts.subList(1, 3)));
            ByteWriter written = new ByteWriter(16);
            key.write(written);
            assertThat(written.toBytes()).isEqualTo(texts.toBytes());
        }
    }

    @Test
    void oddLettersTellGroupsApart() {
        Random random = new Random(3);
        List<List<String>> parts = new ArrayList<>();
        List<GroupKey> keys = new ArrayList<>();
        for (int i = 0; i < 300; i++) {
            List<String> of = List.of("m" + word(random), word(random), word(random));
            SeriesKey series = SeriesKey.of(of.get(0), Map.of("a", of.get(1), "b", of.get(2)));
            GroupKey key = GroupKey.of(series, TAGS);
            assertThat(key.measurement()).isEqualTo(series.measurement());
            assertThat(key.tagMap())
                    .containsExactly(
                            Map.entry("a", series.tag("a")), Map.entry("b", series.tag("b")));
            parts.add(List.of(series.measurement(), series.tag("a"), series.tag("b")));
            keys.add(key);
            Map<String, String> tags = new TreeMap<>(key.tagMap());
            tags.values().removeIf(String::isEmpty);
            assertThat(key.series()).isEqualTo(SeriesKey.of(series.measurement(), tags));
        }
        for (int one = 0; one < keys.size(); one++) {
            for (int other = 0; other < keys.size(); other++) {
                int order = 0;
                for (int part = 0; part < 3 && order == 0; part++) {
                    order = parts.get(one).get(part).compareTo(parts.get(other).get(part));
                }
                assertThat(Integer.signum(keys.get(one).compareTo(keys.get(other))))
                        .as("%s and %s", keys.get(one), keys.get(other))
                        .isEqualTo(Integer.signum(order));
                assertThat(keys.get(one).equals(keys.get(other))).isEqualTo(order == 0);
            }
        }
    }

    @Test
    void slimitPicksByTheNamesOfTheTagsPresentAndThenByTheirValues() {
        List<String> tags = List.of("a", "ab", "b");
        List<String> words = List.of("", "", "a", "ab", "b", "c", "é");
        Random random = new Random(5);
        List<GroupKey> keys = new ArrayList<>();
        for (int i = 0; i < 120; i++) {
            List<String> values = random.ints(3, 0, words.size()).mapToObj(words::get).toList();
            keys.add(GroupKey.of(i % 2 == 0 ? "m" : "m2", tags, values));
        }
        for (GroupKey one : keys) {
            for (GroupKey other : keys) {
                assertThat(Integer.signum(GroupKey.PICKING.compare(one, other)))
                        .as("%s and %s", one, other)
                        .isEqualTo(Integer.signum(pickingText(one).compareTo(pickingText(other))));
            }
        }
    }

    private static String pickingText(GroupKey key) {
        Map<String, String> present = new TreeMap<>(key.tagMap());
        present.values().removeIf(String::isEmpty);
        List<String> parts = new ArrayList<>(present.keySet());
        parts.addAll(present.values());
        String ties = String.join("\0", key.tagMap().values());
        return key.measurement() + "\0" + String.join("|", parts) + "\0" + ties;
    }

    private static String word(Random random) {
        StringBuilder word = new StringBuilder();
        for (int left = random.nextInt(4); left > 0; left--) {
            word.append(LETTERS[random.nextInt(LETTERS.length)]);
        }
        return word.toString();
    }
}
