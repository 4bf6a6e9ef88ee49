package io.annealdb.storage.engine;

import java.io.IOException;

/** Of several steps that are all to be taken, whichever fail. For one thread. */
final class FirstFailure {
    private IOException first;

    interface Step {
        void run() throws IOException;
    }

    void of(Step step) {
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

    /** To be called behind the last step; does nothing if none has failed. */
    void rethrow() throws IOException {
        if (first != null) {
            throw first;
        }
    }
}
