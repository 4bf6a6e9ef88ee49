package io.annealdb.points.regex;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LiteralListTest {
    @Test
    void theVariableOfADashboardIsAList() {
        assertThat(literals("^(?:web\\-1|db\\.ä||web\\-1)\\z"))
                .contains(Set.of("web-1", "db.ä", ""));
        assertThat(literals("^eu-(a|b)-(1|2)x\\z"))
                .contains(Set.of("eu-a-1x", "eu-a-2x", "eu-b-1x", "eu-b-2x"));
    }

    @Test
    void soIsTheTextThatPeersAndLogsGet() {
        assertThat(literals("(?d)^(?:a|b)\\z")).contains(Set.of("a", "b"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "^",
                "^a",
                "a\\z",
                "^a|b\\z",
                "^(a|b.)\\z",
                "^a?\\z",
                "(?i)^a\\z",
                "(?m)^a$",
                "^a^b\\z",
                "^\uFFFD\\z"
            })
    void othersAreNone(String expression) {
        assertThat(literals(expression)).isEmpty();
    }

    @Test
    void choicesThatMultiplyAreLeftToTheAutomaton() {
        String expression = "^" + "(a|b)".repeat(40) + "\\z";

        assertThat(literals(expression)).isEmpty();
        assertThat(TextPattern.compile(expression).find("ab".repeat(20))).isTrue();
        assertThat(literals("^(" + "a|".repeat(2_000) + ")" + "x".repeat(2_000) + "\\z")).isEmpty();
    }

    @Test
    void aListThatEarlierReleasesCannotCompileIsRefused() {
        assertThatThrownBy(() -> TextPattern.compile("^" + "a".repeat(Program.NODES_MAX) + "\\z"))
                .hasMessageContaining("too large");
    }

    @Test
    void listsMatchAsJavaDoes() {
        Random random = new Random(1);
        for (int round = 0; round < 500; round++) {
            String expression = "^" + sequence(random, 2) + "\\z";
            TextPattern ours = TextPattern.compile(expression);
            Pattern java = Pattern.compile(expression);
            for (String text :
                    List.of("", "a", "b", "aa", "ab", "ba", "bb", "aab", "bab", "abba", "a\n")) {
                assertThat(ours.find(text))
                        .as("%s on %s", expression, text)
                        .isEqualTo(java.matcher(text).find());
            }
        }
    }

    private static String sequence(Random random, int depth) {
        StringBuilder text = new StringBuilder();
        for (int left = random.nextInt(4); left > 0; left--) {
            int kind = random.nextInt(depth == 0 ? 2 : 4);
            text.append(
                    kind < 2
                            ? "ab".substring(kind, kind + 1)
                            : "("
                                    + sequence(random, depth - 1)
                                    + "|"
                                    + sequence(random, depth - 1)
                                    + ")");
        }
        return text.toString();
    }

    private static Optional<Set<String>> literals(String expression) {
        return LiteralList.of(new PatternParser(expression).parse());
    }
}
