package io.annealdb.data.image;

import com.google.common.base.Stopwatch;
import io.annealdb.meta.client.MetaUnavailableException;
import java.time.Duration;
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

    /** An older failure says nothing of meta as it is. */
    private static final Duration REMEMBERED = Duration.ofSeconds(30);

    private record Failure(MetaUnavailableException why, Stopwatch since) {}

    private final MetaTurn turn = new MetaTurn();
    private final UnaryOperator<MetaUnavailableException> notSent;
    private volatile Failure failure; // of the last call; null if it was answered

    /**
     * @param notSent makes of the last failure that of a call which is not made
     */
    public FailingCalls(UnaryOperator<MetaUnavailableException> notSent) {
        this.notSent = notSent;
    }

    public <T> T run(Call<T> call) throws MetaUnavailableException {
        if (recentFailure() == null) {
            return attempt(call);
        }
        boolean inTurn = turn.tryTake();
        try {
            MetaUnavailableException last = recentFailure();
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

    private MetaUnavailableException recentFailure() {
        Failure last = failure;
        return last == null || last.since.elapsed().compareTo(REMEMBERED) > 0 ? null : last.why;
    }

    private <T> T attempt(Call<T> call) throws MetaUnavailableException {
        try {
            T answer = call.run();
            failure = null;
            return answer;
        } catch (MetaUnavailableException e) {
            failure = new Failure(e, Stopwatch.createStarted());
            throw e;
        }
    }
}
