package io.annealdb.data.image;

import com.google.common.util.concurrent.Uninterruptibles;
import io.annealdb.meta.client.MetaUnavailableException;
import java.time.Duration;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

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

    /** Enough for a meta service that is back to answer the call under way. */
    private static final Duration WAIT_AFTER_FAILURE = Duration.ofMillis(500);

    private final Lock trying = new ReentrantLock();
    private volatile MetaUnavailableException failure; // of the last call; null if it was answered

    public <T> T run(Call<T> call) throws MetaUnavailableException {
        if (failure == null) {
            return attempt(call);
        }
        boolean inTurn = Uninterruptibles.tryLockUninterruptibly(trying, WAIT_AFTER_FAILURE);
        try {
            MetaUnavailableException last = failure;
            if (last != null) {
                if (!inTurn) {
                    throw last;
                }
                return attempt(call);
            }
        } finally {
            if (inTurn) {
                trying.unlock();
            }
        }
        return attempt(call);
    }

    private <T> T attempt(Call<T> call) throws MetaUnavailableException {
        try {
            T answer = call.run();
            failure = null;
            return answer;
        } catch (MetaUnavailableException e) {
            failure = e;
            throw e;
        }
    }
}
