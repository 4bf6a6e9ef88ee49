package io.annealdb.points.regex;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * An expression as steps, after Thompson (Regular Expression Search Algorithm, 1968): each leads to
 * one or two others, and those reached by some way are all that has to be known of a text so far.
 */
final class Program {
    /** Of nodes, each as often as it is repeated: tens of MB. */
    static final int NODES_MAX = 500_000;

    /** The step that ends a match. */
    static final int MATCH = 0;

    /** A letter of the kind leads on; without a kind, a place does, or nothing is needed. */
    record Step(IntPredicate letter, PlaceKind place, int next, int other) {}

    static final int NONE = -1;

    private final List<Step> steps = new ArrayList<>();
    private int start;
    private int nodes;

    private Program() {}

    /**
     * @throws IllegalArgumentException if it is too large
     */
    static Program of(PatternNode node) {
        Program program = new Program();
        program.add(new Step(null, null, NONE, NONE));
        program.start = program.before(node, MATCH);
        return program;
    }

    int start() {
        return start;
    }

    int size() {
        return steps.size();
    }

    Step step(int number) {
        return steps.get(number);
    }

    /** Whether a repetition without end begins at a step: all others lead to earlier ones. */
    boolean loopsAt(int number) {
        return steps.get(number).next() >= number;
    }

    private int add(Step step) {
        steps.add(step);
        return steps.size() - 1;
    }

    private int either(int one, int other) {
        return add(new Step(null, null, one, other));
    }

    /** Adds what matches a node and then goes on at a step; returns where it begins. */
    private int before(PatternNode node, int next) {
        if (++nodes > NODES_MAX) {
            throw new IllegalArgumentException("expression too large");
        }
        if (node instanceof PatternNode.Letter letter) {
            return add(new Step(letter.kind(), null, next, NONE));
        }
        if (node instanceof PatternNode.Place place) {
            return add(new Step(null, place.kind(), next, NONE));
        }
        if (node instanceof PatternNode.Sequence sequence) {
            int start = next;
            for (int i = sequence.parts().size() - 1; i >= 0; i--) {
                start = before(sequence.parts().get(i), start);
            }
            return start;
        }
        if (node instanceof PatternNode.Choice choice) {
            int start = before(choice.parts().get(0), next);
            for (PatternNode part : choice.parts().subList(1, choice.parts().size())) {
                start = either(before(part, next), start);
            }
            return start;
        }
        return before((PatternNode.Repeat) node, next);
    }

    private int before(PatternNode.Repeat repeat, int next) {
        int start = next;
        if (repeat.most() < 0) {
            start = either(NONE, next);
            steps.set(start, new Step(null, null, before(repeat.part(), start), next));
        }
        for (int i = repeat.least(); i < repeat.most(); i++) {
            start = either(before(repeat.part(), start), next);
        }
        for (int i = 0; i < repeat.least(); i++) {
            start = before(repeat.part(), start);
        }
        return start;
    }
}
