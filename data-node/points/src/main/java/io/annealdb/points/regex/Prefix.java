package io.annealdb.points.regex;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * How a text that an expression matches may begin, so that an index need not try all its names:
 * dashboards ask for {@code /^(a|b)$/} where they mean two of a million hosts.
 *
 * @param whole whether the text ends there
 */
public record Prefix(String text, boolean whole) {
    private static final List<Prefix> ANY = List.of(new Prefix("", false));

    /** Characters of a prefix. */
    private static final int LENGTH_MAX = 256;

    /**
     * Choices that follow one another multiply the ways; so many steps more than a program has are
     * taken.
     */
    private static final int EXTRA_STEPS_MAX = 10_000;

    /** What bytes that are no UTF-8 are read as. */
    private static final int REPLACEMENT = 0xFFFD;

    /**
     * @param anchored whether it has passed the start of the text
     */
    private record Way(int step, String text, boolean anchored) {}

    /** Every text that matches has one of them; not every text that has one matches. */
    static List<Prefix> of(Program program) {
        List<Prefix> found = new ArrayList<>();
        Deque<Way> ways = new ArrayDeque<>(List.of(new Way(program.start(), "", false)));
        for (int left = program.size() + EXTRA_STEPS_MAX; !ways.isEmpty(); left--) {
            Way way = ways.pop();
            Program.Step step = program.step(way.step);
            boolean ends = step.place() == PlaceKind.TEXT_END;
            if (left == 0) {
                return ANY;
            } else if (!ends && goesOn(program, way)) {
                follow(way, step, ways);
            } else if (way.anchored) {
                found.add(new Prefix(way.text, ends));
            } else {
                return ANY;
            }
        }
        return List.copyOf(found);
    }

    private static boolean goesOn(Program program, Way way) {
        IntPredicate letter = program.step(way.step).letter();
        if (letter == null) {
            return way.step != Program.MATCH && !program.loopsAt(way.step);
        }
        return way.anchored
                && way.text.length() < LENGTH_MAX
                && letter instanceof PatternNode.Exactly exactly
                && hasOwnBytes(exactly.character());
    }

    static boolean hasOwnBytes(int character) {
        return Character.isValidCodePoint(character)
                && character != REPLACEMENT
                && Character.getType(character) != Character.SURROGATE;
    }

    private static void follow(Way way, Program.Step step, Deque<Way> ways) {
        String text =
                step.letter() instanceof PatternNode.Exactly exactly
                        ? way.text + Character.toString(exactly.character())
                        : way.text;
        boolean anchored = way.anchored || step.place() == PlaceKind.TEXT_START;
        ways.push(new Way(step.next(), text, anchored));
        if (step.other() != Program.NONE) {
            ways.push(new Way(step.other(), text, anchored));
        }
    }
}
