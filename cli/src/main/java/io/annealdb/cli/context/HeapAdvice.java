package io.annealdb.cli.context;

import com.google.common.base.Throwables;

/** What an operator reads when a command has run out of memory. */
public final class HeapAdvice {
    private HeapAdvice() {}

    public static String of(OutOfMemoryError error) {
        return "the command has run out of memory with a heap of %d MiB (%s). Set ANNEAL_COMMAND_HEAP to more, such as 2g, and run it again."
                .formatted(Runtime.getRuntime().maxMemory() >> 20, error.getMessage());
    }

    /** For a failure that another thread has wrapped. */
    public static void throwIfCause(Throwable failure) {
        for (Throwable cause : Throwables.getCausalChain(failure)) {
            Throwables.throwIfInstanceOf(cause, OutOfMemoryError.class);
        }
    }
}
