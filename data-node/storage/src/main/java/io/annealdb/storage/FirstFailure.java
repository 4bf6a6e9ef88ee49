package io.annealdb.storage;

import java.io.IOException;

/** Of several steps that are all to be taken, whichever fail. For one thread. */
public final class FirstFailure {
    private IOException first;

    public interface Step {
        void run() throws IOException;
    }

    public void of(Step step) {
        try {
            step.run();
        } catch (IOException | RuntimeException e) {
            IOException failure = e instanceof IOException io ? io : new IOException(e);
            if (first == null) {
                first = failure;
            } else {
                first.addSuppressed(failure);
            }
        }
    }

    /** To be called after the last step; does nothing if none has failed. */
    public void rethrow() throws IOException {
        if (first != null) {
            throw first;
        }
    }
}
