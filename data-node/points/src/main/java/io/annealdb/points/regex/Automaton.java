package io.annealdb.points.regex;

import io.annealdb.points.regex.PlaceKind.Side;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * What a {@link Program} has come to after any text, as far as texts were met: each letter of one
 * that was met before costs one look. Any thread may use it; two that make the same state at once
 * do no harm.
 */
final class Automaton {
    static final State FOUND = new State(new int[0], Side.NONE);

    /** Some MB, in units of a state's links and steps. */
    private static final int WEIGHT_MAX = 1 << 20;

    private final Program program;
    private final Map<State, State> states = new ConcurrentHashMap<>();
    private final AtomicInteger weight = new AtomicInteger();
    private final State start;

    /** The steps from which a match can go on, and what stands before them. */
    static final class State {
        private static final int LINKS = 128;

        private final int[] steps;
        private final Side before;
        private final Link[] links = new Link[LINKS]; // by the character's last bits
        private Boolean foundAtEnd; // null until a text has ended here

        private State(int[] steps, Side before) {
            this.steps = steps;
            this.before = before;
        }

        /** Where a letter leads; null if that is not known. */
        State after(int letter) {
            Link link = links[letter % LINKS];
            return link != null && link.letter == letter ? link.state : null;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof State state
                    && state.before == before
                    && Arrays.equals(state.steps, steps);
        }

        @Override
        public int hashCode() {
            return Arrays.hashCode(steps) * 31 + before.ordinal();
        }
    }

    private record Link(int letter, State state) {}

    Automaton(Program program) {
        this.program = program;
        this.start = state(new int[] {program.start()}, Side.NONE);
    }

    State start() {
        return start;
    }

    boolean isFull() {
        return weight.get() > WEIGHT_MAX;
    }

    /** The same state as one of another automaton of the same program. */
    State like(State other) {
        return state(other.steps, other.before);
    }

    private State state(int[] steps, Side before) {
        State wanted = new State(steps, before);
        State known = states.putIfAbsent(wanted, wanted);
        if (known != null) {
            return known;
        }
        weight.addAndGet(State.LINKS + steps.length);
        return wanted;
    }

    /** Finds out where a letter leads. */
    State step(State from, int letter) {
        Side side = Side.of(letter);
        BitSet next = reached(from, side, letter);
        State to = FOUND;
        if (!next.get(Program.MATCH)) {
            next.set(program.start()); // a match may begin anywhere
            to = state(next.stream().toArray(), side);
        }
        from.links[letter % State.LINKS] = new Link(letter, to);
        return to;
    }

    boolean foundAtEnd(State state) {
        Boolean found = state.foundAtEnd;
        if (found == null) {
            found = reached(state, Side.NONE, -1).get(Program.MATCH);
            state.foundAtEnd = found;
        }
        return found;
    }

    /**
     * The steps behind a letter; {@link Program#MATCH} is among them if a match ends before it.
     *
     * @param letter -1 at the end of the text
     */
    private BitSet reached(State from, Side behind, int letter) {
        BitSet out = new BitSet();
        BitSet seen = new BitSet(program.size());
        int[] waiting = Arrays.copyOf(from.steps, from.steps.length + 16);
        int count = from.steps.length;
        while (count > 0) {
            int number = waiting[--count];
            if (seen.get(number)) {
                continue;
            }
            seen.set(number);
            if (number == Program.MATCH) {
                out.set(number);
                return out;
            }
            Program.Step step = program.step(number);
            if (step.letter() != null) {
                if (letter >= 0 && step.letter().test(letter)) {
                    out.set(step.next());
                }
            } else if (step.place() == null || step.place().isBetween(from.before, behind)) {
                if (count + 2 > waiting.length) {
                    waiting = Arrays.copyOf(waiting, waiting.length * 2);
                }
                waiting[count++] = step.next();
                if (step.other() >= 0) {
                    waiting[count++] = step.other();
                }
            }
        }
        return out;
    }
}
