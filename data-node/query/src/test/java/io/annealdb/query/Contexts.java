package io.annealdb.query;

import java.util.function.BooleanSupplier;

/** What test statements run under. */
final class Contexts {
    private Contexts() {}

    /** Of one that may hold so many bytes of what it can read piece by piece. */
    static QueryContext withShare(long bytes) {
        return in(new QueryMemory(1 << 30, bytes).enter());
    }

    static QueryContext in(QueryMemory.Room room) {
        return new QueryContext(
                "db", null, Answer.NOW, QueryLimits.NONE, () -> false, room, note -> {});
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
