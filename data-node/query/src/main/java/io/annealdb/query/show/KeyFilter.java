package io.annealdb.query.show;

import io.annealdb.query.ast.Expr;
import io.annealdb.query.ast.Operator;
import io.annealdb.query.ast.ShowStatement;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Which tag keys WITH KEY picks. */
final class KeyFilter implements Predicate<String> {
    private final Predicate<String> picks;
    private final Optional<Set<String>> named;

    private KeyFilter(Predicate<String> picks, Optional<Set<String>> named) {
        this.picks = picks;
        this.named = named;
    }

    static KeyFilter of(ShowStatement.KeyChoice choice) {
        boolean negated =
                choice.operator() == Operator.NEQ || choice.operator() == Operator.NOT_MATCHES;
        if (choice.key() instanceof Expr.Regex regex) {
            Predicate<String> matches = regex.compiled()::find;
            return new KeyFilter(negated ? matches.negate() : matches, Optional.empty());
        }
        Set<String> names =
                choice.key() instanceof Expr.NameList list
                        ? Set.copyOf(list.names())
                        : Set.of(((Expr.StringLiteral) choice.key()).value());
        return negated
                ? new KeyFilter(key -> !names.contains(key), Optional.empty())
                : new KeyFilter(names::contains, Optional.of(names));
    }

    @Override
    public boolean test(String key) {
        return picks.test(key);
    }

    /** All keys that it picks, if the statement lists them. */
    Optional<Set<String>> named() {
        return named;
    }
}
