package io.annealdb.points.regex;

import io.annealdb.points.words.Words;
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

    /** Whether the UTF-8 in {@code [from, to)} has them; eight offsets are tried at once. */
    boolean isIn(byte[] in, int from, int to) {
        if (text.length == 0) {
            return true;
        }
        int last = text.length - 1;
        byte head = text[0];
        byte tail = text[last];
        int at = from;
        for (; at + Words.BYTES <= to - last; at += Words.BYTES) {
            long differs =
                    Words.load(in, at) ^ Words.repeated(head)
                            | Words.load(in, at + last) ^ Words.repeated(tail);
            for (long both = Words.zeros(differs); both != 0; both &= both - 1) {
                int begin = at + Long.numberOfTrailingZeros(both) / Byte.SIZE;
                if (Arrays.equals(in, begin, begin + text.length, text, 0, text.length)) {
                    return true;
                }
            }
        }
        for (; at < to - last; at++) {
            if ((in[at] ^ head | in[at + last] ^ tail) == 0
                    && Arrays.equals(in, at, at + last, text, 0, last)) {
                return true;
            }
        }
        return false;
    }
}
