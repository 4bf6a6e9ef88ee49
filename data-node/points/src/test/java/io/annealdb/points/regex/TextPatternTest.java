package io.annealdb.points.regex;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TextPatternTest {
    private static final String[] PARTS = {
        "a", "b", "é", "[ab]", "[^a]", ".", "\\d", "\\w", "\\x{2d}", "(?:a|b1)", "(?iu)B", "\\z", ""
    };
    private static final String[] REPEATS = {"", "", "", "*", "+", "?", "{2}", "{1,3}", "{2,}"};
    private static final String LETTERS = "aabbAB1-é\n";

    private static String pattern(Random random, int depth) {
        StringBuilder out = new StringBuilder();
        for (int parts = random.nextInt(4); parts >= 0; parts--) {
            boolean group = depth > 0 && random.nextInt(3) == 0;
            String part =
                    group
                            ? '(' + pattern(random, depth - 1) + ')'
                            : PARTS[random.nextInt(PARTS.length)];
            boolean repeatable = !part.isEmpty() && !part.startsWith("(?iu)");
            out.append(part)
                    .append(repeatable ? REPEATS[random.nextInt(REPEATS.length)] : "")
                    .append(random.nextInt(5) == 0 ? "|" : "");
        }
        return out.toString();
    }

    private static String text(Random random) {
        StringBuilder out = new StringBuilder();
        for (int length = random.nextInt(9); length > 0; length--) {
            out.append(LETTERS.charAt(random.nextInt(LETTERS.length())));
        }
        return out.toString();
    }

    @Test
    void itFindsWhatJavaFinds() {
        for (int seed = 0; seed < 20_000; seed++) {
            Random random = new Random(seed);
            String start = random.nextInt(3) == 0 ? "(?d)^" : "(?d)";
            String pattern = start + pattern(random, 3);
            Pattern java = Pattern.compile(pattern);
            TextPattern ours = TextPattern.compile(pattern);
            for (int i = 0; i < 10; i++) {
                String text = text(random);
                assertThat(ours.find(text))
                        .as("seed %d: %s in \"%s\"", seed, pattern, text)
                        .isEqualTo(java.matcher(text).find());
                if (ours.find(text)) {
                    assertThat(ours.prefixes())
                            .as("seed %d: %s in \"%s\"", seed, pattern, text)
                            .anyMatch(prefix ->
                                    prefix.whole()
                                            ? text.equals(prefix.text())
                                            : text.startsWith(prefix.text()));
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "^(a|bc)\\z, a$ bc$",
        "^a(1|2)?\\z, a$ a1$ a2$",
        "^web-\\d+\\z, web-",
        "^a|^b\\z, a b$",
        "^ab*c, a",
        "^a|b, ''",
        "a\\z, ''",
        "(?iu)^a, ''",
        "(?m)^a, ''",
        "^(a|b){40}, ''"
    })
    void itKnowsHowWhatItMatchesBegins(String pattern, String prefixes) {
        assertThat(TextPattern.compile(pattern).prefixes())
                .extracting(prefix -> prefix.text() + (prefix.whole() ? "$" : ""))
                .containsExactlyInAnyOrder(prefixes.split(" "));
    }

    /** Whoever tries one way after the other does not live to see the end of these. */
    @ParameterizedTest
    @ValueSource(
            strings = {"^(a|aa)+\\z", "(a*)*b", "(.*)(.*)(.*)(.*)(.*)[^a\n]", "(a?){500}a{500}b"})
    void timeGrowsWithTheTextAlone(String pattern) {
        assertThat(TextPattern.compile(pattern).find("a".repeat(20_000) + "\n")).isFalse();
        assertThat(TextPattern.compile("^(a|b|aa)*\\z").find("ab".repeat(500_000))).isTrue();
    }

    @Test
    void whatItRemembersOfTextsIsBounded() {
        TextPattern pattern = TextPattern.compile("[ab]*a[ab]{18}c");
        Random random = new Random(1);
        for (int i = 0; i < 200; i++) {
            StringBuilder text = new StringBuilder();
            random.ints(500, 'a', 'c').forEach(text::appendCodePoint);
            assertThat(pattern.find(text.toString())).isFalse();
            assertThat(pattern.find(text + "a" + "b".repeat(18) + "c")).isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "(a{1000}){1000}",
                "(((){1000}){1000}){1000}",
                "(?=a)b",
                "(a)\\1",
                "a)",
                "a{2,1}"
            })
    void whatIsTooLargeOrNeedsMemoryOfTheTextIsRefused(String pattern) {
        assertThatThrownBy(() -> TextPattern.compile(pattern))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
