package io.annealdb.query.grammar;

import io.annealdb.query.ast.Source.Measurement;
import io.annealdb.query.ast.Symbol;
import io.annealdb.query.ast.Text;
import java.util.ArrayList;
import java.util.List;

/**
 * Measurements as FROM and INTO name them: {@code m}, {@code rp.m}, {@code db.rp.m}, {@code /m.*}/.
 */
final class MeasurementParser {
    private static final int SEGMENTS_MAX = 3;

    private final Tokens tokens;
    private final ExprParser exprs;

    MeasurementParser(Tokens tokens, ExprParser exprs) {
        this.tokens = tokens;
        this.exprs = exprs;
    }

    /** Where rows go to; {@code :MEASUREMENT} is the name of whatever is read. */
    Measurement into() {
        tokens.take(Symbol.INTO);
        List<String> names = new ArrayList<>();
        names.add(tokens.identifier());
        while (tokens.takeIf(Symbol.DOT)) {
            skipEmpty(names);
            if (tokens.takeIf(Symbol.COLON)) {
                tokens.take(Symbol.MEASUREMENT);
                names.add("");
            } else {
                names.add(tokens.identifier());
            }
        }
        return named(names);
    }

    /** What FROM takes where no subquery may stand; empty without one. */
    List<Measurement> from() {
        return tokens.takeIf(Symbol.FROM) ? tokens.list(this::measurement) : List.of();
    }

    Measurement measurement() {
        if (tokens.at(Symbol.REGEX)) {
            return new Measurement(null, null, null, exprs.regex().pattern());
        }
        List<String> names = new ArrayList<>();
        names.add(tokens.identifier());
        while (tokens.takeIf(Symbol.DOT)) {
            skipEmpty(names);
            if (tokens.at(Symbol.REGEX)) {
                return matching(names, exprs.regex().pattern());
            }
            names.add(tokens.identifier());
        }
        return named(names);
    }

    /** Two dots in a row leave out the retention policy: {@code db..m}. */
    private void skipEmpty(List<String> names) {
        if (tokens.takeIf(Symbol.DOT)) {
            names.add("");
        }
    }

    private static Measurement named(List<String> names) {
        int size = names.size();
        refuseMore(names, size);
        return new Measurement(
                size > 2 ? orNull(names.get(0)) : null,
                size > 1 ? orNull(names.get(size - 2)) : null,
                names.get(size - 1),
                null);
    }

    private static Measurement matching(List<String> names, String pattern) {
        int size = names.size();
        refuseMore(names, size + 1);
        return new Measurement(
                size > 1 ? orNull(names.get(0)) : null, orNull(names.get(size - 1)), null, pattern);
    }

    private static void refuseMore(List<String> names, int segments) {
        if (segments > SEGMENTS_MAX) {
            throw SyntaxErrors.atStart("too many segments in " + quoted(names));
        }
    }

    private static String orNull(String name) {
        return name.isEmpty() ? null : name;
    }

    private static String quoted(List<String> names) {
        StringBuilder out = new StringBuilder();
        for (String name : names.subList(0, names.size() - 1)) {
            out.append(name.isEmpty() ? "" : Text.quotedIdent(name)).append('.');
        }
        return out.append(names.getLast()).toString();
    }
}
