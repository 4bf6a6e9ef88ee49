package io.annealdb.cli.context;

/** What an operator reads when a command has run out of memory. */
public final class HeapAdvice {
    private HeapAdvice() {}

    public static String of(OutOfMemoryError error) {
        return "the command has run out of memory with a heap of %d MiB (%s). Set ANNEAL_COMMAND_HEAP to more, such as 2g, and run it again."
                .formatted(Runtime.getRuntime().maxMemory() >> 20, error.getMessage());
    }
}
