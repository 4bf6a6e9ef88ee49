package io.annealdb.points.regex;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Recognizes an expression that is a list of texts, as {@code ^(a|b)$}, which dashboards make of a
 * variable. An automaton would need a state for nearly each character of the list.
 */
final class LiteralList {
    private static final int DEPTH_MAX = 12;

    /** Choices that follow one another multiply: so many texts they may make. */
    private static final int PRODUCT_MAX = 256;

    /** Of all texts that are made, also on the way. */
    private static final int CHARACTERS_MAX = 2 * Program.NODES_MAX;

    /** Counted as a {@link Program} does: what is too large for that must be refused here too. */
    private int nodes;

    private long characters;

    private LiteralList() {}

    /** All texts that match; empty unless the expression is such a list. */
    static Optional<Set<String>> of(PatternNode expression) {
        LiteralList literals = new LiteralList();
        return Optional.ofNullable(literals.anchored(expression)).map(LinkedHashSet::new);
    }

    /** Null, here and below, where the texts cannot be listed. */
    private List<String> anchored(PatternNode node) {
        List<PatternNode> parts =
                node instanceof PatternNode.Sequence sequence ? sequence.parts() : List.of();
        int last = parts.size() - 1;
        int first = 0;
        // Flags are read as an empty sequence, and the text that peers get begins with one.
        while (first < last
                && parts.get(first) instanceof PatternNode.Sequence flags
                && flags.parts().isEmpty()) {
            first++;
        }
        if (last <= first
                || !isAnchor(parts.get(first), PlaceKind.TEXT_START)
                || !isAnchor(parts.get(last), PlaceKind.TEXT_END)) {
            return null;
        }
        nodes += first + 3;
        List<String> texts = ofSequence(parts.subList(first + 1, last), 0);
        return nodes > Program.NODES_MAX ? null : texts;
    }

    private static boolean isAnchor(PatternNode node, PlaceKind kind) {
        return node instanceof PatternNode.Place place && place.kind() == kind;
    }

    private List<String> ofGroup(PatternNode node, int depth) {
        if (++nodes > Program.NODES_MAX || depth > DEPTH_MAX) {
            return null;
        }
        if (node instanceof PatternNode.Sequence sequence) {
            return ofSequence(sequence.parts(), depth);
        }
        return node instanceof PatternNode.Choice choice ? ofChoice(choice.parts(), depth) : null;
    }

    private List<String> ofChoice(List<PatternNode> parts, int depth) {
        List<String> all = new ArrayList<>();
        for (PatternNode part : parts) {
            List<String> texts = ofGroup(part, depth + 1);
            if (texts == null) {
                return null;
            }
            all.addAll(texts);
        }
        return all;
    }

    private List<String> ofSequence(List<PatternNode> parts, int depth) {
        List<String> heads = List.of("");
        StringBuilder run = new StringBuilder();
        for (PatternNode part : parts) {
            if (part instanceof PatternNode.Letter letter
                    && letter.kind() instanceof PatternNode.Exactly exactly
                    && Prefix.hasOwnBytes(exactly.character())) {
                nodes++;
                run.appendCodePoint(exactly.character());
                continue;
            }
            List<String> tails = ofGroup(part, depth + 1);
            heads = tails == null ? null : joined(heads, run.toString(), tails);
            if (heads == null) {
                return null;
            }
            run.setLength(0);
        }
        return run.isEmpty() ? heads : joined(heads, run.toString(), List.of(""));
    }

    private List<String> joined(List<String> heads, String middle, List<String> tails) {
        if (heads.size() > 1
                && tails.size() > 1
                && (long) heads.size() * tails.size() > PRODUCT_MAX) {
            return null;
        }
        List<String> all = new ArrayList<>(heads.size() * tails.size());
        for (String head : heads) {
            for (String tail : tails) {
                characters += 1 + head.length() + middle.length() + tail.length();
                if (characters > CHARACTERS_MAX) {
                    return null;
                }
                all.add(head.concat(middle).concat(tail));
            }
        }
        return all;
    }
}
