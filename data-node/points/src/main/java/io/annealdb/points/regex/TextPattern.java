package io.annealdb.points.regex;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;

/**
 * A regular expression, in the part of Java's syntax that Go's can be written in. It is its text:
 * that is what travels to other nodes and lies in their logs. Any thread may use it.
 */
public final class TextPattern {
    private static final ListCache LISTS =
            new ListCache(text -> new TextPattern(text, new PatternParser(text).parse()));

    /** Of the heap, without its characters: the text, its entry in the set, and its prefix. */
    private static final int LITERAL_BYTES = 160;

    private final String text;
    private final Set<String> literals; // all that match; null unless it is a list
    private final Program program; // null for a list, as the automaton
    private final RequiredText required;
    private volatile Automaton automaton;
    private volatile List<Prefix> prefixes; // null until asked for

    private TextPattern(String text, PatternNode read) {
        this.text = text;
        this.required = new RequiredText(read);
        this.literals = LiteralList.of(read).orElse(null);
        this.program = literals == null ? Program.of(read) : null;
        this.automaton = literals == null ? new Automaton(program) : null;
    }

    /**
     * @throws IllegalArgumentException if it is none, or too large; the message says why
     */
    public static TextPattern compile(String text) {
        return LISTS.compile(text);
    }

    /**
     * One that was read already, in another syntax.
     *
     * @param text the same in this one
     * @throws IllegalArgumentException if it is too large
     */
    public static TextPattern of(String text, PatternNode read) {
        return new TextPattern(text, read);
    }

    public String text() {
        return text;
    }

    boolean isList() {
        return literals != null;
    }

    /** The heap of a list, about. */
    long listBytes() {
        long bytes = (long) Character.BYTES * text.length();
        for (String literal : literals) {
            bytes += LITERAL_BYTES + (long) Character.BYTES * literal.length();
        }
        return bytes;
    }

    /** Every text that matches has one of these; the empty one where nothing is known. */
    public List<Prefix> prefixes() {
        if (prefixes == null) {
            prefixes =
                    literals == null
                            ? Prefix.of(program)
                            : literals.stream().map(whole -> new Prefix(whole, true)).toList();
        }
        return prefixes;
    }

    /** Whether some part of a text matches. */
    public boolean find(String in) {
        if (literals != null) {
            return literals.contains(in);
        }
        Automaton here = automaton;
        Automaton.State state = here.start();
        for (int at = 0; at < in.length(); ) {
            int letter = in.codePointAt(at);
            at += Character.charCount(letter);
            Automaton.State next = state.after(letter);
            if (next == null) {
                if (here.isFull()) {
                    here = new Automaton(program);
                    automaton = here;
                    state = here.like(state);
                }
                next = here.step(state, letter);
            }
            if (next == Automaton.FOUND) {
                return true;
            }
            state = next;
        }
        return here.foundAtEnd(state);
    }

    /** The same of UTF-8. ASCII makes no object once the automaton has the states that it needs. */
    public boolean find(byte[] in) {
        return find(in, 0, in.length);
    }

    /** The same of the bytes {@code [from, to)}. */
    public boolean find(byte[] in, int from, int to) {
        if (!required.isIn(in, from, to)) {
            return false;
        }
        Automaton here = automaton;
        Automaton.State state = here == null ? null : here.start();
        for (int at = from; at < to && state != null; at++) {
            state = in[at] < 0 ? null : state.after(in[at]);
            if (state == Automaton.FOUND) {
                return true;
            }
        }
        return state == null
                ? find(new String(in, from, to - from, StandardCharsets.UTF_8))
                : here.foundAtEnd(state);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof TextPattern pattern && pattern.text.equals(text);
    }

    @Override
    public int hashCode() {
        return text.hashCode();
    }

    @Override
    public String toString() {
        return text;
    }
}
