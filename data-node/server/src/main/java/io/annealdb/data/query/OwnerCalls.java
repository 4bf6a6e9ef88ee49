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
    private final Scope own;
    private final ReadWatchdog watchdog;
    private final Predicate<NodeId> lives;
    private final Map<NodeId, Scope> toReplaceable = new HashMap<>();
    private final Map<NodeId, Scope> toNeeded = new HashMap<>();
    private boolean rerouted;

    OwnerCalls(NodeId self, RunningQuery query, ReadWatchdog watchdog, Predicate<NodeId> lives) {
        this.self = self;
        this.own = new Scope(query.call(Context::current));
        this.watchdog = watchdog;
        this.lives = lives;
    }

    /** Makes calls to one owner. */
    record Scope(Context context) {
        boolean isCancelled() {
            return context.isCancelled();
        }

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
            return own;
        }
        Map<NodeId, Scope> scopes = replaceable ? toReplaceable : toNeeded;
        Scope known = scopes.get(owner);
        // The owner may have been silent while the statement was at work elsewhere.
        if (known == null || !replaceable && known.isCancelled() && !watchdog.isSilent(owner)) {
            known = new Scope(own.call(() -> watchdog.watch(owner, replaceable)));
            scopes.put(owner, known);
        }
        return known;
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
        Scope calls = toReplaceable.get(owner);
        return lives.test(owner)
                && !watchdog.isSilent(owner)
                && (calls == null || !calls.isCancelled());
    }
}
