package io.annealdb.data.query;

import io.annealdb.data.peer.ReadWatchdog;
import io.annealdb.points.NodeId;
import io.grpc.Context;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The calls of one statement to the owners of its shards. They break off when the query is to end,
 * or the {@link ReadWatchdog} finds the owner silent. A statement is rerouted from an owner once at
 * most. For the thread that runs the statement; any may use a {@link Scope}.
 */
final class OwnerCalls {
    private final NodeId self;
    private final RunningQuery query;
    private final ReadWatchdog watchdog;
    private final Predicate<NodeId> lives;
    private final Map<NodeId, Context> toReplaceable = new HashMap<>();
    private final Map<NodeId, Context> toNeeded = new HashMap<>();
    private boolean rerouted;

    OwnerCalls(NodeId self, RunningQuery query, ReadWatchdog watchdog, Predicate<NodeId> lives) {
        this.self = self;
        this.query = query;
        this.watchdog = watchdog;
        this.lives = lives;
    }

    /** Makes calls to one owner. */
    record Scope(Context context) {
        <T> T call(Supplier<T> call) {
            Context before = context.attach();
            try {
                return call.get();
            } finally {
                context.detach(before);
            }
        }
    }

    /**
     * @param replaceable whether each shard that is asked has another owner that responds
     */
    Scope to(NodeId owner, boolean replaceable) {
        if (isOwn(owner)) {
            return new Scope(query.call(Context::current));
        }
        Map<NodeId, Context> contexts = replaceable ? toReplaceable : toNeeded;
        Context known = contexts.get(owner);
        // The owner may have been silent while the statement was at work elsewhere.
        if (known == null || !replaceable && known.isCancelled() && !watchdog.isSilent(owner)) {
            known = query.call(() -> watchdog.watch(owner, replaceable));
            contexts.put(owner, known);
        }
        return new Scope(known);
    }

    /** Counts the statement, once. */
    void noteRerouted() {
        if (!rerouted) {
            rerouted = true;
            watchdog.countRerouted();
        }
    }

    boolean isOwn(NodeId owner) {
        return owner.equals(self);
    }

    /** Whether an owner is expected to answer at once. */
    boolean responds(NodeId owner) {
        Context calls = toReplaceable.get(owner);
        return lives.test(owner)
                && !watchdog.isSilent(owner)
                && (calls == null || !calls.isCancelled());
    }
}
