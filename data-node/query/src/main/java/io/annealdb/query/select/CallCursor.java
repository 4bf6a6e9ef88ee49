package io.annealdb.query.select;

import com.google.common.math.LongMath;
import io.annealdb.query.exec.CallRun;
import io.annealdb.query.plan.CompiledSelect;
import java.util.Iterator;

/** A position in the results of one call. */
final class CallCursor {
    private final Iterator<CallRun> runs;

    /** The same, if they arrive as somebody else advances their pass; else null. */
    private final TransformationPass.Results arriving;

    private long toSkip;

    /** How many results may follow those of the current run. */
    private long left;

    private CallRun run;
    private int row;
    private int end;

    private CallCursor(
            Iterator<CallRun> runs, TransformationPass.Results arriving, long offset, long limit) {
        this.runs = runs;
        this.arriving = arriving;
        this.toSkip = offset;
        this.left = limit == 0 ? Long.MAX_VALUE : limit;
        if (runs instanceof TransformationPass.Results results) {
            results.limit(LongMath.saturatedAdd(offset, left));
        }
    }

    static CallCursor ofAll(Iterator<CallRun> runs) {
        return new CallCursor(runs, null, 0, 0);
    }

    /** With OFFSET and LIMIT applied. */
    static CallCursor of(Iterator<CallRun> runs, CompiledSelect select) {
        return new CallCursor(runs, null, select.rowOffset(), select.limit());
    }

    /** The same, but it reads no rows by itself. */
    static CallCursor waitingFor(TransformationPass.Results results, CompiledSelect select) {
        return new CallCursor(results, results, select.rowOffset(), select.limit());
    }

    /** Whether it stands at a result: not at the end, and not while it {@link #waits}. */
    boolean hasResult() {
        while (row == end && left > 0 && (arriving == null ? runs.hasNext() : arriving.isReady())) {
            enter(runs.next());
        }
        return row < end;
    }

    private void enter(CallRun next) {
        run = next;
        row = (int) Math.min(toSkip, run.size());
        end = row + (int) Math.min(left, run.size() - row);
        toSkip -= row;
        left -= end - row;
    }

    /** Whether it has no result, but further rows of its pass may give it one. */
    boolean waits() {
        return arriving != null && !hasResult() && left > 0;
    }

    /** Whether the result that it has found is of a time. */
    boolean isAt(long time) {
        return row < end && time() == time;
    }

    long time() {
        return run.times()[row];
    }

    CallRun run() {
        return run;
    }

    int row() {
        return row;
    }

    /** How many results of the run are left, the current one included. */
    int remaining() {
        return end - row;
    }

    /**
     * @param rows at most those {@link #remaining}
     */
    void advance(int rows) {
        row += rows;
    }
}
