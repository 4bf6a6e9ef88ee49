package io.annealdb.query.ast;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import io.annealdb.points.Each;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/** Walks over expressions. */
public final class Exprs {
    private Exprs() {}

    /** An expression and all within it, each before its parts; none of null. */
    public static List<Expr> terms(Expr expr) {
        List<Expr> terms = new ArrayList<>();
        if (expr != null) {
            addTerms(expr, terms);
        }
        return terms;
    }

    private static void addTerms(Expr expr, List<Expr> terms) {
        terms.add(expr);
        if (expr instanceof Expr.Paren paren) {
            addTerms(paren.inner(), terms);
        } else if (expr instanceof Expr.Binary binary) {
            addTerms(binary.left(), terms);
            addTerms(binary.right(), terms);
        } else if (expr instanceof Expr.Call call) {
            call.arguments().forEach(argument -> addTerms(argument, terms));
        }
    }

    /** The fields and tags that it names, each once, in order of writing; none of null. */
    public static List<Expr.VarRef> references(Expr expr) {
        return ImmutableSet.copyOf(Iterables.filter(terms(expr), Expr.VarRef.class)).asList();
    }

    /** Both conditions; null stands for one that is always met. */
    public static Expr and(Expr one, Expr other) {
        if (one == null || other == null) {
            return one == null ? other : one;
        }
        return new Expr.Binary(Operator.AND, one, other);
    }

    /** With each term replaced, after its parts. */
    public static Expr rewrite(Expr expr, UnaryOperator<Expr> replace) {
        if (expr instanceof Expr.Paren paren) {
            return replace.apply(new Expr.Paren(rewrite(paren.inner(), replace)));
        }
        if (expr instanceof Expr.Binary binary) {
            return replace.apply(
                    new Expr.Binary(
                            binary.operator(),
                            rewrite(binary.left(), replace),
                            rewrite(binary.right(), replace)));
        }
        if (expr instanceof Expr.Call call) {
            return replace.apply(
                    new Expr.Call(
                            call.name(),
                            Each.map(call.arguments(), each -> rewrite(each, replace))));
        }
        return replace.apply(expr);
    }
}
