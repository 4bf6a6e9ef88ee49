package io.annealdb.storage;

import java.io.IOException;

/**
 * The engine takes no rows now: its cache, its heap or its disk is full. Nothing of the batch was
 * stored; the message tells the operator what to do, and a retry can cure it.
 */
public final class WritesRefusedException extends IOException {
    private static final long serialVersionUID = 1;

    public WritesRefusedException(String message) {
        super(message);
    }
}
