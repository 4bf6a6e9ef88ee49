package io.annealdb.data.image;

import io.annealdb.meta.client.MetaUnavailableException;
import java.util.function.UnaryOperator;

/**
 * Calls to meta that run side by side while it answers. Once one has failed, one caller at a time
 * waits long for it: else the clients of a node that is cut off would take all of its threads. Any
 * thread may use it.
 */
public final class FailingCalls {
    /** One call. */
    public interface Call<T> {
        T run() throws MetaUnavailableException;
    }

    private final MetaTurn turn = new MetaTurn();
    private final UnaryOperator<MetaUnavailableException> notSent;

    /**
     * @param notSent makes of the last failure that of a call which is not made
     */
    public FailingCalls(UnaryOperator<MetaUnavailableException> notSent) {
        this.notSent = notSent;
    }

    public <T> T run(Call<T> call) throws MetaUnavailableException {
        if (turn.recentFailure() == null) {
            return attempt(call);
        }
        boolean inTurn = turn.tryTake();
        try {
            MetaUnavailableException last = turn.recentFailure();
            if (last != null) {
                if (!inTurn) {
                    throw notSent.apply(last);
                }
                return attempt(call);
            }
        } finally {
            if (inTurn) {
                turn.release();
            }
        }
        return attempt(call);
    }

    private <T> T attempt(Call<T> call) throws MetaUnavailableException {
        try {
            T answer = call.run();
            turn.ended(null);
            return answer;
        } catch (MetaUnavailableException e) {
            turn.ended(e);
            throw e;
        }
    }
}
