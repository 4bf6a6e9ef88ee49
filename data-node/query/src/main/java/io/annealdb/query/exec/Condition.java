package io.annealdb.query.exec;

import io.annealdb.query.ast.Expr;

/** A condition as it was written, and as it is evaluated. Any thread may use it. */
public final class Condition {
    private final Expr written;

    /** Made where rows are first tested; threads that race make equal ones. */
    private volatile Clause clause;

    Condition(Expr written) {
        this.written = written;
    }

    Expr written() {
        return written;
    }

    Clause clause() {
        Clause known = clause;
        if (known == null) {
            known = Clause.of(written);
            clause = known;
        }
        return known;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Condition that && written.equals(that.written);
    }

    @Override
    public int hashCode() {
        return written.hashCode();
    }

    @Override
    public String toString() {
        return written.toString();
    }
}
