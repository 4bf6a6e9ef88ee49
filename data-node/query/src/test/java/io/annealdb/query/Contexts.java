package io.annealdb.query;

import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** What test statements run under. */
final class Contexts {
    private Contexts() {}

    /** Of one that may hold so many bytes of what it can read piece by piece. */
    static QueryContext withShare(long bytes) {
        return in(new QueryMemory(1 << 30, bytes).enter());
    }

    static QueryContext in(QueryMemory.Room room) {
        return in(room, note -> {});
    }

    /** Of one whose warnings are wanted. */
    static QueryContext notifying(Consumer<String> notes) {
        return in(QueryMemory.ofHeap().enter(), notes);
    }

    private static QueryContext in(QueryMemory.Room room, Consumer<String> notes) {
        return new QueryContext("db", null, Answer.NOW, QueryLimits.NONE, () -> false, room, notes);
    }

    /** Of one under {@code max-select-series}, which no statement reaches. */
    static QueryContext countingSeries() {
        return alone("db", null, Answer.NOW, new QueryLimits(0, Integer.MAX_VALUE, 0), () -> false);
    }

    /** Of a statement that runs alone. */
    static QueryContext alone(
            String database,
            String retentionPolicy,
            long now,
            QueryLimits limits,
            BooleanSupplier cancelled) {
        return new QueryContext(
                database,
                retentionPolicy,
                now,
                limits,
                cancelled,
                QueryMemory.ofHeap().enter(),
                note -> {});
    }
}
