package io.annealdb.points.regex;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class RequiredTextTest {
    private final Random random = new Random(1);

    private String some(int countMax, String choices) {
        String[] all = choices.split(" ");
        return random.ints(random.nextInt(countMax + 1), 0, all.length)
                .mapToObj(i -> all[i])
                .collect(Collectors.joining());
    }

    @Test
    void aPartOfSomeBytesMatchesAsInJava() {
        for (int round = 0; round < 500; round++) {
            String source = some(5, "a b ab é a? b* a+ . | (ab)? (a|b) (?i:a) ^ b{0}");
            TextPattern pattern = TextPattern.compile(source);
            Pattern java = Pattern.compile(source);
            for (int each = 0; each < 20; each++) {
                String text = some(6, "a b ab A é");
                byte[] padded = ("ab" + text + "ba").getBytes(UTF_8);
                assertThat(pattern.find(padded, 2, padded.length - 2))
                        .as("%s in %s", source, text)
                        .isEqualTo(java.matcher(text).find());
            }
        }
    }

    /** The letters differ in their lowest bit, which a search of eight bytes may mistake. */
    @Test
    void itIsFoundAtAnyOffsetOfALongText() {
        Random random = new Random(1);
        for (int round = 0; round < 5_000; round++) {
            String wanted = letters(random, 2 + random.nextInt(7));
            String text = letters(random, random.nextInt(60));
            int to = random.nextInt(text.length() + 1);
            int from = random.nextInt(to + 1);
            RequiredText required = new RequiredText(new PatternParser(wanted).parse());
            assertThat(required.isIn(text.getBytes(UTF_8), from, to))
                    .as("%s in %s from %d to %d", wanted, text, from, to)
                    .isEqualTo(text.substring(from, to).contains(wanted));
        }
    }

    private static String letters(Random random, int length) {
        return new String(random.ints(length, 'b', 'd').toArray(), 0, length);
    }

    @Test
    void theLongestRunDecides() {
        RequiredText required = new RequiredText(new PatternParser("a.*web-[0-9]x").parse());
        assertThat(required.isIn("web-".getBytes(UTF_8), 0, 4)).isTrue();
        assertThat(required.isIn("awxb-1x".getBytes(UTF_8), 0, 7)).isFalse();
    }
}
