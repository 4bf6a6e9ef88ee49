package io.annealdb.points.regex;

import java.util.List;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** What an expression is made of. */
public sealed interface PatternNode {
    /** One letter of a kind. */
    record Letter(IntPredicate kind) implements PatternNode {
        /** A character that stands for itself. */
        public static Letter of(int character, boolean anyCase) {
            int folded = folded(character);
            return new Letter(anyCase ? other -> folded(other) == folded : new Exactly(character));
        }

        private static int folded(int character) {
            return Character.toLowerCase(Character.toUpperCase(character));
        }

        /** Any, but the end of a line only where that counts as one. */
        public static Letter any(boolean lineBreaksToo) {
            return new Letter(lineBreaksToo ? any -> true : any -> any != '\n');
        }

        /**
         * The characters that Java finds in a class.
         *
         * @param java {@code [a-z]}, {@code \d} or the like
         * @throws IllegalArgumentException if it is none
         */
        public static Letter in(String java, boolean anyCase) {
            try {
                Pattern known = Pattern.compile((anyCase ? "(?iu)" : "") + java);
                return new Letter(
                        character -> known.matcher(Character.toString(character)).matches());
            } catch (PatternSyntaxException e) {
                throw new IllegalArgumentException(e.getDescription() + ": " + java, e);
            }
        }
    }

    /** The kind of a letter that is one character. */
    record Exactly(int character) implements IntPredicate {
        @Override
        public boolean test(int other) {
            return other == character;
        }
    }

    /** A place between letters. */
    record Place(PlaceKind kind) implements PatternNode {}

    /** One after another; none is the empty text. */
    record Sequence(List<PatternNode> parts) implements PatternNode {}

    /** One of several. */
    record Choice(List<PatternNode> parts) implements PatternNode {}

    /**
     * @param most -1 for any number
     */
    record Repeat(PatternNode part, int least, int most) implements PatternNode {}
}
