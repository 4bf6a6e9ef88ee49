package io.annealdb.query.select;

import io.annealdb.query.exec.CallPoint;
import io.annealdb.query.plan.CompiledSelect;
import java.util.Iterator;

/** A position in the results of one call, OFFSET and LIMIT applied. */
final class CallCursor {
    private final Iterator<CallPoint> points;

    /** The same, if they arrive as somebody else advances their pass; else null. */
    private final TransformationPass.Results arriving;

    private long toSkip;
    private long left;
    private CallPoint head;

    private CallCursor(
            Iterator<CallPoint> points,
            TransformationPass.Results arriving,
            CompiledSelect select) {
        this.points = points;
        this.arriving = arriving;
        this.toSkip = select.rowOffset();
        this.left = select.limit() == 0 ? Long.MAX_VALUE : select.limit();
    }

    static CallCursor of(Iterator<CallPoint> points, CompiledSelect select) {
        return new CallCursor(points, null, select);
    }

    /** One that reads no rows by itself. */
    static CallCursor waitingFor(TransformationPass.Results results, CompiledSelect select) {
        return new CallCursor(results, results, select);
    }

    /** Null at the end, and while it {@link #waits}. */
    CallPoint head() {
        while (head == null && left > 0 && isReady()) {
            CallPoint next = points.next();
            if (toSkip > 0) {
                toSkip--;
                continue;
            }
            head = next;
            if (--left == 0 && points instanceof TransformationPass.Results results) {
                results.abandon();
            }
        }
        return head;
    }

    private boolean isReady() {
        return arriving == null ? points.hasNext() : arriving.isReady();
    }

    /** Whether it has no head, but further rows of its pass may give it one. */
    boolean waits() {
        return arriving != null && head() == null && left > 0;
    }

    void advance() {
        head = null;
    }
}
