package io.annealdb.points.regex;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * ASCII characters that stand in a row in every match of an expression. Most texts are without
 * them, which a search of their bytes shows sooner than an automaton. Immutable.
 */
final class RequiredText {
    /** Keeps the time of a search linear. */
    private static final int LENGTH_MAX = 16;

    private final byte[] text; // empty if none is known

    /** The longest run of plain characters outside groups. */
    RequiredText(PatternNode expression) {
        String longest = "";
        StringBuilder run = new StringBuilder();
        if (expression instanceof PatternNode.Sequence sequence) {
            for (PatternNode part : sequence.parts()) {
                if (part instanceof PatternNode.Letter letter
                        && letter.kind() instanceof PatternNode.Exactly exactly
                        && exactly.character() <= Byte.MAX_VALUE) {
                    run.append((char) exactly.character());
                } else {
                    run.setLength(0);
                }
                if (run.length() > longest.length() && run.length() <= LENGTH_MAX) {
                    longest = run.toString();
                }
            }
        }
        text = longest.getBytes(StandardCharsets.US_ASCII);
    }

    /** Whether the UTF-8 in {@code [from, to)} has them. */
    boolean isIn(byte[] in, int from, int to) {
        if (text.length == 0) {
            return true;
        }
        int last = text.length - 1;
        byte head = text[0];
        byte tail = text[last];
        for (int at = from; at < to - last; at++) {
            if ((in[at] ^ head | in[at + last] ^ tail) == 0
                    && Arrays.equals(in, at, at + last, text, 0, last)) {
                return true;
            }
        }
        return false;
    }
}
